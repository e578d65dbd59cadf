import type { Verdict } from '#core/checkers/verdict.ts'
import type { Micros, NodeId, Value } from '#core/engine/protocol.ts'
import type { ComparedResult, UndeliveredMessage } from '#core/engine/protocol/results.ts'
import type { OperationRecord } from '#core/engine/world.ts'
import type { Comparison } from './comparison.ts'

/** A result before it has any words. `ComparedResult` describes the shared fields. */
export interface Finding extends Pick<
  ComparedResult,
  'kind' | 'at' | 'nodes' | 'request' | 'note' | 'check' | 'duration'
> {
  readonly fact: Fact
  readonly undelivered?: readonly UndeliveredMessage[]
  /** The verdict of the violated check at the time `at`. */
  readonly verdict?: Verdict | undefined
  /** True if the baseline has it too. */
  readonly isAnyway?: boolean
}

/** The event that has happened to the finding's `nodes` or `request`. */
export type Fact =
  /** `isFirstLoss`: no other write of the run is lost. */
  | { readonly is: 'lostWrites'; readonly writes: readonly OperationRecord[]; readonly isFirstLoss: boolean }
  /** Only the crashed `holders` have these acknowledged writes. `leader` serves without them. */
  | {
      readonly is: 'unavailableWrites'
      readonly writes: readonly OperationRecord[]
      readonly holders: readonly NodeId[]
      readonly leader: NodeId | undefined
    }
  | { readonly is: 'violation' | 'rivals' | 'takeover' }
  | { readonly is: 'divergence'; readonly sides: readonly [readonly NodeId[], readonly NodeId[]] }
  /** The replicas agree again. `nodes` were only behind, or there are none. */
  | { readonly is: 'convergence' }
  | { readonly is: 'success' | 'failure' | 'timeout' | 'noResponse'; readonly request: OperationRecord }
  | { readonly is: 'otherValue'; readonly request: OperationRecord; readonly usual: Value | undefined }
  /** A milestone. `usual` is its value in the baseline, if that is another one. */
  | { readonly is: 'output'; readonly phrase: string; readonly value: string; readonly usual?: string | undefined }
  | { readonly is: 'noOutput'; readonly phrase: string; readonly isRepeat: boolean }
  | { readonly is: 'late'; readonly work: Fact; readonly by: Micros }
  /** The action drops a message that does not arrive without it either. `usual` is that loss. */
  | { readonly is: 'futile'; readonly usual: UndeliveredMessage }
  /** The action was not applied. The engine gives the `reason`. */
  | { readonly is: 'skipped'; readonly reason: string }
  /**
   * - `redundant`: the action sets what was set already.
   * - `separated`: it cuts a link that a partition blocks already.
   * - `unmatched`: it waits for a message that is never sent.
   * - `unneeded`: it stops `undelivered`, if anything, and no work depends on that.
   * - `reaction`: a node reacts with `note`, and no work depends on that.
   */
  | { readonly is: 'redundant' | 'separated' | 'unmatched' | 'unneeded' | 'reaction' }

/** Finds one kind of result. */
export type Finder = (comparison: Comparison) => readonly Finding[]

/** Returns when the first undelivered message shows, together with those that were sent at the same time. */
export function getEvidenceTime(messages: readonly UndeliveredMessage[], { run, second }: Comparison): Micros {
  const [first] = messages
  if (!first) return run.from
  return Math.max(...messages.flatMap(({ at }) => (at <= first.at + second ? at : [])))
}
