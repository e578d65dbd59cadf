import { defineProtocol } from '../../../core/protocol-kit/define-handler-protocol.ts'
import { DELAY_ONLY_FAULTS, DEFAULT_TOLERATED_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import * as checkpointRules from './checkpoints.ts'
import {
  CHECKPOINT_NOTE_NAMES,
  PROCESS_EVENT_NOTE_NAMES,
  initLogicalClocksNode,
  logicalClocksSpec,
  ONLY_WITH_CHECKPOINTING,
} from './definitions.ts'
import { parseSpaceTimeDiagram } from './parse-diagram.ts'
import { logicalClocksInvariants, logicalClocksMetrics } from './invariants.ts'
import * as clockRules from './rules.ts'
import { getLogicalClocksVisuals, labelLogicalClocksMessage, viewLogicalClocksNode } from './view.ts'

const rules = { ...clockRules, ...checkpointRules }

/**
 * Processes that only execute events and exchange messages. They timestamp the events with Lamport clocks (Lamport,
 * 1978) and vector clocks (Fidge, 1988; Mattern, 1989), and can take checkpoints and roll back.
 */
export const protocol = defineProtocol(logicalClocksSpec, rules, {
  id: 'logical-clocks',
  version: 1,
  title: 'Logical clocks and checkpoints',
  idLabels: { messages: { msg: 'MSG', marker: 'MARKER', rollback: 'ROLLBACK' } },
  operations: [
    {
      op: 'send',
      label: 'Send a message',
      by: 'operator',
      takes: ['key'],
      template: 'send a message to {key}',
      serverArgument: { in: 'key', label: 'Receiver', except: 'asked' },
    },
    { op: 'local', label: 'Execute a local event', by: 'operator', takes: [] },
    { op: 'checkpoint', label: 'Take a checkpoint', by: 'operator', takes: [], only: ONLY_WITH_CHECKPOINTING },
  ],
  laneLabels: Object.fromEntries<string>([
    ...PROCESS_EVENT_NOTE_NAMES.map(
      (note) => [note, note.endsWith('Timed') ? '{event}\n{time}' : '{event}\n'] as const,
    ),
    ...CHECKPOINT_NOTE_NAMES.map((note) => [note, '{checkpoint}'] as const),
    ['restores', 'rollback'],
    ['rollsBack', 'rollback'],
    ['discards', 'discard {message}'],
  ]),
  validateSetup: ({ diagram }, servers) => parseSpaceTimeDiagram(diagram, servers).problem,
  assumes: ({ checkpointing }) =>
    checkpointing === 'off'
      ? { tolerates: DEFAULT_TOLERATED_FAULTS }
      : { tolerates: [...DELAY_ONLY_FAULTS, 'crash', 'restart'], reliable: true },
  typicalCluster: ({ checkpointing }) => ({
    sizes: [3, 2, 4, 5],
    clients: 0,
    createWorkload: ({ servers }, untilMs, rng) =>
      Array.from({ length: 20 }, (_, i) => {
        const { pick, integer } = rng.scope(i)
        const node = pick('node', servers)
        const others = servers.filter((id) => id !== node)
        const op = pick('op', ['send', 'send', 'local', checkpointing === 'off' ? 'send' : 'checkpoint'])
        const receiver = op === 'send' && others.length > 0 && { key: pick('to', others) }
        return { atMs: integer('at', 0, Math.max(0, Math.ceil(untilMs) - 1)), node, op, ...receiver }
      }),
  }),
  invariants: logicalClocksInvariants,
  metrics: logicalClocksMetrics,
  view: viewLogicalClocksNode,
  label: labelLogicalClocksMessage,
  visuals: getLogicalClocksVisuals,
  replicates: false,
  start: initLogicalClocksNode,
  chart: {
    initial: 'running',
    states: {
      running: {
        on: {
          start: [
            {
              guard: 'mustRestoreCheckpoint',
              actions: ['restoreLatestCheckpoint', 'skipEventsMissedWhileDown', 'scheduleNextDiagramEvent'],
            },
            { actions: ['skipEventsMissedWhileDown', 'scheduleNextDiagramEvent'] },
          ],
          nextEventTimeout: { actions: ['executeDiagramEvent', 'scheduleNextDiagramEvent'] },
          op: [
            { guard: 'isSendCommand', actions: 'sendTimestampedMessage' },
            { guard: 'isCheckpointCommand', actions: 'takeProcessCheckpoint' },
            { actions: 'executeLocalEvent' },
          ],
          msg: [
            { guard: 'isSendRolledBack', actions: 'discardRolledBackMessage' },
            { guard: 'hasNewCheckpointNumber', actions: ['joinCoordinatedCheckpoint', 'receiveTimestampedMessage'] },
            { actions: 'receiveTimestampedMessage' },
          ],
          marker: [
            { guard: 'hasNewCheckpointNumber', actions: 'joinCoordinatedCheckpoint' },
            { actions: 'ignoreCheckpointMarker' },
          ],
          rollback: { actions: 'handleCheckpointRollback' },
        },
      },
    },
  },
})
