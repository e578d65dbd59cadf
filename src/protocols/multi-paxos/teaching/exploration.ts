import { chunkedListAt, type ExplorationSpec } from '#kit'
import { oneValuePerSlot, type AcceptanceHistory } from '../invariants.ts'
import { NO_OP } from '../log.ts'
import type { ReplicaState } from '../server.ts'

/** A single log is group 1. */
const getChosen = ({ slots: { 1: log } }: AcceptanceHistory, slot: number) =>
  log && chunkedListAt(log, slot - 1)?.chosen

function findFirstUnchosen(history: AcceptanceHistory): number {
  let slot = 1
  while (getChosen(history, slot)) slot++
  return slot
}

/** The outcome is the value of the first slot that is still open. */
export const exploration: ExplorationSpec<ReplicaState, AcceptanceHistory> = {
  whyUnsupported: ({ algorithm }) =>
    algorithm === 'two-phase-commit' && 'a transaction over several Paxos groups takes too many steps',
  timers: ['election'],
  bounds: { timeouts: 1 },
  risk: {
    checks: ['one-value-per-slot', 'executed-prefixes-agree', 'one-leader-per-ballot'],
    needsMajority: true,
    isPresent: (servers) => servers.some(({ leaf }) => leaf.path === 'candidate'),
  },
  stoppedClockEffect: 'So a follower sends at most one CATCH-UP.',
  history: {
    id: 'acceptances',
    filter: (_event, { role }) => role !== 'client',
    start(nodes, config) {
      const servers = nodes.filter(({ role }) => role !== 'client')
      return oneValuePerSlot.start(servers, config)
    },
    step: (...step) => oneValuePerSlot.step(...step).state,
  },
  findDecision({ history, initialHistory, config: { rules } }) {
    const slot = findFirstUnchosen(initialHistory)
    const chosen = getChosen(history, slot)
    if (!chosen) return undefined

    const isFinal = rules['adopt-accepted'] && rules['promise-is-durable']
    const value = chosen.id === NO_OP.id ? 'A no-op' : chosen.value
    return `${value} is chosen${isFinal ? '' : ' first'} for slot ${slot}`
  },
  describeEnd: ({ initialHistory }) => `No value is chosen for slot ${findFirstUnchosen(initialHistory)}`,
}
