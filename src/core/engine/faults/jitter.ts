import { msToMicros, microsToMs } from '../protocol.ts'
import type { Intervention } from './interventions.ts'
import { scaleToIntegerRange, randomFromKey, hashId, randomStreamIds } from '../primitives/random.ts'

/**
 * Delays each intervention that has `withinMs` by a seeded random time of up to that much. Interventions with the same
 * nodes and `withinMs` get the same delay, so a fault and its repair stay the same time apart.
 */
export function applyFaultJitter(script: readonly Intervention[], seed: number): readonly Intervention[] {
  if (!script.some(({ withinMs }) => withinMs !== undefined)) return script
  const jittered = script.map((intervention): Intervention => {
    const { withinMs, ...fixed } = intervention
    if (withinMs === undefined) return intervention
    const [a = 0, b = 0] = getTargetNodes(intervention)
      .map(hashId)
      .toSorted((x, y) => x - y)
    const random = randomFromKey(seed, randomStreamIds.fault, a, b, 0, msToMicros(withinMs), 0, 0)
    const delay = scaleToIntegerRange(random, 0, msToMicros(withinMs))
    return { ...fixed, atMs: microsToMs(msToMicros(intervention.atMs) + delay) }
  })
  return jittered.toSorted((a, b) => a.atMs - b.atMs)
}

function getTargetNodes(intervention: Intervention): readonly string[] {
  if ('node' in intervention && intervention.node !== undefined) return [intervention.node]
  return 'from' in intervention && intervention.from !== undefined && intervention.to !== undefined
    ? [intervention.from, intervention.to]
    : []
}
