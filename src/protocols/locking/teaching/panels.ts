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
} from '#kit'
import type { State } from '../deadlock-handling.ts'
import { formatWaitForEdges, type LockRequest } from '../lock-table.ts'
import { isUnfinished, type Transaction } from '../site.ts'
import { formatOperation, getSiteOfKey, type Config, type Message, type NoteName } from '../spec.ts'

/** A site handles its own requests in the same step, so the lines follow its notes instead of the event's type. */
const text = `
# Home site of transaction T
when T reads or writes x                           @ note:requests | note:reads | note:writes | note:blocks
  if T lacks the lock, send LOCK to x’s site: shared to read, exclusive to write   @ note:requests show:request
  on WAIT, block T                                 @ note:blocks show:blocked
  once the lock is GRANTED, access x               @ note:reads | note:writes show:access
  release no lock while T needs another            @ note:reads | note:writes rule:two-phase
  keep exclusive locks until T ends                @ note:writes rule:strict
  RELEASE a lock that T need not keep              @ note:unlocksEarly show:earlyUnlock only:!two-phase
  after T’s last lock, RELEASE those that T is done with   @ note:unlocksEarly show:earlyUnlock only:two-phase only:!strict
when T commits, RELEASE all its locks              @ note:commits show:commit
when T aborts, RELEASE all its locks               @ note:aborts | note:clientAborts show:abort
after a delay, restart an aborted T with its original timestamp   @ note:restarts show:restart only:algorithm=timeout,central,edge-chasing,wait-die,wound-wait only:restart

# Site of key x
on LOCK or RELEASE                                 @ note:grants | note:conflicts | note:releases | note:releasesAll
  queue a LOCK, an upgrade first; or remove the released locks   @ show:release
  if no holder or earlier request conflicts with a request, send GRANTED   @ note:grants | note:conflicts line:isGrantable show:grant
on a conflict, send WAIT(blockers)                 @ note:waits show:wait only:algorithm=none,timeout,central,edge-chasing
when T conflicts with holders or earlier requests   @ note:waits | note:dies only:algorithm=wait-die
  if T is older than all of them, T waits          @ line:isOldest show:isOldest
  otherwise T dies: send ABORT(T)                  @ note:dies show:die
when T conflicts with holders or earlier requests   @ note:waits only:algorithm=wound-wait
  wound each U that is younger than T: send ABORT(U)   @ line:isYounger show:wound
  T waits until they release x                     @ note:waits show:wait

# Deadlock detection
when T has been blocked for the timeout, abort T   @ note:timesOut show:timeout only:algorithm=timeout
when the local wait-for graph changes, or on CONFIRM, send EDGES to the detector   @ note:reports show:report only:algorithm=central
detector, on EDGES                                 @ note:merges show:merge only:algorithm=central
  if the union of the latest reports has a cycle   @ note:suspects | note:detects line:hasCycle show:cycle
    send CONFIRM to the cycle’s sites, and wait for their EDGES   @ note:suspects show:confirm rule:confirm-cycle
    send ABORT for its youngest transaction        @ note:detects show:victim
  forget a cycle that has disappeared              @ note:dismisses show:dismiss only:confirm-cycle
when Ti is blocked, send PROBE(i, i, k) to each Tk that it waits for   @ note:startsProbe show:initiate only:algorithm=edge-chasing only:!initiators
when a chosen initiator Ti is blocked, send PROBE(i, i, k) to each Tk that it waits for   @ note:startsProbe show:initiate only:algorithm=edge-chasing only:initiators
on PROBE(i, j, k)                                  @ note:forwardsProbe | note:discardsProbe | note:detects only:algorithm=edge-chasing
  if Tk is not blocked, or has seen this probe, discard it   @ note:discardsProbe show:discard
  else if k = i, declare a deadlock                @ note:detects line:isInitiator show:cycle
    the victim is the youngest on the probe’s path instead of Ti   @ rule:one-victim
    send ABORT for the victim                      @ note:detects show:victim
    if the path branched, probe again later        @ timer:probe only:!initiators
  else send PROBE(i, k, m) to each Tm that Tk waits for   @ note:forwardsProbe show:forward

## Schedule and late messages
on start, or on a new transaction, plan its steps   @ on:start | note:plans
a step waits while T is waiting                    @ note:defers show:defer
ignore a response that T no longer waits for, and an ABORT after T’s end   @ note:ignores show:ignore
reject a command that does not apply               @ note:rejects show:reject
`

