import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { formatBenOrMessage, type BenOrConfig, type BenOrMessageEvent, type BenOrState } from './definitions.ts'

const text = `
# Phase 1 of round r
at the start, r := 1 and x := input         @ on:start do:broadcastBenOrEstimate eval:input
when round r begins                         @ do:broadcastBenOrEstimate
  send REPORT(r, x) to all                  @ eval:report
when enough reports are counted             @ do:proposeBenOrValue | do:proposeNoBenOrValue eval:reports
  if more than n/2 of them say v            @ rule:majority-to-propose eval:hasMajority
    send PROPOSE(r, v) to all               @ do:proposeBenOrValue eval:proposal
  otherwise send PROPOSE(r, ?) to all       @ do:proposeNoBenOrValue
  if decided in round r − 1, halt           @ do:haltAfterDeciding

# Phase 2 of round r
when enough proposals are counted           @ do:decideBenOrValue | do:adoptBenOrValue | do:adoptCoinFlip eval:proposals
  if at least f + 1 of them say v ≠ ?       @ rule:f-plus-one-to-decide eval:canDecide
    x := v; decide v                        @ do:decideBenOrValue eval:decision
  else if one of them says v ≠ ?, x := v    @ do:adoptBenOrValue rule:adopt-proposed-value eval:adopted
  otherwise x := 0                          @ note:takesFixedCoin only:coin=fixed
  otherwise x := a random bit               @ note:flipsCoin only:coin=local eval:coin
  otherwise x := the shared coin of r       @ note:flipsCoin only:coin=shared eval:coin
  r := r + 1

# Counting messages
on REPORT or PROPOSE                        @ on:report | on:propose routine
  ignore it if it is no longer needed       @ do:ignoreBenOrMessage routine eval:message
  keep it if its phase has not begun        @ note:keepsForLater eval:message
  otherwise count it, after one’s own       @ do:storeBenOrMessage !note:keepsForLater eval:message
    n − f are enough; do not wait for all   @ rule:wait-for-n-minus-f eval:isEnough

## Outside the model
after a restart, take no part               @ do:abstainFromBenOr
`

type Step = PseudocodeHandledEvent<BenOrState, BenOrMessageEvent>

const PHASE_1_NOTES = ['proposesValue', 'proposesWithoutMajority', 'proposesNothing']
const PHASE_2_NOTES = ['decides', 'adopts', 'takesFixedCoin', 'flipsCoin']

/** Lists one value of some notes. A step has several of them if kept messages complete more than one round. */
const listNoted = (step: Step, field: string, ...names: readonly string[]): string =>
  getNotesEmittedInStep(step, ...names)
    .map((note) => note[field])
    .join('; then ')

const evaluators = {
  input: ({ after }: Step) => `the input is ${after.input}`,
  report: (step: Step) =>
    getNotesEmittedInStep(step, 'reports')
      .map(({ round, value }) => `r is ${round}, x is ${value}`)
      .join('; then '),
  reports: (step: Step) => listNoted(step, 'values', ...PHASE_1_NOTES),
  hasMajority: ({ has, after }: Step): PseudocodeLineEvaluation => [
    has('note:proposesValue'),
    `n is ${after.members.length}, so ${(after.members.length >> 1) + 1} must be equal`,
  ],
  proposal: (step: Step) => `v is ${listNoted(step, 'value', 'proposesValue', 'proposesWithoutMajority')}`,
  proposals: (step: Step) => listNoted(step, 'values', ...PHASE_2_NOTES),
  canDecide: ({ has, event }: Step): PseudocodeLineEvaluation => [
    has('note:decides'),
    `f + 1 is ${event.config.f + 1}`,
  ],
  decision: (step: Step) => `v is ${listNoted(step, 'value', 'decides')}`,
  adopted: (step: Step) => `v is ${listNoted(step, 'value', 'adopts')}`,
  coin: (step: Step) => `the coin gives ${listNoted(step, 'value', 'flipsCoin')}`,
  message: ({ event }: Step) => `${formatBenOrMessage(event.message)} from ${event.from}`,
  isEnough(step: Step): PseudocodeLineEvaluation {
    const quorum = step.after.members.length - step.event.config.f
    return [!step.has('note:counts'), `${listNoted(step, 'count', 'counts') || quorum} of ${quorum}`]
  },
}

const COIN_ASSUMPTIONS = {
  fixed: 'the nodes use no timers and no random choices',
  local: 'each node has its own fair coin',
  shared: 'the scheduler must not know the shared coin',
}

export const pseudocode: Pseudocode = {
  model: ({ coin, f }: BenOrConfig) => ({
    timing: `asynchronous; ${COIN_ASSUMPTIONS[coin]}`,
    links: 'reliable, but may delay and reorder messages',
    failures: `crash-stop; at most f = ${f} of n > 2f nodes`,
  }),
  text,
  evaluators,
}
