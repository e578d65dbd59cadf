import {
  agreementInvariant,
  createRowVisual,
  defineProtocol,
  defineSpec,
  firstDecisionMetrics,
  getOtherMembers,
  message,
  parseConsensusInputs,
  ProtocolNode,
  setup,
  terminationInvariant,
  validateConsensusInputs,
  validityInvariant,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type NodeBootInfo,
  type NodeState,
  type NoteNameOf,
  type StateOf,
} from '#kit'

type Values = readonly number[]

export const formatSet = (values: Values): string => `{${values.join(', ')}}`
const union = (a: Values, b: Values): Values => [...new Set([...a, ...b])].toSorted((x, y) => x - y)

const spec = defineSpec({
  messages: { values: message<{ round: number; values: Values }>('VALUES', ({ values }) => formatSet(values)) },
  timers: ['round'],
  settings: {
    inputs: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: '0 1 1 1',
      label: 'Inputs',
      help: 'One number from 0 to 99 per node. By default, the first node has 0 and the others have 1.',
    },
    f: {
      kind: 'number',
      default: 2,
      min: 0,
      max: 10,
      step: 1,
      isFixed: true,
      label: 'Tolerated crashes (f)',
      help: 'With f + 1 rounds, at least one round has no crash. After that round, all running nodes have the same W.',
    },
    rounds: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 12,
      step: 1,
      isFixed: true,
      label: 'Number of rounds',
      help: '0 is automatic: f + 1 rounds, or f rounds while the rule “Run f + 1 rounds” is off.',
    },
    roundMs: {
      kind: 'number',
      default: 20,
      min: 1,
      max: 10_000,
      step: 1,
      unit: 'ms',
      isFixed: true,
      label: 'Round length',
      help: 'It must be at least the longest message delay. A message that arrives after its round is discarded.',
    },
  },
  safety: {
    'f-plus-one-rounds': {
      title: 'Run f + 1 rounds',
      why: 'With only f rounds, a crash in every round can pass a value along a chain of nodes, so that only some survivors receive it.',
      source: 'Lynch 1996, §6.2',
    },
    'synchronous-rounds': {
      title: 'Messages arrive within their round',
      why: 'Otherwise the node with the smallest input is slow, and its messages miss their round. It can then decide differently without any crash.',
      source: 'Lynch 1996, §6.2',
    },
  },
  sentences: {
    floods: 'Round {round} begins, and {node} sends W = {known} to all other nodes.',
    floodsSlowly:
      'Round {round} begins. {node} sends W = {known}, but it is so slow that the messages will miss the round.',
    learns: '{node} receives {values} from {from}, so its W grows to {known}.',
    learnsNothing: '{node} receives {values} from {from}, which adds nothing to its W.',
    keepsForLater: 'Round {round} has not begun at {node}, so it keeps the message from {from} for later.',
    discardsLate: 'Round {round} is over at {node}, so it discards {values} from {from}.',
    decides: 'Round {round} was the last. {node} has W = {known} and decides its minimum, {value}.',
    staysOut: '{node} lost its state in the crash, so it takes no further part.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type State = StateOf<FloodSet>
export type On<Type> = EventOf<typeof spec, Type>

/** The delay of a slow node's messages, in rounds. */
const SLOW_DELAY_ROUNDS = 1.25

export const getSchedule = ({ f, rounds, roundMs, rules }: Config) => ({
  startsAtMs: roundMs / 2,
  roundMs,
  count: Math.ceil(rounds) || (rules['f-plus-one-rounds'] ? f + 1 : Math.max(1, f)),
})

function getInput({ self, members, config }: NodeBootInfo<Config>) {
  const typed = parseConsensusInputs(config.inputs)
  const inputs = members.map((_, i) => typed[i] ?? Math.min(i, 1))
  const isSmallest = self === members[inputs.indexOf(Math.min(...inputs))]
  return { value: inputs[members.indexOf(self)] ?? 0, isSmallest }
}

class FloodSet extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly others = getOtherMembers(this.boot)
  readonly input = getInput(this.boot).value
  /** The set W, in ascending order. */
  known: Values = [this.input]
  /** 0 before the first round. */
  round = 0
  /** Messages that arrived before their round began on this node's clock. */
  early: readonly Message[] = []
  decision: number | null = null
  /** W at the end of each finished round. Only the state table uses it, also after a crash. */
  history: readonly Values[] = (this.boot.previousContext as { history: Values[] } | undefined)?.history ?? []
  /** True for the first node with the smallest input, which is slow while the rule `synchronous-rounds` is off. */
  readonly canBeSlow = getInput(this.boot).isSmallest
  readonly hasCrashed = this.boot.previousContext !== undefined

  isFirstBoot() {
    return !this.hasCrashed
  }

  abstain() {
    this.note('staysOut')
  }

  awaitNextRound() {
    this.awaitRound(getSchedule(this.config), this.round + 1)
  }

  flood() {
    const round = ++this.round
    const { known, early } = this
    const isSlow = this.canBeSlow && !this.rule('synchronous-rounds')
    const delay = isSlow ? { delayMs: SLOW_DELAY_ROUNDS * this.config.roundMs } : undefined
    this.note(isSlow ? 'floodsSlowly' : 'floods', { round, known: formatSet(known) })
    for (const to of this.others) this.send(to, { type: 'values', round, values: known }, delay)
    for (const other of early) if (other.round === round) this.known = union(this.known, other.values)
    this.early = early.filter((other) => other.round > round)
  }

  isCurrentRound({ message: { round } }: On<'values'>) {
    return round === this.round
  }

  isLaterRound({ message: { round } }: On<'values'>) {
    return round > this.round
  }

  merge({ from, message: { values } }: On<'values'>) {
    const known = union(this.known, values)
    if (known.length === this.known.length) this.note('learnsNothing', { from, values: formatSet(values) }, 'routine')
    else {
      this.known = known
      this.note('learns', { from, values: formatSet(values), known: formatSet(known) })
    }
  }

  keep(event: On<'values'>) {
    this.early = [...this.early, event.message]
    this.note('keepsForLater', { from: event.from, round: event.message.round })
  }

  discard({ from, message: { round, values } }: On<'values'>) {
    this.note('discardsLate', { from, round, values: formatSet(values) }, 'surprising')
  }

  endRound() {
    this.history = [...this.history, this.known]
  }

  isLastRound() {
    const { count } = getSchedule(this.config)
    return this.check('isLast', this.round >= count, () => `round ${this.round} of ${count}`)
  }

  decide() {
    this.decision = Math.min(...this.known)
    this.note('decides', { round: this.round, value: this.decision, known: formatSet(this.known) })
  }
}

