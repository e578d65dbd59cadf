import type { NodeState } from '../../../core/engine/protocol.ts'
import { defineProtocol } from '../../../core/protocol-kit/define-protocol.ts'
import { getEvenClusterWarnings } from '../../../core/protocol-kit/quorum.ts'
import { raftInvariants, raftMetrics } from './invariants.ts'
import * as elections from './rules/elections.ts'
import * as leaders from './rules/leaders.ts'
import * as members from './rules/membership.ts'
import * as replication from './rules/replication.ts'
import * as servers from './rules/all-servers.ts'
import { handleInstallSnapshot, withLogCompaction } from './rules/snapshots.ts'
import { diffRaftReplicaEntries, getRaftReplicaEntries } from './replica-view-entries.ts'
import { raftSnapshotInvariants, raftSnapshotMetrics } from './snapshot-invariants.ts'
import { initRaftServer, getRaftPersistentState, raftSpec, type RaftServerState } from './definitions.ts'
import { raftDiskSchema, getInitialRaftLogWarnings, type InitialRaftDisk } from './initial-disk-schema.ts'
import { isRaftMember, labelRaftMessage, getRaftVisuals, viewRaftNode } from './view.ts'

/** Transitions to follower on any RPC with a higher term (§5.1; "discovers server with higher term" in Figure 4). */
const discoversHigherTerm = {
  requestVote: { guard: 'mustStepDown', target: 'follower', actions: 'handleRequestVote' },
  requestVoteReply: { guard: 'mustStepDown', target: 'follower', actions: 'adoptTerm' },
  appendEntries: { guard: 'mustStepDown', target: 'follower', actions: 'handleAppendEntries' },
  appendEntriesReply: { guard: 'mustStepDown', target: 'follower', actions: 'adoptTerm' },
  installSnapshot: { guard: 'mustStepDown', target: 'follower', actions: 'handleInstallSnapshot' },
} as const

/** The state transitions shared by candidates and pre-candidates (servers in a trial election). */
const whileCampaigning = {
  appendEntries: [
    { guard: 'isFromCurrentLeader', target: 'follower', actions: 'handleAppendEntries' },
    { actions: 'rejectAppendEntries' },
  ],
  appendEntriesReply: discoversHigherTerm.appendEntriesReply,
  installSnapshot: [
    { guard: 'isFromCurrentLeader', target: 'follower', actions: 'handleInstallSnapshot' },
    { actions: 'rejectAppendEntries' },
  ],
  request: { actions: 'redirectToLeader' },
  op: { actions: 'rejectMembershipChange' },
} as const

const rules = {
  ...servers,
  ...elections,
  ...replication,
  ...leaders,
  ...members,
  handleInstallSnapshot,
  handleAppendEntries: withLogCompaction(replication.handleAppendEntries),
  handleAppendEntriesReply: withLogCompaction(leaders.handleAppendEntriesReply),
  sendRaftHeartbeats: withLogCompaction(leaders.sendRaftHeartbeats),
}

