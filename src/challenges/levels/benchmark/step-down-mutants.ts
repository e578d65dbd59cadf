import type { BenchmarkMutant } from './mutant.ts'

/** Versions of the solutions in which a leader steps down on a timer of its own, and stays in its term. */

type Changes = BenchmarkMutant['changes']

const STEP_DOWN = "const stepDown = () => {\n  state.role = 'follower'\n"

const onStepDown = (code: string): Changes[number] => [STEP_DOWN, `${STEP_DOWN}  ${code}\n`]

/** Adds CheckQuorum to the solution of challenge 11. */
export const checkQuorum: Changes = [
  ['  state.matchIndex = {}\n', "  state.matchIndex = {}\n  state.heard = {}\n  restart('quorum')\n"],
  ['  const { matchIndex } = state\n', '  state.heard[from] = true\n  const { matchIndex } = state\n'],
  [
    "every('heartbeat', 100, replicate)\n",
    `every('heartbeat', 100, replicate)

${STEP_DOWN}}

every('quorum', 400, () => {
  if (state.role !== 'leader') return
  if (Object.keys(state.heard).length + 1 < majority) stepDown()
  state.heard = {}
})
`,
  ],
]

/** Makes the quorum check read the clock, so that firing its timer early has no effect. */
const byClock: Changes = [
  ['state.heard[from] = true', 'state.heard[from] = Date.now()'],
  ["  restart('quorum')\n", '  for (const peer of peers) state.heard[peer] = Date.now()\n'],
  ["every('quorum', 400", "every('quorum', 50"],
  ['Object.keys(state.heard).length', 'Object.values(state.heard).filter((at) => Date.now() - at < 2000).length'],
  ['stepDown()\n  state.heard = {}\n', 'stepDown()\n'],
]

const slowCheck: Changes[number] = ["every('quorum', 400", "every('quorum', 1500"]

/** Each changes the solution of challenge 11, with `checkQuorum`. */
export const checkQuorumMutants: readonly BenchmarkMutant[] = [
  // S1 wins term 1 with S2 and S3, and steps down. It then votes for S4, which wins term 1 with S5.
  {
    id: 'step-down-clears-vote',
    challenge: 11,
    description: 'A leader that steps down clears its vote.',
    changes: [onStepDown('disk.votedFor = null')],
  },
  // The same, while the other servers are paused for two seconds.
  {
    id: 'expired-lease-clears-vote',
    challenge: 10,
    description: 'A leader clears its vote when its clock shows that it has had no majority for two seconds.',
    changes: [...byClock, onStepDown('disk.votedFor = null')],
  },
  // S2 wins term 2, commits X and steps down. It then accepts Y instead of X from S1, the leader of term 1.
  {
    id: 'step-down-accepts-any-leader',
    challenge: 11,
    description:
      'A leader that has stepped down follows the next leader that it receives entries from, whatever its term.',
    changes: [
      slowCheck,
      onStepDown('state.isLeaderless = true'),
      [
        '  if (term < disk.term) return\n  becomeFollower(term)\n',
        '  if (term < disk.term && !state.isLeaderless) return\n  state.isLeaderless = false\n  becomeFollower(term)\n',
      ],
      ["  state.role = 'candidate'\n", "  state.role = 'candidate'\n  state.isLeaderless = false\n"],
    ],
  },
  // S1 sends X only to S2, steps down and removes X. A copy of an old vote makes it the leader of the same term again.
  // It appends Y with the index and the term of X, so S2 keeps X and commits it.
  {
    id: 'step-down-keeps-votes',
    challenge: 11,
    description:
      'A leader steps down to a candidate that still has its votes, and removes its own uncommitted entries.',
    changes: [
      slowCheck,
      onStepDown(
        "state.role = 'candidate'\n  disk.log = disk.log.filter(({ term }, i) => term < disk.term || i < state.commitIndex)",
      ),
    ],
  },
  // S1 commits X on S2 and S3. S2 is elected, steps down before it learns of the commit, and removes X.
  // S4 wins with the votes of S2 and S5.
  {
    id: 'step-down-truncates-log',
    challenge: 11,
    description: 'A leader that steps down removes the entries that it does not know to be committed.',
    changes: [slowCheck, onStepDown('disk.log = disk.log.slice(0, state.commitIndex)')],
  },
  // S1 sends X only to S2, steps down and rejects X. S2 is elected and commits X.
  {
    id: 'step-down-rejects-open-writes',
    challenge: 11,
    description: 'A leader that steps down rejects its open requests, although they can still be committed.',
    changes: [slowCheck, onStepDown('for (const request of disk.log.slice(state.commitIndex)) refuse(request)')],
  },
]

/** Each changes the solution of challenge 8. */
export const termLimitMutants: readonly BenchmarkMutant[] = [
  // S1 wins term 1 with S2, and resigns. It then votes for S3, which wins term 1.
  {
    id: 'resignation-clears-vote',
    challenge: 8,
    description: 'A leader resigns after a minute, and clears its vote.',
    changes: [
      ["  state.role = 'leader'\n", "  state.role = 'leader'\n  start('resign', 60000)\n"],
      [
        "on('heartbeat'",
        "timer('resign', () => {\n  if (state.role !== 'leader') return\n  state.role = 'follower'\n  disk.votedFor = null\n})\n\non('heartbeat'",
      ],
    ],
  },
]
