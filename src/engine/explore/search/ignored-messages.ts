import type { StatechartLeaf } from '#engine/simulator/statechart/compiler.ts'
import type { Envelope } from './moves.ts'
import type { LocalState, Nodes } from './nodes.ts'

/** A reduction has relied on a wrong guess, such as that a message will have no effect. The search must start again. */
export class WrongGuessError extends Error {}

/** A message of this type that is ignored in this state of the statechart stays ignored. */
interface Guess {
  readonly type: string
  readonly leaf: StatechartLeaf
}

interface Knowledge {
  /** The messages that were discarded in this local state or before it, each with the guess that allowed that. */
  readonly discarded: Map<Envelope, Guess>
  readonly successors: Set<LocalState>
}

/**
 * A reduction: a message that its receiver ignores is discarded at once, instead of arriving at every later point.
 * This guesses that the receiver will always ignore the message, and checks that in each state that it reaches later.
 */
export class IgnoredMessages {
  private readonly nodes: Nodes
  private readonly wrongGuesses: Guess[] = []
  /** By the id of the local state. */
  private knowledge: Knowledge[] = []

  constructor(nodes: Nodes) {
    this.nodes = nodes
  }

  /** Returns true if a message that the node ignores now can be discarded. Throws `WrongGuessError`. */
  discard(local: LocalState, envelope: Envelope): boolean {
    if (local.state.up === 'down' || this.knowledgeOf(local).discarded.has(envelope)) return true

    const guess = { type: envelope.message.type, leaf: local.state.leaf }
    const isKnownWrong = this.wrongGuesses.some(({ type, leaf }) => type === guess.type && leaf === guess.leaf)
    if (isKnownWrong) return false

    this.check(local, envelope, guess)
    return true
  }

  /** Call this for every step of a node after which messages may have been discarded. Throws `WrongGuessError`. */
  recordStep(before: LocalState, after: LocalState): void {
    const { successors, discarded } = this.knowledgeOf(before)
    if (successors.has(after)) return

    successors.add(after)
    for (const [envelope, guess] of discarded) this.check(after, envelope, guess)
  }

  private knowledgeOf({ id }: LocalState): Knowledge {
    return (this.knowledge[id] ??= { discarded: new Map(), successors: new Set() })
  }

  private ignores(local: LocalState, envelope: Envelope): boolean {
    const { next, sends } = this.nodes.step(local, envelope.moves.deliver)
    return next === local && sends.length === 0
  }

  /** Checks a guess in the state `first`, and in every state that is known to follow it. */
  private check(first: LocalState, envelope: Envelope, guess: Guess): void {
    const pending = [first]
    for (const local of pending) {
      const { successors, discarded } = this.knowledgeOf(local)
      if (discarded.has(envelope)) continue

      if (!this.ignores(local, envelope)) {
        this.wrongGuesses.push(guess)
        this.knowledge = []
        throw new WrongGuessError()
      }

      discarded.set(envelope, guess)
      pending.push(...successors)
    }
  }
}

/** Repeats a search until none of its guesses is wrong. Each attempt rules out one of finitely many guesses. */
export function retryOnWrongGuess<Result>(search: () => Result): Result {
  for (;;) {
    try {
      return search()
    } catch (error) {
      if (!(error instanceof WrongGuessError)) throw error
    }
  }
}
