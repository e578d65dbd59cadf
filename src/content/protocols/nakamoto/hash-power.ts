import type { InvalidKnobReason } from '../../../core/engine/protocol-settings.ts'
import { sum } from '../../../lib/lists.ts'

const parseShares = (text: string): readonly number[] =>
  text.split(/[\s,;%]+/).flatMap((word) => (word === '' ? [] : Number(word)))

/** Returns each miner's percentage of the hash power. The miners that `text` does not list split the rest equally. */
export function getHashPowerPercentages(text: string, miners: number): readonly number[] {
  const listed = parseShares(text)
  const rest = Math.max(0, 100 - sum(listed)) / (miners - listed.length)
  return Array.from({ length: miners }, (_, i) => listed[i] ?? rest)
}

/** Returns the largest f for which every group of f miners has less than half of the hash power. */
export function countToleratedFaultyMiners(text: string, miners: number): number {
  const descending = getHashPowerPercentages(text, miners).toSorted((a, b) => b - a)
  return descending.findIndex((_, i) => sum(descending.slice(0, i + 1)) > 49.999)
}

export function validateHashPower(
  { shares }: { readonly shares: string },
  { length }: readonly string[],
): InvalidKnobReason | undefined {
  if (length < 2) return { found: `${length}`, expected: 'at least 2 miners' }
  const listed = parseShares(shares)
  const reject = (expected: string) => ({ knob: 'shares', found: `“${shares}”`, expected })
  if (!listed.every((share) => share === 0 || share >= 0.01)) return reject('percentages, each 0 or at least 0.01')
  if (listed.length > length) return reject(`at most ${length} percentages, one for each miner`)
  if (sum(listed) > 100.001) return reject('percentages that add up to at most 100')
  return listed.length === length && sum(listed) < 99.5 ? reject('percentages that add up to 100') : undefined
}
