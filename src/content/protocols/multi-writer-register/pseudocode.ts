import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { DefaultClientState } from '../../../core/protocol-kit/default-client.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { RegisterClientState } from './causal-context-client.ts'
import { formatCausalHistory } from './causal-history.ts'
import { DEFAULT_REGISTER_KEY } from './definitions.ts'
import type { RegisterConfig, RegisterEventOf, RegisterOpRequest, RegisterServerState } from './definitions.ts'
import { mergeRegisterVersion } from './rules/anti-entropy-and-merge.ts'
import { createRegisterVersion, getNextWriteTimestamp } from './rules/requests.ts'
import {
  compareWriteTimestamps,
  formatWriteTimestamp,
  maxTimestamp,
  wallClockTimestamp,
  type WriteTimestamp,
} from './timestamps.ts'
import { formatRegisterValue, formatVersionClock, type RegisterVersion } from './versions.ts'

const VECTORS = 'only:order=version_vector'
const TIMESTAMPS = 'only:!order=version_vector'
const LOGICAL = 'only:order=lamport,hybrid'
const ASKS = 'only:order=server_clock,lamport,hybrid only:after=servers'
const CHECKS = 'only:order=server_clock,client_clock,hybrid only:maxAheadMs'
const ACCEPTED = 'note:stamps | note:saysOkAndDrops'

/** Follows RFC 677, Lamport 1978 (IR1 and IR2), Dynamo §4.4 with dotted version vectors, and Spanner §4.1.2. */
const text = `
# Client
to write(x, v)                                 @ client on:op eval:isWrite only:order=client_clock,client_counter
  t := the client’s clock                      @ eval:clientClock only:order=client_clock
  t := 1                                       @ only:order=client_counter
  raise t above the client’s last t            @ eval:clientTimestamp rule:stamps-rise
on a reply, add what it shows to ctx           @ client do:handleResponse eval:context only:after=client
to write, send ctx with the value              @ client on:op eval:sentContext only:after=client

# Reads and writes
on write(x, v)                                 @ ${ACCEPTED} eval:write
  t := the local clock                         @ eval:wallClock only:order=server_clock
  if t ≤ the last t issued, raise t            @ eval:lastTimestamp only:order=server_clock rule:stamps-rise
  raise t above ctx                            @ eval:clientContext only:order=server_clock only:after=client
  raise t above the others’ timestamps         @ eval:peerTimestamp only:order=server_clock only:after=servers
  C := max(C, ctx)                             @ eval:clientContext ${LOGICAL} only:after=client
  C := max(C, the others’ timestamps)          @ eval:peerTimestamp ${LOGICAL} only:after=servers
  C := C + 1, t := C                           @ eval:timestamp only:order=lamport
  C := max(C + 1, local clock), t := C         @ eval:timestamp only:order=hybrid
  t := the client’s timestamp                  @ eval:timestamp only:order=client_clock,client_counter
  t := the sequencer’s next number             @ eval:timestamp only:order=sequencer
  dot := (this server, its count + 1)          @ eval:dot ${VECTORS}
  V := ctx + dot                               @ eval:vector ${VECTORS} only:after=client
  V := {} + dot                                @ eval:vector ${VECTORS} only:!after=client
  merge (v, t) into x                          @ ${TIMESTAMPS}
  merge (v, V) into x                          @ ${VECTORS}
  if it was stored, send it to all             @ eval:isStored
  reply OK in either case                      @ only:!waitOutMs
  start the commit wait of 2ε                  @ note:waitsOut eval:commitWait only:waitOutMs
when the commit wait ends, reply OK            @ on:stampTimeout send:response only:waitOutMs
on (x, v, t) from another server               @ on:replicate | on:sync eval:received ${TIMESTAMPS}
  C := max(C, t), without the usual + 1: only writes count as events   @ eval:advancedClock ${LOGICAL} rule:learn-from-messages
  merge (v, t) into x
on (x, v, V) from another server               @ on:replicate | on:sync eval:received ${VECTORS}
  merge (v, V) into x
on read(x), reply with the local value         @ do:handleRegisterRead eval:read ${TIMESTAMPS}
  even during its commit wait (Spanner hides a write until the wait ends)   @ eval:isInCommitWait only:waitOutMs
on read(x), reply with all siblings            @ do:handleRegisterRead eval:read ${VECTORS}

# Conflict resolution
to merge (v, t) into x                         @ eval:isMerging ${TIMESTAMPS}
  if t < x.t, discard it                       @ eval:isOlder rule:newest-wins
  if t = x.t, discard it                       @ eval:tie only:ties=keep rule:newest-wins
  if t = x.t, the new arrival wins             @ eval:tie only:ties=take
  if t = x.t, the value that sorts last as text wins (textbooks compare server IDs)   @ eval:tie only:ties=value rule:newest-wins
  if t = x.t, a random number decides          @ eval:tie only:ties=lot rule:newest-wins
  unless it lost, x := (v, t)                  @ eval:stored
to merge (v, V) into x                         @ eval:isMerging ${VECTORS}
  A < B only if B contains A’s own dot         @ eval:comparesVectors rule:dots
  if V < a stored vector, discard it           @ eval:isSuperseded rule:newest-wins
  keep concurrent versions as siblings         @ eval:siblings rule:newest-wins
  replace all other versions with (v, V)       @ eval:replaced

## Asking other servers first
on write, ask the other servers first          @ note:asksFirst eval:asked ${ASKS}
on write, have the others check t first        @ note:asksFirst eval:asked ${CHECKS}
on write, ask the sequencer first              @ note:asksFirst eval:asked only:order=sequencer
as sequencer, reply with the next number       @ note:numbers only:order=sequencer
when asked, reply with x’s timestamp           @ on:ask !note:objects ${ASKS}
when asked, object if t is too far ahead       @ on:ask eval:objection ${CHECKS}
on an objection, reject the write              @ note:refuses ${CHECKS}
wait until all servers have replied            @ on:tell set:pendingWrites !note:refuses ${ASKS}
wait until all servers have checked t          @ on:tell set:pendingWrites !note:refuses ${CHECKS}

## Lost and repeated messages
periodically send all versions to all          @ do:sendAntiEntropySync | do:startAntiEntropyTimer routine
on receiving them, merge each one              @ on:sync routine
on a retry of a stored write, only acknowledge it again   @ do:ackRetriedWrite
`

