import type { Invariant, NodeId, NodeState } from '#engine/simulator/protocol.ts'

/** A linked list of the leader of each term, newest first. */
interface TermLeader {
  readonly term: number | string
  readonly leader: NodeId
  readonly previous: TermLeader | null
}

interface ElectionSafetyOptions<State> extends Pick<
  Invariant<unknown, State>,
  'id' | 'title' | 'filter' | 'isResolved'
> {
  /** Returns the term in which the server becomes leader in this step, or `undefined`. */
  getClaimedTerm(this: void, before: NodeState<State>, after: NodeState<State>): TermLeader['term'] | undefined
  /** The words before the term number in the violation message, such as `led term`. */
  readonly verbPhrase: string
  /** The text before the term number in the violation's `entries`. Defaults to `term `. */
  readonly prefix?: string
  /** The protocol's word for a term, such as `ballot`. */
  readonly termName?: string
}

/** Creates an Election Safety invariant: at most one leader per term (Ongaro and Ousterhout 2014, Figure 3). */
export const electionSafetyInvariant = <State>({
  getClaimedTerm,
  verbPhrase,
  prefix = 'term ',
  termName = 'term',
  ...rest
}: ElectionSafetyOptions<State>): Invariant<TermLeader | null, State> => ({
  ...rest,
  start: () => null,

  step(state, _event, before, after) {
    const term = getClaimedTerm(before, after)
    if (term === undefined || after.byzantine) return { state }

    let record = state
    while (record && record.term !== term) record = record.previous
    if (!record) return { state: { term, leader: after.id, previous: state } }
    if (record.leader === after.id) return { state }

    const why = `${record.leader} and ${after.id} have both ${verbPhrase} ${term}.`
    const nodes = [record.leader, after.id]
    const halves = nodes.map((node) => ({ node, text: `led ${termName} ${term}` }))
    return { state, violation: { why, nodes, entries: [`${prefix}${term}`], halves } }
  },
})
