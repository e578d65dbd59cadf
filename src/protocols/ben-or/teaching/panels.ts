import {
  getNotesEmittedInStep,
  type Notation,
  type Pseudocode,
  type PseudocodeHandledEvent,
  type StateTable,
  type StateTableDefinition,
  type StateTableInput,
} from '#kit'
import {
  describeMessage,
  getPhaseMessages,
  type Config,
  type Message,
  type MessageEvent,
  type NoteName,
  type State,
} from '../server.ts'
import { getDeliveryHint } from '../valency.ts'

const listing = `
# Phase 1 of round r
at the start, r := 1 and x := input         @ on:start do:report show:input
when round r begins                         @ do:report
  send REPORT(r, x) to all                  @ show:report
when enough reports are counted             @ do:proposeValue | do:proposeNothing show:reports
  if more than n/2 of them say v            @ check:majority-to-propose show:majority
    send PROPOSE(r, v) to all               @ do:proposeValue show:proposal
  otherwise send PROPOSE(r, ?) to all       @ do:proposeNothing
  if decided in round r − 1, halt           @ do:halt

# Phase 2 of round r
when enough proposals are counted           @ do:decide | do:adopt | do:flipCoin show:proposals
  if at least f + 1 of them say v ≠ ?       @ check:f-plus-one-to-decide show:needed
    x := v; decide v                        @ do:decide show:decision
  else if one of them says v ≠ ?, x := v    @ do:adopt rule:adopt-proposed-value show:adopted
  otherwise x := 0                          @ note:takesFixedCoin only:coin=fixed
  otherwise x := a random bit               @ note:flipsCoin only:coin=local show:coin
  otherwise x := the shared coin of r       @ note:flipsCoin only:coin=shared show:coin
  r := r + 1

# Counting messages
on REPORT or PROPOSE                        @ on:report | on:propose routine
  ignore it if it is no longer needed       @ do:ignore routine show:message
  keep it if its phase has not begun        @ do:keep show:message
  otherwise count it, after one’s own       @ do:count show:message
    n − f are enough; do not wait for all   @ rule:wait-for-n-minus-f line:isEnough

## Outside the model
after a restart, take no part               @ do:abstain
`

type Step = PseudocodeHandledEvent<State, MessageEvent, NoteName>

const PHASE_1_NOTES: readonly NoteName[] = ['proposesValue', 'proposesWithoutMajority', 'proposesNothing']
const PHASE_2_NOTES: readonly NoteName[] = ['decides', 'adopts', 'takesFixedCoin', 'flipsCoin']

/** Lists one value of some notes. A step has several of them if kept messages complete more than one round. */
const listNoted = (step: Step, field: string, ...names: readonly NoteName[]): string =>
  getNotesEmittedInStep(step, ...names)
    .map((note) => note[field])
    .join('; then ')

const COIN_ASSUMPTIONS = {
  fixed: 'the nodes use no timers and no random choices',
  local: 'each node has its own fair coin; termination holds with probability 1',
  shared: 'the scheduler must not know the shared coin',
}

export const pseudocode: Pseudocode<NoteName, typeof listing> = {
  model: ({ coin, f }: Config) => ({
    timing: `asynchronous; ${COIN_ASSUMPTIONS[coin]}`,
    links: 'reliable, but may delay and reorder messages',
    failures: `crash-stop; at most f = ${f} of n > 2f nodes`,
  }),
  text: listing,
  values: {
    input: ({ after }: Step) => `the input is ${after.input}`,
    report: (step: Step) =>
      getNotesEmittedInStep(step, 'reports')
        .map(({ round, value }) => `r is ${round}, x is ${value}`)
        .join('; then '),
    reports: (step: Step) => listNoted(step, 'values', ...PHASE_1_NOTES),
    majority: ({ after: { members } }: Step) => `n is ${members.length}, so ${(members.length >> 1) + 1} must be equal`,
    proposal: (step: Step) => `v is ${listNoted(step, 'value', 'proposesValue', 'proposesWithoutMajority')}`,
    proposals: (step: Step) => listNoted(step, 'values', ...PHASE_2_NOTES),
    needed: ({ event }: Step) => `f + 1 is ${event.config.f + 1}`,
    decision: (step: Step) => `v is ${listNoted(step, 'value', 'decides')}`,
    adopted: (step: Step) => `v is ${listNoted(step, 'value', 'adopts')}`,
    coin: (step: Step) => `the coin gives ${listNoted(step, 'value', 'flipsCoin')}`,
    message: ({ event }: Step) => `${describeMessage(event).message} from ${event.from}`,
  },
}

type Input = StateTableInput<State, Config>

const COLUMNS = ['round', 'phase', 'x', 'counted', 'decision']

function getCells(node: State) {
  const { round, awaits, estimate, decision } = node
  const counted = getPhaseMessages(node).map(({ value }) => value)
  return [
    awaits && String(round),
    awaits && (awaits === 'report' ? '1' : '2'),
    String(estimate),
    counted.join(' '),
    decision && { text: String(decision.value), status: 'confirmed' as const },
  ]
}

const getNodeTable = ({ servers }: Input): StateTable => ({
  title: 'Current phase',
  columns: COLUMNS.map((label) => ({ label })),
  rows: servers.map(({ id, context, byzantine }) => ({
    label: id,
    cells: context.hasCrashed || byzantine ? COLUMNS.map(() => null) : getCells(context),
  })),
})

function getEstimateTable({ servers }: Input): StateTable {
  const last = Math.max(1, ...servers.map(({ context }) => context.round))
  const length = Math.max(1, ...servers.map(({ context }) => context.recentEstimates.length))
  const rounds = Array.from({ length }, (_, i) => last - length + 1 + i)
  return {
    title: 'Estimate x at the start of each round',
    columns: rounds.map((round) => ({ label: String(round) })),
    rows: servers.map(({ id, context: { recentEstimates, round: current } }) => ({
      label: id,
      cells: rounds.map((round) => recentEstimates[recentEstimates.length - 1 - current + round]?.toString() ?? null),
    })),
  }
}

export const stateTables: StateTableDefinition = {
  tables: (input: Input) => [getNodeTable(input), getEstimateTable(input)],
  messageFields: ({ type, round, value }: Message) => [
    ['r', String(round)],
    [type === 'report' ? 'x' : 'v', String(value)],
  ],
  messageCost({ servers: { length: n } }: Input, { formula }: Notation) {
    const perPhase = formula('n(n − 1)', n * (n - 1))
    return {
      per: 'per round',
      byType: { report: perPhase, propose: perPhase },
      total: formula('2n(n − 1)', 2 * n * (n - 1)),
      footnote: 'Without crashes. A node that decides takes part in one more round.',
    }
  },
  schedulerAdvice: getDeliveryHint,
}
