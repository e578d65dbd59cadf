import { getNodeCollections } from '../../../../core/engine/testing/collection-items.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { OpSpec, Scenario } from '../../../../core/engine/scenario.ts'
import type { World } from '../../../../core/engine/world.ts'
import { cluster } from '../../testing/cluster.ts'
import { fire } from '../../testing/script.ts'
import { protocol } from '../protocol.ts'

/** Nobody stands for election within 5 s but who is told to. */
export const raft = (change: Partial<Scenario> = {}): Scenario =>
  cluster(protocol, { knobs: { electionTimeoutMs: [5000, 6000] }, endMs: 4000 }, change)

export const campaign = (atMs: number, node: string): Intervention => fire(atMs, node, 'election')

export const append = (atMs: number, value: string | number, more: Partial<OpSpec> = {}): OpSpec => ({
  atMs,
  op: 'append',
  key: 'list',
  value,
  ...more,
})

/** A disk whose log holds a no-op of each of these terms. */
export const disk = (terms: readonly number[], term = terms.at(-1) ?? 0, vote: string | null = null) => ({
  term,
  vote,
  log: terms.map((each) => ({ term: each })),
})

/** The servers of a moment, by id. */
export const serversOf = (world: World) =>
  Object.fromEntries(
    world.nodes
      .filter(({ client }) => !client)
      .map(({ state: now }) => {
        const { label, epoch } = protocol.view(now)
        const log = getNodeCollections(protocol, now)[0]?.items ?? []
        return [
          now.id,
          {
            role: label.replace(/ T\d+$/, '').toLowerCase(),
            term: epoch,
            terms: log.map(({ version }) => Number(version?.replace('term ', ''))),
            commitIndex: log.filter(({ state }) => state === 'sure').length,
          },
        ]
      }),
  )
