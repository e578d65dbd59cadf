import {
  defineMessageCards,
  getLeaseDriftBoundPpm,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  type ConfigOf,
  type MessageComplexity,
  type NodeState,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import {
  formatUpdate,
  formatUpdates,
  type Message,
  type NoteName,
  type On,
  type ServerState,
  type State,
  type Update,
  type spec,
} from '../nodes.ts'

/** Follows §3 of van Renesse & Schneider 2004. The lease and the retransmissions are additions. */
const text = `
# Updates
on update r from a client, at the head         @ do:onUpdate set:disk
  number r, append it to Hist                  @ line:appended
  add r to Sent, send it to the successor      @ send:append show:forwarded
on update r from the predecessor               @ on:append set:disk code:onForwardedUpdates
  append r to Hist                             @ line:appended
  unless tail, add r to Sent, forward it       @ send:append show:forwarded
at the tail, for each new r in Hist            @ set:disk line:unanswered code:generateReplies
  proceed only with a valid lease              @ check:tail-has-lease
  reply OK to the client                       @ send:response
  send ack(r) to the predecessor               @ send:response send:stored show:ackSent
on ack(r) from the successor                   @ do:onAck
  delete the updates up to r from Sent         @ show:remaining
  forward ack(r) to the predecessor            @ send:stored show:ackSent

# Queries
on query(x), at the tail                       @ do:onQuery
  proceed only with a valid lease              @ check:tail-has-lease
  reply with the last value of x in Hist       @ send:response show:queried
redirect other requests to head or tail        @ do:redirectToHeadOrTail

# Failures
master: if a server’s heartbeats stop          @ note:removes show:silence code:removeFailedServers
  remove it, unless no up-to-date server would remain; announce the new chain   @ show:chain
on a new chain from the master                 @ line:newChain show:chain code:adoptConfiguration
  as the new tail, clear Sent                  @ to:tail !in:alone | to:alone !in:tail
  resend Sent to a new successor               @ note:sendsAgain show:forwarded only:repairedBy=neighbour rule:resend-after-repair code:updateSuccessor
  keep Sent until the client retries           @ line:keptSent only:repairedBy=client rule:resend-after-repair
  with a new successor, discard Sent           @ note:sendsNothing only:!resend-after-repair

## Extending the chain
a removed server discards its Hist             @ note:leaves code:leaveChain
master: add a returning server as the tail     @ note:admits show:chain code:extendChain
send all of Hist to a joining successor        @ note:copies code:transferState
while joining, serve no query                  @ note:joinsStill code:onQuery

## Heartbeats and lost messages
on start, load Hist and the chain              @ on:start routine code:start
periodically send the master a heartbeat       @ do:beat routine
master: periodically check the heartbeats      @ do:removeFailedServers routine
master: on a heartbeat, reply with the chain   @ on:beat routine code:answerHeartbeat
  lease the tail’s role to the last server, once any other lease has expired   @ line:grantsLease routine
on the master’s reply, update chain and lease  @ on:lineup routine code:adoptConfiguration
periodically check for missing acks            @ on:resendTimeout routine code:resend
  resend Sent to the successor                 @ send:append show:forwarded
on a repeated update, do not store it again    @ line:repeated code:onForwardedUpdates
  if it was acknowledged, repeat that          @ send:response | send:stored
  otherwise resend Sent                        @ send:append only:repairedBy=client
ignore an update that would leave a gap, conflicts with Hist or is from another chain   @ if:isFromOtherChain | if:wouldLeaveGap | if:hasConflictingUpdate show:ignored code:wouldLeaveGap
`

type Step<Type = string> = PseudocodeHandledEvent<ServerState, On<Type>, NoteName>

const values = {
  forwarded(step: Step) {
    const [sent] = getMessagesSentInStep(step, 'append')
    return `to ${sent?.to}; Sent = ${formatUpdates(step.after.sent)}`
  },
  ackSent(step: Step) {
    const [sent] = getMessagesSentInStep<On<'stored'>['message']>(step, 'stored')
    return `ack(r${sent?.message.index}) to ${sent?.to}`
  },
  remaining: ({ after }: Step) => `Sent = ${formatUpdates(after.sent)}`,
  queried({ before, event }: Step<'request'>) {
    const update = before.disk.hist.findLast(({ key }) => key === event.message.key)
    return update ? `${formatUpdate(update)}, from r${update.index}` : 'nothing'
  },
  silence: (step: Step) =>
    getNotesEmittedInStep(step, 'removes')
      .map(({ peer, silentMs }) => `${String(peer)}: none for ${String(silentMs)} ms`)
      .join('; '),
  chain: ({ after }: PseudocodeHandledEvent<State>) => after.disk.membership.chain.join(' → '),
  ignored({ before, event: { from, message }, has }: Step<'append'>) {
    const { epoch } = before.disk.membership
    if (has('if:wouldLeaveGap')) return `r${message.after} is missing`
    if (has('if:hasConflictingUpdate')) return 'Hist has another update with that number'
    if (message.epoch === epoch) return `${from} is not the predecessor`
    return `sent in configuration ${message.epoch}, received in ${epoch}`
  },
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ clockMarginPct }: ConfigOf<typeof spec>) => ({
    timing: `partially synchronous; the tail’s lease (not in the paper) needs clocks that drift by at most ${getLeaseDriftBoundPpm(100, clockMarginPct)} ppm`,
    links: 'may lose, duplicate and reorder messages (reliable FIFO in the paper)',
    failures: 'crash-recovery (fail-stop in the paper); progress needs the master and one up-to-date server',
  }),
  text,
  values,
}

