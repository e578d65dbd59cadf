import type { Micros, Value } from '../engine/protocol.ts'
import type { Source } from './source.ts'

const types = ['invoke', 'ok', 'fail', 'info'] as const

/** One event of a Jepsen history: a process asks or is answered, or the nemesis does something. */
export interface Entry {
  /** Where it stands, for errors. */
  readonly source: Source
  readonly at: number
  /** Its place among all entries. */
  readonly place: number
  /** Its line, or its number among the events if lines do not tell operations apart. */
  readonly line: number
  readonly unit: 'line' | 'event'
  /** Not rounded. */
  readonly time?: Micros
  /** A client's number, or a name such as nemesis. What only Elle reads may not tell it. */
  readonly process?: string
  readonly type: (typeof types)[number]
  readonly f?: string
  /** null: it names none. */
  readonly key: Value
  readonly value: Value
  /** Maelstrom's `:final?`. */
  readonly isFinal?: true
}

export const isEntryType = (name: string): name is Entry['type'] => (types as readonly string[]).includes(name)
export const entryTypes = types.map((type) => `:${type}`).join(', ')

/** Clients have numbers as a rule; whatever else acts upon the system has a name, and says no more than `:info`. */
export const isOfNemesis = ({ process, type }: { process?: string | undefined; type: Entry['type'] }): boolean =>
  process === 'nemesis' || (type === 'info' && process !== undefined && !/^\d+$/.test(process))

/** Lines of a file that tell of no operation: how many, and the first of them. */
export interface LeftOut {
  readonly count: number
  readonly line: number
  readonly text: string
}