type Step = PseudocodeHandledEvent<RegisterServerState, RegisterEventOf<'request' | 'tell' | 'replicate' | 'sync'>>
type ClientStep = PseudocodeHandledEvent<DefaultClientState, RegisterEventOf<'op'>>

const formatStamp = (stamp: WriteTimestamp | null | undefined): string => (stamp ? formatWriteTimestamp(stamp) : 'none')
const formatVersion = (version: RegisterVersion): string =>
  `(${formatRegisterValue(version.value)}, ${formatVersionClock(version)})`
const formatVersions = (versions: readonly RegisterVersion[]): string => versions.map(formatVersion).join(', ')

/** Returns the client's write that the server timestamps in this step. Call it only in such a step. */
function getWrite({ before, event }: Step) {
  const pending =
    event.type === 'tell' ? before.pendingWrites.find(({ request }) => request.id === event.message.id) : undefined
  const request = pending?.request ?? (event.message as RegisterOpRequest)
  const peerTimestamp = event.type === 'tell' ? maxTimestamp(pending?.maxTimestamp ?? null, event.message.stamp) : null
  const stamp = getNextWriteTimestamp(before, request, peerTimestamp, event)
  const version = createRegisterVersion(before, pending?.client ?? event.from, request, stamp, event)
  return { key: request.key ?? DEFAULT_REGISTER_KEY, version, request, peerTimestamp }
}

