import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { formatFloodSetValues, getFloodSetRoundSchedule } from './definitions.ts'
import type { FloodSetConfig, FloodSetMessageEvent, FloodSetState } from './definitions.ts'

const text = `
at the start, W := {input}                  @ on:start do:awaitNextFloodSetRound eval:input
when round r begins                         @ do:floodKnownValues eval:round
  send VALUES(r, W) to all others           @ eval:sent
  they arrive within round r                @ rule:synchronous-rounds
on VALUES(r, V)                             @ do:mergeFloodedValues | do:bufferNextRoundMessage | do:discardPastRoundMessage
  if round r is in progress                 @ eval:isInRound
    W := W ∪ V                              @ eval:united
  if it has not begun, keep V until then    @ do:bufferNextRoundMessage
  if it is over, discard V                  @ do:discardPastRoundMessage
when round r ends                           @ do:recordFloodSetRound
  if r is the last round                    @ eval:isLast
    which is round f + 1, not round f       @ rule:f-plus-one-rounds only:!rounds
    decide min(W)                           @ eval:decision

## Outside the model
after a restart, take no part               @ do:abstainFromFloodSet
`

type Step = PseudocodeHandledEvent<FloodSetState, FloodSetMessageEvent>

const evaluators = {
  input: ({ after }: Step) => `the input is ${after.input}`,
  round: ({ after }: Step) => `r is ${after.round}`,
  sent: ({ before }: Step) => `W is ${formatFloodSetValues(before.known)}`,
  isInRound: ({ has, event }: Step): PseudocodeLineEvaluation => [
    has('do:mergeFloodedValues'),
    `r is ${event.message.round}`,
  ],
  united: ({ before, after, event }: Step) =>
    `${formatFloodSetValues(before.known)} ∪ ${formatFloodSetValues(event.message.values)} = ${formatFloodSetValues(after.known)}`,
  isLast: ({ has, before, event }: Step): PseudocodeLineEvaluation => [
    has('do:decideMinimumValue'),
    `round ${before.round} of ${getFloodSetRoundSchedule(event.config).count}`,
  ],
  decision: ({ after }: Step) => `min ${formatFloodSetValues(after.known)} = ${after.decision}`,
}

export const pseudocode: Pseudocode = {
  model: ({ f, roundMs }: FloodSetConfig) => ({
    timing: `synchronous rounds of ${roundMs} ms`,
    links: 'reliable; every message arrives within its round',
    failures: `crash-stop; at most f = ${f} nodes, each of which may reach only some nodes in its last round`,
  }),
  text,
  evaluators,
}
