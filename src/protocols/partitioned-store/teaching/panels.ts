import {
  defineMessageCards,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  type NodeState,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type RedirectMessage,
  type StateTable,
  type StateTableCell,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import { formatCall, formatHash, formatHosts, toNodeId } from '../database.ts'
import { isPartitionLeader, isUnderWay, type QueuedCall } from '../execution.ts'
import { isServing, type State } from '../host.ts'
import type { Config, Message, NoteName, On } from '../spec.ts'

/** Follows Stonebraker & Weisberg 2013 and the VoltDB manual. VoltDB calls a shard a partition. */
const text = `
# Serial execution
on a call from a client                           @ else:isMultiPartitionCall
  shard := hash(partition key) mod shards         @ line:shard
  serve a read from the local replica             @ do:serveRead only:reads=fast
  if not the shard’s leader, redirect             @ do:redirect send:redirect show:leader
  if not ready to lead the shard, reject          @ do:rejectCall send:redirect show:notReady
  append the call to the shard’s queue            @ do:enqueueCall
for the next call in a shard’s queue              @ line:nextCall
  wait until no other call is running             @ note:waits show:waitsFor rule:one-at-a-time
  start it, without locks                         @ line:started show:started
when the leader finishes a call                   @ note:runs
  give it the shard’s next sequence number        @ show:numbered
  send the call to the other replicas             @ send:run
    (VoltDB sends it before running it)

# Replication
on a replicated call from the leader              @ do:onReplicatedCall
  if it is next in sequence, execute it           @ line:isNext show:sequence
  send an ack with a hash of all writes           @ send:ran
every replica executes a call the same way        @ note:runs | note:runsToo show:executed
  pick a free row with ORDER BY                   @ line:pickedRow rule:ordered-rows
  seed random numbers with the call’s ID          @ line:rolled rule:seeded-random
  use the call’s timestamp as the time            @ line:stamped rule:call-time
on an ack from a replica                          @ do:onCallAck set:leaderState | note:parted
  if its hash differs, shut down all servers      @ line:hashDiffers rule:compare-writes
once all replicas have acked a call               @ line:allAcked
  respond to the client

## Multi-partition calls (read-only here)
on a call that needs every shard                  @ do:forwardToCoordinator | do:onForwardedCall
  forward it to the coordinator                   @ send:gather
  as coordinator, queue it                        @ set:multiPartitionCalls
as coordinator, start one call at a time          @ note:stopsAll
  give every shard’s leader a fragment
on a fragment, append it to the queue             @ do:enqueueFragment set:queue
after running a fragment                          @ line:ranFragment
  block the shard, ack to the coordinator
once all shards have run their fragments          @ line:allFragmentsRan
  release them, and respond
on release, unblock the shard                     @ do:onRelease
repeat a release that a shard has missed          @ on:stands send:goOn !set:multiPartitionCalls

## Reports and replicated tables
on a report, queue it on each shard led here      @ do:enqueueReport
when a report or a read of a replicated table has run, take it off the queue   @ !note:runs line:dequeued

## Failures and membership
on first start, put each shard on K + 1 servers   @ do:formCluster routine
periodically send heartbeats, and resend whatever is unacknowledged   @ do:onHeartbeatTimeout !note:misses routine
on a heartbeat, record the sender’s progress      @ do:onHeartbeat routine
  if it is behind, send it the shard’s data       @ send:copy
on newer shard data, install it                   @ note:copies
if a server’s heartbeats stop, suspect it         @ note:misses show:suspected
to change the membership                          @ line:propose
  shut down if only a minority remains, or half without the lowest ID   @ note:stopsAsSmaller | note:stopsAsHalf show:minority rule:partition-detection
  shut down if a shard has no replica left        @ note:stopsIncomplete
  propose the new members to each other           @ send:heartbeat
once all proposed members agree                   @ note:goesOn | note:goesOnAlone | note:isTakenIn | note:startsFromDisks | note:startsEmpty | note:startsPartlyEmpty
  start the next epoch with them                  @ show:newEpoch
shut down if told to, or if no replica has a shard’s latest data   @ note:isToldToStop | note:stopsEmpty
while shut down or joining, reject calls          @ do:rejectCall in:stopped | do:rejectCall in:joining
on restart or reset, ask to join                  @ do:recoverFromDisk | do:discardDataAndRejoin
while joining, repeat the request                 @ do:retryJoin routine
on a join request                                 @ do:admitHost | do:recordJoinRequest routine
  with the lowest ID, admit the server            @ do:admitHost
on an invitation, accept it                       @ do:acceptInvitation
  keep each shard on disk until newer data replaces it: it may be the last copy   @ only:!commandLog=off

## Durability
periodically write a snapshot to disk             @ note:saves only:snapshotEveryMs
write the buffered calls to the command log       @ do:flushAndAcknowledge only:!commandLog=off
  only now ack them, or respond                   @ send:ran | send:response only:commandLog=sync
on restart, load the snapshot                     @ note:restores
  replay the command log                          @ note:replays
once all servers have restarted, propose a cluster   @ do:restartCluster
  take each shard from the disks that saved it in the latest epoch
`

type Step<Type = string> = PseudocodeHandledEvent<State, On<Type>, NoteName>

/** Returns the calls that began to run in this step. */
const getStartedCalls = ({ before, after }: Step) =>
  after.queue.filter(
    ({ call, partition, endsAt }) =>
      endsAt !== null &&
      !before.queue.some((old) => old.call.id === call.id && old.partition === partition && old.endsAt === endsAt),
  )

const getExecution = (step: Step): Readonly<Record<string, string | number>> =>
  getNotesEmittedInStep(step, 'runs', 'runsToo')[0] ?? {}

/** Returns the shard in which a call was executed in this step. */
const getExecutedShard = ({ before, after }: Step): number =>
  Number(Object.keys(after.replicas).find((shard) => after.replicas[Number(shard)] !== before.replicas[Number(shard)]))

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: ({ kSafety, commandLog }: Config) => ({
    timing: 'partially synchronous; heartbeats detect failures',
    links: 'may lose, duplicate and reorder messages',
    failures: `crash-recovery; progress needs a majority of the last members (or half, with the lowest ID) and a replica of every shard (K = ${kSafety})${commandLog === 'sync' ? '' : '; without a synchronous command log, at most K hosts, and never all, may be crashed or rejoining at once'}`,
  }),
  text,
  values: {
    leader: (step: Step) =>
      `the leader is ${getMessagesSentInStep<RedirectMessage>(step, 'redirect')[0]?.message.leader}`,
    notReady: () => 'a replica may have newer data',
    waitsFor({ after: { queue } }: Step) {
      const shard = queue.at(-1)?.partition ?? 0
      const current = queue.find((entry) => entry.partition === shard && isUnderWay(entry))
      return (
        current && `shard ${shard + 1} is ${current.isBlocked ? 'blocked by' : 'running'} ${formatCall(current.call)}`
      )
    },
    started: (step: Step) =>
      getStartedCalls(step)
        .map(({ call, partition }) => `shard ${partition + 1} runs ${formatCall(call)}`)
        .join('; ') || undefined,
    numbered: (step: Step) => `call ${String(getExecution(step)['number'])} of shard ${getExecutedShard(step) + 1}`,
    sequence({ before: { cluster, replicas }, event: { message } }: Step<'run'>) {
      if (message.epoch !== cluster.epoch) return `epoch ${message.epoch}, but this is epoch ${cluster.epoch}`
      const replica = replicas[message.partition]
      return replica ? `call ${message.number}; executed so far: ${replica.calls}` : 'no data yet'
    },
    executed: (step: Step) => String(getExecution(step)['what']),
    suspected: (step: Step) =>
      getNotesEmittedInStep(step, 'misses')
        .map(({ peer, silentMs }) => `none from ${String(peer)} for ${String(silentMs)} ms`)
        .slice(0, 3)
        .join('; '),
    minority(step: Step) {
      const [stop] = getNotesEmittedInStep(step, 'stopsAsSmaller', 'stopsAsHalf')
      const { left, hosts, lowest }: Readonly<Record<string, unknown>> = stop ?? {}
      return typeof lowest === 'string'
        ? `half remain, without ${lowest}`
        : `remaining: ${String(left)} of ${String(hosts)}`
    },
    newEpoch: ({ after: { cluster } }: Step) => `epoch ${cluster.epoch}: ${formatHosts(cluster.hosts)}`,
  },
}

