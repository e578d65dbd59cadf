import type { NodeState } from '../../../core/engine/protocol.ts'
import type {
  MessageComplexity,
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
} from '../../../core/engine/state-table-types.ts'
import { getLatestProcessCheckpoint } from './checkpoints.ts'
import type {
  LogicalClocksConfig,
  LogicalClocksMessage,
  TimestampedProcessEvent,
  LogicalClocksNodeState,
} from './definitions.ts'
import {
  formatLamportTime,
  formatLogicalTimestamp,
  formatProcessVectorClock,
  showsLogicalTimestamps,
  usesLamportClock,
} from './timestamps.ts'

type Input = StateTableInput<LogicalClocksNodeState, LogicalClocksConfig>

const MAX_COLUMNS = 40

/** Returns a process's events. With checkpointing, a crashed process has only those up to its latest checkpoint. */
function getSurvivingEvents(
  { up, context: { disk } }: NodeState<LogicalClocksNodeState>,
  { config }: Input,
): readonly TimestampedProcessEvent[] {
  if (up !== 'down' || config.checkpointing === 'off') return disk.events
  return disk.events.filter(({ serial }) => serial <= getLatestProcessCheckpoint(disk).serial)
}

function getEventTable(input: Input): StateTable {
  const { servers, config } = input
  const histories = servers.map((server) => getSurvivingEvents(server, input))
  const length = Math.max(1, ...histories.map((events) => events.length))
  const indexes = Array.from({ length: Math.min(length, MAX_COLUMNS) }, (_, i) => Math.max(0, length - MAX_COLUMNS) + i)
  const hasCheckpoints = config.checkpointing !== 'off'
  return {
    title: showsLogicalTimestamps(config) ? 'Events and timestamps' : 'Events',
    columns: indexes.map((index) => ({ label: String(index + 1), isSeries: true })),
    rows: servers.map(({ id, context }, row) => ({
      label: id,
      cells: indexes.map((index) => {
        const event = histories[row]?.[index]
        if (!event) return null
        const isSaved = event.serial <= getLatestProcessCheckpoint(context.disk).serial
        return {
          text: event.name,
          ...(showsLogicalTimestamps(config) && { detail: formatLogicalTimestamp(context, event) }),
          status: hasCheckpoints ? (isSaved ? 'sure' : 'open') : 'plain',
        }
      }),
    })),
    legend: { sure: 'in a checkpoint', open: 'only in memory' },
  }
}

/** Lists the latest events by Lamport time and then by process. The sort is stable, so it keeps the processes' order. */
function getTotalOrderTable(input: Input): StateTable {
  const events = input.servers
    .flatMap((server) =>
      getSurvivingEvents(server, input)
        .slice(-MAX_COLUMNS)
        .map((event) => ({ event, process: server.context })),
    )
    .toSorted((a, b) => a.event.lamport - b.event.lamport)
    .slice(-MAX_COLUMNS)
  return {
    title: 'Total order',
    columns: events.map(({ event, process }) => ({ label: formatLamportTime(process, event.lamport), isSeries: true })),
    rows: [{ label: 'event', cells: events.map(({ event }) => event.name) }],
  }
}

function getMessageFields(message: LogicalClocksMessage): readonly MessageCardField[] | undefined {
  if (message.type === 'rollback') {
    const ranges = message.undone.map(([after, upTo]) => (after + 1 === upTo ? `${upTo}` : `${after + 1} to ${upTo}`))
    return [['undone event numbers', ranges.join(', ') || 'none']]
  }
  const checkpoint: MessageCardField[] = message.checkpoint === undefined ? [] : [['k', String(message.checkpoint)]]
  if (message.type === 'marker') return checkpoint
  if (message.type !== 'msg') return undefined
  const fields: MessageCardField[] = [['event number', String(message.serial)]]
  if (message.lamport !== undefined) fields.push(['L', String(message.lamport)])
  if (message.vector) fields.push(['V', formatProcessVectorClock(message.vector)])
  return [...fields, ...checkpoint]
}

function getMessageCost({ servers: { length: n }, config }: Input): MessageComplexity {
  if (config.checkpointing === 'coordinated') {
    const markers = `n(n − 1) = ${n * (n - 1)}`
    return { per: 'per checkpoint', byType: { marker: markers }, total: markers, footnote: 'Without faults.' }
  }
  const footnote =
    config.checkpointing === 'off'
      ? `Clocks add no messages. A Lamport timestamp is 1 number, and a vector timestamp is n = ${n}.`
      : 'Uncoordinated checkpoints need no messages.'
  return { per: 'per send', byType: { msg: '1' }, total: '1', footnote }
}

export const stateTables: StateTableDefinition = {
  tables(input: Input) {
    const { config } = input
    const hasTotalOrder = config.tieBreak && showsLogicalTimestamps(config) && usesLamportClock(config)
    return [getEventTable(input), ...(hasTotalOrder ? [getTotalOrderTable(input)] : [])]
  },
  messageFields: getMessageFields,
  messageCost: getMessageCost,
}
