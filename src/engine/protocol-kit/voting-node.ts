import type { NodeId } from '#engine/simulator/protocol.ts'
import { ProtocolNode } from './node.ts'
import type { Spec } from './spec.ts'

/** The caption of a vote that is counted again. A spec with the rule `count-votes-once` adds it to its `sentences`. */
export const REPEATED_VOTE_SENTENCES = {
  countsAgain: '{node} has already counted {from}’s {vote}, but it counts this one too.',
} as const

interface VotingSpec extends Spec {
  readonly safety: Spec['safety'] & Readonly<Record<'count-votes-once', unknown>>
  readonly sentences: Spec['sentences'] & typeof REPEATED_VOTE_SENTENCES
}

/** A node that collects a quorum of votes, under the safety rule `count-votes-once`. */
export class VotingNode<S extends VotingSpec> extends ProtocolNode<S> {
  /**
   * Handles a vote that repeats an earlier one from the same sender. Returns true if it counts again, because the rule is
   * off. Otherwise it lights the rule's line of pseudocode. `vote` is the name of the message. For actions only.
   */
  protected countsAgain(vote: string, from: NodeId): boolean {
    if (this.rule('count-votes-once')) {
      this.line('count-votes-once', () => `${from}’s ${vote} is already counted`)
      return false
    }

    this.emit({ type: 'note', params: { note: 'countsAgain', values: { vote, from }, significance: 'surprising' } })
    return true
  }
}
