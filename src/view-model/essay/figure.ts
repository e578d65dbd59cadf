import type * as v from 'valibot'
import type { DeepReadonly } from '../../core/engine/schema.ts'
import type { UntimedIntervention } from '../../runtime/player/player.ts'
import type { figureSchema } from './parser/figure-schema.ts'

/** What stands in a figure's block: `view-model/essay/parser/figure-schema.ts` says what each field means. */
type Written = DeepReadonly<v.InferOutput<typeof figureSchema>>

/** A scenario of the library, what is changed in it, what the reader may set and do, and what is said of it. Plain JSON. */
export interface Figure extends Omit<Written, 'acts'> {
  /** One word, and no other figure of the essay has it. */
  readonly name: string
  /** Of the file, from 1: where its block begins. */
  readonly line: number
  readonly acts: Readonly<Record<string, readonly UntimedIntervention[]>>
  /** By number: the words in the prose that stand for it, such as `0.5 s`. */
  readonly written: Readonly<Record<string, string>>
  /** Of a figure with `over`, once `tabled` has played it: what it says, by `keyOf` each setting. */
  readonly table?: Readonly<Record<string, Sentence>>
}

export type Dial = Figure['numbers'][string]
export type StripSpec = NonNullable<Figure['strip']>
export type Saying = Figure['says'][number]
export type Condition = Saying['if'][number]

/** What the reader has set, by name: the value of a number, or the option of a choice. What is left out is as it starts. */
export type Setting = Readonly<Record<string, number | string>>

/** What a figure says: first what has become of somebody, in bold type; then, if anything, why. */
export interface Sentence {
  readonly lead: string
  /** Begins with its space or comma. */
  readonly rest: string
}
