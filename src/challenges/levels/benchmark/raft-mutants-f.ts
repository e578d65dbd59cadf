import type { BenchmarkMutant } from './mutant.ts'

/**
 * One persistence bug for each kind of change to Raft's durable state. Each mutant starts from a correct Raft that
 * works in memory and saves every change explicitly, and then omits or delays one of the saves. The last mutants
 * acknowledge a write that they never store, which leaves the checks of the log undecided.
 */

type Changes = BenchmarkMutant['changes']

const workInMemory = (...fields: readonly string[]): Changes =>
  fields.map((field) => ({ every: `disk.${field}`, by: `state.${field}` }))

/** Makes `raft-lab.js` save explicitly. `track()` shows the saved log. */
export const raftLabExplicitSaves: Changes = [
  ...workInMemory('term', 'votedFor', 'log'),
  [
    "on('start', resetElectionTimer)",
    `const saveTerm = () => Object.assign(disk, { term: state.term, votedFor: state.votedFor })
const saveLog = () => (disk.log = [...state.log])
on('start', () => {
  Object.assign(state, disk, { log: [...disk.log] })
  resetElectionTimer()
})`,
  ],
  ['state.votedFor = null', 'state.votedFor = null; saveTerm()'],
  ['state.votedFor = me', 'state.votedFor = me; saveTerm()'],
  ['state.votedFor = candidate', 'state.votedFor = candidate; saveTerm()'],
  ['  applyUpTo(Math.min(args', '  saveLog()\n  applyUpTo(Math.min(args'],
  ['command: request })', 'command: request }); saveLog()'],
]

/** Makes `raft-tick.js` save explicitly. `track()` shows the log in memory. */
export const raftTickExplicitSaves: Changes = [
  ...workInMemory('term', 'vote', 'log'),
  ['disk = { term: 0, vote: null, log: [] }', 'disk = { term: 0, vote: null, entries: [] }'],
  [
    "on('start', () => reset('follower'))",
    `const saveTerm = () => Object.assign(disk, { term: state.term, vote: state.vote })
const saveLog = () => (disk.entries = [...state.log])
on('start', () => {
  Object.assign(state, { term: disk.term, vote: disk.vote, log: [...disk.entries] })
  reset('follower')
})`,
  ],
  ['state.term = term', 'state.term = term; saveTerm()'],
  ['state.vote = me', 'state.vote = me; saveTerm()'],
  ['state.vote = from', 'state.vote = from; saveTerm()'],
  ['    const index = m.index + m', '    saveLog()\n    const index = m.index + m'],
  ['state.term, request })', 'state.term, request }); saveLog()'],
]

const toMutants = (base: Changes, bugs: readonly (readonly [string, string, ...Changes])[]): BenchmarkMutant[] =>
  bugs.map(([id, description, ...changes]) => ({ id, challenge: 11, description, changes: [...base, ...changes] }))

const LAB_FOLLOWER_SAVE = '  saveLog()\n  applyUpTo'
const TICK_FOLLOWER_SAVE = '    saveLog()\n'

