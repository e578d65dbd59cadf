import { isNode, LineCounter, parseDocument, type Document } from 'yaml'
import { ScenarioError } from '#engine/simulator/scenario/errors.ts'
import { parseWithSchema, parseIntervention } from '#engine/simulator/scenario/parser.ts'
import type { UntimedIntervention } from '#visualizer/player/commands/editing.ts'
import { EssayError, toEssayErrorWithLine } from '../error.ts'
import type { EssayFigure } from '../figure/types.ts'
import { figureSchema, figureIdentifierSchema } from './figure-schema.ts'

export interface ParsedEssayFigure {
  readonly figure: EssayFigure
  /** Returns the file line of a path such as `says[1].if`, or of its nearest existing ancestor. */
  readonly getLine: (path: string) => number
}

/** Parses a fenced `figure <name>` block that starts on `line`. Throws `EssayError`. */
export function parseEssayFigure(name: string, yaml: string, line: number): ParsedEssayFigure {
  const lineCounter = new LineCounter()
  const document = parseYaml(yaml, lineCounter, line)
  const lineAt = (offset: number): number => line + lineCounter.linePos(offset).line
  const getLine = (path: string): number => {
    const offset = findOffset(document, path) ?? findOffset(document, `change.${path}`, 2)
    return offset === undefined ? line : lineAt(offset)
  }
  const [problem] = [...document.errors, ...document.warnings]
  if (problem) {
    throw new EssayError(lineAt(problem.pos[0]), `the figure “${name}” is not valid YAML. ${problem.message}.`)
  }
  try {
    parseWithSchema(figureIdentifierSchema, name, 'figure name')
    const { acts, ...figure } = parseWithSchema(figureSchema, toPlainValue(document), '')
    const actions = Object.entries(acts).map(
      ([id, entries]) => [id, parseInterventions(entries, `acts.${id}`)] as const,
    )
    const duplicate = Object.keys(figure.numbers).find((key) => key in figure.choices)
    if (duplicate)
      throw new ScenarioError(`choices.${duplicate}`, 'a name that is already used for a number', 'a unique name')
    return { figure: { ...figure, name, line, acts: Object.fromEntries(actions), written: {} }, getLine }
  } catch (error) {
    throw toEssayErrorWithLine(error, name, getLine)
  }
}

function parseYaml(yaml: string, lineCounter: LineCounter, line: number): Document {
  try {
    return parseDocument(yaml, { lineCounter, prettyErrors: false, stringKeys: true })
  } catch {
    // The parser collects syntax errors and throws only on stack overflow.
    throw new EssayError(line, 'this figure is nested too deeply.')
  }
}

/** Rejects YAML aliases, which could expand to millions of values or create a cycle. */
function toPlainValue(document: Document): unknown {
  try {
    return document.toJS({ maxAliasCount: 0 })
  } catch {
    throw new ScenarioError('figure block', 'a YAML alias (*name)', 'every value written out in full')
  }
}

function parseInterventions(entries: readonly object[], path: string): readonly UntimedIntervention[] {
  return entries.map((entry, i) => {
    if ('atMs' in entry)
      throw new ScenarioError(
        `${path}[${i}].atMs`,
        'a time',
        'no time value, because the reader chooses when the action happens',
      )
    const { atMs: _, ...untimed } = parseIntervention({ ...entry, atMs: 0 }, `${path}[${i}]`)
    return untimed
  })
}

/** Returns the text offset of the YAML field at `path`, or of its nearest ancestor at least `minKeys` deep. */
function findOffset(document: Document, path: string, minKeys = 1): number | undefined {
  const keys = path.match(/[^.[\]]+/g) ?? []
  for (let length = keys.length; length >= minKeys; length--) {
    const node = document.getIn(keys.slice(0, length), true)
    if (isNode(node) && node.range) return node.range[0]
  }
  return undefined
}
