import { getNodeCollections } from '../../../../core/engine/testing/collection-items.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { WorkloadOpSpec, Scenario } from '../../../../core/engine/scenario-schema.ts'
import type { World } from '../../../../core/engine/world-snapshot-types.ts'
import { clusterTestScenario } from '../../testing/scenario-builders.ts'
import { fireTimerAt } from '../../testing/intervention-builders.ts'
import { protocol } from '../protocol.ts'

/** Builds a 4 s Raft scenario with election timeouts of at least 5 s, so that only scripted elections occur. */
export const raftTestScenario = (overrides: Partial<Scenario> = {}): Scenario =>
  clusterTestScenario(protocol, { knobs: { electionTimeoutMs: [5000, 6000] }, endMs: 4000 }, overrides)

export const startElectionAt = (atMs: number, node: string): Intervention => fireTimerAt(atMs, node, 'election')

export const listAppendOp = (
  atMs: number,
  value: string | number,
  fields: Partial<WorkloadOpSpec> = {},
): WorkloadOpSpec => ({
  atMs,
  op: 'append',
  key: 'list',
  value,
  ...fields,
})

/** Builds an initial disk whose log has one no-op entry for each of `terms`. */
export const raftDiskWithLogTerms = (
  terms: readonly number[],
  term = terms.at(-1) ?? 0,
  vote: string | null = null,
) => ({
  term,
  vote,
  log: terms.map((entryTerm) => ({ term: entryTerm })),
})

/** Returns each server's role, term, log terms and commit index, keyed by id. */
export const summarizeRaftServers = (world: World) =>
  Object.fromEntries(
    world.nodes
      .filter(({ client }) => !client)
      .map(({ state: node }) => {
        const { label, epoch } = protocol.view(node)
        const log = getNodeCollections(protocol, node)[0]?.items ?? []
        return [
          node.id,
          {
            role: label.replace(/ T\d+$/, '').toLowerCase(),
            term: epoch,
            terms: log.map(({ version }) => Number(version?.replace('term ', ''))),
            commitIndex: log.filter(({ state }) => state === 'sure').length,
          },
        ]
      }),
  )
