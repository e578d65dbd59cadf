import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DELAY_ONLY_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { initMapReduceNode, mapReduceSpec, MAX_MAP_TASKS, type MapReduceState } from './definitions.ts'
import { mapReduceInvariants, mapReduceMetrics } from './invariants.ts'
import * as coordinatorRules from './coordinator.ts'
import { isMapReduceCoordinator } from './coordinator.ts'
import * as storeRules from './output-store.ts'
import * as workerRules from './worker.ts'
import { getMapReduceVisuals, labelMapReduceMessage, viewMapReduceNode } from './view.ts'
import { getInputSplits } from './word-count.ts'

const rules = { ...coordinatorRules, ...workerRules, ...storeRules }

const messageTypes = 'assign done location fetch partition write commit committed ping pong'.split(' ')

/** A word count with MapReduce (Dean & Ghemawat, "MapReduce: Simplified Data Processing on Large Clusters", 2004). */
export const protocol = defineProtocol(mapReduceSpec, rules, {
  id: 'mapreduce',
  version: 1,
  title: 'MapReduce',
  idLabels: { messages: Object.fromEntries(messageTypes.map((type) => [type, type.toUpperCase()])) },
  leaderTitle: null,
  operations: [
    {
      op: 'run',
      label: 'Run the job',
      by: 'operator',
      takes: [],
      template: 'run the job',
      isOffered: ({ context }) => isMapReduceCoordinator(context as MapReduceState),
    },
  ],
  validateSetup(config, servers) {
    if (servers.length < 3)
      return {
        found: String(servers.length),
        expected: 'at least 3 servers: a coordinator, a worker and the shared store',
      }
    const knob = (['mapTasks', 'reduceTasks'] as const).find((name) => !Number.isInteger(config[name]))
    if (knob) return { knob, found: String(config[knob]), expected: 'a whole number' }
    const splits = getInputSplits(config)
    if (splits.flat().length === 0) return { knob: 'input', found: 'no words', expected: 'a text such as “a b | b c”' }
    if (splits.length <= MAX_MAP_TASKS) return undefined
    return { knob: 'input', found: `${splits.length} splits`, expected: `at most ${MAX_MAP_TASKS}` }
  },
  assumes: () => ({ tolerates: [...DELAY_ONLY_FAULTS, 'crash', 'restart', 'timeout'], fifo: true, reliable: true }),
  usesDisk: ({ context }) => context.role === 'store',
  typicalCluster: () => ({
    sizes: [5, 3, 4, 6],
    clients: 0,
    createWorkload: ({ servers: [node = 'n1'] }, untilMs, { integer }) =>
      [0, 1].map((i) => ({
        op: 'run',
        node,
        atMs: Math.floor((untilMs * (50 * i + integer(`job ${i}`, 0, 30))) / 100),
      })),
  }),
  invariants: mapReduceInvariants,
  metrics: mapReduceMetrics,
  view: viewMapReduceNode,
  label: labelMapReduceMessage,
  visuals: getMapReduceVisuals,
  replicates: false,
  start: initMapReduceNode,
  chart: {
    initial: 'starting',
    on: {
      op: { actions: 'rejectMapReduceJob' },
      done: { actions: 'ignoreStaleJobMessage' },
      location: { actions: 'ignoreStaleJobMessage' },
      partition: { actions: 'ignoreStaleJobMessage' },
      write: { actions: 'ignoreStaleJobMessage' },
      commit: { actions: 'ignoreStaleJobMessage' },
      committed: { actions: 'ignoreStaleJobMessage' },
    },
    states: {
      starting: {
        on: {
          start: [
            { guard: 'isMapReduceCoordinator', target: 'coordinator' },
            { guard: 'isMapReduceOutputStore', target: 'store' },
            { target: 'worker', actions: 'reportWorkerRestart' },
          ],
        },
      },
      coordinator: {
        initial: 'idle',
        states: {
          idle: {
            on: {
              op: { target: 'running', actions: ['startMapReduceJob', 'assignMapReduceTasks', 'pingWorkers'] },
              pong: { actions: 'markWorkerAlive' },
            },
          },
          running: {
            initial: 'mapPhase',
            always: { guard: 'areAllReducesCompleted', target: 'idle', actions: 'finishMapReduceJob' },
            on: {
              done: {
                guard: 'isForCurrentMapReduceJob',
                actions: ['markWorkerAlive', 'recordMapReduceTaskDone', 'assignMapReduceTasks'],
              },
              pong: [
                {
                  guard: 'hasWorkerRestarted',
                  actions: ['resetRestartedWorker', 'markWorkerAlive', 'assignMapReduceTasks'],
                },
                { actions: ['markWorkerAlive', 'assignMapReduceTasks'] },
              ],
              pingTimeout: { actions: ['detectFailedWorkers', 'assignMapReduceTasks', 'pingWorkers'] },
            },
            states: {
              mapPhase: { always: { guard: 'areAllMapsCompleted', target: 'reducePhase' } },
              reducePhase: { always: { guard: 'isMapOutputMissing', target: 'mapPhase' } },
            },
          },
        },
      },
      worker: {
        initial: 'idle',
        on: {
          assign: [
            { guard: 'isMapTaskDuringReduce', actions: 'startMapTask' },
            { guard: 'isMapTaskAssignment', target: '.mapping', actions: ['joinMapReduceJob', 'startMapTask'] },
            { target: '.shuffling', actions: ['joinMapReduceJob', 'startShuffle'] },
          ],
          mapTimeout: { actions: 'finishMapTask' },
          fetch: { actions: 'sendShufflePartition' },
          ping: { actions: 'answerMapReducePing' },
        },
        states: {
          idle: { always: { guard: 'isRunningMapTask', target: 'mapping' } },
          mapping: { on: { mapTimeout: { target: 'idle', actions: 'finishMapTask' } } },
          shuffling: {
            always: { guard: 'hasAllShufflePartitions', target: 'reducing', actions: 'startReduceTask' },
            on: {
              partition: { guard: 'needsShufflePartition', actions: 'storeShufflePartition' },
              location: { guard: 'needsMapOutputLocation', actions: 'fetchRelocatedMapOutput' },
            },
          },
          reducing: {
            on: {
              reduceTimeout: [
                { guard: 'writesOutputNonAtomically', actions: 'writePartialReduceOutput' },
                { target: 'committing', actions: 'commitReduceOutput' },
              ],
            },
          },
          committing: {
            on: { committed: { guard: 'isReduceOutputCommitted', target: 'idle', actions: 'reportReduceDone' } },
          },
        },
      },
      store: {
        on: {
          write: { guard: 'isOutputOfLatestJob', actions: 'storeReduceOutput' },
          commit: { guard: 'isOutputOfLatestJob', actions: 'storeReduceOutput' },
        },
      },
    },
  },
})
