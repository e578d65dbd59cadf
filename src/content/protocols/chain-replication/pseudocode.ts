import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { microsToMs, type Message } from '../../../core/engine/protocol.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { formatChainUpdate } from './definitions.ts'
import type { ChainEventOf, ChainInputEvent, ChainMessage, ChainNodeState, ChainUpdate } from './definitions.ts'
import { isChainTail } from './rules.ts'

/** Follows §3 of van Renesse & Schneider 2004. The lease and the retransmissions are additions. */
const text = `
# Updates
on update r from a client, at the head         @ do:handleHeadUpdate eval:isNewUpdate
  number r, append it to Hist                  @ eval:appended
  add r to Sent, send it to the successor      @ send:append eval:forwarded
on update r from the predecessor               @ on:append set:disk
  append r to Hist                             @ eval:appended
  unless tail, add r to Sent, forward it       @ send:append eval:forwarded
at the tail, for each new r in Hist            @ eval:hasUnansweredUpdates
  proceed only with a valid lease              @ eval:hasLease rule:tail-has-lease
  reply OK to the client                       @ send:response
  send ack(r) to the predecessor               @ send:response send:stored eval:ackSent
on ack(r) from the successor                   @ on:stored set:sent
  delete the updates up to r from Sent         @ eval:remaining
  forward ack(r) to the predecessor            @ send:stored eval:ackSent

# Queries
on query(x), at the tail                       @ do:handleTailQuery
  proceed only with a valid lease              @ !note:joinsStill eval:hasLease rule:tail-has-lease
  reply with the last value of x in Hist       @ send:response eval:queried
redirect other requests to head or tail        @ do:redirectToHeadOrTail

# Failures
master: if a server’s heartbeats stop          @ note:removes eval:silence
  remove it, announce the new chain            @ eval:chain
on a new chain from the master                 @ on:lineup eval:newChain
  as the new tail, clear Sent                  @ eval:isNewTail
  resend Sent to a new successor               @ note:sendsAgain eval:forwarded only:repairedBy=neighbour rule:resend-after-repair
  keep Sent until the client retries           @ eval:keptSent only:repairedBy=client rule:resend-after-repair
  with a new successor, discard Sent           @ note:sendsNothing only:!resend-after-repair

## Extending the chain
a removed server discards its Hist             @ note:leaves
master: add a returning server as the tail     @ note:admits eval:chain
send all of Hist to a joining successor        @ note:copies
while joining, serve no query                  @ note:joinsStill

## Heartbeats and lost messages
on start, load Hist and the chain              @ on:start routine
periodically send the master a heartbeat       @ do:sendHeartbeatToMaster routine
master: periodically check the heartbeats      @ do:removeFailedChainServers routine
master: on a heartbeat, reply with the chain   @ on:beat routine
  lease the tail’s role to the last server, once any other lease has expired   @ eval:grantsLease routine
on the master’s reply, update chain and lease  @ on:lineup routine
periodically check for missing acks            @ on:resendTimeout routine
  resend Sent to the successor                 @ send:append eval:forwarded
on a repeated update, do not store it again    @ eval:isRepeated
  if it was acknowledged, repeat that          @ send:response | send:stored
  otherwise resend Sent                        @ send:append only:repairedBy=client
ignore an update that would leave a gap or is from another chain   @ on:append eval:ignored
`

type Step<Type extends ChainInputEvent['type'] = ChainInputEvent['type']> = PseudocodeHandledEvent<
  ChainNodeState,
  ChainEventOf<Type>
>
type Sent<Type extends ChainMessage['type']> = Extract<ChainMessage, { readonly type: Type }> & Message

const formatUpdates = (updates: readonly ChainUpdate[]): string =>
  updates.length > 3 ? `${updates.length} updates` : `[${updates.map(({ index }) => `r${index}`).join(', ')}]`

const getLastIndex = ({ disk }: ChainNodeState): number => disk.hist.at(-1)?.index ?? 0
const getNeighbour = (
  {
    self,
    disk: {
      membership: { chain },
    },
  }: ChainNodeState,
  offset: 1 | -1,
) => (chain.includes(self) ? chain[chain.indexOf(self) + offset] : undefined)

