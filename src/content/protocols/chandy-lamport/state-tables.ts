import type {
  MessageCardField,
  StateTable,
  StateTableDefinition,
  StateTableInput,
  StateTableRow,
} from '../../../core/engine/state-table-types.ts'
import type {
  ChandyLamportConfig,
  ChandyLamportNodeState,
  ChandyLamportMessage,
  GlobalSnapshotProgress,
} from './definitions.ts'

type Input = StateTableInput<ChandyLamportNodeState, ChandyLamportConfig>

/** Turns a snapshot's id, such as `n1/2`, into `2, started by n1`. */
const formatSnapshotId = (id: string): string => id.replace(/^(.*)\/(\d+)$/, '$2, started by $1')

/** Returns the selected bank's latest snapshot, or else one that is in progress, or else a recently completed one. */
function findShownSnapshot({ servers, selected }: Input): GlobalSnapshotProgress | undefined {
  const latest = servers.flatMap(({ context }) => context.disk.globalSnapshots.at(-1) ?? [])
  const lastRecorded = servers[0]?.context.disk.localSnapshots.at(-1)
  return (
    latest.find(({ id }) => id.startsWith(`${selected}/`)) ??
    latest.find(({ awaitedBanks }) => awaitedBanks.length > 0) ??
    latest.find(({ id }) => id === lastRecorded?.id) ??
    latest[0]
  )
}

function getCells({ disk, others }: ChandyLamportNodeState, id: string | undefined): StateTableRow['cells'] {
  const snapshot = disk.localSnapshots.findLast((local) => local.id === id)
  if (!snapshot) return [String(disk.balance), null, null, null]
  const { recordedBalance, channelState, openChannels } = snapshot
  return [
    String(disk.balance),
    { text: String(recordedBalance), status: 'sure' },
    { text: String(channelState), status: openChannels.length > 0 ? 'open' : 'sure' },
    `${others.length - openChannels.length} of ${others.length}`,
  ]
}

function getSnapshotTable(input: Input): StateTable {
  const snapshot = findShownSnapshot(input)
  // Without the marker rule, a bank records no channels and counts no markers.
  const labels = ['balance', 'recorded', ...(input.config.rules.markers ? ['in channels', 'markers'] : [])]
  return {
    title: snapshot ? `Snapshot ${formatSnapshotId(snapshot.id)}` : 'Snapshot',
    columns: labels.map((label) => ({ label })),
    rows: input.servers.map(({ id, context }) => ({
      label: id,
      cells: getCells(context, snapshot?.id).slice(0, labels.length),
    })),
    legend: { sure: 'final', open: 'still recording' },
    footnote: !snapshot
      ? 'No snapshot has started.'
      : snapshot.awaitedBanks.length > 0
        ? 'The initiator is waiting for reports.'
        : `The snapshot is complete, and its total is ${snapshot.sum}.`,
  }
}

function getMessageFields(message: ChandyLamportMessage): readonly MessageCardField[] | undefined {
  switch (message.type) {
    case 'payment':
      return [
        ['amount', String(message.amount)],
        ['sequence number', String(message.nth + 1)],
      ]
    case 'marker':
      return [
        ['snapshot', formatSnapshotId(message.count)],
        ['sequence number', String(message.nth + 1)],
      ]
    case 'missing':
      return [['sequence numbers', `${message.nth + 1} to ${message.until}`]]
    case 'report':
      return [
        ['snapshot', formatSnapshotId(message.count)],
        ['recorded money', String(message.sum)],
      ]
    default:
      return undefined
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getSnapshotTable(input)],
  messageFields: getMessageFields,
}
