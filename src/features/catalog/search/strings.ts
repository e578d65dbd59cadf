import { defineStrings } from '../../../lib/i18n.ts'

export const strings = defineStrings('searchIndex', {
  chapter: 'Chapter {number}: {title}',

  manyRunsHelp: 'Repeats a scenario with many random seeds or settings. In the simulator, choose Tools → Many runs.',
  findFailure: 'Find a failure',
  findFailureHelp: 'Searches for faults that violate a guarantee. In the simulator, open the Setup tab.',
  liveVotingHelp:
    'Students answer questions on their phones. In the simulator, choose Tools → Live voting (if this site supports it).',
  serverLogs: 'Server logs',
  serverLogsHelp: 'Shows the log lines of each server. In the simulator, choose Tools → Show server logs.',
  spaceTime: 'Space-time diagram',
  spaceTimeHelp: 'Shows the messages between nodes over time. It is a view of the simulator’s timeline.',
  presentHelp: 'Shows a run on a projector. In the simulator, choose Present (on a small screen, under Tools).',
  shareHelp: 'Creates a link to a run. In the simulator, choose Share (on a small screen, under Tools).',
  savedHelp: 'Lists the runs saved in this browser. In the simulator, choose Tools → Saved work.',
  helpHelp: 'Lists the keyboard shortcuts and settings. In the simulator, choose Tools → Help and settings.',

  spaceTimeCase: 'Enter events and messages. Get Lamport and vector timestamps, concurrent events and consistent cuts.',
  history: 'Client history',
  historyCase: 'Enter reads and writes. Check linearizability and sequential, causal and PRAM consistency.',
  schedule: 'Transaction schedule',
  scheduleCase: 'Enter a schedule. Get its precedence graph, and check conflict serializability and recoverability.',
  raft: 'Raft logs',
  raftCase: 'Enter the servers’ logs. See which servers can be elected and which entries are safe.',
  paxos: 'Paxos acceptors',
  paxosCase: 'Enter the acceptors’ states and the requests. See which value is proposed and chosen.',
  chord: 'Chord ring',
  chordCase: 'Enter the nodes and keys. Get the finger tables and the lookup paths.',
  quorum: 'Quorums',
  quorumCase: 'Enter N, R and W. See whether the quorums overlap and how many failures they tolerate.',
  clockSync: 'Clock synchronization',
  clockSyncCase: 'Enter timestamps. Get the delay and offset for NTP or Cristian’s algorithm, or the Berkeley average.',
})
