import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolConfigOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import {
  EXAMPLE_SPACE_TIME_DIAGRAM,
  getUnusedEventNameIndex,
  parseSpaceTimeDiagram,
  type PlannedDiagramEvent,
} from './parse-diagram.ts'

export interface LogicalTimestamp {
  readonly lamport: number
  /** One entry per process, in the order of `members`. */
  readonly vector: readonly number[]
}

/** The events that one rollback undid: those with a serial number above `after` and up to `upTo`. */
export type RolledBackEventRange = readonly [after: number, upTo: number]

export type LogicalClocksMessage =
  /** Carries only the clocks that the settings select. `serial` identifies the send event. */
  | (Partial<LogicalTimestamp> & {
      readonly type: 'msg'
      readonly name: string
      readonly serial: number
      /** The number of the sender's latest checkpoint, if checkpoints are coordinated. */
      readonly checkpoint?: number
    })
  | { readonly type: 'marker'; readonly checkpoint: number }
  | { readonly type: 'rollback'; readonly undone: readonly RolledBackEventRange[]; readonly isRestart: boolean }

export interface TimestampedProcessEvent extends LogicalTimestamp {
  readonly name: string
  /** Numbers the process's events from 1. A rollback does not reset it. */
  readonly serial: number
  readonly received?: { readonly message: string; readonly from: NodeId; readonly serial: number }
}

export interface ProcessCheckpoint {
  /** The initial state has the number 0. */
  readonly number: number
  /** The serial number of the last event before the checkpoint. */
  readonly serial: number
}

export interface LogicalClocksDisk extends LogicalTimestamp {
  /** The events that no rollback has undone. With checkpointing, those after the latest checkpoint model memory. */
  readonly events: readonly TimestampedProcessEvent[]
  readonly serial: number
  /** The numbers of events and of messages that were not in the typed diagram. */
  readonly addedEvents: number
  readonly addedMessages: number
  readonly checkpoints: readonly ProcessCheckpoint[]
  /** The undone events of each process, as far as this process knows them. */
  readonly undone: Readonly<Record<NodeId, readonly RolledBackEventRange[]>>
}

export interface LogicalClocksNodeState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly clock: LogicalClocksConfig['clock']
  readonly tieBreak: boolean
  readonly isRestart: boolean
  /** This process's part of the typed diagram, and the time of the last of its events that a timer started. */
  readonly planned: readonly PlannedDiagramEvent[]
  readonly plannedUntilMs: number
  /** The first indexes of an event name and a message name that the typed diagram leaves free. */
  readonly firstFree: { readonly event: number; readonly message: number }
  readonly disk: LogicalClocksDisk
}

export const INITIAL_PROCESS_CHECKPOINT: ProcessCheckpoint = { number: 0, serial: 0 }

export function initLogicalClocksNode(boot: NodeBootInfo<LogicalClocksConfig>): LogicalClocksNodeState {
  const { self, members, config } = boot
  const { events } = parseSpaceTimeDiagram(config.diagram, members)
  return {
    self,
    members,
    clock: config.clock,
    tieBreak: config.tieBreak,
    isRestart: boot.previousContext !== undefined,
    planned: events.filter(({ node }) => node === self),
    plannedUntilMs: 0,
    firstFree: { event: getUnusedEventNameIndex(events), message: events.flatMap(({ sends }) => sends).length },
    disk: (boot.disk as LogicalClocksDisk | undefined) ?? {
      lamport: 0,
      vector: members.map(() => 0),
      events: [],
      serial: 0,
      addedEvents: 0,
      addedMessages: 0,
      checkpoints: [INITIAL_PROCESS_CHECKPOINT],
      undone: {},
    },
  }
}

export const ONLY_WITH_LAMPORT_CLOCK = { clock: ['lamport', 'both', 'hidden'] } as const
export const ONLY_WITH_VECTOR_CLOCK = { clock: ['vector', 'both', 'hidden'] } as const
export const ONLY_WITH_LOGICAL_CLOCK = { clock: ['lamport', 'vector', 'both', 'hidden'] } as const
export const ONLY_WITH_CHECKPOINTING = { checkpointing: ['uncoordinated', 'coordinated'] } as const

