import type { Invariant, Metric, NodeState, RunStepReducer } from '../../../core/engine/protocol.ts'
import type { BenOrConfig, BenOrMessage, BenOrState } from './definitions.ts'
import { explainUnknownValency, findReachableBenOrDecisions, type UndeliveredBenOrMessage } from './valency.ts'

/** Counts the rounds for which a fair scheduler has kept the configuration bivalent, without a crash. */
export interface BivalentRoundCount {
  readonly servers: readonly NodeState<BenOrState>[]
  /** The messages that were sent and not delivered. A dropped message stays here, so its round is never complete. */
  readonly undelivered: readonly UndeliveredBenOrMessage[]
  /** The rounds that all nodes have finished, and after which the configuration was still bivalent. */
  readonly finished: number
  /** The finished rounds whose messages have all been delivered. */
  readonly complete: number
  /** Why no more rounds can count. */
  readonly endedBy: 'crash' | 'unfairDelivery' | 'univalence' | 'settings' | null
}

/** Returns true if a proposal of round r + 1 would overtake a message of round r, and so could start round r + 2. */
export const isUnfairBenOrDelivery = (message: BenOrMessage, undelivered: readonly BenOrMessage[]): boolean =>
  message.type === 'propose' && undelivered.some(({ round }) => round < message.round)

const startCount = (servers: readonly NodeState[]): BivalentRoundCount => ({
  servers: servers as readonly NodeState<BenOrState>[],
  undelivered: [],
  finished: 0,
  complete: 0,
  endedBy: null,
})

const stepCount: RunStepReducer<BivalentRoundCount>['step'] = (
  count,
  event,
  _before,
  after,
  settings,
  effects = [],
) => {
  if (count.endedBy !== null && count.complete === count.finished) return count
  const [config, message] = [settings as BenOrConfig, event.message as BenOrMessage | undefined]
  const servers = count.servers.map((server) => (server.id === after.id ? (after as typeof server) : server))
  const end = (endedBy: BivalentRoundCount['endedBy']) => ({ ...count, finished: count.complete, endedBy })
  if (event.type === 'crash') return end('crash')
  if (explainUnknownValency(servers, config) !== undefined) return end('settings')
  if (message && isUnfairBenOrDelivery(message, count.undelivered)) return end('unfairDelivery')
  const isDelivered = ({ from, to, type, round, value }: UndeliveredBenOrMessage) =>
    from === event.from &&
    to === after.id &&
    type === message?.type &&
    round === message.round &&
    value === message.value
  const undelivered = [
    ...count.undelivered.filter((other) => !isDelivered(other)),
    ...effects.flatMap(({ type, params }) =>
      type === 'send' ? { ...(params.message as BenOrMessage), from: after.id, to: params.to } : [],
    ),
  ]
  const nodes = servers.map(({ context }) => context)
  let { finished, endedBy } = count
  if (endedBy === null && nodes.every(({ round }) => round > finished + 1)) {
    if (findReachableBenOrDecisions({ nodes, undelivered }, config).length === 2) finished++
    else endedBy = 'univalence'
  }
  const complete = Math.min(finished, ...undelivered.map(({ round }) => round - 1))
  return { servers, undelivered, finished, complete, endedBy }
}

const only = { coin: ['fixed'] }

export const bivalentRoundsMetric: Metric<BivalentRoundCount> = {
  id: 'bivalentRounds',
  title: 'Fair rounds that stayed bivalent',
  unit: 'rounds',
  only,
  start: startCount,
  step: stepCount,
  value: ({ complete }) => complete,
}

const ROUNDS_TO_WIN = 3

/** The user, who plays the scheduler, wins by violating this property. */
export const benOrUnivalenceInvariant: Invariant<BivalentRoundCount> = {
  id: 'univalent-within-three-rounds',
  title: `A fair run without crashes is univalent after ${ROUNDS_TO_WIN} rounds`,
  only,
  isGuaranteed: () => false,
  start: startCount,
  step(previous, ...step) {
    if (previous.complete >= ROUNDS_TO_WIN) return { state: previous }
    const state = stepCount(previous, ...step)
    if (state.complete < ROUNDS_TO_WIN) return { state }
    const why = `The configuration was still bivalent after ${ROUNDS_TO_WIN} rounds, although all their messages were delivered and no node crashed.`
    return { state, violation: { why, nodes: state.servers.map(({ id }) => id) } }
  },
  whyUndecided({ complete, endedBy }) {
    if (endedBy === 'settings') return 'Valency was not computed for this run.'
    return endedBy === null ? `${complete} of ${ROUNDS_TO_WIN} rounds have stayed bivalent so far.` : undefined
  },
}
