import {
  defineMessageCards,
  getNotesEmittedInStep,
  type MessageComplexity,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableDefinition,
  type StateTableInput,
  type StateTableRow,
} from '#kit'
import type { Config, GlobalSnapshot, Message, NoteName, On, State } from '../protocol.ts'

/** Follows the Marker-Sending Rule and the Marker-Receiving Rule in §3.2 of the paper. */
const text = `
# Taking a snapshot
on a request for a snapshot                       @ do:initiateSnapshot
  record its state                                @ line:recordState
  send a marker on every outgoing channel         @ send:marker
  start recording all incoming channels           @ line:recordChannels only:markers
on a marker on channel c                          @ line:marker
  if its state is not recorded yet                @ line:isFirstMarker
    record its state                              @ line:recordState
    record channel c as empty
    send a marker on every outgoing channel, and start recording the other incoming ones   @ line:recordChannels rule:markers
  otherwise stop recording channel c              @ line:closeChannel
on a payment on channel c                         @ note:getsPaid
  add it to the balance                           @ show:balance
  if recording c, add it to c’s state             @ check:count-what-arrives

# Collecting the result
when no channel is being recorded anymore         @ line:complete
  report the recorded state and the channels’ states to the initiator   @ line:report
initiator, on a report                            @ on:report set:disk | note:finds
  if all banks have reported                      @ line:hasAllReports
    respond with the total                        @ show:total

# Payments and channels
on a request to pay                               @ do:pay
  if the balance covers it, deduct the amount and send the payment   @ note:pays | note:refuses line:canPay show:balance
  otherwise reject it                             @ !note:pays
deliver in FIFO order: buffer an early message and request the missing ones   @ note:waits show:gap rule:in-order
on a resend request, send the messages again      @ do:resend
`

type Step = PseudocodeHandledEvent<State, On<'payment' | 'marker'>, NoteName>

const values = {
  balance: ({ before: { disk: before }, after: { disk: after }, has }: Step) =>
    has('note:refuses')
      ? `the balance is only ${before.balance}`
      : `the balance goes from ${before.balance} to ${after.balance}`,
  total: (step: Step) => `the total is ${getNotesEmittedInStep(step, 'finds')[0]?.['sum']}`,
  gap: ({ before, event: { from, message } }: Step) =>
    `message ${message.nth + 1} from ${from} arrived before message ${(before.disk.delivered[from] ?? 0) + 1}`,
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'asynchronous',
    links: 'reliable FIFO channels; a lost message is resent only after a later one arrives',
    failures: 'none in the paper; here a bank keeps its state across a crash, but a snapshot may never complete',
  }),
  text,
  values,
}

type Input = StateTableInput<State, Config>

/** Turns a snapshot's id, such as `n1/2`, into `2, started by n1`. */
const formatSnapshotId = (id: string): string => id.replace(/^(.*)\/(\d+)$/, '$2, started by $1')

/** Returns the selected bank's latest snapshot, or else one that is in progress, or else a recently completed one. */
function findShownSnapshot({ servers, selected }: Input): GlobalSnapshot | undefined {
  const latest = servers.flatMap(({ context }) => context.disk.globalSnapshots.at(-1) ?? [])
  const lastRecorded = servers[0]?.context.disk.localSnapshots.at(-1)
  return (
    latest.find(({ id }) => id.startsWith(`${selected}/`)) ??
    latest.find(({ awaitedBanks }) => awaitedBanks.length > 0) ??
    latest.find(({ id }) => id === lastRecorded?.id) ??
    latest[0]
  )
}

function getCells({ disk, others }: State, id: string | undefined): StateTableRow['cells'] {
  const snapshot = disk.localSnapshots.findLast((local) => local.id === id)
  if (!snapshot) return [String(disk.balance), null, null, null]
  const { recordedBalance, channelState, openChannels } = snapshot
  return [
    String(disk.balance),
    { text: String(recordedBalance), status: 'confirmed' },
    { text: String(channelState), status: openChannels.length > 0 ? 'open' : 'confirmed' },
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
    legend: { confirmed: 'final', open: 'still recording' },
    footnote: !snapshot
      ? 'No snapshot has started.'
      : snapshot.awaitedBanks.length > 0
        ? 'The initiator is waiting for reports.'
        : `The snapshot is complete, and its total is ${snapshot.sum}.`,
  }
}

function getMessageCost({ servers: { length: n } }: Input, { formula }: Notation): MessageComplexity {
  const markers = formula('n(n − 1)', n * (n - 1))
  return {
    per: 'per snapshot',
    byType: { marker: markers },
    total: markers,
    footnote: `One marker per channel, with a channel from each node to every other. Collecting the recorded states takes ${formula('n − 1', n - 1)} more messages.`,
  }
}

export const stateTables: StateTableDefinition = {
  messageCost: getMessageCost,
  tables: (input: Input) => [getSnapshotTable(input)],
  messageFields: defineMessageCards<Message>({
    payment: ({ amount, nth }) => ({ amount, 'sequence number': nth + 1 }),
    marker: ({ count, nth }) => ({ snapshot: formatSnapshotId(count), 'sequence number': nth + 1 }),
    missing: ({ nth, until }) => ({ 'sequence numbers': `${nth + 1} to ${until}` }),
    report: ({ count, sum }) => ({ snapshot: formatSnapshotId(count), 'recorded money': sum }),
  }),
}
