import type { Invariant, Metric, NodeId } from '../../../../core/engine/protocol.ts'
import { getMessagesSentInStep } from '../../../../core/protocol-kit/read-step-effects.ts'
import { omit } from '../../../../lib/omit.ts'
import { counterMetric } from '../../../../core/protocol-kit/counter-metric.ts'
import type { TwoPhaseCommitServer, TwoPhaseEventOf } from '../definitions.ts'
import { THREE_PHASE_MODE_CONDITION as only } from './definitions.ts'
import { findTxnRecord } from '../txn-records.ts'

type TxnByBank = Readonly<Record<NodeId, number>>

function withTxn(state: TxnByBank, bank: NodeId, txn: number | undefined): TxnByBank {
  if (state[bank] === txn) return state
  return txn === undefined ? omit(state, bank) : { ...state, [bank]: txn }
}

/** Its state is the uncertain banks. A bank that has crashed since its vote takes no part in the decision. */
const noCommitWhileUncertain: Invariant<TxnByBank, TwoPhaseCommitServer> = {
  id: 'no-commit-while-uncertain',
  title: 'Non-blocking rule: no node commits while a participant that has not crashed is uncertain',
  only,
  isGuaranteed: (config) => !config['requireMajority'],
  start: () => ({}),
  step(uncertain, _event, before, { id, up, context }, _config, effects = []) {
    const { prepared } = context.disk
    const hasJustVoted = prepared?.txn !== before.context.disk.prepared?.txn
    const isUncertain = up !== 'down' && !prepared?.state && (id in uncertain || (hasJustVoted && before.up !== 'down'))
    const state = withTxn(uncertain, id, isUncertain ? prepared?.txn : undefined)
    // A node that decides sends its decision in the same step.
    for (const { message } of getMessagesSentInStep<TwoPhaseEventOf<'verdict'>['message']>({ effects }, 'verdict')) {
      const bank = message.commit && Object.keys(state).find((other) => state[other] === message.txn)
      if (!bank) continue
      const why = `${id} committed T${message.txn} while ${bank} was uncertain.`
      return { state, violation: { why, nodes: [id, bank], entries: [`T${message.txn}`] } }
    }
    return { state }
  },
}

/** Its state is the running banks that have voted yes and not decided. */
const participantsDecide: Invariant<TxnByBank, TwoPhaseCommitServer> = {
  id: 'participants-decide',
  title: 'Termination: every running participant decides',
  only,
  start: () => ({}),
  step: (state, _event, _before, { id, up, context }) => ({
    state: withTxn(state, id, up === 'down' ? undefined : context.disk.prepared?.txn),
  }),
  findWaiting(state) {
    const [bank] = Object.keys(state)
    return bank === undefined ? undefined : { why: `${bank} has not decided T${state[bank]}.`, nodes: [bank] }
  },
}

export const threePhaseInvariants = [noCommitWhileUncertain, participantsDecide]

/** Counts decisions at the banks, because the coordinator may never learn them. */
const countDecisions = (id: string, title: string, isCommit: boolean): Metric<number, TwoPhaseCommitServer> =>
  counterMetric({
    id,
    title,
    unit: 'decisions',
    only,
    step(count, _event, before, after) {
      const txn = before.context.disk.prepared?.txn
      return txn !== undefined && findTxnRecord(after.context.disk.outcomes, txn)?.committed === isCommit
        ? count + 1
        : count
    },
  })

export const threePhaseMetrics = [
  countDecisions('banksCommitted', 'Commits at banks', true),
  countDecisions('banksAborted', 'Aborts at banks that voted yes', false),
]