type Input = StateTableInput<State, Config>

/** Returns the shards of the database. Their number is fixed when it is created, even if the setting changes later. */
const getShards = ({ servers, config }: Input): readonly number[] => {
  const length = Math.max(...servers.map(({ context }) => context.cluster.catalog.homes.length)) || config.partitions
  return Array.from({ length }, (_, shard) => shard)
}

function getReplicaCell(node: NodeState<State>, shard: number): StateTableCell | null {
  const replica = node.context.replicas[shard]
  if (!replica) return null
  const { calls, hash } = replica
  const status = !isServing(node) ? 'out' : isPartitionLeader(node.context, shard) ? 'confirmed' : 'plain'
  return { text: calls === 1 ? '1 call' : `${calls} calls`, detail: `hash ${formatHash(hash)}`, status }
}

const getReplicaTable = ({ servers }: Input, shards: readonly number[]): StateTable => ({
  title: 'Calls executed by each replica',
  columns: [...shards.map((shard) => ({ label: `shard ${shard + 1}`, isSeries: true as const })), { label: 'epoch' }],
  rows: servers.map((node) => ({
    label: node.id,
    cells: [...shards.map((shard) => getReplicaCell(node, shard)), String(node.context.cluster.epoch || '–')],
  })),
  legend: { confirmed: 'leader', plain: 'replica', out: 'not serving' },
})

