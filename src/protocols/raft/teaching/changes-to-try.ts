import type { ChangeToTry } from '#protocols/sandbox-kit/change-to-try.ts'

export const changesToTry: readonly ChangeToTry[] = [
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
