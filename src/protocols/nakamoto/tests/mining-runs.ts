import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { fireTimerAt, makeByzantineAt } from '#testing/protocols/intervention-builders.ts'

export const startMinerAttackAt = (atMs: number, strategy: string): Intervention =>
  makeByzantineAt(atMs, 'n1', strategy)

export const payCoinAt = (atMs: number, node: string, key: string): Intervention => ({
  atMs,
  do: 'op',
  node,
  op: 'pay',
  key,
})

export const publishBranchAt = (atMs: number): Intervention => ({ atMs, do: 'op', node: 'n1', op: 'publish' })

/** Makes the miners with these letters find one block each, 50 ms apart. */
export const mineBlocksInTurn = (atMs: number, letters: string): Intervention[] =>
  letters.split('').map((letter, i) => fireTimerAt(atMs + 50 * i, `n${'ABCD'.indexOf(letter) + 1}`, 'mining'))

/** Returns the fields of a run with three miners, 10 ms apart, in which blocks are found only where the script says. */
export const createMiningScenario = (
  knobs: NonNullable<Scenario['knobs']>,
  ...script: readonly (Intervention | readonly Intervention[])[]
): Partial<Scenario> => ({
  nodes: 3,
  knobs: { blockIntervalMs: 600_000, ...knobs },
  script: script.flat().toSorted((a, b) => a.atMs - b.atMs),
  endMs: 2000,
})
