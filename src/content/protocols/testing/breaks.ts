import { describe, expect, test } from 'vitest'
import type { Protocol } from '../../../core/engine/protocol.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { cluster } from './cluster.ts'
import { judged } from './run-checks.ts'
import { storm } from './random-faults.ts'
import type { Storms } from './survives.ts'

/** What is off or set otherwise, with which seed that breaks something, and the check that finds it. */
interface Break extends Partial<Scenario> {
  readonly seed: number
  readonly by: string
}

const SEARCHED = 500

/**
 * Without these `survives` would prove nothing: with a rule off, or with a setting changed, that seed breaks what the same faults leave
 * whole otherwise. Where it no longer does, the failure names one that does.
 */
export function breaks({ protocol, weather }: Storms, pinned: Readonly<Record<string, Break>>): void {
  describe('the same faults break something without', () => {
    test.each(Object.entries(pinned))('%s', (name, { seed: first, by, ...change }) => {
      const isRule = protocol.rules.some(({ id }) => id === name)
      const flawOf = (seed: number) => {
        const faults = storm(protocol, seed, weather)
        const changed = cluster(protocol, faults, change)
        return isRule ? flaw(protocol, changed, without(changed, name), by) : flaw(protocol, faults, changed, by)
      }
      const found = flawOf(first)
      const other = found && Array.from({ length: SEARCHED }, (_, i) => i + 1).find((seed) => !flawOf(seed))
      expect(found, `seed ${first}; a better one is ${other}`).toBeUndefined()
    })
  })
}

/** The same of a run with a script of its own: a rule, and the check that finds that it is off. */
export function expectFound(scenario: Scenario, protocol: Protocol, found: Readonly<Record<string, string>>): void {
  for (const [rule, by] of Object.entries(found)) {
    expect(flaw(protocol, scenario, without(scenario, rule), by), rule).toBeUndefined()
  }
}

const without = (scenario: Scenario, rule: string): Scenario => ({
  ...scenario,
  rulesOff: [...(scenario.rulesOff ?? []), rule],
})

/** The check must hold of one run, be broken in the other, and say there of whom or of what it speaks. */
function flaw(protocol: Protocol, whole: Scenario, broken: Scenario, by: string): string | undefined {
  const isOwn = protocol.invariants.some(({ id }) => id === by)
  const verdictOf = (scenario: Scenario) => {
    const { verdicts, world } = judged(scenario, protocol, isOwn ? [] : [by])
    return { verdict: verdicts.find(({ check }) => check === by), world }
  }
  const { verdict, world } = verdictOf(broken)
  if (verdict?.holds !== false) return `${by} finds nothing: ${verdict?.why}`
  const names = [
    ...world.nodes.map(({ state: now }) => now.id),
    ...world.operations.flatMap(({ op }) => op.key ?? []),
    ...(verdict.evidence.entries ?? []),
  ]
  const words = new Set(verdict.why.split(/[^\p{L}\p{N}]+/u))
  if (!names.some((name) => words.has(name))) return `${by} names neither a node nor an entry: ${verdict.why}`
  const { verdict: kept } = verdictOf(whole)
  return kept?.holds === true ? undefined : `${by} does not hold otherwise either: ${kept?.why}`
}