const isNewUpdate = ({ before, after }: Step): boolean => getLastIndex(after) > getLastIndex(before)

/** Returns the reason why a server ignores its predecessor's updates, or `false` if it does not. */
function describeIgnored({ before, event: { from, message } }: Step<'append'>): string | false {
  const { epoch } = before.disk.membership
  if (message.epoch !== epoch) return `sent in configuration ${message.epoch}, received in ${epoch}`
  if (from !== getNeighbour(before, -1)) return `${from} is not the predecessor`
  return message.after > getLastIndex(before) && `r${message.after} is missing`
}

function describeForwarded(step: Step): PseudocodeLineEvaluation {
  const [sent] = getMessagesSentInStep<Sent<'append'>>(step, 'append')
  return sent && `to ${sent.to}; Sent = ${formatUpdates(step.after.sent)}`
}

const formatChain = ({ disk }: ChainNodeState): string => disk.membership.chain.join(' → ')

const evaluators = {
  isNewUpdate,
  appended({ before, after }: Step) {
    const added = after.disk.hist.slice(before.disk.hist.length)
    const [only, second] = added
    return only && (second ? formatUpdates(added) : `r${only.index}: ${formatChainUpdate(only)}`)
  },
  forwarded: describeForwarded,
  hasUnansweredUpdates(step: Step) {
    const { before, after, has } = step
    if (!isChainTail(after) || !after.disk.isCurrent) return false
    if (after.disk.ackedIndex > before.disk.ackedIndex) return has('send:response')
    return getLastIndex(after) > after.disk.ackedIndex && (isNewUpdate(step) || !isChainTail(before))
  },
  hasLease: ({ after: { leaseUntil }, event: { mono } }: Step): PseudocodeLineEvaluation =>
    mono < leaseUntil
      ? [true, `${Math.ceil(microsToMs(leaseUntil - mono))} ms left`]
      : [false, leaseUntil === 0 ? 'no lease yet' : `expired ${Math.round(microsToMs(mono - leaseUntil))} ms ago`],
  ackSent(step: Step) {
    const [sent] = getMessagesSentInStep<Sent<'stored'>>(step, 'stored')
    return sent && `ack(r${sent.message.index}) to ${sent.to}`
  },
  remaining: ({ after }: Step) => `Sent = ${formatUpdates(after.sent)}`,
  queried({ before, event }: Step<'request'>) {
    const update = before.disk.hist.findLast(({ key }) => key === event.message.key)
    return update ? `${formatChainUpdate(update)}, from r${update.index}` : 'nothing'
  },
  silence: (step: Step) =>
    getNotesEmittedInStep(step, 'removes')
      .map(({ peer, silentMs }) => `${String(peer)}: none for ${String(silentMs)} ms`)
      .join('; '),
  chain: ({ after }: Step) => formatChain(after),
  newChain: ({ before, after }: Step) =>
    after.disk.membership.epoch > before.disk.membership.epoch && formatChain(after),
  isNewTail: ({ before, after }: Step) => isChainTail(after) && !isChainTail(before),
  keptSent: ({ before, after, has }: Step) =>
    getNeighbour(before, 1) !== getNeighbour(after, 1) &&
    after.sent.length > 0 &&
    !has('note:copies') &&
    `Sent = ${formatUpdates(after.sent)}`,
  grantsLease: (step: Step) =>
    getMessagesSentInStep<Sent<'lineup'>>(step, 'lineup').some(({ message }) => message.isLeased),
  isRepeated: (step: Step) =>
    step.has('on:append')
      ? !step.has('set:disk') && !describeIgnored(step as Step<'append'>)
      : step.has('do:handleHeadUpdate') && !isNewUpdate(step),
  ignored: describeIgnored,
}

export const pseudocode: Pseudocode = {
  model: () => ({
    timing: 'partially synchronous; the tail’s lease (not in the paper) needs bounded clock drift',
    links: 'may lose, duplicate and reorder messages (reliable FIFO in the paper)',
    failures: 'crash-recovery (fail-stop in the paper); progress needs the master and one up-to-date server',
  }),
  text,
  evaluators,
}
