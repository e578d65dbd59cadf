import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { Message } from '../../../core/engine/protocol.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type {
  QuorumConfig,
  QuorumEventOf,
  QuorumInputEvent,
  QuorumNodeState,
  ReplicaPutRequest,
} from './definitions.ts'
import {
  findHighestVersionCopy,
  formatQuorumValue,
  formatVersionTag,
  isNewerVersionTag,
  isSameVersionTag,
  mergeAllVersionedLists,
  type VersionedValue,
} from './versioned-values.ts'

/** Returns the coordinator's handlers, which run on a client or on a server, depending on the settings. */
function createCoordinatorText(role: 'client' | 'server') {
  const where = `${role === 'client' ? 'client ' : ''}only:coordination=${role}`
  const own = role === 'client' ? '' : ', with its own'
  const duplicates = '\n  ignore a duplicate request @ note:recognises rule:serve-once'
  const core = `
on read(x) or write(x, v)                      @ ${where} on:${role === 'client' ? 'op' : 'request'} eval:operation${role === 'client' ? '' : duplicates}
  send get(x) to all N replicas                @ send:get
  for a write, skip get: put v with the local counter + 1 as its version   @ eval:ownVersion only:versionsFrom=own-count
collect the get replies${own}                  @ ${where} eval:isGathering
  count each replica only once                 @ eval:duplicateReply rule:count-replicas-once
  if R replicas have replied                   @ eval:hasReadQuorum
    read: pick the highest version             @ eval:picked rule:newest-answers only:lists=replace
    read: pick the first reply                 @ eval:picked only:!newest-answers only:lists=replace
    read: take the union of the lists          @ eval:isRead only:lists=join
    read: if fewer than W have it, write it back (ABD always does)   @ eval:needsWriteBack only:repair=before-answer
    read: return the value                     @ eval:returned
    write: version := (highest + 1, own ID)    @ eval:newVersion
    write: send put(x, v, version) to all      @ send:put eval:isWrite
collect the put acks${own}                     @ ${where} eval:isStoring
  count each replica only once                 @ eval:duplicateAck rule:count-replicas-once
  if W replicas have acknowledged              @ eval:hasWriteQuorum
    return OK, or the value that was read      @ eval:result
on timeout without a quorum                    @ ${where} on:deadlineTimeout eval:timedOut
  give up; a partial write is not undone       @ note:refuses | note:leavesOpen
  go on with the replicas that responded       @ note:goesOnAlone | note:acknowledgesAlone only:withoutQuorum=answer`
  const extensions = `
after a read, put the newest version on the stale replicas   @ ${where} eval:repaired only:repair=after-answer
periodically resend unanswered requests        @ ${where} note:asksAgain only:askAgainMs
add(x, e) writes the list it read, plus e      @ ${where} eval:added
cas(x, a, b) writes b only if it read a        @ ${where} eval:compared`
  return { core, extensions }
}

const [onClient, onServer] = [createCoordinatorText('client'), createCoordinatorText('server')]

/** Follows Gifford 1979 and Dynamo. With majorities and write-back, it is the ABD algorithm. */
const text = `
# Coordinator${onClient.core}${onServer.core}

# Replica
on get(x), reply with value and version        @ on:get eval:shown
on put(x, v, version)                          @ on:put eval:isForeground
  if own version ≥ version, skip to the ack    @ eval:isNotNewer rule:newest-stays only:lists=replace
  store (v, version)                           @ set:disk eval:stored only:lists=replace
  store the union of the lists, or the newer value   @ eval:stored only:lists=join
  write it to disk before the ack              @ set:disk rule:stored-before-ack
  reply with an ack

## Repair, retries and other operations${onClient.extensions}${onServer.extensions}
as coordinator, keep a hint for a replica that missed a put (Dynamo uses a stand-in replica)   @ on:deadlineTimeout set:disk eval:hints only:handoffEveryMs
periodically put the hinted values again       @ on:handoffTimeout only:handoffEveryMs routine
on the replica’s ack, delete the hint          @ note:handedOff only:handoffEveryMs
periodically put all values on all replicas    @ on:scrubTimeout only:scrubEveryMs routine
acknowledge a background put that is not new   @ on:put eval:isBackground routine
a late response does not change the result     @ eval:isLate routine
on start, load the stored versions             @ on:start routine
`

type Step<Type extends QuorumInputEvent['type'] = QuorumInputEvent['type']> = PseudocodeHandledEvent<
  QuorumNodeState,
  QuorumEventOf<Type>
