import type { NodeState } from '../../../core/engine/protocol.ts'
import type { RandomWorkloadGenerator } from '../../../core/engine/system-model.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DELAY_ONLY_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { initTxnLockingSite, txnLockingSpec, type TxnLockingSiteState } from './definitions.ts'
import { txnLockingInvariants, txnLockingMetrics } from './invariants.ts'
import * as rules from './rules.ts'
import { isTxnUnfinished } from './rules/step-builder.ts'
import { validateTxnLockingSetup } from './parse-schedule-and-placement.ts'
import { getTxnLockingVisuals, labelTxnLockingMessage, viewTxnLockingSite } from './view.ts'

const getTransactions = (node: NodeState) => (node.context as Partial<TxnLockingSiteState>).transactions ?? []

/** A few transactions on four keys. They start close together, so that they conflict. */
const createWorkload: RandomWorkloadGenerator['createWorkload'] = ({ servers }, untilMs, rng) =>
  Array.from({ length: 6 }, (_, i) => {
    const { pick, integer, chance } = rng.scope(i)
    const steps = Array.from(
      { length: integer('length', 2, 3) },
      (__, k) => `${pick(`action ${k}`, ['r', 'w'])}(${pick(`key ${k}`, ['x', 'y', 'z', 'u'])})`,
    )
    const value = [...steps, ...(chance('aborts', 0.15) ? ['a'] : [])].join(' ')
    return { atMs: integer('at', 0, Math.floor(untilMs / 4)), op: 'run', node: pick('home', servers), value }
  }).toSorted((a, b) => a.atMs - b.atMs)

const onMessage = { actions: 'handleTxnLockingMessage' } as const
const waitOnConflict = { guard: 'hasLockConflict', actions: 'waitForLock' } as const

/** Strict two-phase locking on several sites, with five ways to handle deadlocks. */
export const protocol = defineProtocol(txnLockingSpec, rules, {
  id: 'locking',
  version: 1,
  title: 'Two-phase locking and distributed deadlock',
  idLabels: {
    messages: {
      lock: 'LOCK',
      granted: 'GRANTED',
      wait: 'WAIT',
      release: 'RELEASE',
      abort: 'ABORT',
      probe: 'PROBE',
      edges: 'EDGES',
      confirm: 'CONFIRM',
    },
    timers: { step: 'next step' },
    states: { waitDie: 'wait-die', woundWait: 'wound-wait' },
  },
  operations: [
    {
      op: 'run',
      label: 'Run transaction',
      by: 'operator',
      takes: ['value'],
      exampleValue: 'r(x) w(y)',
      template: 'run {value}',
    },
    {
      op: 'abort',
      label: 'Abort youngest transaction',
      by: 'operator',
      takes: [],
      template: 'abort a transaction',
      isOffered: (node) => getTransactions(node).some(isTxnUnfinished),
    },
    {
      op: 'probe',
      label: 'Start probe',
      by: 'operator',
      takes: [],
      only: { algorithm: ['edge-chasing'] },
      isOffered: (node) => getTransactions(node).some(({ status }) => status === 'blocked'),
    },
  ],
  validateSetup: validateTxnLockingSetup,
  assumes: () => ({ tolerates: DELAY_ONLY_FAULTS, fifo: true, reliable: true }),
  typicalCluster: () => ({ sizes: [3, 2, 4], clients: 0, createWorkload }),
  invariants: txnLockingInvariants,
  metrics: txnLockingMetrics,
  view: viewTxnLockingSite,
  label: labelTxnLockingMessage,
  visuals: getTxnLockingVisuals,
  laneLabels: { commits: 'commit {txn}', aborts: 'abort {txn}', clientAborts: 'abort {txn}', detects: 'cycle' },
  replicates: false,
  start: initTxnLockingSite,
  chart: {
    initial: 'starting',
    on: {
      op: { actions: 'handleTxnLockingCommand' },
      stepTimeout: { actions: 'issueTxnOperation' },
      restartTimeout: { actions: 'restartAbortedTxn' },
      lock: onMessage,
      granted: onMessage,
      wait: onMessage,
      release: onMessage,
      abort: onMessage,
    },
    always: { guard: 'hasMessageToSelf', actions: 'handleMessagesToSelf' },
    // A site runs many transactions, so their states are in its data. The site's state decides how it treats a conflict.
    states: {
      starting: {
        on: {
          start: [
            { guard: 'usesDeadlockTimeouts', target: 'timeouts', actions: 'planTxnSchedule' },
            { guard: 'isCentralDeadlockDetector', target: 'centralDetection.collecting', actions: 'planTxnSchedule' },
            { guard: 'usesCentralDeadlockDetector', target: 'centralDetection', actions: 'planTxnSchedule' },
            { guard: 'usesEdgeChasing', target: 'edgeChasing', actions: 'planTxnSchedule' },
            { guard: 'usesWaitDie', target: 'waitDie', actions: 'planTxnSchedule' },
            { guard: 'usesWoundWait', target: 'woundWait', actions: 'planTxnSchedule' },
            { target: 'noHandling', actions: 'planTxnSchedule' },
          ],
        },
      },
      noHandling: { always: waitOnConflict },
      timeouts: { on: { lockWaitTimeout: { actions: 'abortOnLockTimeout' } }, always: waitOnConflict },
      centralDetection: {
        initial: 'reporting',
        on: { edges: onMessage, confirm: onMessage },
        always: [waitOnConflict, { guard: 'hasUnreportedWaitForEdges', actions: 'reportWaitForEdges' }],
        states: {
          reporting: {},
          collecting: {
            always: [
              { guard: 'hasUnconfirmedDeadlock', target: 'confirming', actions: 'requestDeadlockConfirmation' },
              { guard: 'hasWaitForCycle', actions: 'abortUnconfirmedVictim' },
            ],
          },
          confirming: {
            always: [
              { guard: 'isSuspectedDeadlockGone', target: 'collecting', actions: 'dismissPhantomDeadlock' },
              { guard: 'isDeadlockConfirmed', target: 'collecting', actions: 'abortConfirmedVictim' },
            ],
          },
        },
      },
      edgeChasing: {
        on: { probe: onMessage, probeTimeout: { actions: 'startDelayedDeadlockProbe' } },
        always: waitOnConflict,
      },
      waitDie: { always: { guard: 'hasLockConflict', actions: 'waitOrDie' } },
      woundWait: { always: { guard: 'hasLockConflict', actions: 'woundOrWait' } },
    },
  },
})
