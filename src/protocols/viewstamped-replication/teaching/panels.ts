import {
  chunkedListSlice,
  getNotesEmittedInStep,
  getServerRows,
  majorityOf,
  type MessageCardField,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
  type TableColumn,
} from '#kit'
import { formatEntry, getEntry, type Log, type Entry } from '../log.ts'
import { MAX_SHOWN_OPERATIONS } from '../protocol.ts'
import type { Message, NoteName, On, State } from '../server.ts'

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>

const text = `
# Normal operation
on REQUEST at the primary                   @ on:request in:normal.primary
  if the request is new for this client     @ line:isNew
    op-number += 1; append it to the log    @ show:opNumber
    send PREPARE(v, request, n, k) to all   @ show:numbers
  if it was executed, resend the REPLY      @ note:repeatsReply
on PREPARE(v, request, n, k) at a backup    @ do:onPrepare
  if n = op-number + 1, append the request  @ line:isNext
  send PREPARE-OK(v, op-number)             @ show:opNumber
on PREPARE-OK(v, n) at the primary          @ do:onPrepareOk
  if a majority has a new entry (the primary and f backups, if N = 2f + 1)   @ line:hasQuorum
    commit and execute the log up to it     @ show:commitNumber
    send REPLY to the client                @ send:response
when the primary is idle                    @ on:commitTimeout routine
  send COMMIT(v, k) to the backups          @ send:commit routine
  resend a PREPARE that it still waits on   @ send:prepare
on PREPARE or COMMIT at a backup            @ do:learnCommitNumber routine
  restart the view change timer             @ routine
  execute the log up to commit-number k     @ note:learnsCommit show:commitNumber

# View change
on a timeout or a later view change         @ do:suspectPrimary | do:abandonViewChange | do:joinViewChange
  advance view-number                       @ show:viewNumber
  write it to disk                          @ rule:view-is-durable
  status := view-change
  send START-VIEW-CHANGE(v) to all
on START-VIEW-CHANGE(v)                     @ do:onStartViewChange
  if this completes a majority, counting this replica   @ holds:do:sendDoViewChange show:joined
    v′ := the latest normal view            @ show:normalView
    send DO-VIEW-CHANGE(v, log, v′, n, k) to replica v mod N   @ show:newPrimary
on DO-VIEW-CHANGE at the new primary        @ do:onDoViewChange | note:countsOwnLog
  once it has a majority, including its own @ holds:do:startViewWithBestLog show:logs
    keep only the logs with the highest v′  @ check:latest-normal-view-wins
    log := the one with the highest n       @ line:chosenLog
    execute it up to the highest k          @ show:commitNumber
    status := normal
    send START-VIEW(v, log, n, k) to all    @ show:numbers
on START-VIEW(v, log, n, k)                 @ do:onStartView
  view-number := v; replace the log; status := normal   @ show:numbers
  execute the log up to k
  if n > k, send PREPARE-OK(v, n)           @ send:prepareOk

# Recovery
after a restart, with an empty log          @ note:startsRecovery | note:skipsRecovery
  status := recovering; send RECOVERY(nonce) to all   @ rule:recover-first show:nonce
on RECOVERY(nonce)                          @ on:recovery
  if status = normal                        @ holds:do:onRecovery show:status
    send RECOVERY-RESPONSE(v, nonce)
    the primary adds its log, n and k       @ in:normal.primary show:numbers
on RECOVERY-RESPONSE(v, nonce)              @ do:onRecoveryResponse
  ignore it if the nonce differs            @ note:rejectsNonce rule:check-nonce show:oldNonce
  once a majority has responded, including the primary of the latest view   @ !note:rejectsNonce line:hasResponses
    copy that primary’s state               @ show:opNumber
    status := normal                        @ !do:resumeViewChange
    if the disk has a later view, resume that view change instead   @ do:resumeViewChange show:viewNumber only:view-is-durable

## State transfer
if PREPARE or COMMIT shows a gap in the log   @ do:requestMissingEntries
  send GET-STATE(v, op-number)              @ show:opNumber
if it is from a view that started without this replica   @ do:requestStateOfNewView
  view-number := v                          @ show:viewNumber
  write it to disk                          @ rule:view-is-durable
  status := view-change; keep the log       @ rule:keep-log-until-new-state
  status := normal; truncate the log to commit-number   @ only:!keep-log-until-new-state
  send GET-STATE(v, commit-number)          @ show:commitNumber
on GET-STATE(v, n) at the primary           @ do:onGetState
  send NEW-STATE with the log after n
on NEW-STATE                                @ do:onNewState
  in a new view, truncate the log to commit-number   @ in:viewChange.stateTransfer
  append the entries; status := normal      @ show:numbers
  execute the log up to k
  if n > k, send PREPARE-OK(v, n)           @ send:prepareOk

## Other cases
at the start, the primary of view v is replica v mod N, counting from 0   @ do:skipRecovery routine show:newPrimary
ignore a message from an earlier view       @ do:ignoreEarlierView routine
count each replica only once toward a majority   @ check:count-votes-once
a backup refers a client to the primary     @ do:redirect show:newPrimary
drop a REQUEST unless status = normal       @ do:dropRequest
while recovering, take part in nothing      @ do:ignoreWhileRecovering routine
on a timeout before a majority has joined, resend START-VIEW-CHANGE   @ do:noteTooFewJoined
on a timeout while recovering, resend RECOVERY   @ on:recoveryTimeout
`