type NoteValues = ReturnType<typeof getNotesEmittedInStep<NoteName>>[number]

/** Returns a function that formats the step's notes with these names. A line can run several times in one step. */
const showNotes =
  (names: NoteName | readonly NoteName[], format: (values: NoteValues) => string) =>
  (step: PseudocodeHandledEvent<unknown, unknown, NoteName>): string | undefined =>
    [...new Set(getNotesEmittedInStep(step, ...[names].flat()).map(format))].join('; ') || undefined

const showGrants = showNotes('grants', ({ txn, key, mode }) => `${txn} gets ${key}, ${mode}`)
const showConflicts = showNotes('conflicts', ({ txn, key, blockers }) => `${txn} conflicts with ${blockers} on ${key}`)
const showWaits = showNotes('waits', ({ txn, key, blockers }) => `${txn} waits for ${blockers} on ${key}`)
const showDeaths = showNotes('dies', ({ txn, older }) => `${txn} is younger than ${older}`)
const showWounds = showNotes('wounds', ({ txn, older }) => `${txn} is younger than ${older}`)

const values = {
  request: showNotes('requests', ({ step, mode, site }) => `${step}: ${mode}, on ${site}`),
  blocked: showNotes('blocks', ({ txn, blockers }) => `${txn} waits for ${blockers}`),
  access: showNotes(['reads', 'writes'], ({ txn, note, key }) => `${txn} ${note} ${key}`),
  earlyUnlock: showNotes('unlocksEarly', ({ txn, key }) => `${txn} releases ${key}`),
  commit: showNotes('commits', ({ txn }) => `${txn}`),
  abort: showNotes(
    ['aborts', 'clientAborts'],
    ({ txn, reason }) => `${txn}, because ${reason ?? 'its client aborted it'}`,
  ),
  restart: showNotes('restarts', ({ txn, timestamp }) => `${txn} has timestamp ${timestamp}`),
  release: showNotes(['releases', 'releasesAll'], ({ txn }) => `${txn} releases`),
  grant: (step: PseudocodeHandledEvent<unknown, unknown, NoteName>) => showGrants(step) ?? showConflicts(step),
  wait: showWaits,
  isOldest: (step: PseudocodeHandledEvent<unknown, unknown, NoteName>) => showWaits(step) ?? showDeaths(step),
  die: showNotes('dies', ({ txn }) => `${txn} dies`),
  wound: (step: PseudocodeHandledEvent<unknown, unknown, NoteName>) => showWounds(step) ?? 'no new blocker is younger',
  timeout: showNotes('timesOut', ({ txn, key }) => `${txn} is waiting for ${key}`),
  report: showNotes('reports', ({ edges }) => `${edges}`),
  merge: showNotes('merges', ({ site, edges }) => `${site}: ${edges}`),
  cycle: showNotes(['suspects', 'detects'], ({ cycle }) => `${cycle}`),
  confirm: showNotes('suspects', ({ sites }) => `${sites}`),
  victim: showNotes('detects', ({ txn }) => `${txn}`),
  dismiss: showNotes('dismisses', ({ cycle }) => `${cycle}`),
  initiate: showNotes('startsProbe', ({ txn, blockers }) => `${txn} waits for ${blockers}`),
  discard: showNotes('discardsProbe', ({ txn, reason }) => `${txn} ${reason}`),
  forward: showNotes(
    'forwardsProbe',
    ({ txn, initiator, blockers }) => `${initiator}’s probe: ${txn} waits for ${blockers}`,
  ),
  defer: showNotes('defers', ({ txn, step, status }) => `${step}: ${txn} is ${status}`),
  ignore: showNotes('ignores', ({ message, txn, reason }) => `${message}: ${txn} ${reason}`),
  reject: showNotes('rejects', ({ reason }) => `${reason}`),
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ algorithm }: Config) => ({
    timing: 'asynchronous',
    links: 'reliable FIFO links',
    failures:
      algorithm === 'edge-chasing'
        ? 'no crashes; a probe can report a phantom deadlock only if a transaction on its path aborts'
        : 'no crashes, so a commit needs no two-phase commit',
  }),
  text,
  values,
}

type Input = StateTableInput<State, Config>

/** Finished transactions are shown only while the table has fewer rows than this. */
const MAX_TRANSACTION_ROWS = 6

/** A crashed site has lost its state. */
const getRunningSites = ({ servers }: Input) => servers.flatMap(({ up, context }) => (up === 'down' ? [] : context))