>

const formatCopy = (copy: VersionedValue | null | undefined): string =>
  copy ? `${formatQuorumValue(copy.value)} at version ${formatVersionTag(copy.version)}` : 'nothing'

function getOperationId({ event }: Step): string {
  if (event.type === 'op') return event.op.id
  if (event.type === 'request') return event.message.id
  return event.type === 'got' || (event.type === 'kept' && event.message.why !== 'handoff') ? event.message.task : ''
}

/** Returns the operation that the step's event belongs to: its state before and after the step, and its result. */
function getOperation(step: Step) {
  const id = getOperationId(step)
  const [previous, current] = [step.before.tasks[id], step.after.tasks[id]]
  const completed = step.after.completed.find((other) => other.id === id)
  const isStarting = (step.has('on:op') || step.has('on:request')) && !step.has('note:recognises')
  const { op, key = '' } = current ?? completed ?? previous ?? {}
  return { previous, current, completed, isStarting, op, key }
}

/** Returns the get replies that count after this step, or `undefined` if the step is not part of a read phase. */
function getReplies(step: Step) {
  const { before, event, node } = step
  const { previous, isStarting, op, key } = getOperation(step)
  if (isStarting) {
    const skipsRead = op === 'write' && event.config.versionsFrom === 'own-count'
    return before.disk && !skipsRead ? [{ from: node, stored: before.disk.copies[key] ?? null }] : undefined
  }
  if (event.type !== 'got' || previous?.phase !== 'gather') return undefined
  const isIgnored =
    event.config.rules['count-replicas-once'] && previous.replies.some(({ from }) => from === event.from)
  return isIgnored ? previous.replies : [...previous.replies, { from: event.from, stored: event.message.stored }]
}

/** Returns the put acks that count after this step, or `undefined` if the step adds none in a write phase. */
function getAcks(step: Step) {
  const { previous, current, completed, isStarting } = getOperation(step)
  const isCounting = step.has('on:kept') ? previous?.phase === 'store' : isStarting || previous?.phase === 'gather'
  const acks = (completed ?? current)?.acks ?? []
  return isCounting && acks.length > 0 ? acks : undefined
}

const getQuorumSize = ({ before, event }: Step, name: 'readQuorum' | 'writeQuorum'): number =>
  Math.min(event.config[name], before.members.length)

function describeQuorum(ids: readonly string[], name: 'R' | 'W', size: number): PseudocodeLineEvaluation {
  return [ids.length >= size, `${ids.length}${ids.length > 5 ? '' : ` (${ids.join(', ')})`}, and ${name} is ${size}`]
}

function getPickedCopy(step: Step): VersionedValue | null {
  const copies = getReplies(step)?.map(({ stored }) => stored) ?? []
  const { rules, lists } = step.event.config
  if (lists === 'join') return mergeAllVersionedLists(copies)
  return rules['newest-answers'] ? findHighestVersionCopy(copies) : (copies[0] ?? null)
}

/** Returns the version that the coordinator assigned to a write in this step. */
function describeNewVersion({ before, after }: Step): string | false {
  const version = { number: after.counter, by: after.incarnation }
  return after.counter > before.counter && `version ${formatVersionTag(version)}`
}

const isRead = (step: Step): boolean => getOperation(step).op === 'read'

const endsReadPhase = (step: Step, op: string): boolean =>
  getOperation(step).op === op && (getReplies(step)?.length ?? 0) >= getQuorumSize(step, 'readQuorum')