export const raftLabMutantSetF = toMutants(raftLabExplicitSaves, [
  // A follower forgets the term of the leader, and a deposed leader overwrites its committed entry.
  [
    'term-saved-only-with-vote',
    'A server saves a higher term only if it votes in that term.',
    ['state.votedFor = null; saveTerm()', 'state.votedFor = null'],
  ],
  // The next three let a server vote twice in a term.
  [
    'vote-not-saved',
    'A server saves a new term, but not the vote that it then grants.',
    ['candidate; saveTerm()', 'candidate'],
  ],
  [
    'vote-saved-only-with-new-term',
    'A server saves its vote only if the same request raised its term.',
    ["on('RequestVote', (args, candidate) => {", "on('RequestVote', (args, candidate) => {\n  const term = state.term"],
    ['candidate; saveTerm()', 'candidate; if (term !== state.term) saveTerm()'],
  ],
  [
    'own-vote-not-saved',
    'A candidate saves its new term before it votes for itself.',
    ['state.votedFor = me; saveTerm()', 'state.votedFor = null; saveTerm(); state.votedFor = me'],
  ],
  [
    'vote-saved-after-reply',
    'A server saves its vote 3 ms after it has replied.',
    ['candidate; saveTerm()', "candidate; start('save', 3)"],
    ['function submit', "timer('save', saveTerm)\nfunction submit"],
  ],
  // The others lose a committed entry on one server of a bare majority.
  [
    'entries-saved-after-reply',
    'A follower saves its log 3 ms after it has replied.',
    [LAB_FOLLOWER_SAVE, "  start('save', 3)\n  applyUpTo"],
    ['function submit', "timer('save', saveLog)\nfunction submit"],
  ],
  [
    'entries-saved-on-commit',
    'A follower saves its log only when its commit index advances.',
    [LAB_FOLLOWER_SAVE, '  if (args.leaderCommit > state.commitIndex) saveLog()\n  applyUpTo'],
  ],
  [
    'log-saved-only-if-longer',
    'A follower saves its log only if the log has grown.',
    [LAB_FOLLOWER_SAVE, '  if (state.log.length > disk.log.length) saveLog()\n  applyUpTo'],
  ],
  [
    'log-saved-only-if-length-differs',
    'A follower saves its log only if its length has changed.',
    [LAB_FOLLOWER_SAVE, '  if (state.log.length !== disk.log.length) saveLog()\n  applyUpTo'],
  ],
  [
    'truncation-not-saved',
    'A follower saves each new entry at its index, but the truncated entries after them stay on disk.',
    [LAB_FOLLOWER_SAVE, '  Object.assign(disk.log, state.log)\n  applyUpTo'],
  ],
  [
    'own-append-saved-on-heartbeat',
    'The leader saves its own entries only with its next heartbeat.',
    ['request }); saveLog()', 'request })'],
    ["timer('heartbeat', broadcastAppendEntries)", "timer('heartbeat', () => { saveLog(); broadcastAppendEntries() })"],
  ],
])

export const raftTickMutantSetF = toMutants(raftTickExplicitSaves, [
  // The first two let a deposed leader overwrite a committed entry.
  [
    'term-saved-only-with-vote',
    'A server saves a higher term only if it votes in that term.',
    ['state.term = term; saveTerm()', 'state.term = term'],
  ],
  ['candidacy-not-saved', 'A candidate does not save its new term and its own vote.', ['me; saveTerm()', 'me']],
  // A server votes twice in a term.
  ['vote-not-saved', 'A server saves a new term, but not the vote that it then grants.', ['from; saveTerm()', 'from']],
  // The others lose a committed entry on one server of a bare majority.
  [
    'entries-saved-before-merge',
    'A follower saves its log before it adds the new entries.',
    [TICK_FOLLOWER_SAVE, ''],
    ['    const firstNew', '    saveLog()\n    const firstNew'],
  ],
  [
    'only-first-entry-saved',
    'A follower saves only the first new entry of an append.',
    [TICK_FOLLOWER_SAVE, '    if (firstNew >= 0) disk.entries = state.log.slice(0, m.index + firstNew + 1)\n'],
  ],
  [
    'replaced-entries-not-saved',
    'A follower saves only the entries beyond the end of its saved log.',
    [TICK_FOLLOWER_SAVE, '    disk.entries.push(...state.log.slice(disk.entries.length))\n'],
  ],
  [
    'truncation-not-saved',
    'A follower saves each new entry at its index, but the truncated entries after them stay on disk.',
    [TICK_FOLLOWER_SAVE, '    Object.assign(disk.entries, state.log)\n'],
  ],
  ['own-append-not-saved', 'The leader does not save its own entries.', ['request }); saveLog()', 'request })']],
])

export const raftPrefixMutantSetF = toMutants(
  [],
  [
    // S1 is deposed, and S2 overwrites X with Y. S1 then acknowledges another write of X, but a read returns Y.
    [
      'unchanged-value-not-stored',
      'The leader acknowledges a write at once if the key already has that value.',
      [
        '  const position = disk.log.findIndex(',
        '  if (valueAt(disk.commitLength, request.key) === request.value) return reply(request)\n  const position = disk.log.findIndex(',
      ],
    ],
  ],
)

export const raftPipelineMutantSetF = toMutants(
  [],
  [
    // S1 adds X to its batch, steps down and acknowledges X. A read returns the value from before X.
    [
      'batch-acknowledged-on-step-down',
      'A leader that steps down acknowledges the writes in its batch instead of refusing them.',
      [
        '      saveMeta()\n    }',
        '      saveMeta()\n      for (const request of state.batch.splice(0)) reply(request)\n    }',
      ],
    ],
  ],
)
