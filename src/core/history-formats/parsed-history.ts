import type { OpKind, CallInterval } from '../checkers/history.ts'
import { describeInvocationTime } from '../checkers/operation-strings.ts'
import type { Outcome, Value } from '../engine/protocol.ts'
import { errorAt, type HistoryError } from './error.ts'
import { jsonPlace, type Path } from './json-walk.ts'
import type { Source } from './source.ts'

/** One operation as its file tells it, before anyone knows what it does. */
export interface Told {
  /** Where it stands, for errors: an offset into the text, or in JSON the path to it. */
  readonly source: Source
  readonly at: number | Path
  /** Where its completion stands, if that is a separate event. */
  readonly completion?: Pick<Told, 'source' | 'at'>
  /** The kind of Jepsen file that it comes from, if any. Only maps can carry `:final?`. */
  readonly origin?: 'log' | 'maps'
  readonly isFinal?: true
  readonly id?: string
  /** Its place in the history, by which it is called where it has no id. */
  readonly number: number
  readonly process: string
  readonly f?: string
  /** null where there is one object only. */
  readonly key: Value
  readonly input: Value
  readonly output: Value
  readonly outcome: Outcome
  readonly start: number
  /** Infinity unless the outcome is known. */
  readonly end: number
  /** Where it stands in its file; of JSON, which events of its history these are. */
  readonly place: CallInterval
  /** If the file tells it. Not rounded. */
  readonly time?: CallInterval
}

/** The same, understood, but still without a model. */
export interface Draft {
  readonly told: Told
  readonly id: string
  readonly does: OpKind
  /** The name of the key, or empty. */
  readonly key: string
  readonly input: Value
  readonly output: Value
}

/** A band across the history, in lines and, if the file tells the time, in that. */
export interface DraftBand {
  readonly text: string
  readonly lines: Span
  readonly times?: Span
}

/** Infinity: to the end. */
interface Span {
  readonly from: number
  readonly to: number
}

/** `field` is what JSON calls the part that is wrong. */
export function wrong(
  { source, at }: Pick<Told, 'source' | 'at'>,
  field: 'f' | 'v' | 'out' | 'id',
  found: string,
  expected: string,
): HistoryError {
  const offset = typeof at === 'number' ? at : jsonPlace(source.text, [...at, field])
  return errorAt(source, offset, found, expected)
}

/** The error for a completion that contradicts its invocation. */
export const mismatch = (told: Told, found: string, expected: string): HistoryError =>
  wrong(
    told.completion ?? told,
    'out',
    `found a completion with ${shortened(found)}, which does not match its invocation ${describeInvocationTime({ when: told.place })}`,
    shortened(expected),
  )

const shortened = (text: string): string => (text.length > 200 ? `${text.slice(0, 200)}…` : text)