/** Returns the version that this step merges, and the result. For anti-entropy, it is the first that changes a key. */
function getMerge(step: Step) {
  const { before, after, event, has } = step
  const merge = ({ key, version }: { readonly key: string; readonly version: RegisterVersion }) => {
    const stored = before.disk.store[key] ?? []
    return { key, version, stored, ...mergeRegisterVersion(stored, version, event.config) }
  }
  if (has('note:stamps') || has('note:saysOkAndDrops')) return merge(getWrite(step))
  if (event.type === 'replicate') return merge(event.message)
  if (event.type !== 'sync' || before.disk === after.disk) return undefined
  return event.message.held
    .map(merge)
    .find(({ outcome, versions, version }) => outcome !== 'same' && versions.includes(version))
}

type Merge = NonNullable<ReturnType<typeof getMerge>>

const withMerge =
  (evaluate: (merge: Merge) => PseudocodeLineEvaluation) =>
  (step: Step): PseudocodeLineEvaluation => {
    const merge = getMerge(step)
    return merge && evaluate(merge)
  }

const isStored = ({ outcome, versions, version }: Merge): boolean => outcome !== 'same' && versions.includes(version)

const getClientMemory = ({ memory }: DefaultClientState) => memory as RegisterClientState

function describeContext(client: DefaultClientState, config: RegisterConfig, key = DEFAULT_REGISTER_KEY): string {
  const context = getClientMemory(client).contexts[key]
  if (!context?.stamp) return 'ctx is empty'
  return `ctx = ${config.order === 'version vector' ? formatCausalHistory(context.history) : formatStamp(context.stamp)}`
}

const clientEvaluators = {
  isWrite: ({ event }: ClientStep) => event.op.op === 'write',
  clientClock: ({ event }: ClientStep) => `t = ${formatStamp(wallClockTimestamp(event.wall))}`,
  clientTimestamp: ({ before, after }: ClientStep) =>
    `the last t is ${formatStamp(getClientMemory(before).lastTimestamp)}, so t = ${formatStamp(getClientMemory(after).lastTimestamp)}`,
  context: ({ before, after, event }: ClientStep) => describeContext(after, event.config, before.pending?.op.key),
  sentContext: ({ before, event: { op, config } }: ClientStep) =>
    op.op === 'write' && describeContext(before, config, op.key),
}

const requestEvaluators = {
  write(step: Step) {
    const { key, version } = getWrite(step)
    return `${key} = ${formatRegisterValue(version.value)}`
  },
  wallClock: ({ event }: Step) => `t = ${formatStamp(wallClockTimestamp(event.wall))}`,
  lastTimestamp({ before: { disk }, event }: Step): PseudocodeLineEvaluation {
    const [now, last] = [wallClockTimestamp(event.wall), disk.lastTimestamp]
    return last ? [compareWriteTimestamps(now, last) <= 0, `the last t was ${formatStamp(last)}`] : undefined
  },
  clientContext(step: Step) {
    const stamp = getWrite(step).request.seen?.stamp
    return stamp ? `ctx = ${formatStamp(stamp)}` : 'ctx is empty'
  },
  peerTimestamp: (step: Step) => `the highest is ${formatStamp(getWrite(step).peerTimestamp)}`,
  timestamp: (step: Step) => `t = ${formatVersionClock(getWrite(step).version)}`,
  dot: (step: Step) => `dot = ${step.node}:${getWrite(step).version.stamp.time}`,
  vector(step: Step) {
    const { version } = getWrite(step)
    return `${formatCausalHistory(version.seen)} becomes ${formatVersionClock(version)}`
  },
  isStored: withMerge((merge) => [
    isStored(merge),
    `${formatVersion(merge.version)} ${isStored(merge) ? 'was stored' : 'lost'}`,
  ]),
  commitWait: ({ event }: Step) => `2ε = ${event.config.waitOutMs} ms`,
  received: withMerge(
    ({ key, version, outcome }) => `${key} = ${formatVersion(version)}${outcome === 'same' ? ', already stored' : ''}`,
  ),
  advancedClock: ({ before, after }: Step) =>
    before.disk.lastTimestamp === after.disk.lastTimestamp
      ? `C stays ${formatStamp(after.disk.lastTimestamp)}`
      : `C goes from ${before.disk.lastTimestamp ? formatStamp(before.disk.lastTimestamp) : 0} to ${formatStamp(after.disk.lastTimestamp)}`,
  read: (step: Step) =>
    formatRegisterValue(getMessagesSentInStep<ClientResponseMessage>(step, 'response')[0]?.message.value ?? null),
  isInCommitWait: ({
    before: { disk, commitWaits },
    event,
  }: PseudocodeHandledEvent<RegisterServerState, RegisterEventOf<'request'>>) =>
    disk.store[event.message.key ?? DEFAULT_REGISTER_KEY]?.some(({ op }) =>
      commitWaits.some(({ requestId }) => requestId === op),
    ),
  asked: (step: Step) => String(getNotesEmittedInStep(step, 'asksFirst')[0]?.['others']),
  objection(step: Step): PseudocodeLineEvaluation {
    const [note] = getNotesEmittedInStep(step, 'objects')
    const limit = `the limit of ${step.event.config.maxAheadMs} ms`
    return note ? [true, `${String(note['aheadMs'])} ms is above ${limit}`] : [false, `t is within ${limit}`]
  },
}

