import { microsToMs, msToMicros, type EngineEffect, type Micros } from '../../../core/engine/protocol.ts'
import { getLatestProcessCheckpoint, takeProcessCheckpoint } from './checkpoints.ts'
import { logicalClocksSpec } from './definitions.ts'
import type {
  LogicalClocksConfig,
  LogicalClocksEventOf,
  LogicalTimestamp,
  TimestampedProcessEvent,
  LogicalClocksHandlerResult as Result,
  LogicalClocksNodeState as State,
} from './definitions.ts'
import { getAlphabeticEventName, DIAGRAM_CHECKPOINT_SYMBOL, type PlannedDiagramSend } from './parse-diagram.ts'
import {
  formatLamportTime,
  formatLogicalTimestamp,
  formatProcessVectorClock,
  showsLogicalTimestamps,
  usesLamportClock,
  usesVectorClock,
} from './timestamps.ts'

const { note, startTimerUntil } = logicalClocksSpec

type Receipt = LogicalClocksEventOf<'msg'>

/** Rule IR1: a process increments its clock for every event. */
const increment = ({ self, members }: State, { lamport, vector }: LogicalTimestamp): LogicalTimestamp => ({
  lamport: lamport + 1,
  vector: vector.map((entry, i) => (members[i] === self ? entry + 1 : entry)),
})

/** Rule IR2: a receiver advances its clock to the message's timestamp. */
const merge = ({ lamport, vector }: LogicalTimestamp, { message }: Receipt): LogicalTimestamp => ({
  lamport: Math.max(lamport, message.lamport ?? 0),
  vector: vector.map((entry, i) => Math.max(entry, message.vector?.[i] ?? 0)),
})

/** Shows how a receive got its timestamp: `max(0, 2) + 1 = 3`. */
function formatCalculation(process: State, receipt: Receipt, time: LogicalTimestamp, ticks: boolean): string {
  const { disk, members, self } = process
  const { message, config } = receipt
  const format = (own: string, received: string, step: string, result: string) =>
    `${config.rules['merge-on-receive'] ? `max(${own}, ${received})` : own}${ticks ? ` + ${step}` : ''} = ${result}`
  const unit = formatProcessVectorClock(members.map((id) => Number(id === self)))
  const lamport = format(`${disk.lamport}`, `${message.lamport}`, '1', `${time.lamport}`)
  return [
    ...(usesLamportClock(process)
      ? [process.tieBreak ? `${lamport} (${formatLamportTime(process, time.lamport)} with the tie-break)` : lamport]
      : []),
    ...(usesVectorClock(process)
      ? [
          format(
            formatProcessVectorClock(disk.vector),
            formatProcessVectorClock(message.vector ?? []),
            unit,
            formatProcessVectorClock(time.vector),
          ),
        ]
      : []),
  ].join(' and ')
}

/** The processes take turns at the free names, so each can name its events and messages without asking the others. */
const getFreeIndex = ({ self, members }: State, first: number, taken: number): number =>
  first + taken * members.length + members.indexOf(self)

interface NewEvent {
  /** The event's name in the typed diagram, if it is from there. */
  readonly name?: string | undefined
  readonly sends?: readonly PlannedDiagramSend[] | undefined
  readonly receipt?: Receipt
}

