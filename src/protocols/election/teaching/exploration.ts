import type { ExplorationSpec } from '#kit'
import { isInElection, type State } from '../protocol.ts'
import type { Config } from '../spec.ts'

/** The outcome is the leader that the running nodes have recorded in the end. */
export const exploration: ExplorationSpec<State, undefined, Config> = {
  whyUnsupported: ({ algorithm, skipCrashed }) =>
    algorithm === 'bully'
      ? 'the bully algorithm depends on time'
      : skipCrashed && 'skipping a crashed successor depends on time',
  timers: [],
  bounds: {},
  findDecision: ({ servers }) =>
    servers.filter(({ leaf }) => leaf.path === 'leader').length > 1 ? 'Two nodes are the leader at once' : undefined,
  describeEnd({ servers }) {
    if (servers.some(isInElection)) return 'The election never ends'
    const ids = new Set(servers.flatMap(({ context }) => context.elected ?? []))
    if (ids.size > 1) return 'The nodes disagree about the leader'
    // Two nodes can have the same id, and the leader can have crashed.
    const owners = servers.filter(({ context }) => ids.has(context.id))
    const leader = owners.find(({ leaf }) => leaf.path === 'leader') ?? owners.find(({ context }) => context.hasCrashed)
    return leader ? `${leader.id} is elected` : 'No running node knows a leader'
  },
}
