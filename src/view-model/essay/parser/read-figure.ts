import { isNode, LineCounter, parseDocument, type Document } from 'yaml'
import { ScenarioError } from '../../../core/engine/errors.ts'
import { parseWithSchema, parseIntervention } from '../../../core/engine/parse-scenario.ts'
import type { UntimedIntervention } from '../../../runtime/player/player.ts'
import { EssayError, inFigure } from '../error.ts'
import type { Figure } from '../figure.ts'
import { figureSchema, nameSchema } from './figure-schema.ts'

export interface ReadFigure {
  readonly figure: Figure
  /** Of the file: where a path such as `says[1].if` stands in the block or its `change`, or else the nearest thing around it. */
  readonly lineOf: (path: string) => number
}

/** A fenced block `figure <name>` whose fence is in `line`. Throws an `EssayError`. */
export function readFigure(name: string, yaml: string, line: number): ReadFigure {
  const lineCounter = new LineCounter()
  const document = documentOf(yaml, lineCounter, line)
  const lineAt = (offset: number): number => line + lineCounter.linePos(offset).line
  const lineOf = (path: string): number => {
    const offset = offsetOf(document, path) ?? offsetOf(document, `change.${path}`, 2)
    return offset === undefined ? line : lineAt(offset)
  }
  const [fault] = [...document.errors, ...document.warnings]
  if (fault) {
    throw new EssayError(lineAt(fault.pos[0]), `the figure “${name}” is not written in YAML. ${fault.message}.`)
  }
  try {
    parseWithSchema(nameSchema, name, 'its name')
    const { acts, ...figure } = parseWithSchema(figureSchema, valueOf(document), '')
    const lines = Object.entries(acts).map(([act, all]) => [act, linesOf(all, `acts.${act}`)] as const)
    const twice = Object.keys(figure.numbers).find((each) => each in figure.choices)
    if (twice) throw new ScenarioError(`choices.${twice}`, 'the name of a number', 'a name of its own')
    return { figure: { ...figure, name, line, acts: Object.fromEntries(lines), written: {} }, lineOf }
  } catch (error) {
    throw inFigure(error, name, lineOf)
  }
}

function documentOf(yaml: string, lineCounter: LineCounter, line: number): Document {
  try {
    return parseDocument(yaml, { lineCounter, prettyErrors: false, stringKeys: true })
  } catch {
    // The reader collects its errors; only a full stack is thrown.
    throw new EssayError(line, 'too much stands inside each other in this figure.')
  }
}

/** With aliases, a few lines could stand for a million values, or for a value that holds itself. */
function valueOf(document: Document): unknown {
  try {
    return document.toJS({ maxAliasCount: 0 })
  } catch {
    throw new ScenarioError('its block', 'an alias (*name)', 'each value written out')
  }
}

function linesOf(lines: readonly Readonly<Record<string, unknown>>[], path: string): readonly UntimedIntervention[] {
  return lines.map((each, i) => {
    if ('atMs' in each) throw new ScenarioError(`${path}[${i}].atMs`, 'a time', 'none: the reader chooses it')
    const { atMs: _, ...act } = parseIntervention({ ...each, atMs: 0 }, `${path}[${i}]`)
    return act
  })
}

/** `least`: so many keys of the path have to be there. */
function offsetOf(document: Document, path: string, least = 1): number | undefined {
  const keys = path.match(/[^.[\]]+/g) ?? []
  for (let length = keys.length; length >= least; length--) {
    const node = document.getIn(keys.slice(0, length), true)
    if (isNode(node) && node.range) return node.range[0]
  }
  return undefined
}