function formatRunning([first, ...others]: readonly QueuedCall[]): string {
  if (!first) return '–'
  if (others.length > 0) return `${others.length + 1} calls`
  return first.isBlocked ? 'blocked' : formatCall(first.call)
}

/** Lists each shard's queue. During a split brain, a shard has two leaders and so two rows. */
const getQueueTable = ({ servers }: Input, shards: readonly number[]): StateTable => ({
  title: 'Queues',
  columns: ['leader', 'running', 'waiting'].map((label) => ({ label })),
  rows: shards.flatMap((shard) => {
    const label = `shard ${shard + 1}`
    const leaders = servers.filter(
      (node) => node.context.replicas[shard] && isServing(node) && isPartitionLeader(node.context, shard),
    )
    if (leaders.length === 0) return [{ label, cells: ['–', '–', '–'] }]
    return leaders.map(({ id, context }) => {
      const queue = context.queue.filter(({ partition }) => partition === shard)
      const running = queue.filter(isUnderWay)
      return { label, cells: [id, formatRunning(running), String(queue.length - running.length)] }
    })
  }),
})

const MAX_LISTED_HOSTS = 8

const getShardFields = ({ epoch, partition }: Message<'run' | 'ran' | 'copy' | 'stand' | 'stands'>) => ({
  epoch,
  shard: partition + 1,
})

export const stateTables: StateTableDefinition = {
  tables(input: Input) {
    const shards = getShards(input)
    // A call that takes no time never waits in a queue.
    return [getReplicaTable(input, shards), ...(input.config.callMs > 0 ? [getQueueTable(input, shards)] : [])]
  },
  messageFields: defineMessageCards<Message>({
    heartbeat: ({ cluster, next }) => ({
      epoch: cluster.epoch,
      members: formatHosts(cluster.hosts, MAX_LISTED_HOSTS) || 'none',
      ...(next && { 'proposed members': formatHosts(next, MAX_LISTED_HOSTS) }),
    }),
    join: ({ host, saved }) => ({ server: toNodeId(host), 'epoch on disk': saved?.epoch ?? 'none' }),
    run: (run) => ({ ...getShardFields(run), 'sequence number': run.number, call: formatCall(run.call) }),
    ran: (ack) => ({ ...getShardFields(ack), 'calls executed': ack.calls, hash: formatHash(ack.hash) }),
    copy: (data) => ({ ...getShardFields(data), 'calls executed': data.copy.calls, hash: formatHash(data.copy.hash) }),
    gather: ({ epoch, call }) => ({ epoch, call: formatCall(call), 'call ID': call.id }),
    stand: (fragment) => ({
      ...getShardFields(fragment),
      call: formatCall(fragment.call),
      'call ID': fragment.call.id,
    }),
    stands: (ack) => ({ ...getShardFields(ack), 'call ID': ack.id }),
    goOn: ({ epoch, id }) => ({ epoch, 'call ID': id }),
  }),
}