const machine = setup(spec, FloodSet).createMachine({
  id: 'floodset',
  initial: 'waiting',
  on: { values: { actions: 'discard' } },
  states: {
    waiting: {
      on: {
        start: [
          { guard: 'isFirstBoot', actions: 'awaitNextRound' },
          { target: 'stopped', actions: 'abstain' },
        ],
        values: { guard: 'isLaterRound', actions: 'keep' },
        roundTimeout: { target: 'flooding' },
      },
    },
    flooding: {
      entry: ['flood', 'awaitNextRound'],
      exit: 'endRound',
      on: {
        values: [
          { guard: 'isCurrentRound', actions: 'merge' },
          { guard: 'isLaterRound', actions: 'keep' },
        ],
        roundTimeout: [
          { guard: 'isLastRound', target: 'decided', actions: 'decide' },
          { target: 'flooding', reenter: true },
        ],
      },
    },
    decided: {},
    stopped: { on: { values: {} } },
  },
})

const hasTooFewRounds = ({ rounds, f }: Config): boolean => rounds > 0 && rounds <= f

/** Consensus in synchronous rounds despite f crashes (Lynch, "Distributed Algorithms", 1996). It decides the minimum. */
export const protocol = defineProtocol(spec, machine, {
  id: 'floodset',
  version: 1,
  title: 'FloodSet',
  leaderTitle: null,
  operations: [],
  laneLabels: {
    floods: { text: 'W = {known}', is: 'state' },
    learns: { text: 'W = {known}', is: 'state' },
    decides: { text: 'decide {value}', is: 'outcome' },
    discardsLate: 'too late',
  },
  assumes: ({ f, roundMs }) => ({ tolerates: ['crash', 'duplicate'], maxCrashes: f, maxDelayMs: roundMs }),
  rounds: getSchedule,
  validateSetup: ({ f, inputs }, { length }) =>
    length > f
      ? validateConsensusInputs(inputs, length, 99)
      : { knob: 'f', found: String(f), expected: `a whole number below the number of nodes, ${length}` },
  configWarnings: (config) =>
    hasTooFewRounds(config)
      ? [`With fewer than f + 1 = ${config.f + 1} rounds, FloodSet does not guarantee agreement.`]
      : [],
  typicalCluster: ({ f }) => ({
    sizes: [0, 1, 2].map((extra) => Math.max(f + 2, 3) + extra),
    clients: 0,
    createWorkload: () => [],
  }),
  invariants: [
    {
      ...agreementInvariant,
      whyNotGuaranteed: (config) => hasTooFewRounds(config as Config) && 'with fewer than f + 1 rounds',
    },
    validityInvariant,
    terminationInvariant,
  ],
  metrics: firstDecisionMetrics,
  replicates: false,
  view({ context: { decision, round, input, hasCrashed }, byzantine }) {
    if (hasCrashed) return { kind: 'other', label: 'stopped' }
    if (byzantine) return { kind: 'other', label: 'faulty', timer: 'round' }
    const shared = { kind: 'other', detail: `input ${input}`, isDetailEssential: true } as const
    if (decision !== null) return { ...shared, label: `decided ${decision}`, tint: 'done' }
    return { ...shared, label: round === 0 ? 'waiting' : `round ${round}`, timer: 'round' }
  },
  visuals: ({ context: { known, hasCrashed } }: NodeState<State>) => [
    createRowVisual('known', 'Known values', hasCrashed ? [] : [{ text: `W = ${formatSet(known)}` }]),
  ],
})
