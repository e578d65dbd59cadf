import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { BankLocalSnapshot, ChandyLamportNodeState, ChandyLamportEventOf } from './definitions.ts'

/** Follows the Marker-Sending Rule and the Marker-Receiving Rule in §3.2 of the paper. */
const text = `
# Taking a snapshot
on a request for a snapshot                       @ do:initiateGlobalSnapshot
  record its state                            @ eval:recordedState
  send a marker on every outgoing channel         @ send:marker
  start recording all incoming channels           @ eval:openChannels only:markers
on a marker on channel c                          @ !on:request eval:hasMarker
  if its state is not recorded yet            @ eval:isFirstMarker
    record its state                          @ eval:recordedState
    record channel c as empty
    send a marker on every outgoing channel, and start recording the other incoming ones   @ eval:openChannels rule:markers
  otherwise stop recording channel c              @ eval:closedChannel
on a payment on channel c                         @ note:getsPaid
  add it to the balance                           @ eval:balance
  if recording c, add it to c’s state             @ eval:isRecordingChannel rule:count-what-arrives

# Collecting the result
when no channel is being recorded anymore         @ eval:isLocallyComplete
  report the recorded state and the channels’ states to the initiator   @ eval:report
initiator, on a report                            @ on:report set:disk | note:finds
  if all banks have reported                      @ eval:hasAllReports
    respond with the total                        @ eval:total

# Payments and channels
on a request to pay                               @ do:handleBankPayRequest
  if the balance covers it, deduct the amount and send the payment   @ eval:canPay
  otherwise reject it                             @ !note:pays
deliver in FIFO order: buffer an early message and request the missing ones   @ note:waits eval:gap rule:in-order
on a resend request, send the messages again      @ do:resendBankMessages
`

type Step = PseudocodeHandledEvent<ChandyLamportNodeState, ChandyLamportEventOf<'payment' | 'marker' | 'report'>>

const findEarlier = ({ before }: Step, { id }: BankLocalSnapshot) =>
  before.disk.localSnapshots.find((snapshot) => snapshot.id === id)

/** Returns the local snapshots that a request or marker changed. A step can deliver several buffered markers. */
const getAdvancedSnapshots = (step: Step): readonly BankLocalSnapshot[] =>
  step.after.disk.localSnapshots.filter(
    (snapshot) => findEarlier(step, snapshot)?.openChannels.length !== snapshot.openChannels.length,
  )

const findNewSnapshot = (step: Step) => getAdvancedSnapshots(step).find((snapshot) => !findEarlier(step, snapshot))

const findCompletedSnapshot = (step: Step) =>
  getAdvancedSnapshots(step).find(({ openChannels }) => openChannels.length === 0)

const findCollectedSnapshot = ({ before, after }: Step) =>
  after.disk.globalSnapshots.find((snapshot) => !before.disk.globalSnapshots.includes(snapshot))

const listBanks = (ids: readonly string[]): string => (ids.length > 4 ? `${ids.length} banks` : ids.join(', '))

const describeOpenChannels = ({ openChannels }: BankLocalSnapshot): string =>
  openChannels.length > 0 ? `waiting for a marker from ${listBanks(openChannels)}` : 'no marker is missing'

const evaluators = {
  recordedState: (step: Step) => `balance ${findNewSnapshot(step)?.recordedBalance}`,
  openChannels(step: Step) {
    const snapshot = findNewSnapshot(step)
    return snapshot && describeOpenChannels(snapshot)
  },
  hasMarker: (step: Step) => getAdvancedSnapshots(step).length > 0 && `c is the channel from ${step.event.from}`,
  isFirstMarker: (step: Step): PseudocodeLineEvaluation =>
    findNewSnapshot(step)
      ? [true, 'this is the first marker of the snapshot']
      : [false, `it has already recorded a balance of ${getAdvancedSnapshots(step)[0]?.recordedBalance}`],
  closedChannel(step: Step) {
    const snapshot = getAdvancedSnapshots(step).find((other) => findEarlier(step, other))
    return snapshot && describeOpenChannels(snapshot)
  },
  balance: ({ before, after }: Step) => `the balance goes from ${before.disk.balance} to ${after.disk.balance}`,
  isRecordingChannel: ({ has, event: { from } }: Step): PseudocodeLineEvaluation =>
    has('note:countsArrival')
      ? [true, `its state is recorded, and the marker from ${from} has not arrived`]
      : [false, `the channel from ${from} is not being recorded`],
  isLocallyComplete: (step: Step) => findCompletedSnapshot(step) !== undefined,
  report(step: Step) {
    const snapshot = findCompletedSnapshot(step)
    return snapshot && `balance ${snapshot.recordedBalance} + ${snapshot.channelState} in the channels`
  },
  hasAllReports(step: Step): PseudocodeLineEvaluation {
    const awaited = step.has('note:finds') ? [] : (findCollectedSnapshot(step)?.awaitedBanks ?? [])
    const size = step.after.others.length + 1
    const missing = awaited.length > 0 ? `; waiting for ${listBanks(awaited)}` : ''
    return [awaited.length === 0, `${size - awaited.length} of ${size}${missing}`]
  },
  total: (step: Step) => `the total is ${findCollectedSnapshot(step)?.sum}`,
  canPay: ({ before, after, has }: Step): PseudocodeLineEvaluation =>
    has('note:pays')
      ? [true, `the balance goes from ${before.disk.balance} to ${after.disk.balance}`]
      : has('note:refuses') && [false, `the balance is only ${before.disk.balance}`],
  gap: ({
    before,
    event: { from, message },
  }: PseudocodeHandledEvent<ChandyLamportNodeState, ChandyLamportEventOf<'marker'>>) =>
    `message ${message.nth + 1} from ${from} arrived before message ${(before.disk.delivered[from] ?? 0) + 1}`,
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'asynchronous',
    links: 'reliable FIFO channels; a lost message is resent only after a later one arrives',
    failures: 'none in the paper; here a bank keeps its state across a crash, but a snapshot may never complete',
  }),
  text,
  evaluators,
}
