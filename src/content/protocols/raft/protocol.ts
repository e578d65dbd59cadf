import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { warnIfEvenClusterSize } from '../../../core/protocol-kit/quorum.ts'
import { invariants, measures } from './invariants.ts'
import * as elections from './rules/elections.ts'
import * as leaders from './rules/leaders.ts'
import * as members from './rules/members.ts'
import * as replication from './rules/replication.ts'
import * as servers from './rules/servers.ts'
import { boot, persistent, raft } from './definitions.ts'
import { diskSchema, unelectedLeaderWarnings, type GivenDisk } from './given-disk.ts'
import type { Server } from './definitions.ts'
import { keepsCopies, label, marks, replica, replicaInPieces, view } from './view.ts'

/**
 * Figure 4: "discovers server with higher term". Whichever RPC tells of it, a candidate or leader converts to follower (§5.1).
 */
const discoversHigherTerm = {
  requestVote: { guard: 'mustStepDown', target: 'follower', actions: 'answerRequestVote' },
  requestVoteReply: { guard: 'mustStepDown', target: 'follower', actions: 'adoptTerm' },
  appendEntries: { guard: 'mustStepDown', target: 'follower', actions: 'answerAppendEntries' },
  appendEntriesReply: { guard: 'mustStepDown', target: 'follower', actions: 'adoptTerm' },
} as const

/** Raft: Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014; Ongaro's thesis of the same year. */
export const protocol = defineProtocol(
  raft,
  { ...servers, ...elections, ...replication, ...leaders, ...members },
  {
    id: 'raft',
    version: 2,
    title: 'Raft',
    takesIn: 'new',
    operations: [
      { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
      { op: 'append', label: 'Append to a list', by: 'client', takes: ['key', 'value'], semantics: 'append' },
      {
        op: 'cas',
        label: 'Compare and set [expected, new]',
        by: 'client',
        takes: ['key', 'value'],
        semantics: 'cas',
      },
      { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
      {
        op: 'reconfigure',
        label: 'Name the members',
        by: 'operator',
        takes: ['value'],
        template: 'let the members be {value}',
        leaderOnly: true,
        serverArgument: {
          in: 'value',
          label: 'Members',
          candidates: ({ context }: NodeState<Server>) => context.members,
        },
      },
    ],
    invariants,
    optionalChecks: [
      { check: 'nobody-leads-alone' },
      { check: 'somebody-leads' },
      { check: 'sure-entries-agree' },
      { check: 'copies-catch-up' },
      { check: 'seen-writes-survive' },
      { check: 'enough-answered' },
    ],
    metrics: measures,
    /** §5.6: broadcastTime ≪ electionTimeout. */
    configWarnings: ({ heartbeatMs, electionTimeoutMs: [shortest] }, count, disks = new Map()) => [
      ...warnIfEvenClusterSize(count),
      ...unelectedLeaderWarnings(disks as ReadonlyMap<string, GivenDisk | undefined>),
      ...(heartbeatMs < shortest
        ? []
        : [
            `Heartbeats come every ${heartbeatMs} ms, and a follower may stop waiting after ${shortest} ms: it can replace a healthy leader.`,
          ]),
    ],
    view,
    label,
    visuals: marks,
    replica,
    replicaChunks: replicaInPieces,
    isReplica: keepsCopies,
    clusterOf: ({ id, leaf }) => (leaf.path === 'leader' ? id : undefined),
    start: boot,
    diskSchema,
    persistent,
    /** Figure 4. */
    chart: {
      initial: 'follower',
      states: {
        follower: {
          on: {
            start: { actions: 'begin' },
            electionTimeout: [
              { guard: 'isOutsider', actions: 'waitToJoin' },
              { guard: 'preVoteIsOn', target: 'preCandidate' },
              { target: 'candidate' },
            ],
            requestVote: { actions: 'answerRequestVote' },
            requestVoteReply: { actions: 'adoptTerm' },
            appendEntries: { actions: 'answerAppendEntries' },
            appendEntriesReply: { actions: 'adoptTerm' },
            request: { actions: 'redirectClient' },
            op: { actions: 'refuseReconfigure' },
          },
        },
        preCandidate: {
          entry: 'startPreVote',
          always: [
            { guard: 'hasMajority', target: 'candidate', actions: 'tellElectable' },
            { guard: 'isRefusedByMajority', target: 'follower', actions: 'standBack' },
          ],
          on: {
            electionTimeout: { target: 'preCandidate', reenter: true },
            requestVote: [discoversHigherTerm.requestVote, { actions: 'answerRequestVote' }],
            requestVoteReply: [
              discoversHigherTerm.requestVoteReply,
              { guard: 'isAnswerToPreVote', actions: 'countVote' },
            ],
            appendEntries: [
              { guard: 'isFromLeader', target: 'follower', actions: 'answerAppendEntries' },
              { actions: 'refuseEntries' },
            ],
            appendEntriesReply: discoversHigherTerm.appendEntriesReply,
            request: { actions: 'redirectClient' },
            op: { actions: 'refuseReconfigure' },
          },
        },
        candidate: {
          entry: 'startElection',
          always: [
            { guard: 'hasMajority', target: 'leader' },
            { guard: 'isRefusedByMajority', target: 'follower', actions: 'concede' },
          ],
          on: {
            electionTimeout: [
              { guard: 'preVoteIsOn', target: 'preCandidate', actions: 'tellNoMajority' },
              { target: 'candidate', reenter: true, actions: 'tellNoMajority' },
            ],
            requestVote: [discoversHigherTerm.requestVote, { actions: 'answerRequestVote' }],
            requestVoteReply: [
              discoversHigherTerm.requestVoteReply,
              { guard: 'isAnswerToElection', actions: 'countVote' },
            ],
            appendEntries: [
              { guard: 'isFromLeader', target: 'follower', actions: 'answerAppendEntries' },
              { actions: 'refuseEntries' },
            ],
            appendEntriesReply: discoversHigherTerm.appendEntriesReply,
            request: { actions: 'redirectClient' },
            op: { actions: 'refuseReconfigure' },
          },
        },
        leader: {
          entry: 'becomeLeader',
          exit: 'leaveOffice',
          on: {
            heartbeatTimeout: [{ guard: 'lostTouchWithMajority', target: 'follower' }, { actions: 'sendHeartbeats' }],
            requestVote: [discoversHigherTerm.requestVote, { actions: 'answerRequestVote' }],
            requestVoteReply: discoversHigherTerm.requestVoteReply,
            appendEntries: [discoversHigherTerm.appendEntries, { actions: 'refuseEntries' }],
            appendEntriesReply: [
              discoversHigherTerm.appendEntriesReply,
              // Only with that rule off: it leads on, in the new term.
              { guard: 'containsHigherTerm', actions: 'adoptTerm' },
              { actions: 'heedReply' },
            ],
            request: { actions: 'takeRequest' },
            op: { actions: 'reconfigure' },
          },
        },
      },
    },
  },
)