/** Raft (Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, and Ongaro's 2014 thesis). */
export const protocol = defineProtocol(raftSpec, rules, {
  id: 'raft',
  version: 2,
  title: 'Raft',
  idLabels: {
    guards: {
      mustStepDown: 'higher term',
      hasLostElection: 'vote lost',
      hasLostQuorum: 'quorum lost',
      isFromCurrentLeader: 'term ≥ currentTerm',
      isSelfOutsideClusterConfig: 'not a member',
    },
    messages: {
      requestVote: 'RequestVote',
      requestVoteReply: 'RequestVote reply',
      appendEntries: 'AppendEntries',
      appendEntriesReply: 'AppendEntries reply',
      installSnapshot: 'InstallSnapshot',
    },
    states: { preCandidate: 'pre-candidate' },
  },
  admitsServers: 'new',
  operations: [
    { op: 'write', label: 'Write', by: 'client', takes: ['key', 'value'], semantics: 'write' },
    { op: 'append', label: 'Append to a list', by: 'client', takes: ['key', 'value'], semantics: 'append' },
    { op: 'cas', label: 'Compare and set [expected, new]', by: 'client', takes: ['key', 'value'], semantics: 'cas' },
    { op: 'read', label: 'Read', by: 'client', takes: ['key'], semantics: 'read' },
    {
      op: 'reconfigure',
      label: 'Change membership',
      by: 'operator',
      takes: ['value'],
      template: 'change the membership to {value}',
      leaderOnly: true,
      serverArgument: {
        in: 'value',
        label: 'Members',
        candidates: ({ context }: NodeState<RaftServerState>) => context.members,
      },
    },
  ],
  invariants: [...raftInvariants, ...raftSnapshotInvariants],
  optionalChecks: [
    { check: 'nobody-leads-alone' },
    { check: 'somebody-leads' },
    { check: 'sure-entries-agree' },
    { check: 'copies-catch-up' },
    { check: 'seen-writes-survive' },
    { check: 'enough-answered' },
  ],
  metrics: [...raftMetrics, ...raftSnapshotMetrics],
  /** Warns about an even cluster size, impossible initial logs, or heartbeats too slow for the timeout (§5.6). */
  configWarnings: ({ heartbeatMs, electionTimeoutMs: [minTimeoutMs] }, count, disks = new Map()) => [
    ...getEvenClusterWarnings(count),
    ...getInitialRaftLogWarnings(disks as ReadonlyMap<string, InitialRaftDisk | undefined>),
    ...(heartbeatMs < minTimeoutMs
      ? []
      : [
          `The heartbeat interval is ${heartbeatMs} ms, but a follower can time out after ${minTimeoutMs} ms, so it may replace a healthy leader.`,
        ]),
  ],
  // A write copies the keys, and each term adds a role change per server to the timeline.
  estimateStepCost: ({
    context: {
      stateMachine: { registers, lists },
      currentTerm,
    },
  }: NodeState<RaftServerState>) =>
    Math.max(1, (Object.keys(registers).length + Object.keys(lists).length) / 20, currentTerm / 100),
  view: viewRaftNode,
  label: labelRaftMessage,
  visuals: getRaftVisuals,
  replica: getRaftReplicaEntries,
  replicaChange: diffRaftReplicaEntries,
  isReplica: isRaftMember,
  clusterOf: ({ id, leaf }) => (leaf.path === 'leader' ? id : undefined),
  start: initRaftServer,
  diskSchema: raftDiskSchema,
  persistent: getRaftPersistentState,
  /** Raft's state machine: follower, candidate and leader (Figure 4), plus `preCandidate` for pre-vote. */
  chart: {
    initial: 'follower',
    states: {
      follower: {
        on: {
          start: { actions: 'startRaftServer' },
          electionTimeout: [
            { guard: 'isSelfOutsideClusterConfig', actions: 'waitToJoinCluster' },
            { guard: 'isPreVoteEnabled', target: 'preCandidate' },
            { target: 'candidate' },
          ],
          requestVote: { actions: 'handleRequestVote' },
          requestVoteReply: { actions: 'adoptTerm' },
          appendEntries: { actions: 'handleAppendEntries' },
          appendEntriesReply: { actions: 'adoptTerm' },
          installSnapshot: { actions: 'handleInstallSnapshot' },
          request: { actions: 'redirectToLeader' },
          op: { actions: 'rejectMembershipChange' },
        },
      },
      preCandidate: {
        entry: 'startPreVote',
        always: [
          { guard: 'hasMajority', target: 'candidate', actions: 'notePreVoteWon' },
          { guard: 'hasLostElection', target: 'follower', actions: 'abandonPreVote' },
        ],
        on: {
          electionTimeout: { target: 'preCandidate', reenter: true },
          requestVote: [discoversHigherTerm.requestVote, { actions: 'handleRequestVote' }],
          requestVoteReply: [
            discoversHigherTerm.requestVoteReply,
            { guard: 'isCurrentPreVoteReply', actions: 'handleRequestVoteReply' },
          ],
          ...whileCampaigning,
        },
      },
      candidate: {
        entry: 'startElection',
        always: [
          { guard: 'hasMajority', target: 'leader' },
          { guard: 'hasLostElection', target: 'follower', actions: 'abandonElection' },
        ],
        on: {
          electionTimeout: [
            { guard: 'isPreVoteEnabled', target: 'preCandidate', actions: 'noteElectionLacksMajority' },
            { target: 'candidate', reenter: true, actions: 'noteElectionLacksMajority' },
          ],
          requestVote: [discoversHigherTerm.requestVote, { actions: 'handleRequestVote' }],
          requestVoteReply: [
            discoversHigherTerm.requestVoteReply,
            { guard: 'isCurrentVoteReply', actions: 'handleRequestVoteReply' },
          ],
          ...whileCampaigning,
        },
      },
      leader: {
        entry: 'becomeLeader',
        exit: 'stepDownAsLeader',
        on: {
          heartbeatTimeout: [{ guard: 'hasLostQuorum', target: 'follower' }, { actions: 'sendRaftHeartbeats' }],
          requestVote: [discoversHigherTerm.requestVote, { actions: 'handleRequestVote' }],
          requestVoteReply: discoversHigherTerm.requestVoteReply,
          appendEntries: [discoversHigherTerm.appendEntries, { actions: 'rejectAppendEntries' }],
          appendEntriesReply: [
            discoversHigherTerm.appendEntriesReply,
            // Reached only with `step-down-on-higher-term` off: the server stays leader in the new term.
            { guard: 'hasHigherTerm', actions: 'adoptTerm' },
            { actions: 'handleAppendEntriesReply' },
          ],
          installSnapshot: [discoversHigherTerm.installSnapshot, { actions: 'rejectAppendEntries' }],
          request: { actions: 'handleRaftClientRequest' },
          op: { actions: 'startMembershipChange' },
        },
      },
    },
  },
})
