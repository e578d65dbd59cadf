import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import type { ClientResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { getOtherVoltReplicaHosts, getPartitionLeaderState } from './definitions.ts'
import type { VoltConfig, VoltEventOf, VoltHostState, VoltInputEvent } from './definitions.ts'
import { getDataPartitionHosts, getPartitionForKey, hostIdToNodeId } from './membership-and-placement.ts'
import { getLeaderHashAfterCall } from './rules/replication.ts'
import { formatVoltCall, formatVoltHash } from './view.ts'

/** Follows Stonebraker & Weisberg 2013 and the VoltDB manual. VoltDB calls a shard a partition. */
const text = `
# Serial execution
on a call from a client                           @ on:request do:handleProcedureCall | do:enqueueProcedureCall
  shard := hash(partition key) mod shards         @ eval:shard
  serve a read from the local replica             @ eval:fastRead only:reads=fast
  if not the shard’s leader, redirect             @ send:redirect eval:redirected
  if not ready to lead the shard, reject          @ send:redirect eval:notReady
  append the call to the shard’s queue            @ do:enqueueProcedureCall
for the next call in a shard’s queue              @ eval:hasNextCall
  wait until no other call is running             @ note:waits eval:waitsFor rule:one-at-a-time
  start it, without locks                         @ eval:started
when the leader finishes a call                   @ note:runs
  give it the shard’s next sequence number        @ eval:numbered
  send the call to the other replicas             @ send:run
    (VoltDB sends it before running it)

# Replication
on a replicated call from the leader              @ do:executeReplicatedCall
  if it is next in sequence, execute it           @ eval:isNext
  send an ack with a hash of all writes           @ send:ran
every replica executes a call the same way        @ note:runs | note:runsToo eval:executed
  pick a free row with ORDER BY                   @ eval:pickedRow rule:ordered-rows
  seed random numbers with the call’s ID          @ eval:isRoll rule:seeded-random
  use the call’s timestamp as the time            @ eval:isStamp rule:call-time
on an ack from a replica                          @ do:handleReplicaCallAck set:leaderState | note:parted
  if its hash differs, shut down all servers      @ eval:hashDiffers rule:compare-writes
once all replicas have acked a call               @ !note:parted eval:allAcked
  respond to the client

## Multi-partition calls (read-only here)
on a call that needs every shard                  @ do:forwardMultiPartitionCall | do:enqueueMultiPartitionCall
  forward it to the coordinator                   @ send:gather
  as coordinator, queue it                        @ set:multiPartitionCalls
as coordinator, start one call at a time          @ note:stopsAll
  give every shard’s leader a fragment
on a fragment, append it to the queue             @ do:enqueueCallFragment set:queue
after running a fragment                          @ on:callTimeout eval:ranFragment
  block the shard, ack to the coordinator
once all shards have run their fragments          @ on:stands | on:callTimeout eval:allFragmentsRan
  release them, and respond
on release, unblock the shard                     @ do:unblockDataPartitions
repeat a release that a shard has missed          @ on:stands send:goOn !set:multiPartitionCalls

## Reports and replicated tables
on a report, queue it on each shard led here      @ do:enqueueVoltReportQuery
when a report or a read of a replicated table has run, take it off the queue   @ on:callTimeout !note:runs eval:ranLocalCall

## Failures and membership
on first start, put each shard on K + 1 servers   @ do:formInitialCluster routine
periodically send heartbeats, and resend whatever is unacknowledged   @ do:handleVoltHeartbeatTimer !note:misses routine
on a heartbeat, record the sender’s progress      @ do:handleVoltHeartbeat routine
  if it is behind, send it the shard’s data       @ send:copy
on newer shard data, install it                   @ note:copies
if a server’s heartbeats stop, suspect it         @ note:misses eval:suspected
to change the membership                          @ eval:proposes
  shut down if only a minority remains, or half without the lowest ID   @ note:stopsAsSmaller | note:stopsAsHalf eval:minority rule:partition-detection
  shut down if a shard has no replica left        @ note:stopsIncomplete
  propose the new members to each other           @ send:heartbeat
once all proposed members agree                   @ note:goesOn | note:goesOnAlone | note:isTakenIn | note:startsFromDisks
  start the next epoch with them                  @ eval:newEpoch
shut down if told to, or if a shard’s data is lost   @ note:isToldToStop | note:stopsEmpty
while shut down or joining, reject calls          @ do:rejectProcedureCall
on restart or reset, ask to join                  @ do:recoverVoltHostFromDisk | do:wipeAndRejoin
while joining, repeat the request                 @ do:retryClusterJoin routine
on a join request                                 @ do:admitHost | do:recordJoinRequest routine
  with the lowest ID, admit the server            @ do:admitHost
on an invitation, accept it                       @ do:acceptClusterInvitation

## Durability
periodically write a snapshot to disk             @ note:saves only:snapshotEveryMs
write the buffered calls to the command log       @ do:flushCommandLogOnTimer only:!commandLog=off
  only now ack them, or respond                   @ send:ran | send:response only:commandLog=sync
on restart, load the snapshot                     @ note:restores
  replay the command log                          @ note:replays
once all servers have restarted, propose a cluster with the data on their disks   @ do:restoreClusterFromDisk
`

type Step<Type extends VoltInputEvent['type'] = VoltInputEvent['type']> = PseudocodeHandledEvent<
  VoltHostState,
  VoltEventOf<Type>
>

const getShard = ({ before, event }: Step<'request'>) =>
  getPartitionForKey(before.cluster.catalog, event.message.key ?? '')

/** Returns the leader of the requested shard, if it is another server. */
const getOtherLeader = (step: Step<'request'>) =>
  getDataPartitionHosts(step.before.cluster, getShard(step))
    .slice(0, 1)
    .find((leader) => leader !== step.node)

/** Returns the calls that began to run in this step. */
const getStartedCalls = ({ before, after }: Step) =>
  after.queue.filter(
    ({ call, partition, endsAt }) =>
      endsAt !== null &&
      !before.queue.some((old) => old.call.id === call.id && old.partition === partition && old.endsAt === endsAt),
  )

/** Returns the call whose execution time ended in this step. */
function getEndedCall({ before: { queue } }: Step) {
  const earliest = Math.min(...queue.map(({ endsAt }) => endsAt ?? Infinity))
  return queue.find(({ endsAt }) => endsAt === earliest)
}

const getExecution = (step: Step) => getNotesEmittedInStep(step, 'runs', 'runsToo')[0] ?? {}

/** Returns the shard in which a call was executed in this step. */
const getExecutedShard = ({ before, after }: Step): number =>
  Number(Object.keys(after.replicas).find((shard) => after.replicas[Number(shard)] !== before.replicas[Number(shard)]))

function hasWrittenRow(step: Step): boolean {
  const shard = getExecutedShard(step)
  return step.after.replicas[shard]?.tables !== step.before.replicas[shard]?.tables
}

const formatHosts = (hosts: readonly string[]): string =>
  hosts.length > 5 ? `${hosts.length} servers` : hosts.map(hostIdToNodeId).join(', ')

const executionEvaluators = {
  shard: (step: Step<'request'>) =>
    step.event.message.op !== 'prices' && `“${step.event.message.key ?? ''}” is in shard ${getShard(step) + 1}`,
  fastRead: ({ event, has }: Step<'request'>) => event.message.op === 'read' && has('send:response'),
  redirected: (step: Step<'request'>) => getOtherLeader(step) !== undefined && `the leader is ${getOtherLeader(step)}`,
  notReady: (step: Step<'request'>) => getOtherLeader(step) === undefined && 'a replica may have newer data',
  hasNextCall: (step: Step) => step.has('note:waits') || getStartedCalls(step).length > 0,
  waitsFor({ after: { queue } }: Step): PseudocodeLineEvaluation {
    const shard = queue.at(-1)?.partition ?? 0
    const current = queue.find(
      ({ partition, endsAt, isBlocked }) => partition === shard && (endsAt !== null || isBlocked),
    )
    return `shard ${shard + 1} is ${current?.isBlocked ? 'blocked by' : 'running'} ${current ? formatVoltCall(current.call) : 'a call'}`
  },
  started: (step: Step) =>
    getStartedCalls(step)
      .map(({ call, partition }) => `shard ${partition + 1} runs ${formatVoltCall(call)}`)
      .join('; ') || false,
  numbered: (step: Step) => `call ${String(getExecution(step)['number'])} of shard ${getExecutedShard(step) + 1}`,
}

const replicationEvaluators = {
  isNext({ before, event: { message }, has }: Step<'run'>): PseudocodeLineEvaluation {
    const replica = before.replicas[message.partition]
    if (message.epoch !== before.cluster.epoch)
      return [false, `epoch ${message.epoch}, but this is epoch ${before.cluster.epoch}`]
    return [has('note:runsToo'), replica ? `call ${message.number}; executed so far: ${replica.calls}` : 'no data yet']
  },
  executed: (step: Step) => String(getExecution(step)['what']),
  pickedRow: hasWrittenRow,
  isRoll: (step: Step) => getExecution(step)['procedure'] === 'roll' && hasWrittenRow(step),
  isStamp: (step: Step) => getExecution(step)['procedure'] === 'stamp' && hasWrittenRow(step),
  hashDiffers({ before, event, node }: Step<'ran' | 'heartbeat'>): PseudocodeLineEvaluation {
    if (event.type === 'heartbeat') return [true, `${event.from}’s heartbeat reports a different hash`]
    const { partition, calls, hash } = event.message
    const own = before.replicas[partition]
    const expected = own && getLeaderHashAfterCall(own, getPartitionLeaderState(before, partition).pending, calls)
    if (expected === undefined) return undefined
    return [
      expected !== hash,
      `after call ${calls}: ${event.from} has ${formatVoltHash(hash)}, ${node} has ${formatVoltHash(expected)}`,
    ]
  },
  allAcked(step: Step): PseudocodeLineEvaluation {
    const { before, after, event, has } = step
    const responded = getMessagesSentInStep<ClientResponseMessage>(step, 'response').map(({ message }) => message.id)
    const done = Object.values(before.leaderState)
      .flatMap(({ pending }) => pending)
      .filter(({ call }) => responded.includes(call.id))
    if (done.length > 0) return [true, `every replica has ${done.map(({ number }) => `call ${number}`).join(', ')}`]
    if (!has('note:runs') && event.type !== 'ran') return undefined
    if (has('note:runs') && responded.length > 0) return [true, 'the shard has no other replica']
    const shard = event.type === 'ran' ? event.message.partition : getExecutedShard(step)
    const {
      pending: [oldest],
      progress,
    } = getPartitionLeaderState(after, shard)
    if (!oldest) return undefined
    const behind = getOtherVoltReplicaHosts(after, shard).filter(
      (host) => (progress[host]?.calls ?? -1) < oldest.number,
    )
    return [
      false,
      `call ${oldest.number}: ${behind.length > 0 ? `no ack from ${behind.join(', ')}` : 'not in every command log yet'}`,
    ]
  },
}

const extensionEvaluators = {
  ranFragment: (step: Step) => getEndedCall(step)?.isBlocked === false,
  ranLocalCall: (step: Step) => getEndedCall(step)?.isBlocked === undefined && step.has('set:queue'),
  allFragmentsRan(step: Step): PseudocodeLineEvaluation {
    const { before, after, has } = step
    const id = before.multiPartitionCalls[0]?.call.id
    if (
      id === undefined ||
      (has('on:callTimeout') ? getEndedCall(step)?.call.id !== id : !has('set:multiPartitionCalls'))
    )
      return undefined
    const { length } = after.cluster.catalog.homes
    const [current] = after.multiPartitionCalls
    if (current?.call.id !== id) return [true, `shards done: ${length} of ${length}`]
    const local = after.queue
      .filter(({ call, isBlocked }) => isBlocked && call.id === id)
      .map(({ partition }) => partition)
    return [false, `shards done: ${new Set([...current.blocked, ...local]).size} of ${length}`]
  },
  suspected: (step: Step) =>
    getNotesEmittedInStep(step, 'misses')
      .map(({ peer, silentMs }) => `none from ${String(peer)} for ${String(silentMs)} ms`)
      .slice(0, 3)
      .join('; '),
  proposes: ({ before, after, has }: Step) =>
    after.proposal !== null && after.proposal !== before.proposal
      ? `proposed: ${formatHosts(after.proposal)}`
      : has('note:misses') && has('set:cluster'),
  minority(step: Step) {
    const [{ left, hosts, lowest } = {}] = getNotesEmittedInStep(step, 'stopsAsSmaller', 'stopsAsHalf')
    return typeof lowest === 'string'
      ? `half remain, without ${lowest}`
      : `remaining: ${String(left)} of ${String(hosts)}`
  },
  newEpoch: ({ after: { cluster } }: Step) => `epoch ${cluster.epoch}: ${formatHosts(cluster.hosts)}`,
}

export const pseudocode: Pseudocode = {
  model: ({ kSafety, commandLog }: VoltConfig) => ({
    timing: 'partially synchronous; heartbeats detect failures',
    links: 'may lose, duplicate and reorder messages',
    failures: `crash-recovery; progress needs a majority of the last members (or half, with the lowest ID) and a replica of every shard (K = ${kSafety})${commandLog === 'sync' ? '' : '; a crash of all replicas can lose data'}`,
  }),
  text,
  evaluators: { ...executionEvaluators, ...replicationEvaluators, ...extensionEvaluators },
}
