import {
  defineSpec,
  formatFlatValue,
  message,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type NoteNameOf,
} from '#kit'
import { controllerSpec } from './failover/controller/spec.ts'
import { leaseSpec } from './failover/lease/spec.ts'
import { monitorsSpec } from './failover/monitors/spec.ts'
import type { Entry, LogEndPosition } from './replicated-log.ts'

/**
 * The fields of every message from the primary. `length` and `lastEpoch` identify the entry before the shipped ones
 * (Raft's `prevLogIndex` and `prevLogTerm`); `safe` is the primary's commit index.
 */
interface PrimaryHeader extends LogEndPosition {
  readonly epoch: number
  readonly safe: number
}

/**
 * A backup's response to the primary. `answer` is `has` if the backup has the first `length` entries, `differs` if the
 * logs match for at most `length` entries, or `refused` if the primary's epoch is stale.
 */
interface Ack extends LogEndPosition {
  readonly epoch: number
  readonly answer: 'has' | 'differs' | 'refused'
}

/** With `dryRun` it is a pre-vote, which only asks whether an election would succeed. */
interface VoteRequest extends LogEndPosition {
  readonly epoch: number
  readonly dryRun: boolean
}

interface Vote {
  readonly epoch: number
  readonly granted: boolean
  /** The epoch for which the vote was requested. */
  readonly asked: number
  readonly dryRun: boolean
}

function describeEntries(entries: readonly Entry[]): string {
  const [first] = entries
  if (entries.length > 1 || !first) return `${entries.length} entries`
  return first.write ? `${first.write.key} = ${formatFlatValue(first.write.value)}` : 'no-op'
}

const duration = { kind: 'number', min: 1, max: 60_000, unit: 'ms' } as const

export const WITHOUT_MANAGER = { manager: ['none'] }
export const WITHOUT_MONITORS = { manager: ['none', 'controller', 'lease'] }
const WITH_ELECTIONS = { ...WITHOUT_MANAGER, failover: ['automatic'] }

