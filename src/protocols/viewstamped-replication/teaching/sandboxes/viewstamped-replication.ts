import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import {
  anyServer,
  click,
  crash,
  crashMajority,
  leader,
  note,
  repeat,
  restart,
  succeeds,
  wait,
  type Limit,
} from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../server.ts'

export const algorithm: Algorithm = {
  name: 'Viewstamped Replication',
  keywords: 'view change, recovery',
  summary:
    'Replicas take turns as the primary. The log stays in memory, and a restarted replica recovers it from the others.',
  scenarios: ['viewstamped-replication-view-change', 'viewstamped-replication-recovery'],
  aliases: ['VR', 'VSR'],
  terms: {
    'Viewstamped Replication':
      'a replication protocol in which the replicas take turns as the primary and keep their logs in memory',
    'commit-number': 'in Viewstamped Replication, the op-number of the latest operation known to be committed',
    'op-number': 'in Viewstamped Replication, the position of an operation in the log',
  },
}

const WRITE = { atMs: 0, op: 'write', key: 'x', value: 1 }

const majorityCrash: Limit<NoteName> = {
  title: 'A majority crashes',
  text: 'Kill a majority of the replicas, then restart them. Can they recover?',
  steps: (servers) => [...crashMajority(servers), wait(30), ...repeat(Math.floor(servers / 2) + 1, restart(anyServer))],
  violates: 'replicas-return-to-normal',
  answer:
    'At most f of 2f + 1 replicas may fail at once: the log is only in memory, and recovery needs a majority that kept its state.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Liskov and Cowling, 2012',
  figure: {
    diagram: 'causal',
    clientLanes: false,
    colorsByType: true,
    startMs: 220,
    legend: 'Each view has the next replica as its primary. #1 is an op-number.',
  },
  sizes: [3, 5, 7, 9],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'viewstamped-replication',
    nodes: size,
    // A backup survives one lost COMMIT. The client's retries outlast several view changes.
    knobs: { commitIntervalMs: 60, viewChangeTimeoutMs: 140, clientTimeoutMs: 100, clientRetries: 10 },
    network: { delayMs: [10, 15], clientDelayMs: [10, 15] },
    pace: 20,
    workload: [WRITE],
    // The first primary crashes once the backups can know of the commit, and recovers as a backup of the next view.
    script: [
      { atMs: 80, do: 'crash', node: 'n1' },
      { atMs: 300, do: 'restart', node: 'n1' },
    ],
  }),
  requests: [
    { label: 'Write', create: (count) => [{ op: 'write', key: 'x', value: count + 1 }] },
    { label: 'Read', create: () => [{ op: 'read', key: 'x' }] },
  ],
  keyEvents: ['suspectsPrimary', 'sendsLog', 'startsView', 'startsRecovery', 'recovers'],
  tasks: [
    {
      text: 'Click Write. Follow PREPARE and PREPARE-OK.',
      steps: [click('Write'), note('commits'), succeeds('write')],
    },
    {
      text: 'Kill the primary. Which replica starts the next view?',
      steps: [crash(leader), note('startsView')],
      answer: '{node} starts view {view}. The view number determines the primary, without a vote.',
    },
    majorityCrash,
  ],
  limits: [majorityCrash],
  exploration: {
    size: 3,
    bounds: { timeouts: 1, crashes: 1 },
    more: [
      { workload: [WRITE, { atMs: 0, op: 'read', key: 'x' }], bounds: { crashes: 0 }, choosesServers: true },
      { workload: [WRITE, { ...WRITE, client: 'c2', value: 2 }], clients: 2, bounds: { timeouts: 0, crashes: 0 } },
    ],
    without: {
      // n1 has missed view 1, and has two operations that were never committed.
      'latest-normal-view-wins': {
        knobs: { initialLogs: '0: a b; 1:; 1:' },
        workload: [{ ...WRITE, to: 'n2' }],
      },
      'recover-first': { bounds: { crashes: 0, restarts: 1 } },
      // The request is already in flight.
      'view-is-durable': { fromMs: 1, bounds: { crashes: 0, restarts: 2 } },
      // The first write is committed, but the backups do not know that yet.
      'keep-log-until-new-state': {
        fromMs: 55,
        bounds: { timeouts: 2, crashes: 0 },
        workload: [WRITE, { ...WRITE, atMs: 60, value: 2, to: 'n2' }],
      },
    },
  },
}
