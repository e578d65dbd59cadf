export const answerLabels = {
  unsafe: 'Unsafe',
  stalls: 'Safe, but can stop making progress',
  correct: 'Still correct',
}

export type Answer = keyof typeof answerLabels

export interface ChangeToTry {
  readonly title: string
  readonly question: string
  /** Each `before` occurs once in the original's code. */
  readonly replacements: readonly (readonly [before: string, after: string])[]
  readonly answer: Answer
  readonly reason: string
}

export const makeChange = (original: string, { replacements }: ChangeToTry): string =>
  replacements.reduce((text, [before, after]) => text.replace(before, after), original)

const raft: readonly ChangeToTry[] = [
  {
    title: 'Voters prefer the longest log',
    question:
      'Suppose that a voter ignores the terms of the last entries. It grants its vote if the candidate’s log is at least as long as its own.',
    replacements: [
      [
        `  const ownTerm = getTermAtLogIndex(log, log.length)
  return lastLogTerm > ownTerm || (lastLogTerm === ownTerm && lastLogIndex >= log.length)`,
        '  return lastLogIndex >= log.length',
      ],
    ],
    answer: 'unsafe',
    reason:
      'A log can be long and still lack a committed entry, because it has uncommitted entries of an older term. Its server can now win an election and overwrite the committed entry.',
  },
  {
    title: 'AppendEntries clears the vote',
    question:
      'Suppose that a follower clears votedFor when it receives AppendEntries from the current leader, because the election is over.',
    replacements: [
      [
        '    this.follow(leader)\n\n    // 2.',
        '    this.votedFor = null\n    this.persist()\n    this.follow(leader)\n\n    // 2.',
      ],
    ],
    answer: 'unsafe',
    reason:
      'A delayed RequestVote of the same term can still arrive. The follower then votes a second time, so one term can have two leaders.',
  },
  {
    title: 'Committing stops at an entry of an older term',
    question:
      'A leader must not commit an entry of an older term by counting its replicas. Suppose that the leader checks its uncommitted entries in order, and stops at the first entry of an older term.',
    replacements: [
      [
        'const term = getTermAtLogIndex(log, n)\n    if (term === currentTerm)',
        'const term = getTermAtLogIndex(log, commitIndex + 1)\n    if (term === currentTerm)',
      ],
    ],
    answer: 'stalls',
    reason:
      'The leader commits only entries that the original would commit too. But Raft commits an older entry together with a later entry of the current term. A leader with an uncommitted older entry now never commits again.',
  },
]

const paxos: readonly ChangeToTry[] = [
  {
    title: 'The proposer adopts the last reported value',
    question:
      'Suppose that several promises report an accepted proposal. The proposer takes the value from the last of these promises, instead of the value with the highest number.',
    replacements: [['reported.toSorted((a, b) => b.n - a.n).at(0)', 'reported.at(-1)']],
    answer: 'unsafe',
    reason:
      'A proposal with a lower number may have a value that was never chosen. If the proposer adopts that value after another value was chosen, two values are chosen.',
  },
  {
    title: 'An acceptor answers every Prepare with a promise',
    question:
      'Suppose that an acceptor replies with a promise even if it has already promised a higher number. It still keeps the highest number that it has promised.',
    replacements: [
      [
        '    const { accepted } = this.disk\n    if (!this.admit(from, n)) return\n',
        '    const { accepted } = this.disk\n',
      ],
    ],
    answer: 'correct',
    reason:
      'The acceptor still rejects the Accept with the lower number. The proposer only finds out later that its number is too low.',
  },
  {
    title: 'Acceptances count across proposal numbers',
    question:
      'Suppose that a proposer retries with the same value and keeps its earlier acceptances. A value counts as chosen once a majority has accepted it, under any numbers.',
    replacements: [
      ['  acceptedBy = []\n', '  acceptedBy = []\n  sentValue = null\n'],
      ['    this.acceptedBy = []\n', ''],
      [
        'this.acceptedBy = acceptsLocally ? [this.self] : []',
        `const earlier = this.sentValue === proposal.value ? this.acceptedBy : []
    this.sentValue = proposal.value
    this.acceptedBy = acceptsLocally ? [...new Set([...earlier, this.self])] : earlier`,
      ],
    ],
    answer: 'unsafe',
    reason:
      'A later proposer adopts the reported value with the highest number. That can be another value, whose number lies between the numbers of the two acceptances. A majority must accept the same proposal.',
  },
]

const twoPhaseCommit: readonly ChangeToTry[] = [
  {
    title: 'A participant aborts after a restart',
    question:
      'Suppose that a participant restarts with a yes vote on disk. Instead of asking for the decision, it aborts and sends Abort to the other participants.',
    replacements: [
      [
        'recoverInDoubt() {\n    this.askForDecision()',
        `recoverInDoubt() {
    const { txn, others } = this.prepared
    for (const bank of others) this.send(bank, { type: 'verdict', txn, commit: false })
    this.finish(false)`,
      ],
      ["target: 'inDoubt', actions: 'recoverInDoubt'", "target: 'free', actions: 'recoverInDoubt'"],
    ],
    answer: 'unsafe',
    reason:
      'The coordinator may have received all the yes votes and committed. After voting yes, a participant must not decide on its own.',
  },
]

const multiPaxos: readonly ChangeToTry[] = [
  {
    title: 'A new leader recovers only its own log',
    question:
      'Suppose that a new leader learns the chosen slots from the promises. For every other slot, it proposes only a value that it has accepted itself.',
    replacements: [
      [
        'for (const entry of this.promises.flatMap(({ entries }) => entries))',
        'for (const entry of this.promises[0].entries)',
      ],
    ],
    answer: 'unsafe',
    reason:
      'A value can be chosen although neither the new leader has accepted it nor any promise reports it as chosen. The new leader then gets a second value chosen for that slot.',
  },
]

const chainReplication: readonly ChangeToTry[] = [
  {
    title: 'The head acknowledges a write at once',
    question:
      'Suppose that the head responds to the client as soon as it has stored an update, and then forwards the update as before.',
    replacements: [
      [
        '    if (!existing) return this.propagate(',
        "    if (!existing) this.send(client, { type: 'response', id, outcome: 'ok' })\n    if (!existing) return this.propagate(",
      ],
    ],
    answer: 'unsafe',
    reason:
      'The tail answers reads, and may not have the acknowledged update yet. If the head crashes before it forwards the update, the update is lost.',
  },
]

/** Exam questions that change an algorithm, by protocol id. */
export const changesToTry: Readonly<Record<string, readonly ChangeToTry[]>> = {
  raft,
  paxos,
  'two-phase-commit': twoPhaseCommit,
  'multi-paxos': multiPaxos,
  'chain-replication': chainReplication,
}