function getShownTransactions(input: Input): readonly (Transaction & { readonly home: string })[] {
  const all = getRunningSites(input)
    .flatMap(({ self, transactions }) => transactions.map((txn) => ({ ...txn, home: self })))
    .toSorted((a, b) => a.number - b.number)
  return all.filter((txn, i) => i >= all.length - MAX_TRANSACTION_ROWS || isUnfinished(txn))
}

function getLockTable(input: Input): StateTable {
  const entries = getRunningSites(input).flatMap(({ lockTable }) => lockTable)
  const operations = getShownTransactions(input).flatMap((txn) => txn.operations)
  const keys = new Set([...entries, ...operations].flatMap(({ key }) => key ?? []))
  const placement = input.servers[0]?.context.placement ?? { sites: [], placed: [] }
  return {
    title: 'Lock tables',
    columns: ['site', 'mode', 'held by', 'queue'].map((label) => ({ label })),
    rows: [...keys].toSorted().map((key) => {
      const held = entries.filter((entry) => entry.key === key && entry.isHeld)
      const queue = entries.filter((entry) => entry.key === key && !entry.isHeld)
      return {
        label: key,
        cells: [
          getSiteOfKey(placement, key),
          held[0]?.mode ?? '–',
          held.map(({ txn }) => txn).join(', ') || '–',
          queue.map(({ txn, mode }) => `${txn} (${mode === 'shared' ? 'read' : 'write'})`).join(', ') || '–',
        ],
      }
    }),
  }
}

const STATUS_LABELS = { planned: 'not begun', running: 'active', restarting: 'will restart' }

const getTransactionTable = (input: Input): StateTable => ({
  title: 'Transactions',
  columns: ['home', 'state', 'next step'].map((label) => ({ label })),
  rows: getShownTransactions(input).map((txn) => {
    const next = txn.status === 'committed' || txn.status === 'aborted' ? undefined : txn.operations[txn.completed]
    const status = STATUS_LABELS[txn.status as keyof typeof STATUS_LABELS] ?? txn.status
    return { label: txn.name, cells: [txn.home, status, next ? formatOperation(next, txn.number) : '–'] }
  }),
  ...(getShownTransactions(input).some(({ attempt }) => attempt > 1) && {
    footnote: 'The number after # counts a transaction’s attempts.',
  }),
})

const getLockFields = ({ txn, key, mode }: LockRequest) => ({ transaction: txn, key, mode })

const messageFields = defineMessageCards<Message>({
  lock: getLockFields,
  granted: getLockFields,
  wait: ({ txn, key, waitsFor }) => ({ transaction: txn, key, 'waits for': waitsFor.join(', ') }),
  release: ({ txn, key }) => ({ transaction: txn, keys: key ?? 'all' }),
  abort: ({ txn, cause }) => ({ transaction: txn, cause }),
  probe: ({ path, to }) => ({ initiator: path[0] ?? '', from: path.at(-1) ?? '', to, path: path.join(' → ') }),
  edges: ({ edges }) => ({ edges: formatWaitForEdges(edges) }),
})

function getMessageCost({ config }: Input, { formula, here }: Notation): MessageComplexity {
  const k = formula('k')
  const s = formula('s')
  if (config.algorithm === 'edge-chasing') {
    const allInitiate = `If every blocked transaction is an initiator, a cycle costs up to ${formula('k²')} probes. ${here('You can name one initiator in the settings. ')}`
    return {
      per: `per initiator, for a cycle of ${k} transactions on ${k} sites`,
      byType: { probe: k, abort: 'at most 1' },
      total: `at most ${formula('k + 1')}`,
      footnote: `The probe returns after ${k} message delays. ${config.initiators.trim() ? '' : allInitiate}Locking needs its own messages.`,
    }
  }
  if (config.algorithm === 'central') {
    const confirms = config.rules['confirm-cycle']
    return {
      per: `per cycle, with edges on ${k} sites other than the detector`,
      byType: { edges: confirms ? formula('2k') : k, ...(confirms && { confirm: k }), abort: 'at most 1' },
      total: `at most ${formula(confirms ? '3k + 1' : 'k + 1')}`,
      footnote: 'Each site also reports when its edges disappear. Locking needs its own messages.',
    }
  }
  return {
    per: `per transaction with ${k} remote locks on ${s} sites`,
    byType: { lock: k, granted: k, release: s },
    total: formula('2k + s'),
    footnote: 'Without conflicts. A request that has to wait adds a WAIT.',
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getLockTable(input), getTransactionTable(input)],
  messageFields,
  messageCost: getMessageCost,
}
