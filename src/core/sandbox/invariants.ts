import type { Invariant } from '../engine/protocol.ts'
import type { OptionalCheckSpec, OptionalCheckId } from '../engine/optional-checks.ts'
import { NO_ERRORS_INVARIANT_ID } from '../engine/user-program.ts'
import { electionSafetyInvariant } from '../protocol-kit/election-safety.ts'
import { fieldOf, placeOf, type Server } from './definitions.ts'

export const noMistakes: Invariant<null, Server> = {
  id: NO_ERRORS_INVARIANT_ID,
  title: 'No server dies of a mistake in the program',
  start: () => null,
  step(h, _event, before, { id, context: { died } }) {
    if (!died || died === before.context.died) return { state: h }
    return {
      state: h,
      violation: { why: `${id} died in line ${died.line} of the program: ${died.text}.`, nodes: [id] },
    }
  },
}

const termLedBy = (server: Server): number | undefined => {
  const term = fieldOf(server, 'term')
  return placeOf(server) === 'leader' && typeof term === 'number' ? term : undefined
}

const electionSafety = electionSafetyInvariant<Server>({
  id: 'one-leader-per-term',
  title: 'At most one leader in a term',
  getClaimedTerm(before, after) {
    const term = termLedBy(after.context)
    return term === termLedBy(before.context) ? undefined : term
  },
  verbPhrase: 'led term',
})

/** For a program that starts with a role or a term. */
export const oneLeaderPerTerm: typeof electionSafety = {
  ...electionSafety,
  whyVacuous: (leaders) => (leaders ? undefined : 'No server has been the leader.'),
}

/** The checks that go by the answers to one kind of request, by Maelstrom's names for these. */
const byRequest: readonly (readonly [OptionalCheckId, string])[] = [
  ['answers-say-what-was-asked', 'echo'],
  ['answers-differ', 'generate'],
  ['all-know-in-the-end', 'broadcast'],
  ['counts-add-up', 'add'],
]

const forEveryProgram: readonly OptionalCheckId[] = [
  'nobody-leads-alone',
  'somebody-leads',
  'sure-entries-agree',
  'copies-catch-up',
  'seen-writes-survive',
  'falls-silent',
]

/** The optional checks for a program that serves these operations. A check that cannot read the program's data is undecided. */
export function furtherFor(served: readonly string[]): readonly OptionalCheckSpec[] {
  const answered = served.includes('write') ? 'write' : (served.find((op) => op !== 'read') ?? 'write')
  return [
    ...byRequest
      .filter(([, change]) => served.includes(change))
      .map(([check, change]) => ({ check, requests: { change, read: 'read' } })),
    ...forEveryProgram.map((check) => ({ check })),
    { check: 'enough-answered', requests: { change: answered, read: 'read' } },
  ]
}