function executeEvent(process: State, config: LogicalClocksConfig, { name, sends = [], receipt }: NewEvent): Result {
  const { disk } = process
  const event = name ?? getAlphabeticEventName(getFreeIndex(process, process.firstFree.event, disk.addedEvents))
  const ticks = !receipt || config.receiveTicks || sends.length > 0
  const merged = receipt && config.rules['merge-on-receive'] ? merge(disk, receipt) : disk
  const { lamport, vector } = ticks ? increment(process, merged) : merged
  const serial = disk.serial + 1
  const received = receipt && { message: receipt.message.name, from: receipt.from, serial: receipt.message.serial }
  const record: TimestampedProcessEvent = { name: event, serial, lamport, vector, ...(received && { received }) }

  const isTimed = showsLogicalTimestamps(process)
  const values = { event, ...(isTimed && { time: formatLogicalTimestamp(process, record) }) }
  const explanation =
    receipt && received
      ? {
          kind: 'receives',
          message: received.message,
          from: received.from,
          ...(isTimed && { calculation: formatCalculation(process, receipt, record, ticks) }),
        }
      : sends.length > 0
        ? { kind: 'sends', messages: sends.map(({ message, to }) => `${message} to ${to}`).join(' and ') }
        : { kind: 'local' }
  const { kind, ...details } = explanation
  const fields = {
    type: 'msg',
    serial,
    ...(usesLamportClock(process) && { lamport }),
    ...(usesVectorClock(process) && { vector }),
    ...(config.checkpointing === 'coordinated' && { checkpoint: getLatestProcessCheckpoint(disk).number }),
  }
  const addedEvents = disk.addedEvents + Number(name === undefined)
  const addedMessages = disk.addedMessages + (name === undefined ? sends.length : 0)
  return {
    patch: { disk: { ...disk, lamport, vector, serial, events: [...disk.events, record], addedEvents, addedMessages } },
    effects: [
      { type: 'note', params: { note: isTimed ? `${kind}Timed` : kind, values: { ...values, ...details } } },
      ...sends.map(({ message, to, delayMs }): EngineEffect => ({
        type: 'send',
        params: { to, message: { ...fields, name: message } as Receipt['message'], ...(delayMs && { delayMs }) },
      })),
    ],
  }
}

type Command = LogicalClocksEventOf<'op'>

export const isSendCommand = (_: State, { op }: Command): boolean => op.op === 'send'
export const isCheckpointCommand = (_: State, { op }: Command): boolean => op.op === 'checkpoint'

export const executeLocalEvent = (process: State, { config }: Command): Result => executeEvent(process, config, {})

/** Sends a message to the process in the command's key, or else to the next process. */
export function sendTimestampedMessage(process: State, { op, config }: Command): Result {
  const { self, members, firstFree, disk } = process
  const to = op.key ?? members[(members.indexOf(self) + 1) % members.length] ?? self
  if (to === self || !members.includes(to)) return { effects: [note('noReceiver')] }
  const message = `m${getFreeIndex(process, firstFree.message, disk.addedMessages) + 1}`
  return executeEvent(process, config, { sends: [{ message, to }] })
}

export function receiveTimestampedMessage(process: State, receipt: Receipt): Result {
  const planned = process.planned.find(({ receives }) => receives === receipt.message.name)
  // A duplicate is a new event.
  const isFirst = planned && !process.disk.events.some(({ name }) => name === planned.name)
  return executeEvent(process, receipt.config, {
    receipt,
    ...(isFirst && { name: planned.name, sends: planned.sends }),
  })
}

// The typed diagram

const findNextPlannedEvent = ({ planned, plannedUntilMs }: State) =>
  planned.find(({ atMs, receives }) => receives === undefined && atMs > plannedUntilMs)

/** Skips the events whose time passed while the process was down. */
export const skipEventsMissedWhileDown = (_: State, { mono }: { readonly mono: Micros }): Result => ({
  patch: { plannedUntilMs: microsToMs(mono) },
})

export function scheduleNextDiagramEvent(process: State, { mono }: { readonly mono: Micros }): Result {
  const next = findNextPlannedEvent(process)
  return next ? { effects: [startTimerUntil('nextEvent', msToMicros(next.atMs), mono)] } : {}
}

export function executeDiagramEvent(process: State, timeout: LogicalClocksEventOf<'nextEventTimeout'>): Result {
  const next = findNextPlannedEvent(process)
  if (!next) return {}
  const result =
    next.name === DIAGRAM_CHECKPOINT_SYMBOL
      ? takeProcessCheckpoint(process, timeout)
      : executeEvent(process, timeout.config, next)
  return { ...result, patch: { ...result.patch, plannedUntilMs: next.atMs } }
}