export const spec = defineSpec({
  messages: {
    ship: message<PrimaryHeader & { entries: readonly Entry[] }>('replicate', ({ entries, epoch }) => ({
      text: `replicate ${describeEntries(entries)}, term ${epoch}`,
      routine: false,
      carries: entries.flatMap(({ write }) => write?.id ?? []),
    })),
    heartbeat: message<PrimaryHeader>('heartbeat', ({ epoch }) => ({
      text: `heartbeat, term ${epoch}`,
      routine: true,
    })),
    shipAck: message<Ack>('replication ack', ({ answer, length, epoch }) => {
      if (answer === 'has') return { text: `ack, index ${length}`, routine: true }
      return answer === 'differs' ? `mismatch after index ${length}` : `rejected, term ${epoch}`
    }),
    requestVote: message<VoteRequest>(
      'vote request',
      ({ dryRun, epoch }) => `${dryRun ? 'pre-vote' : 'vote request'}, term ${epoch}`,
    ),
    vote: message<Vote>('vote', ({ granted, asked }) => `vote ${granted ? 'granted' : 'denied'}, term ${asked}`),
    arbiterAck: message<{ epoch: number }>('heartbeat ack', ({ epoch }) => ({
      text: `alive, term ${epoch}`,
      routine: true,
    })),
    ...controllerSpec.messages,
    ...monitorsSpec.messages,
    ...leaseSpec.messages,
  },
  timers: [
    'detect',
    'heartbeat',
    'ship',
    'stepDown',
    'semiSync',
    'snapshot',
    'unpack',
    ...controllerSpec.timers,
    ...monitorsSpec.timers,
    ...leaseSpec.timers,
  ],
  settings: {
    ack: {
      kind: 'choice',
      default: 'async',
      choices: ['async', 'semi-sync', 'majority', 'sync'],
      only: WITHOUT_MANAGER,
      label: 'Write acknowledgement',
      help: 'Which servers must store a write before the client gets an OK: the primary (async), the primary and one replica (semi-sync), a majority, or all servers (sync). Waiting for replicas adds a round trip and blocks writes while too few respond.',
    },
    failover: {
      kind: 'choice',
      default: 'manual',
      choices: ['manual', 'automatic'],
      only: WITHOUT_MANAGER,
      label: 'Failover',
      help: 'manual: writes stop until an operator promotes a replica. automatic: the replicas elect a new primary by majority vote, even if the old one is merely slow.',
    },
    detectMs: {
      ...duration,
      default: 500,
      only: WITHOUT_MANAGER,
      label: 'Failure detection timeout',
      help: 'How long a replica waits before it suspects the primary. With a shorter timeout, a slow primary is declared dead. With a longer one, a crashed primary is replaced later.',
    },
    heartbeatMs: {
      ...duration,
      default: 100,
      only: WITHOUT_MONITORS,
      label: 'Heartbeat interval',
      help: 'A shorter interval sends more messages. If the interval exceeds the failure detection timeout, replicas suspect a healthy primary.',
    },
    shipEveryMs: {
      ...duration,
      min: 0,
      default: 0,
      only: WITHOUT_MONITORS,
      label: 'Log shipping interval (0 = immediately)',
      help: 'Applies only to asynchronous replication. A longer interval means fewer messages, but more writes exist only on the primary.',
    },
    stepDownMs: {
      ...duration,
      default: 1000,
      only: WITHOUT_MANAGER,
      label: 'Step-down timeout',
      help: 'With automatic failover, a primary steps down if no majority responds for this long. Longer: an isolated primary can acknowledge more writes that will be lost. Shorter: a brief delay makes it step down.',
    },
    semiSyncTimeoutMs: {
      ...duration,
      default: 10_000,
      only: WITHOUT_MANAGER,
      label: 'Semi-sync timeout',
      help: 'With a shorter timeout, the primary falls back to asynchronous replication sooner. With a longer timeout, writes block longer when no replica responds.',
    },
    snapshotEveryMs: {
      ...duration,
      min: 0,
      default: 0,
      isReadAtStart: true,
      only: WITHOUT_MANAGER,
      label: 'Snapshot interval (0 = no snapshots)',
      help: 'With a longer interval, the latest snapshot is missing more writes. A shorter interval increases disk load.',
    },
    unpackMs: {
      ...duration,
      default: 100,
      only: WITHOUT_MANAGER,
      label: 'Snapshot restore time',
    },
    firstId: {
      kind: 'number',
      default: 1,
      min: 1,
      max: 1_000_000,
      step: 1,
      label: 'First row id',
    },
    neverPromote: {
      kind: 'text',
      default: '',
      example: 'S2, S3',
      isFixed: true,
      only: WITH_ELECTIONS,
      label: 'Servers excluded from automatic promotion',
      help: 'These servers replicate and vote, but start no election. If no other server can win one, writes wait for the primary or an operator.',
    },
    arbiters: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 1,
      step: 1,
      isFixed: true,
      only: WITHOUT_MANAGER,
      label: 'Arbiters',
      help: 'MongoDB’s arbiterOnly. The last of two or more servers votes, but stores no data and cannot acknowledge a write.',
    },
    nonVoting: {
      kind: 'text',
      default: '',
      example: 'S2',
      isFixed: true,
      only: WITHOUT_MANAGER,
      label: 'Non-voting servers',
      help: 'MongoDB’s votes: 0 with priority: 0. These servers replicate, but count toward no majority and never become primary.',
    },
    manager: {
      kind: 'choice',
      default: 'none',
      choices: ['none', 'controller', 'monitors', 'lease'],
      choiceLabels: { lease: 'lease store' },
      isFixed: true,
      label: 'Failover manager',
      help: 'A third party that decides which server is the primary: a controller (Kafka), monitors that vote (Redis Sentinel), or a store that holds a lease (Patroni). Unless it has its own nodes, it takes the place of the last servers.',
    },
    ...controllerSpec.settings,
    ...monitorsSpec.settings,
    ...leaseSpec.settings,
  },
  safety: {
    fencing: {
      title: 'Reject messages from an older term',
      why: 'Replicas keep accepting entries from a replaced primary and discard the new primary’s entries.',
      source: 'Liskov & Cowling 2012, Viewstamped Replication Revisited, §4.1',
      only: WITHOUT_MANAGER,
    },
    'majority-to-promote': {
      title: 'A replica needs a majority of the votes to become primary',
      why: 'A replica that cannot reach the primary promotes itself, although the primary may still be running.',
      source: 'Ongaro & Ousterhout 2014, §5.2',
      only: WITH_ELECTIONS,
    },
    'up-to-date-log-wins': {
      title: 'Vote only for a candidate whose log is at least as up to date as your own',
      why: 'A replica that is missing acknowledged writes can win the election and make the other servers discard them.',
      source: 'Ongaro & Ousterhout 2014, §5.4.1',
      only: WITH_ELECTIONS,
    },
    ...controllerSpec.safety,
    ...monitorsSpec.safety,
    ...leaseSpec.safety,
  },
  sentences: {
    // Elections and failover
    waitsForOperator:
      '{node} has had no heartbeat from {leader} for {silentMs} ms. Failover is manual, so it waits for an operator.',
    staysBackup:
      '{node} has had no heartbeat from {leader} for {silentMs} ms, but it is excluded from promotion and starts no election.',
    soundsOut: '{node} has had no heartbeat from {leader} for {silentMs} ms, so it starts a pre-vote for term {epoch}.',
    stands: '{votes} of {members} servers would vote for {node}, so it starts an election for term {epoch}.',
    standsAsTold: 'An operator tells {node} to take over, so it starts an election for term {epoch}.',
    votes: '{candidate}’s log is at least as up to date as {node}’s, so {node} votes for {candidate} in term {epoch}.',
    votesBlindly:
      '{node} does not compare logs, so it votes for {candidate} in term {epoch} although {candidate} is missing entries.',
    refusesTaken: '{node} has already voted for {votedFor} in term {epoch}, so it does not vote for {candidate}.',
    refusesBehind: '{node} has entries that {candidate} is missing, so it does not vote for {candidate}.',
    refusesOld:
      '{candidate} requests a vote for term {asked}, but {node} is already in term {epoch} and rejects the request.',
    refusesNeedless: '{node} still considers the primary {leader} alive, so it rejects {candidate}’s pre-vote.',
    refusesAsPrimary: '{node} is the primary of term {epoch}, so it rejects {candidate}’s pre-vote.',
    refusesRival:
      '{node} is also running a pre-vote and comes first in the member list, so it rejects {candidate}’s pre-vote.',
    standsBack: '{candidate} is also running a pre-vote and takes priority, so {node} withdraws.',
    elected:
      '{node} received {votes} of {members} votes, so it applies its log ({entries}) and becomes the primary of term {epoch}.',
    promoted: 'An operator promotes {node}. It applies its log ({entries}) and becomes the primary of term {epoch}.',
    tookOver:
      '{node} has received no heartbeat from {leader} for {silentMs} ms. No majority is required, so it promotes itself to primary for term {epoch}.',
    resumed:
      '{node} was the primary of term {epoch} before it crashed and knows of no newer primary, so it resumes that role.',
    steppedDown:
      '{node} has not heard from a majority for {silentMs} ms, so it steps down as the primary of term {epoch}.',
    gaveWay: '{node} sees a higher term ({epoch}) in a message from {by} and steps down as the primary of term {old}.',
    follows: '{node} learns that {leader} is the primary of term {epoch} and follows it.',
    fenced: '{node} is already in term {epoch}, so it rejects a message from {from}, the primary of term {old}.',

    // The arbiter and non-voting members
    arbiterVotes: '{node} is an arbiter and sees no other primary, so it votes for {candidate} in term {epoch}.',
    arbiterRefuses: '{node} recently got a heartbeat from {leader}, so it does not vote for {candidate}.',
    arbiterRejectsCommand: '{node} is an arbiter and can never be primary, so it rejects the command.',
    rejectsPromotion: '{node} is a non-voting server, so it cannot become primary.',

    // Rows
    firstRow: '{node} has no rows yet, so {client}’s row gets id {id}.',
    nextRow: 'The highest id on {node} is {highest}, so {client}’s new row gets id {id}.',

    // Log replication
    repliesAlone: '{node} replies OK to {client}’s {key} = {value} without waiting for a backup.',
    waitsForCopies:
      '{node} stores {client}’s {key} = {value} and waits for enough copies on backups before it replies.',
    rolledBack: '{node} rolls back {writes} that {leader}, the primary of term {epoch}, does not have.',
    goesBack: '{from}’s log differs from {node}’s, so {node} resends its log from entry {next}.',
    fellBack:
      'No replica has acknowledged the oldest pending write for {waitedMs} ms, so {node} falls back to asynchronous replication. Acknowledged writes can now be lost.',
    waitsAgain: '{from} has caught up, so {node} returns to semi-synchronous replication.',
    reconfigured: 'An operator sets {node}’s synchronous replicas to {standbys}.',
    noSnapshot: '{node} has no snapshot that contains {key}, so it cannot restore {key}.',
    unpacks: '{node} restores {key} from a snapshot taken {agoMs} ms ago and serves no other requests in the meantime.',
    recognised: '{client}’s request is already in {node}’s log, so {node} does not write it again.',

    ...controllerSpec.sentences,
    ...monitorsSpec.sentences,
    ...leaseSpec.sentences,
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>
