import type * as general from '#engine/simulator/protocol/results.ts'
import type * as leader from './leader/algorithm.ts'

/** The types that a protocol's `results.ts` declares. Here `N` has no default, so a protocol must pass its `NoteName`. */

export type ResultRules<S, C, N extends string> = general.ResultRules<S, C, N>
export type ResultContext<S, C, N extends string> = general.ResultContext<S, C, N>
export type ObservedRun<S, N extends string> = general.ObservedRun<S, N>
export type LeaderAlgorithm<S, N extends string> = leader.LeaderAlgorithm<S, N>

/** The names in a key such as `a|b|!c`. */
type NamesIn<Key> = Key extends `${infer First}|${infer Rest}`
  ? NamesIn<First> | NamesIn<Rest>
  : Key extends `!${infer Name}`
    ? Name
    : Key

type CheckedPremises<P, N extends string> = {
  readonly [Name in keyof P]: Name extends keyof general.Premises<N>
    ? { readonly [Key in keyof P[Name]]: NamesIn<Key> extends N ? unknown : { unknownNote: Exclude<NamesIn<Key>, N> } }
    : { unknownNote: Name }
}

/** Returns `premises`, and type-checks each name in keys such as `a|b|!c`. */
export const definePremises = <P extends general.Premises, N extends string = never>(
  premises: P & NoInfer<CheckedPremises<P, N>>,
): general.Premises<N> => premises