/** Follows Liskov and Cowling 2012, §4.1 to §4.3 and §5.2. */
export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'asynchronous for safety; partially synchronous for liveness',
    links: 'lose, duplicate and reorder messages',
    failures:
      'crash-recovery with the log in memory; at most f of n ≥ 2f + 1 replicas are crashed or recovering at once',
  }),
  text,
  values: {
    opNumber: ({ after }: Step) => `op-number is ${after.log.length}`,
    commitNumber: ({ after }: Step) => `commit-number is ${after.commitNumber}`,
    viewNumber: ({ after }: Step) => `view-number is ${after.viewNumber}`,
    numbers: ({ after }: Step) => `v = ${after.viewNumber}, n = ${after.log.length}, k = ${after.commitNumber}`,
    newPrimary({ after: { viewNumber, members, self } }: Step) {
      const primary = members[viewNumber % members.length]
      return `the primary of view ${viewNumber} is ${primary === self ? 'this replica' : primary}`
    },
    joined(step: Step) {
      const { after, has } = step
      const [sent] = getNotesEmittedInStep(step, 'sendsLog', 'countsOwnLog')
      if (sent) return `from ${sent['senders']}`
      if (has('in:viewChange.stateTransfer') && has('!do:joinViewChange')) return 'the view has started'
      const count = after.startViewChangeSenders.length
      const needed = majorityOf(after.members.length) - 1
      return count < needed ? `has ${count}, needs ${needed}` : 'it has already sent its log'
    },
    normalView: ({ before }: Step) => `v′ = ${before.lastNormalView}`,
    logs({ before, after, event, has }: Step<'startViewChange' | 'doViewChange'>) {
      // Starting the view clears the messages, so they are those from before the step and the one that it added.
      const added = event.type === 'doViewChange' ? [event.from] : []
      const senders = has('do:startViewWithBestLog')
        ? [...new Set([after.self, ...Object.keys(before.doViewChanges), ...added])]
        : Object.keys(after.doViewChanges)
      return `from ${senders.join(', ')}; needs ${majorityOf(after.members.length)}`
    },
    nonce: ({ after }: Step) => `nonce is ${after.disk.nonce}`,
    status({ has }: Step) {
      if (has('in:recovering')) return 'status is recovering'
      return has('do:onRecovery') ? 'status is normal' : 'status is view-change'
    },
    oldNonce: ({ event, after }: Step<'recoveryResponse'>) =>
      `it has ${event.message.nonce}, expected ${after.disk.nonce}`,
  },
}

type Input = StateTableInput<State>

const MIN_COLUMNS = 3
const MAX_LISTED_ENTRIES = 4

const formatCompactly = (entry: Entry): string => formatEntry(entry).replace(' = ', '=')

function getLogCell({ log, commitNumber }: State, opNumber: number): StateTableCell | null {
  const entry = getEntry(log, opNumber)
  return entry ? { text: formatCompactly(entry), status: opNumber <= commitNumber ? 'confirmed' : 'open' } : null
}

function getLogTable({ servers }: Input): StateTable {
  const last = Math.max(MIN_COLUMNS, ...servers.map(({ context }) => context.log.length))
  const length = Math.min(last, MAX_SHOWN_OPERATIONS)
  const opNumbers = Array.from({ length }, (_, i) => last - length + i + 1)
  const rows = getServerRows(servers, [
    ...opNumbers.map((n): TableColumn<State> => [{ label: `${n}`, isSeries: true }, (s) => getLogCell(s, n)]),
    ['view', ({ viewNumber }) => String(viewNumber)],
    ['v′', ({ hasLostState, lastNormalView }) => (hasLostState ? '–' : String(lastNormalView))],
    ['op', ({ hasLostState, log }) => (hasLostState ? '–' : String(log.length))],
    ['commit', ({ hasLostState, commitNumber }) => (hasLostState ? '–' : String(commitNumber))],
  ])
  const legend = { confirmed: 'committed', open: 'not known to be committed' }
  return {
    title: 'Logs',
    isLog: true,
    ...rows,
    legend,
    footnote: 'v′ is the latest view in which the status was normal.',
  }
}

const formatEntries = (count: number, getEntries: () => readonly Entry[]): string =>
  count > MAX_LISTED_ENTRIES ? `${count} entries` : `[${getEntries().map(formatCompactly).join(', ')}]`

const getLogFields = (log: Log) => ({
  log: formatEntries(log.length, () => chunkedListSlice(log)),
  'op-number': log.length,
})

function getMessageFields(message: Message): readonly MessageCardField[] | undefined {
  if (!('view' in message)) return undefined
  const body = message.type === 'recoveryResponse' ? { nonce: message.nonce, ...message.state } : message
  const fields = {
    'view-number': message.view,
    ...('nonce' in body && { nonce: body.nonce }),
    ...('entry' in body && { request: formatCompactly(body.entry) }),
    ...('entries' in body && { log: formatEntries(body.entries.length, () => body.entries) }),
    ...('log' in body && body.log && getLogFields(body.log)),
    ...('lastNormalView' in body && { 'latest normal view': body.lastNormalView }),
    ...('opNumber' in body && { 'op-number': body.opNumber }),
    ...('commitNumber' in body && { 'commit-number': body.commitNumber }),
  }
  return Object.entries(fields).map(([name, value]) => [name, String(value)])
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getLogTable(input)],
  messageFields: getMessageFields,
  messageCost: ({ servers: { length: n } }: Input, { formula }: Notation) => ({
    per: 'per request',
    byType: { request: '1', prepare: formula('n − 1', n - 1), prepareOk: formula('n − 1', n - 1), response: '1' },
    total: formula('2n', 2 * n),
    footnote: `Without faults, and apart from an idle primary’s COMMIT messages. Replacing a crashed primary takes up to ${formula('n² − 2', n * n - 2)} messages, apart from PREPARE-OK. Recovery takes ${formula('2(n − 1)', 2 * (n - 1))}.`,
  }),
}