/** The number of most recent updates that the table contains. */
const MAX_COLUMNS = 40
const MIN_COLUMNS = 3

const formatBriefly = ({ key, value }: Update): string => `${key}=${String(value)}`

function getHistCell({ disk: { hist, ackedIndex } }: State, index: number): StateTableCell | null {
  // Hist has gaps if a server skipped updates, which happens only with a safety rule off.
  const update = hist.findLast((other) => other.index <= index)
  return update?.index === index
    ? { text: formatBriefly(update), status: index <= ackedIndex ? 'confirmed' : 'open' }
    : null
}

function formatSent({ sent }: ServerState): string {
  if (sent.length > 2) return `r${sent[0]?.index}–r${sent.at(-1)?.index}`
  return sent.map(({ index }) => `r${index}`).join(', ') || 'empty'
}

function getHistTable({ servers }: StateTableInput<State>): StateTable {
  const chain = servers.find(({ context }) => context.kind === 'master')?.context.disk.membership.chain ?? []
  const getPosition = (id: string) => (chain.includes(id) ? chain.indexOf(id) : chain.length)
  const replicas = servers
    .filter((node): node is NodeState<ServerState> => node.context.kind === 'server')
    .toSorted((a, b) => getPosition(a.id) - getPosition(b.id))
  const last = Math.max(MIN_COLUMNS, ...replicas.map(({ context }) => context.disk.hist.at(-1)?.index ?? 0))
  const length = Math.min(last, MAX_COLUMNS)
  const indexes = Array.from({ length }, (_, i) => last - length + i + 1)
  return {
    title: 'Hist',
    isLog: true,
    columns: [...indexes.map((index) => ({ label: `r${index}`, isSeries: true as const })), { label: 'Sent' }],
    rows: replicas.map(({ id, context, up }) => ({
      label: id,
      cells: [...indexes.map((index) => getHistCell(context, index)), up === 'down' ? '–' : formatSent(context)],
    })),
    legend: { confirmed: 'acknowledged by the tail', open: 'no ack yet' },
    ...(chain.length > 0 && {
      footnote: `In the master’s chain, ${chain[0]} is the head and ${chain.at(-1)} is the tail.`,
    }),
  }
}

function getMessageCost({ servers }: StateTableInput<State>, { formula }: Notation): MessageComplexity {
  const n = servers.filter(({ context }) => context.kind !== 'master').length
  const each = formula('n − 1', n - 1)
  return {
    per: 'per write',
    byType: { append: each, stored: each },
    total: formula('2(n − 1)', 2 * (n - 1)),
    footnote: `Within a chain of ${formula('n', n)} servers, without faults. The client gets its response after ${formula('n + 1', n + 1)} message delays. A read needs only the tail.`,
  }
}

export const stateTables: StateTableDefinition = {
  messageCost: getMessageCost,
  tables: (input: StateTableInput<State>) => [getHistTable(input)],
  messageFields: defineMessageCards<Message>({
    append({ updates, epoch: configuration }) {
      if (updates.length > 4) return { updates: updates.length, configuration }
      return {
        ...Object.fromEntries(updates.map((update) => [`r${update.index}`, formatBriefly(update)])),
        configuration,
      }
    },
    stored: ({ index, epoch }) => ({ 'up to': `r${index}`, configuration: epoch }),
    beat: ({ epoch, isCurrent }) => ({ configuration: epoch, 'up to date': isCurrent }),
    lineup: ({ epoch, chain, isLeased }) => ({ configuration: epoch, chain: chain.join(' → '), lease: isLeased }),
  }),
}
