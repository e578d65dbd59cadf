import { parseTree, type Node, findNodeAtLocation } from 'jsonc-parser'
import { inputLimits } from '../../../core/engine/input-limits.ts'
import { findJsonSyntaxError, isJsonTooDeep } from '../../../core/history-formats/json-scanner.ts'
import { MAX_INFLATED_PART_BYTES } from '../../../runtime/share-link/deflate-json.ts'
import { strings } from './strings.ts'

/** As much as a link may hold; a text field with several times as much takes seconds for a key. */
export const longest = MAX_INFLATED_PART_BYTES

export interface TextSyntaxError extends Stretch {
  readonly message: string
}

interface Json {
  readonly value: unknown
  /** Where everything stands. */
  readonly root: Node
}

/** A JSON text, or the first thing that is wrong with it: as strict as scenario files and the command line are. */
export function readJson(text: string): Json | TextSyntaxError {
  if (text.length > longest) {
    return { from: 0, to: 0, message: strings.tooLong({ count: text.length, most: longest }) }
  }
  if (isJsonTooDeep(text, inputLimits.depth)) {
    const { offset } = findJsonSyntaxError(text, inputLimits.depth)
    return { from: offset, to: offset + 1, message: strings.tooDeep({ deepest: inputLimits.depth }) }
  }
  try {
    const value: unknown = JSON.parse(text)
    const root = parseTree(text) as Node
    return secondField(root) ?? { value, root }
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    return faultOf(text)
  }
}

function faultOf(text: string): TextSyntaxError {
  const { offset: from, expected } = findJsonSyntaxError(text)
  if (from === text.length) {
    return { from, to: from, message: strings.syntax({ found: strings.endOfText(), expected }) }
  }
  const rest = text.slice(from, from + 200)
  const to = from + (/^(?:[\w$]+|.)/su.exec(rest)?.[0].length ?? 1)
  const before = text.slice(0, from).trimEnd()
  if (/^\/[/*]/.test(rest)) return { from, to: from + 2, message: strings.comment() }
  if (/^[\]}]/.test(rest) && before.endsWith(',')) {
    return { from: before.length - 1, to: before.length, message: strings.lastComma() }
  }
  if (/^['‘’“”„`«]/.test(rest)) return { from, to, message: strings.quotes() }
  if (rest.startsWith('"') && /a value|a field's name/.test(expected)) {
    return { from, to: from + (/^.*/.exec(rest)?.[0].length ?? 1), message: strings.openText() }
  }
  return { from, to, message: strings.syntax({ found: text.slice(from, to), expected }) }
}

/** Which of two fields of one name counts would be anybody's guess. */
function secondField(node: Node): TextSyntaxError | undefined {
  const { children = [] } = node
  const seen = new Set<string>()
  for (const child of children) {
    if (child.type === 'property') {
      const field = nameOf(child)
      const [, value] = child.children ?? []
      if (seen.has(field) && value) {
        return { ...stretchOf(value), message: strings.twice({ field: JSON.stringify(field) }) }
      }
      seen.add(field)
    }
    const within = secondField(child)
    if (within) return within
  }
  return undefined
}

/** From and to, in UTF-16 units, as a text field selects. */
interface Stretch {
  readonly from: number
  readonly to: number
}

export interface PlaceInText extends Stretch {
  /** So much of the path is there; what is missing would have stood in this. */
  readonly found: string
}

/**
 * Where that of which a `ScenarioError` speaks stands: a field with its name, an element of a list. What is missing is told where it would
 * have stood, and so is what has a dot or a bracket in its name.
 */
export function placeOf(root: Node, path: string): PlaceInText {
  const steps = [...path.matchAll(/\[(\d+)\]|[^.[\]]+/g)]
  for (let count = steps.length; count > 0; count--) {
    const there = steps.slice(0, count)
    const node = findNodeAtLocation(
      root,
      there.map(([name, place]) => (place === undefined ? name : Number(place))),
    )
    const [last] = there.slice(-1)
    if (node && last) return { ...stretchOf(node), found: path.slice(0, last.index + last[0].length) }
  }
  return { ...stretchOf(root), found: '' }
}

/** A field is told with its name. */
function stretchOf(node: Node): Stretch {
  const { offset, length } = node
  const from = node.parent?.type === 'property' ? node.parent.offset : offset
  return { from, to: offset + length }
}

const nameOf = (property: Node): string => String(property.children?.[0]?.value)
