/** The list of question types. Other pages link to it, so it imports no generator. */

export interface QuestionCatalogEntry {
  readonly id: string
  /** The textbook name. */
  readonly title: string
  readonly summary: string
  readonly topic: string
  readonly chapter: number
  /** The slugs of the algorithms whose pages link to the questions. */
  readonly algorithms: readonly string[]
  /** The id of the scenario that teaches the subject. */
  readonly scenario: string
  /** Whether one fixed answer is right for more than a quarter of the questions. */
  readonly isEasyToGuess: boolean
}

type Row = readonly [id: string, title: string, chapter: number, algorithms: string, scenario: string, summary: string]

// prettier-ignore
const rowsByTopic: Readonly<Record<string, readonly Row[]>> = {
  'Time and order': [
    ['lamport', 'Lamport timestamps', 4, 'lamport-clocks', 'D12', 'Give each event its Lamport timestamp.'],
    ['vector', 'Vector timestamps', 4, 'vector-clocks', 'D12', 'Compute the vector clocks of events.'],
    ['concurrent', 'Concurrent events', 4, 'lamport-clocks vector-clocks', 'D12', 'Apply the happened-before relation to a diagram.'],
    ['ntp-offset', 'NTP offset and delay', 4, 'ntp', 'D16', 'Estimate a clock’s offset from four timestamps.'],
  ],
  'Global states': [
    ['cut', 'Consistent cuts', 4, 'consistent-cuts', 'D13', 'Decide whether a cut is consistent.'],
    ['snapshot', 'Chandy–Lamport snapshots', 4, 'chandy-lamport', 'D11', 'Find the messages that a snapshot records.'],
  ],
  'Broadcast and coordination': [
    ['causal-delivery', 'Causal delivery', 13, 'causal-broadcast', 'M4', 'Decide when a node may deliver each message.'],
    ['mutex-messages', 'Mutual exclusion: message counts', 14, 'central-mutex lamport-mutex ricart-agrawala maekawa', 'N4', 'Count the messages for the critical section.'],
    ['election-messages', 'Leader election: message counts', 14, 'chang-roberts bully', 'N8', 'Count the messages of an election.'],
  ],
  Consensus: [
    ['raft-election', 'Raft: election restriction', 6, 'raft', 'F2', 'Find the servers that can be elected.'],
    ['raft-safe', 'Raft: safe entries', 6, 'raft', 'F3', 'Find the log entries that can never be lost.'],
    ['paxos', 'Paxos: the value to propose', 6, 'paxos', 'F7', 'Choose a value from the acceptors’ promises.'],
  ],
  'Consistency and transactions': [
    ['linearizable', 'Linearizability', 8, 'quorums', 'H6', 'Linearize a history, or show that it is impossible.'],
    ['sequential', 'Sequential consistency', 8, 'quorums', 'H6', 'Tell sequential consistency from linearizability.'],
    ['anomaly', 'Isolation anomalies', 9, 'isolation-levels', 'I5', 'Name the anomaly in a transaction schedule.'],
    ['two-phase-commit', 'Two-phase commit: termination', 9, 'two-phase-commit', 'I6', 'Commit, abort or wait after a coordinator crash.'],
  ],
  'Replication and sharding': [
    ['quorum', 'Quorums: stale reads', 7, 'quorums', 'G2', 'Decide whether a read can return an old value.'],
    ['one-fault', 'Quorums: one lost message', 7, 'quorums', 'G2', 'Make a read stale with a single fault.'],
    ['chord', 'Chord lookups', 11, 'chord', 'K12', 'Follow the finger tables to a key’s successor.'],
  ],
}

const easyToGuess = ['cut', 'linearizable', 'sequential', 'raft-safe', 'paxos', 'two-phase-commit']

export const questionCatalog: readonly QuestionCatalogEntry[] = Object.entries(rowsByTopic).flatMap(([topic, rows]) =>
  rows.map(([id, title, chapter, slugs, scenario, summary]) => ({
    id,
    title,
    summary,
    topic,
    chapter,
    algorithms: slugs.split(' '),
    scenario,
    isEasyToGuess: easyToGuess.includes(id),
  })),
)

/** Returns the page of a question type. Without a fragment, it opens a new question. */
export const getQuestionTypePath = (id: string): string => `/practice/${id}/`
