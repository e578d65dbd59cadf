import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { TxnLockingConfig } from './definitions.ts'

/** A site handles its own requests in the same step, so the lines follow its notes instead of the event's type. */
const text = `
# Home site of transaction T
when T reads or writes x                           @ note:requests | note:reads | note:writes | note:blocks
  if T lacks the lock, send LOCK to x’s site: shared to read, exclusive to write   @ eval:request
  on WAIT, block T                                 @ eval:blocked
  once the lock is GRANTED, access x               @ eval:access
  release no lock while T needs another            @ note:reads | note:writes rule:two-phase
  keep exclusive locks until T ends                @ note:writes rule:strict
  RELEASE a lock that T need not keep              @ eval:earlyUnlock only:!two-phase
  after T’s last lock, RELEASE those that T is done with   @ eval:earlyUnlock only:two-phase only:!strict
when T commits, RELEASE all its locks              @ eval:commit
when T aborts, RELEASE all its locks               @ eval:abort
after a delay, restart an aborted T with its original timestamp   @ eval:restart only:algorithm=timeout,central,edge-chasing,wait-die,wound-wait only:restart

# Site of key x
on LOCK or RELEASE                                 @ note:grants | note:conflicts | note:releases | note:releasesAll
  queue a LOCK, an upgrade first; or remove the released locks   @ eval:release
  if no holder or earlier request conflicts with a request, send GRANTED   @ eval:grant
on a conflict, send WAIT(blockers)                 @ eval:wait only:algorithm=none,timeout,central,edge-chasing
when T conflicts with holders or earlier requests   @ note:waits | note:dies only:algorithm=wait-die
  if T is older than all of them, T waits          @ eval:isOldest
  otherwise T dies: send ABORT(T)                  @ eval:die
when T conflicts with holders or earlier requests   @ note:waits only:algorithm=wound-wait
  wound each U that is younger than T: send ABORT(U)   @ eval:wound
  T waits until they release x                     @ eval:wait

# Deadlock detection
when T has been blocked for the timeout, abort T   @ eval:timeout only:algorithm=timeout
when the local wait-for graph changes, or on CONFIRM, send EDGES to the detector   @ eval:report only:algorithm=central
detector, on EDGES                                 @ eval:merge only:algorithm=central
  if the union of the latest reports has a cycle   @ eval:cycle
    send CONFIRM to the cycle’s sites, and wait for their EDGES   @ eval:confirm rule:confirm-cycle
    send ABORT for its youngest transaction        @ eval:victim
  forget a cycle that has disappeared              @ eval:dismiss only:confirm-cycle
when Ti is blocked, send PROBE(i, i, k) to each Tk that it waits for   @ eval:initiate only:algorithm=edge-chasing only:!initiators
when a chosen initiator Ti is blocked, send PROBE(i, i, k) to each Tk that it waits for   @ eval:initiate only:algorithm=edge-chasing only:initiators
on PROBE(i, j, k)                                  @ note:forwardsProbe | note:discardsProbe | note:detects only:algorithm=edge-chasing
  if Tk is not blocked, or has seen this probe, discard it   @ eval:discard
  else if k = i, declare a deadlock                @ eval:cycle
    the victim is the youngest on the probe’s path instead of Ti   @ rule:one-victim
    send ABORT for the victim                      @ eval:victim
    if the path branched, probe again later        @ timer:probe only:!initiators
  else send PROBE(i, k, m) to each Tm that Tk waits for   @ eval:forward

## Schedule and late messages
on start, or on a new transaction, plan its steps   @ on:start | note:plans
a step waits while T is waiting                    @ eval:defer
ignore a response that T no longer waits for, and an ABORT after T’s end   @ eval:ignore
reject a command that does not apply               @ eval:reject
`

type NoteValues = ReturnType<typeof getNotesEmittedInStep>[number]

/** Creates an evaluator for a line that runs if the step has one of these notes, and shows the notes' values. */
const showNotes =
  (names: string, format: (values: NoteValues) => string) =>
  (step: PseudocodeHandledEvent): string | undefined =>
    [...new Set(getNotesEmittedInStep(step, ...names.split(' ')).map(format))].join('; ') || undefined

const showGrants = showNotes('grants', ({ txn, key, mode }) => `${txn} gets ${key}, ${mode}`)
const showConflicts = showNotes('conflicts', ({ txn, key, blockers }) => `${txn} conflicts with ${blockers} on ${key}`)
const showWaits = showNotes('waits', ({ txn, key, blockers }) => `${txn} waits for ${blockers} on ${key}`)
const showDeaths = showNotes('dies', ({ txn, older }) => `${txn} is younger than ${older}`)
const showWounds = showNotes('wounds', ({ txn, older }) => `${txn} is younger than ${older}`)
const showCycles = showNotes('suspects detects', ({ cycle }) => `${cycle}`)

function toCondition(ifTrue: string | undefined, ifFalse: string | undefined): PseudocodeLineEvaluation {
  if (ifTrue !== undefined) return [true, ifTrue]
  return ifFalse !== undefined && [false, ifFalse]
}

const evaluators = {
  request: showNotes('requests', ({ step, mode, site }) => `${step}: ${mode}, on ${site}`),
  blocked: showNotes('blocks', ({ txn, blockers }) => `${txn} waits for ${blockers}`),
  access: showNotes('reads writes', ({ txn, note, key }) => `${txn} ${note} ${key}`),
  earlyUnlock: showNotes('unlocksEarly', ({ txn, key }) => `${txn} releases ${key}`),
  commit: showNotes('commits', ({ txn }) => `${txn}`),
  abort: showNotes('aborts clientAborts', ({ txn, reason }) => `${txn}, because ${reason ?? 'its client aborted it'}`),
  restart: showNotes('restarts', ({ txn, timestamp }) => `${txn} has timestamp ${timestamp}`),
  release: (step: PseudocodeHandledEvent) =>
    showNotes('releases releasesAll', ({ txn }) => `${txn} releases`)(step) ?? true,
  grant: (step: PseudocodeHandledEvent) => toCondition(showGrants(step), showConflicts(step)),
  wait: showWaits,
  isOldest: (step: PseudocodeHandledEvent) => toCondition(showWaits(step), showDeaths(step)),
  die: showNotes('dies', ({ txn }) => `${txn} dies`),
  wound: (step: PseudocodeHandledEvent) => toCondition(showWounds(step), 'no new blocker is younger'),
  timeout: showNotes('timesOut', ({ txn, key }) => `${txn} is waiting for ${key}`),
  report: showNotes('reports', ({ edges }) => `${edges}`),
  merge: showNotes('merges', ({ site, edges }) => `${site}: ${edges}`),
  cycle: (step: PseudocodeHandledEvent) => toCondition(showCycles(step), undefined),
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

export const pseudocode: Pseudocode = {
  model: ({ algorithm }: TxnLockingConfig) => ({
    timing: 'asynchronous',
    links: 'reliable FIFO links',
    failures:
      algorithm === 'edge-chasing'
        ? 'no crashes; a probe can report a phantom deadlock only if a transaction on its path aborts'
        : 'no crashes, so a commit needs no two-phase commit',
  }),
  text,
  evaluators,
}