const coordinatorEvaluators = {
  operation({ event }: Step<'op' | 'request'>) {
    const { op, key = 'x', value } = event.type === 'op' ? event.op : event.message
    return op === 'read' ? `read(${key})` : `${op}(${key}, ${String(value)})`
  },
  ownVersion: (step: Step) => getOperation(step).op === 'write' && describeNewVersion(step),
  isGathering: (step: Step) => getReplies(step) !== undefined,
  duplicateReply(step: Step<'got'>) {
    const isRepeated =
      step.has('on:got') && getOperation(step).previous?.replies.some(({ from }) => from === step.event.from)
    return isRepeated && `${step.event.from} has already replied`
  },
  hasReadQuorum: (step: Step) =>
    describeQuorum(getReplies(step)?.map(({ from }) => from) ?? [], 'R', getQuorumSize(step, 'readQuorum')),
  isRead,
  isWrite: (step: Step) => !isRead(step),
  picked: (step: Step) => isRead(step) && formatCopy(getPickedCopy(step)),
  needsWriteBack(step: Step): PseudocodeLineEvaluation {
    const picked = getPickedCopy(step)
    if (!isRead(step) || !picked) return undefined
    const holders = getReplies(step)?.filter(({ stored }) => isSameVersionTag(stored?.version, picked.version)) ?? []
    return [
      step.has('note:writesBack'),
      `replies that have it: ${holders.length}, and W is ${getQuorumSize(step, 'writeQuorum')}`,
    ]
  },
  returned(step: Step) {
    const { completed } = getOperation(step)
    return completed?.op === 'read' && !step.has('note:writesBack') && formatQuorumValue(completed.value)
  },
  newVersion(step: Step) {
    const highest = findHighestVersionCopy(getReplies(step)?.map(({ stored }) => stored) ?? [])?.version.number ?? 0
    const version = describeNewVersion(step)
    return version && `highest reply: ${highest}, own counter: ${step.before.counter}; ${version}`
  },
  isStoring: (step: Step) => getAcks(step) !== undefined,
  duplicateAck: (step: Step<'kept'>) =>
    step.has('on:kept') &&
    getOperation(step).previous?.acks.includes(step.event.from) &&
    `${step.event.from} has already acknowledged`,
  hasWriteQuorum: (step: Step) => describeQuorum(getAcks(step) ?? [], 'W', getQuorumSize(step, 'writeQuorum')),
  result: (step: Step) => (isRead(step) ? formatQuorumValue(getOperation(step).completed?.value) : 'OK'),
  timedOut(step: Step) {
    const [note] = getNotesEmittedInStep(step, 'refuses', 'leavesOpen', 'goesOnAlone', 'acknowledgesAlone')
    return (
      note && `${String(note['count'])} of ${String(note['needed'])} responses after ${String(note['waitedMs'])} ms`
    )
  },
  repaired(step: Step) {
    const puts = getMessagesSentInStep<ReplicaPutRequest & Message>(step, 'put').filter(
      ({ message }) => message.why === 'repair',
    )
    const isOwnCopyRepaired =
      (step.has('on:got') || step.has('on:deadlineTimeout')) &&
      step.before.counter === step.after.counter &&
      step.before.disk?.copies !== step.after.disk?.copies
    const stale = [...(isOwnCopyRepaired ? [step.node] : []), ...puts.map(({ to }) => to)]
    return stale.length > 0 && stale.join(', ')
  },
  added: (step: Step) => endsReadPhase(step, 'add') && `read ${formatCopy(getPickedCopy(step))}`,
  compared: (step: Step): PseudocodeLineEvaluation =>
    endsReadPhase(step, 'cas') && [step.after.counter > step.before.counter, `read ${formatCopy(getPickedCopy(step))}`],
  hints: ({ before, after }: Step) =>
    before.disk?.hints !== after.disk?.hints && Object.keys(after.disk?.hints ?? {}).join(', '),
  isLate(step: Step) {
    if (step.has('on:deadlineTimeout'))
      return Object.values(step.before.tasks).some(({ id, phase }) => phase === 'linger' && !step.after.tasks[id])
    return (
      (step.has('on:got') || step.has('on:kept')) && getOperationId(step) !== '' && !getReplies(step) && !getAcks(step)
    )
  },
}

const isBackground = ({ event, has }: Step<'put'>): boolean => event.message.why === 'handoff' && !has('set:disk')

const replicaEvaluators = {
  shown: ({ before, event }: Step<'get'>) => formatCopy(before.disk?.copies[event.message.key]),
  isBackground,
  isForeground: (step: Step<'put'>) => !isBackground(step),
  isNotNewer({ before, event: { message } }: Step<'put'>): PseudocodeLineEvaluation {
    const [own, { version }] = [before.disk?.copies[message.key]?.version, message.stored]
    return [
      !isNewerVersionTag(version, own),
      `own: ${own ? formatVersionTag(own) : 'none'}; received: ${formatVersionTag(version)}`,
    ]
  },
  stored: ({ after, event }: Step<'put'>) => formatCopy(after.disk?.copies[event.message.key]),
}

export const pseudocode: Pseudocode = {
  model: ({ readQuorum, writeQuorum }: QuorumConfig) => ({
    timing: 'asynchronous',
    links: 'may lose, duplicate and reorder messages',
    failures: `crash-recovery; a quorum needs R = ${readQuorum} or W = ${writeQuorum} replicas`,
  }),
  text,
  evaluators: { ...coordinatorEvaluators, ...replicaEvaluators },
}
