import { countWithNoun, defineSpec, message, type NodeId } from '#kit'
import type { Entry } from '../../replicated-log.ts'

/** A version of the data: the first `offset` writes of the history that `replicationId` names. */
export interface ReplicationPosition {
  readonly replicationId: string
  readonly offset: number
}

/** A server's response to a monitor. */
export interface ServerInfo {
  /** The server that it replicates, or itself if it is a primary. */
  readonly primary: NodeId
  readonly offset: number
  readonly isConnected: boolean
  readonly disconnectedMs: number
}

/** A monitor's primary, the term of the failover that chose it, and the highest term that the monitor has seen. */
export interface MonitorConfig {
  readonly primary: NodeId
  readonly configEpoch: number
  readonly epoch: number
}

export interface MonitorVote {
  readonly votedFor: NodeId | null
  readonly voteEpoch: number
}

type Writes = ReplicationPosition & { readonly entries: readonly Entry[] }

const routine = (text: string) => ({ text, routine: true })

const labelWrites = (prefix: string, { entries }: Writes) => ({
  text: `${prefix} ${countWithNoun(entries.length, 'write')}`,
  routine: false,
  carries: entries.flatMap(({ write }) => write?.id ?? []),
})

const only = { manager: ['monitors'] }
const duration = { kind: 'number', min: 20, max: 600_000, unit: 'ms', only } as const
const count = { kind: 'number', min: 0, max: 7, step: 1, only } as const

export const monitorsSpec = defineSpec({
  messages: {
    replicaOffset: message<ReplicationPosition>('offset report', ({ offset }) => routine(`offset ${offset}`)),
    replicaStream: message<Writes & { readonly continues: string }>('replication message', (writes) =>
      writes.entries.length > 0 ? labelWrites('replicate', writes) : routine('up to date'),
    ),
    fullResync: message<Writes>('full copy', (writes) => labelWrites('full copy:', writes)),
    replicaOf: message<{ primary: NodeId; epoch: number }>('REPLICAOF', ({ primary }) => `new primary: ${primary}`),
    monitorPing: message('PING', () => routine('PING')),
    monitorInfo: message<ServerInfo>('INFO', () => routine('INFO')),
    monitorHello: message<MonitorConfig>('hello', ({ primary }) => routine(`hello: ${primary}`)),
    monitorQuery: message<{ primary: NodeId; epoch: number; wantsVote: boolean }>('down query', (query) =>
      query.wantsVote ? `vote request, term ${query.epoch}` : `is ${query.primary} down?`,
    ),
    monitorReply: message<MonitorVote & { primary: NodeId; isDown: boolean }>('down reply', (reply) =>
      reply.votedFor === null ? `${reply.isDown ? '' : 'not '}down` : `voted for ${reply.votedFor}`,
    ),
  },
  timers: ['ping', 'downAfter', 'failoverAttempt', 'replicationCheck', 'resync'],
  settings: {
    monitorCount: {
      ...count,
      min: 1,
      default: 3,
      isFixed: true,
      label: 'Maximum number of monitors',
      help: 'The monitors (Sentinels) are M1, M2 and so on, or else the last servers. To get more, raise this number and add servers.',
    },
    monitorQuorum: {
      ...count,
      default: 0,
      label: 'Quorum (0 = a majority)',
      help: 'Sentinel’s quorum: how many monitors must suspect the primary. A failover also needs the votes of a majority of all monitors.',
    },
    monitorDownAfterMs: {
      ...duration,
      default: 2000,
      label: 'Down-after timeout',
      help: 'down-after-milliseconds: how long a PING may go without a response before a monitor suspects the primary.',
    },
    monitorFailoverTimeoutMs: {
      ...duration,
      default: 5000,
      label: 'Failover timeout',
      help: 'failover-timeout: limits each step of a failover. A monitor waits twice as long between two attempts.',
    },
    monitorPeriodMs: {
      ...duration,
      default: 1000,
      label: 'Base period',
      help: 'Redis uses 1,000 ms. Our monitors check the primary in every period, exchange configurations every 2 periods, and check the other servers every 10.',
    },
    minReplicasToWrite: {
      ...count,
      max: 4,
      default: 0,
      label: 'Minimum replicas for a write',
      help: 'min-replicas-to-write: the primary rejects writes if fewer replicas are within the maximum lag. This limits a loss, but does not prevent it.',
    },
    minReplicasMaxLagMs: {
      ...duration,
      default: 10_000,
      label: 'Maximum replica lag',
      help: 'min-replicas-max-lag: how long a replica still counts after its last acknowledgement, in whole base periods.',
    },
    resyncDelayMs: {
      ...duration,
      min: 0,
      default: 5000,
      label: 'Full resynchronization delay',
      help: 'repl-diskless-sync-delay: how long the primary waits for more replicas before it sends a full copy.',
    },
    appendOnly: {
      kind: 'choice',
      default: 'off',
      choices: ['off', 'on'],
      isReadAtStart: true,
      only,
      label: 'Persistence',
      help: 'on: every write is on disk before its OK (appendonly yes, appendfsync always). off: a server restarts with its role, but without data.',
    },
  },
  sentences: {
    monitorSuspects: '{node} gets no valid response from {primary} in time, and marks it as subjectively down.',
    monitorsAgree: '{node} has a quorum of {quorum} for its suspicion, so it marks {primary} as objectively down.',
    monitorStands: '{node} requests votes to lead the failover in term {epoch}.',
    monitorVotes: '{node} votes for {candidate} to lead the failover in term {epoch}.',
    monitorSelects: '{node} has {votes} of {monitors} votes, and selects {replica} as the new primary.',
    monitorFindsNoReplica: '{node} is elected, but finds no replica that it may promote.',
    monitorGivesUp: '{node}’s failover attempt times out.',
    monitorSwitches: '{node} learns that {primary} is the primary of term {epoch}.',
    monitorPromoted: '{monitor} promotes {node} to primary.',
    monitorDemoted: '{monitor} demotes {node} to a replica of {primary}.',
    restartedEmpty: '{node} restarts as a primary with no data.',
    resyncNeeded: '{replica}’s replication ID and offset are not in {node}’s history, so {node} schedules a full copy.',
    resynced: '{node} replaces its data with a full copy from {primary}.',
    resyncDiscarded: '{node} replaces its data with a full copy from {primary}, and so discards {writes}.',
    tooFewGoodReplicas: '{node} rejects {client}’s write. Replicas within the maximum lag: {good}. Required: {need}.',
  },
})
