import type { NodeId } from '../../../core/engine/protocol.ts'
import { getBenOrCoin, getBenOrInputs } from './definitions.ts'
import type { BenOrConfig, BenOrMessage, BenOrState } from './definitions.ts'

const [FAST_MS, SLOW_MS] = [10, 15]

/**
 * Returns the delay that the splitting scheduler gives a message to each receiver. The fast reports alternate between
 * the two values. While that succeeds, every estimate is an input or a coin, so the scheduler can compute them all.
 */
export function getVoteSplittingDelays(
  { self, members, seed }: BenOrState,
  { type, round }: BenOrMessage,
  config: BenOrConfig,
): (to: NodeId) => number {
  if (type === 'propose') return () => FAST_MS
  const estimates =
    round === 1
      ? getBenOrInputs(config, members.length)
      : members.map((id) => getBenOrCoin(seed, id, round - 1, config))
  const holdersOf = (bit: number | undefined) => members.filter((_, i) => estimates[i] === bit)
  const own = estimates[members.indexOf(self)]
  const [same, different] = [holdersOf(own), holdersOf(1 - (own ?? 0))]
  return (to) => {
    // The receiver counts its own report first, and then one with the other value.
    const isSame = same.includes(to)
    const rank = isSame ? 1 + same.filter((id) => id !== to).indexOf(self) : same.indexOf(self)
    const position = rank + Math.min(different.length, isSame ? rank : rank + 1)
    return position < members.length - config.f ? FAST_MS : SLOW_MS
  }
}
