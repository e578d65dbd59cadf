/** The list of generated question types. Other pages link to it, so it imports no generator. */
import { getTopicPracticePath, topics } from '#protocols/catalog/syllabus/course.ts'
import type { Topic } from '#protocols/catalog/syllabus/definition.ts'

export interface QuestionEntry {
  readonly id: string
  /** The textbook name. */
  readonly title: string
  /** The marks of a question in a mock exam, in proportion to the time that it takes at exam size. */
  readonly marks: number
  /** The name of the scenario that teaches the subject, and the id of its variant. */
  readonly scenario?: string | undefined
  readonly variant?: string | undefined
  /** Whether one fixed answer is right for more than a quarter of the questions. */
  readonly isEasyToGuess?: boolean
}

export interface QuestionCatalogEntry extends QuestionEntry {
  readonly summary: string
}

type Row = readonly [id: string, title: string, marks: number, scenario: string, summary: string]

const rows: readonly Row[] = [
  ['lamport', 'Lamport timestamps', 3, 'happened-before', 'Give each event its Lamport timestamp.'],
  ['vector', 'Vector timestamps', 5, 'happened-before', 'Compute the vector clocks of events.'],
  ['concurrent', 'Concurrent events', 3, 'happened-before', 'Apply the happened-before relation to a diagram.'],
  ['ntp-offset', 'NTP offset and delay', 4, 'ntp', 'Estimate a clock’s offset from four timestamps.'],
  ['cut', 'Consistent cuts', 2, 'consistent-cuts', 'Decide whether a cut is consistent.'],
  ['snapshot', 'Chandy–Lamport snapshots', 4, 'chandy-lamport-snapshots', 'Find the messages that a snapshot records.'],
  ['causal-delivery', 'Causal delivery', 4, 'fifo-and-causal-order', 'Decide when a node may deliver each message.'],
  [
    'broadcast-execution',
    'Delivery orders: is it possible?',
    4,
    'sequencer',
    'Build an execution with given delivery orders.',
  ],
  [
    'mutex-messages',
    'Mutual exclusion: message counts',
    6,
    'lamport-mutual-exclusion',
    'Count the messages for the critical section.',
  ],
  ['election-messages', 'Leader election: message counts', 4, 'ring-election', 'Count the messages of an election.'],
  ['raft-election', 'Raft: election restriction', 3, 'raft-log-replication', 'Find the servers that can be elected.'],
  ['raft-safe', 'Raft: safe entries', 4, 'raft-commit-rule', 'Find the log entries that can never be lost.'],
  [
    'raft-execution',
    'Raft: is it possible?',
    4,
    'raft-commit-rule',
    'Build an execution with two leaders or a lost entry.',
  ],
  ['paxos', 'Paxos: the value to propose', 3, 'paxos-two-proposers', 'Choose a value from the acceptors’ promises.'],
  [
    'paxos-execution',
    'Paxos: is it possible?',
    5,
    'paxos-two-proposers',
    'Build an execution that leads to given acceptor states.',
  ],
  ['linearizable', 'Linearizability', 5, 'linearizability', 'Linearize a history, or show that it is impossible.'],
  ['sequential', 'Sequential consistency', 6, 'linearizability', 'Tell sequential consistency from linearizability.'],
  [
    'anomaly',
    'Isolation anomalies',
    3,
    'snapshot-isolation-and-write-skew',
    'Name the anomaly in a transaction schedule.',
  ],
  [
    'two-phase-commit',
    'Two-phase commit: termination',
    2,
    'two-phase-commit',
    'Commit, abort or wait after a coordinator crash.',
  ],
  ['quorum', 'Quorums: stale reads', 3, 'read-and-write-quorums', 'Decide whether a read can return an old value.'],
  ['one-fault', 'Quorums: one lost message', 4, 'read-and-write-quorums', 'Make a read stale with a single fault.'],
  [
    'quorum-execution',
    'Quorums: is it possible?',
    5,
    'read-and-write-quorums',
    'Build an execution in which reads return given values.',
  ],
  ['chord', 'Chord lookups', 5, 'chord', 'Follow the finger tables to a key’s successor.'],
]

/** Returns true for an "Is it possible?" type, whose online form is answered in the simulator. */
export const asksForExecution = (id: string): boolean => /^\w+-execution$/.test(id)

const easyToGuess = ['cut', 'linearizable', 'sequential', 'raft-safe', 'paxos', 'two-phase-commit']

export const questionCatalog: readonly QuestionCatalogEntry[] = rows.map(([id, title, marks, scenario, summary]) => ({
  id,
  title,
  marks,
  scenario,
  summary,
  isEasyToGuess: easyToGuess.includes(id) || asksForExecution(id),
}))

/** Returns a topic's generated question types, in the topic's order. */
export const getTopicEntries = ({ practice = [] }: Topic): QuestionCatalogEntry[] =>
  practice.flatMap((id) => questionCatalog.filter((entry) => entry.id === id))

/**
 * An authored question is a recall question or a written one. Each is a type of its own, so adding one to a file changes no
 * link and no progress.
 */
export const toAuthoredTypeId = (topicId: string, questionId: string): string => `${topicId}:${questionId}`

/** Returns `undefined` for the id of a generated type. */
export function parseAuthoredTypeId(id: string): { readonly topicId: string; readonly questionId: string } | undefined {
  const [topicId = '', questionId] = id.split(':')
  return questionId === undefined ? undefined : { topicId, questionId }
}

export const isAuthoredType = (id: string): boolean => parseAuthoredTypeId(id) !== undefined

/** The id alone tells that a question is written, so an assignment can refuse it without loading a file. */
export const toWrittenTypeId = (topicId: string, questionId: string): string =>
  toAuthoredTypeId(topicId, `written/${questionId}`)

export const isWrittenType = (id: string): boolean => id.includes(':written/')

export const WRITTEN_TYPE_ERROR = 'A written question is self-assessed, so it cannot be graded. Remove it.'

/** Returns the topic of a generated type or an authored question. */
export const findQuestionTopic = (id: string): Topic | undefined =>
  topics.find(({ practice }) => practice?.includes(id)) ??
  topics.find((topic) => topic.id === parseAuthoredTypeId(id)?.topicId)

/** Returns the page of a question type. Without a fragment, it opens a new question. */
export function getQuestionTypePath(id: string): string {
  const authored = parseAuthoredTypeId(id)
  return authored ? getTopicPracticePath({ id: authored.topicId }) : `/practice/${id}/`
}
