import type * as pseudocode from '#engine/simulator/protocol/pseudocode.ts'
import type * as schema from '#engine/simulator/scenario/schema.ts'
import type { EngineNoteName } from '#engine/simulator/trace.ts'
import type { defaultClientSpec } from './default-client.ts'
import type { Spec } from './spec.ts'
import type { unjoinedNodeSpec } from './unjoined-node.ts'

/** The names of the notes in a protocol's runs: the keys of its `sentences`, and the notes that all protocols share. */
export type NoteNameOf<S extends Spec> = (keyof S['sentences'] & string) | SharedNoteName

type SharedNoteName =
  | keyof typeof defaultClientSpec.sentences
  | keyof typeof unjoinedNodeSpec.sentences
  | EngineNoteName

/** A protocol's own scenario. If a pause point waits for a note, `N` must be the protocol's `NoteName`. */
export interface Scenario<N extends string = never> extends Omit<schema.Scenario, 'stops' | 'variants'> {
  readonly stops?: readonly PausePoint<N>[]
  readonly variants?: readonly (schema.ScenarioVariant & { readonly patch: Patch<N> })[]
}

interface Patch<N extends string> {
  readonly stops?: readonly PausePoint<N>[] | null
}

interface PausePoint<N extends string> extends Omit<schema.PausePoint, 'when'> {
  readonly when: number | { readonly note: N; readonly nth?: number }
}

/** A protocol's own pseudocode. `Text` is the type of its text, or the union of its parts. Each `note:` must be one of `N`. */
export type Pseudocode<N extends string, Text extends string> = pseudocode.Pseudocode &
  ([NotesIn<Text>] extends [N] ? unknown : { readonly unknownNote: Exclude<NotesIn<Text>, N> })

/** The names after `note:`. A text that is not a literal can have any names. */
type NotesIn<Text, Found = never> = string extends Text
  ? string
  : Text extends `${string}note:${infer Rest}`
    ? NotesIn<Rest, Found | Before<Before<Rest, '\n'>, ' '>>
    : Found

type Before<Text, End extends string> = Text extends `${infer Start}${End}${string}` ? Start : Text