export const logicalClocksSpec = defineProtocolSpec({
  types: {} as { state: LogicalClocksNodeState; messages: LogicalClocksMessage },
  timers: ['nextEvent'],
  settings: {
    diagram: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: EXAMPLE_SPACE_TIME_DIAGRAM,
      label: 'Events and messages',
      help: 'List each process’s events in order, with “;” between processes. “b>d” is a message from event b to event d, and “*” is a checkpoint.',
    },
    clock: {
      kind: 'choice',
      default: 'both',
      choices: ['lamport', 'vector', 'both', 'hidden', 'none'],
      choiceLabels: { lamport: 'Lamport', hidden: 'both, hidden for practice' },
      isFixed: true,
      label: 'Logical clock',
    },
    receiveTicks: {
      kind: 'flag',
      default: true,
      isFixed: true,
      only: ONLY_WITH_LOGICAL_CLOCK,
      label: 'Increment on receive',
      help: 'If this is off, a receive only takes the maximum. The clock conditions then cover only local events and sends.',
    },
    tieBreak: {
      kind: 'flag',
      default: false,
      isFixed: true,
      only: ONLY_WITH_LAMPORT_CLOCK,
      label: 'Tie-break by process number',
      help: 'Extends Lamport timestamps to a total order. 3.2 means time 3 at the second process.',
    },
    checkpointing: {
      kind: 'choice',
      default: 'off',
      choices: ['off', 'uncoordinated', 'coordinated'],
      isFixed: true,
      label: 'Checkpointing',
      help: 'With checkpointing, a crash loses every event since the latest checkpoint, but a logical clock never rolls back. Without checkpointing, every event is stored on disk.',
    },
  },
  safety: {
    'merge-on-receive': {
      title: 'A receiver advances its clock to the maximum of its own value and the message’s timestamp',
      why: 'A receive event can get a lower timestamp than the send event that caused it.',
      source: 'Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System, rule IR2',
      only: ONLY_WITH_LOGICAL_CLOCK,
    },
    'roll-back-orphans': {
      title: 'A process rolls back if it has received a message whose send was undone',
      why: 'The recovered state contains the receipt of a message that was never sent.',
      source:
        'Elnozahy, Alvisi, Wang & Johnson 2002, A Survey of Rollback-Recovery Protocols in Message-Passing Systems',
      only: ONLY_WITH_CHECKPOINTING,
    },
  },
  sentences: {
    local: '{node} executes the local event {event}.',
    sends: '{node} sends {messages} in event {event}.',
    receives: '{node} receives {message} from {from} in event {event}.',
    localTimed: '{node} increments its clock for the local event {event}, which gets the timestamp {time}.',
    sendsTimed: '{node} increments its clock and sends {messages} in event {event}, with the timestamp {time}.',
    receivesTimed: '{node} receives {message} from {from}, so event {event} gets the timestamp {calculation}.',
    noReceiver: '{node} sends nothing, because the receiver must be another process of the cluster.',
    checkpointingOff: '{node} takes no checkpoint, because checkpointing is off in the settings.',
    checkpoints: '{node} saves its state in checkpoint {checkpoint}.',
    startsCheckpoint: '{node} saves its state in checkpoint {checkpoint} and sends a marker to every other process.',
    joinsCheckpoint:
      '{node} learns that {from} has taken checkpoint {checkpoint}, so it takes its own {checkpoint} and sends markers.',
    hasCheckpoint: '{node} is already at checkpoint {checkpoint}, so it ignores the marker from {from}.',
    restores: '{node} restarts from {restored} and loses {events}.',
    rollsBack: '{from} has undone the send of {message}, so {node} rolls back to {restored} and undoes {events}.',
    keepsOrphan: '{from} has undone the send of {message}, but {node} does not roll back.',
    hasNoOrphan: '{node} has no message whose send {from} has undone, so it keeps its state.',
    discards: '{from} has undone the send of {message}, so {node} discards the message.',
  },
})

/** Each local, send or receive event emits exactly one of these notes. */
export const PROCESS_EVENT_NOTE_NAMES = [
  'local',
  'sends',
  'receives',
  'localTimed',
  'sendsTimed',
  'receivesTimed',
] as const
export const CHECKPOINT_NOTE_NAMES = ['checkpoints', 'startsCheckpoint', 'joinsCheckpoint'] as const

export type LogicalClocksConfig = ProtocolConfigOf<typeof logicalClocksSpec>
type Event = ProtocolEventOf<typeof logicalClocksSpec>
export type LogicalClocksEventOf<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type LogicalClocksHandlerResult = HandlerResult<LogicalClocksNodeState>
