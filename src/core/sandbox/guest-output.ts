import * as v from 'valibot'
import { isRecord } from '../engine/errors.ts'
import { limits } from './limits.ts'
import type { Unpacked } from './unpack.ts'
import { isName, wishOf, type ProgramEffect } from './effects.ts'
import { badName, garbled, inWords, tooMuch } from './error-messages.ts'

/** What comes out of the interpreter is a stranger's text: here it becomes data of a known shape and size, or a `Refusal`. */

export type Data = Readonly<Record<string, unknown>>

/** `calls`: the interpreter's calls at that moment, where they are known. */
export class Refusal extends Error {
  readonly calls: string

  constructor(text: string, calls = '') {
    super(text)
    this.calls = calls
  }
}

const stack = v.fallback(v.string(), '')
const time = v.pipe(v.number(), v.finite())
const data = v.custom<Data>(isRecord)

const declaredSchema = v.object({
  kind: v.picklist(['serve', 'on', 'timer', 'setting', 'holds']),
  name: v.string(),
  stack,
  /** Of a setting. */
  value: v.optional(time, 0),
  label: v.optional(v.string(), ''),
  /** Of what it holds: the field that counts how many of them cannot change any more. */
  sure: v.fallback(v.optional(v.string()), undefined),
})
export type Declared = v.InferOutput<typeof declaredSchema>

const topSchema = v.object({ declared: v.array(declaredSchema), state: data, disk: data })
export type Top = v.InferOutput<typeof topSchema>

const thrownSchema = v.object({ thrown: v.object({ text: v.string(), stack }) })

/** `depth`: at which it stands. Throws a `Refusal`. */
function parsed(text: string, depth = 0): unknown {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    throw new Refusal(garbled)
  }
  if (isTooDeep(value, depth)) throw new Refusal(tooMuch.depth)
  return value
}

function isTooDeep(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false
  return depth >= limits.depth || Object.values(value).some((each) => isTooDeep(each, depth + 1))
}

function checked<T>(schema: v.GenericSchema<unknown, T>, value: unknown): T {
  const result = v.safeParse(schema, value, { abortEarly: true })
  if (!result.success) throw new Refusal(garbled)
  return result.output
}

/** What was thrown inside, if this is the answer that tells of it. */
export const thrownIn = (answer: string) =>
  answer.startsWith('{"thrown"') ? checked(thrownSchema, parsed(answer)).thrown : undefined

function refuseThrown(answer: string): void {
  const thrown = thrownIn(answer)
  if (thrown) throw new Refusal(inWords(thrown.text), thrown.stack)
}

/** What the top of a program declares. Throws a `Refusal`. */
export function readTop(answer: string): Top {
  refuseThrown(answer)
  if (answer.length > 2 * limits.dataLength) throw new Refusal(tooMuch.data)
  const top = checked(topSchema, parsed(answer))
  const counts = new Map<string, number>()
  for (const each of top.declared) {
    const count = (counts.get(each.kind) ?? 0) + 1
    counts.set(each.kind, count)
    if (count > limits.names) throw new Refusal(tooMuch.names, each.stack)
    // The settings of a run have a field `rules` of their own.
    const isTaken = each.kind === 'setting' && each.name === 'rules'
    if (!isName(each.name) || isTaken) throw new Refusal(badName(each.name), each.stack)
  }
  return top
}

/** `state` or `disk` after an event: the names of its fields, and those of them that are not as they were, each with its JSON. */
export interface Fields {
  readonly names: readonly string[]
  readonly changed: ReadonlyMap<string, { readonly value: unknown; readonly text: string }>
  /** The large fields that it has neither read nor written. */
  readonly unread: ReadonlySet<string>
}

export interface Answer {
  readonly state: Fields
  readonly disk: Fields
  readonly wishes: readonly ProgramEffect[]
}

/** `state` or `disk` before an event. */
export interface Before {
  readonly data: Data | undefined
  readonly texts: ReadonlyMap<string, string>
}

/** Such a field is read only if the handler asks for it: a heartbeat does not pay for the log. */
export const isLarge = (text = ''): boolean => text.length >= 100

function refuseGarbled(): never {
  throw new Refusal(garbled)
}

const dataOf = ({ value }: Unpacked, depth: number): unknown =>
  typeof value === 'string' ? parsed(value, depth) : value

function fieldsOf(now: unknown, unasked: unknown, { data: old, texts }: Before): Fields {
  if (!isRecord(now) || !isRecord(unasked)) throw new Refusal(garbled)
  const names = Object.keys(now)
  const changed = new Map<string, { value: unknown; text: string }>()
  const unread = new Set<string>()
  for (const field of names) {
    const value = now[field]
    if (unasked[field] === true && isLarge(texts.get(field))) unread.add(field)
    else if (value !== old?.[field]) {
      const text = JSON.stringify(value)
      if (text !== texts.get(field)) changed.set(field, { value, text })
    }
  }
  return { names, changed, unread }
}

/** What a handler has come to. `given`: its wishes, and then what it remembers. Throws a `Refusal`. */
export function readAnswer(answer: string, given: readonly Unpacked[], state: Before, disk: Before): Answer {
  refuseThrown(answer)
  const last = given.at(-1)
  if (answer !== 'done' || !last) throw new Refusal(garbled)
  const said = given.slice(0, -1)
  if (lengthOf(said) > limits.dataLength) throw new Refusal(tooMuch.said)
  if (last.length > 2 * limits.dataLength) throw new Refusal(tooMuch.data)
  const wishes = said.map((each) => wishOf(dataOf(each, 1)) ?? refuseGarbled())
  const memory = dataOf(last, -2)
  if (!Array.isArray(memory)) throw new Refusal(garbled)
  return { state: fieldsOf(memory[0], memory[2], state), disk: fieldsOf(memory[1], memory[3], disk), wishes }
}

export const lengthOf = (given: readonly Unpacked[]): number => given.reduce((sum, { length }) => sum + length, 0)
