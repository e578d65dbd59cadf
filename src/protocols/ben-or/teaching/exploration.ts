import { getNotesEmittedInStep, type ExplorationSpec, type OutcomeInput } from '#kit'
import { isUnneeded, type Bit, type Config, type Message, type NoteName, type State } from '../server.ts'
import { findValency, guaranteesAgreement } from '../valency.ts'

interface History {
  /** The values that some node has decided, even if it has crashed since. */
  readonly decided: readonly Bit[]
  /** False once a step was taken without a rule that agreement needs. */
  readonly isSafe: boolean
}

type Input = OutcomeInput<State, History, Config>

const describeUnivalent = (value: Bit): string => `${value}-valent: only ${value} can be decided`

/** Returns the values that can still be decided in any number of rounds, or undefined if they are not computed. */
function getValency({ servers, inFlight, history: { decided, isSafe }, config }: Input): readonly Bit[] | undefined {
  if (!isSafe || !guaranteesAgreement(config)) return undefined
  const undelivered = inFlight.map(({ from, to, message }) => ({ ...(message as Message), from, to }))
  return decided.length > 0 ? decided : findValency(servers, undelivered, config)
}

/** The senders of a phase's messages no longer matter once the node needs no further one. */
function simplify(node: State, config: Config): State {
  const received = node.received.map((message) => {
    const anonymous = { ...message, from: '' }
    return message.from !== node.self && isUnneeded(node, anonymous, config) ? anonymous : message
  })
  return { ...node, received, recentEstimates: [] }
}

/**
 * An execution that reaches the last round without a decision has its valency as its outcome. So the states with one
 * value as their only outcome are exactly the univalent configurations, whatever the bound on rounds.
 */
export const exploration: ExplorationSpec<State, History, Config> = {
  whyUnsupported: ({ coin }) => coin !== 'fixed' && 'the nodes flip random coins',
  timers: [],
  bounds: { rounds: 2 },
  roundOf: ({ context }) => context.round,
  simplify,
  blockedOutcome: 'The nodes are blocked',
  history: {
    id: 'decisions',
    start: () => ({ decided: [], isSafe: true }),
    step(history, _event, _before, _after, config, effects = []) {
      const [decision] = getNotesEmittedInStep<NoteName>({ effects }, 'decides')
      const decided = decision ? [...new Set([...history.decided, decision['value'] as Bit])] : history.decided
      const isSafe = history.isSafe && guaranteesAgreement(config as Config)
      return decided === history.decided && isSafe === history.isSafe ? history : { decided, isSafe }
    },
  },
  findDecision(input) {
    const { decided } = input.history
    if (decided.length === 2) return 'Both 0 and 1 are decided'
    return decided.length === 1 && getValency(input) ? describeUnivalent(decided[0] as Bit) : undefined
  },
  describeEnd(input) {
    const { history } = input
    const valency = getValency(input)
    const decided = history.decided.length > 0 ? `Only ${history.decided[0]}` : 'No value'
    if (!valency) return `${decided} is decided by the last round`
    if (valency.length === 2) return 'Still bivalent after the last round'
    return valency.length === 1 ? describeUnivalent(valency[0] as Bit) : 'The nodes are blocked'
  },
  nameOpenStates: (outcomes) =>
    outcomes.every((name) => name.includes('valent'))
      ? 'bivalent configuration: both 0 and 1 can still be decided'
      : undefined,
}
