import type { Invariant, NodeId, NodeState } from '../engine/protocol.ts'

/** Who has led which term, the latest first. */
interface Led {
  readonly term: number | string
  readonly leader: NodeId
  readonly earlier: Led | null
}

interface Office<State> extends Pick<Invariant<unknown, State>, 'id' | 'title' | 'isResolved'> {
  /** The term that a server claims with this step; undefined if it claims none. */
  claimed(this: void, before: NodeState<State>, after: NodeState<State>): Led['term'] | undefined
  /** What two have both done, before the term's number: `led term`. */
  readonly deed: string
  /** What stands before that number in the evidence. Left out: `term `. */
  readonly prefix?: string
}

/**
 * Election Safety (Ongaro and Ousterhout 2014, Figure 3), whatever the leader is called: a term is one server's for ever, also if that
 * one has crashed since.
 */
export const oneLeaderATerm = <State>({
  claimed,
  deed,
  prefix = 'term ',
  ...named
}: Office<State>): Invariant<Led | null, State> => ({
  ...named,
  start: () => null,
  step(h, _event, before, after) {
    const term = claimed(before, after)
    if (term === undefined) return { state: h }
    let first = h
    while (first && first.term !== term) first = first.earlier
    if (!first) return { state: { term, leader: after.id, earlier: h } }
    if (first.leader === after.id) return { state: h }
    const why = `${first.leader} and ${after.id} have both ${deed} ${term}.`
    return { state: h, violation: { why, nodes: [first.leader, after.id], entries: [`${prefix}${term}`] } }
  },
})