const mergeEvaluators = {
  isMerging: withMerge(({ outcome }) => outcome !== 'same'),
  isOlder: withMerge(
    ({ outcome, version, comparedTo }) =>
      comparedTo && [
        outcome === 'older',
        `t is ${formatVersionClock(version)}, x.t is ${formatVersionClock(comparedTo)}`,
      ],
  ),
  tie: withMerge(({ outcome, version, comparedTo }) => {
    if (!comparedTo || !outcome.startsWith('tie')) return undefined
    const [winner, loser] = outcome === 'tieWon' ? [version, comparedTo] : [comparedTo, version]
    return [true, `${formatVersion(winner)} beats ${formatVersion(loser)}`]
  }),
  stored: withMerge((merge) => isStored(merge) && `${merge.key} = ${formatVersion(merge.version)}`),
  comparesVectors: withMerge(({ stored, outcome }) => stored.length > 0 && outcome !== 'forced'),
  isSuperseded: withMerge(
    ({ outcome, version, stored }) =>
      stored.length > 0 && [
        outcome === 'older',
        `V is ${formatVersionClock(version)}; stored: ${stored.map(formatVersionClock).join(', ')}`,
      ],
  ),
  siblings: withMerge(
    ({ outcome, version, versions }) =>
      outcome === 'concurrent' && `keeps ${formatVersions(versions.filter((other) => other !== version))}`,
  ),
  replaced: withMerge((merge) => {
    const replaced = merge.stored.filter((version) => !merge.versions.includes(version))
    return isStored(merge) && `adds ${formatVersion(merge.version)}, deletes ${formatVersions(replaced) || 'nothing'}`
  }),
}

function describeTiming({ order, waitOutMs }: RegisterConfig): string {
  if (order !== 'server clock' && order !== 'client clock') return 'asynchronous'
  return waitOutMs > 0
    ? `asynchronous; every clock is within ε = ${waitOutMs / 2} ms of real time`
    : 'asynchronous; the later write wins only if clocks are synchronized'
}

export const pseudocode: Pseudocode = {
  model: (config: RegisterConfig) => ({
    timing: describeTiming(config),
    links: 'may lose, duplicate and reorder messages',
    failures: config.order === 'sequencer' ? 'crash-recovery; writes need the sequencer' : 'crash-recovery',
  }),
  text,
  evaluators: { ...clientEvaluators, ...requestEvaluators, ...mergeEvaluators },
}
