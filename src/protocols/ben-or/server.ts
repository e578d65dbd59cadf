import {
  createKeyedRng,
  defineSpec,
  getOtherMembers,
  message,
  parseConsensusInputs,
  ProtocolNode,
  setup,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type NodeId,
  type NoteNameOf,
  type StateOf,
} from '#kit'

export type Bit = 0 | 1
export type Value = Bit | '?'

export const spec = defineSpec({
  messages: {
    report: message<{ round: number; value: Value }>('REPORT'),
    propose: message<{ round: number; value: Value }>('PROPOSE'),
  },
  timers: [],
  settings: {
    coin: {
      kind: 'choice',
      default: 'local',
      choices: ['fixed', 'local', 'shared'],
      choiceLabels: { fixed: 'always 0', local: 'random, one per node', shared: 'random, shared' },
      label: 'Coin',
      help: 'A coin that always gives 0 makes the protocol deterministic, so the FLP theorem applies. A shared coin gives all nodes the same bit in a round.',
    },
    inputs: {
      kind: 'text',
      default: '',
      isFixed: true,
      example: '0 1 1',
      label: 'Inputs',
      help: 'One bit per node. By default, the largest possible minority has 0 and the others have 1.',
    },
    f: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 10,
      step: 1,
      isFixed: true,
      label: 'Tolerated crashes (f)',
      help: 'A node waits for n − f messages in each phase. The algorithm needs n > 2f.',
    },
    scheduler: {
      kind: 'choice',
      default: 'random',
      choices: ['random', 'splitting'],
      label: 'Scheduler',
      help: 'The random scheduler uses the network’s delays. The splitting scheduler replaces them, so that each node counts as even a mix of 0s and 1s as possible. To be the scheduler yourself, use manual delivery.',
    },
  },
  safety: {
    'majority-to-propose': {
      title: 'Propose a value only if a majority reported it',
      why: 'Otherwise a node proposes the most frequent value that it counted, and one round can have proposals of both 0 and 1.',
      source: 'Ben-Or 1983',
    },
    'f-plus-one-to-decide': {
      title: 'Decide only on f + 1 proposals',
      why: 'Otherwise a node decides on one proposal. The other nodes can miss that proposal and decide the other value.',
      source: 'Ben-Or 1983',
    },
    'adopt-proposed-value': {
      title: 'Adopt a proposed value',
      why: 'Otherwise a node takes its coin although another node may have decided, and the coins can lead to the other value.',
      source: 'Ben-Or 1983',
    },
    'wait-for-n-minus-f': {
      title: 'Wait for only n − f messages',
      why: 'Otherwise a node waits for all n nodes. The order of the messages then no longer matters, but one crash can block all nodes forever.',
      source: 'Fischer, Lynch and Paterson 1985',
    },
  },
  sentences: {
    reports: '{node} begins round {round} and reports its estimate, {value}.',
    counts: '{node} counts {message} from {from}. It has {count} of the {quorum} messages that it needs.',
    keepsForLater: '{node} has not reached the phase of {message} from {from}, so it keeps the message for later.',
    ignoresMessage: '{node} no longer needs {message} from {from}.',
    proposesValue:
      '{node} has the reports {values}. A majority of the {n} nodes reported {value}, so it proposes {value}.',
    proposesWithoutMajority:
      '{node} has the reports {values}. No value has a majority, but it proposes {value} anyway.',
    proposesNothing: '{node} has the reports {values}. No value has a majority of the {n} nodes, so it proposes “?”.',
    decides: '{node} has the proposals {values}, so it decides {value} in round {round}.',
    adopts:
      '{node} has the proposals {values}. It adopts {value}, but it would need {needed} such proposals to decide.',
    takesFixedCoin: '{node} has the proposals {values}, so it takes its coin, which always gives 0.',
    flipsCoin: '{node} has the proposals {values}, so it flips its coin and gets {value}.',
    halts: '{node} has decided and has sent its messages for one more round, so it halts.',
    staysOut: '{node} lost its state in the crash, so it takes no further part.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type ReceivedMessage = Message & { readonly from: NodeId }
export type State = StateOf<BenOr>
export type MessageEvent = EventOf<typeof spec, Message['type']>

const RECENT_ROUNDS = 6

class BenOr extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly members = this.boot.members
  /** The run's seed, from which all coins are drawn. */
  readonly seed = this.boot.run.seed >>> 0
  readonly input: Bit = getInputs(this.boot.config, this.members.length)[this.members.indexOf(this.self)] ?? 0
  /** The variable x. */
  estimate = this.input
  /** 0 until the node starts. */
  round = 0
  /** The type of message that the node is counting, or null if it takes no part. */
  awaits: Message['type'] | null = null
  /** The messages of the current phase and of later phases, sorted by phase. The node's own message comes first. */
  received: readonly ReceivedMessage[] = []
  decision: { readonly value: Bit; readonly round: number } | null = null
  /** The estimates with which the node began its last few rounds. Only the state table uses them. */
  recentEstimates: readonly Bit[] = []
  readonly hasCrashed = this.boot.previousContext !== undefined

  isFirstBoot() {
    return !this.hasCrashed
  }

  abstain() {
    this.note('staysOut')
  }

  // Phase 1

  report() {
    const report = { round: this.round + 1, value: this.estimate }
    this.recentEstimates = [...this.recentEstimates, this.estimate].slice(-RECENT_ROUNDS)
    const values = { ...report, ...(this.round === 0 && { input: this.input }) }
    this.note('reports', values, this.round === 0 ? 'significant' : 'routine')
    this.beginPhase({ type: 'report', ...report })
  }

  private hasMajority() {
    return 2 * this.tally().count > this.members.length
  }

  canProposeValue() {
    return this.hasQuorum() && this.check('majority-to-propose', this.hasMajority())
  }

  proposeValue() {
    const { values, value } = this.tally()
    const counted = { values, value, round: this.round, n: this.members.length }
    if (this.hasMajority()) this.note('proposesValue', counted)
    else this.note('proposesWithoutMajority', counted, 'surprising')
    this.beginPhase({ type: 'propose', round: this.round, value })
  }

  proposeNothing() {
    const counted = { values: this.tally().values, round: this.round, n: this.members.length }
    this.note('proposesNothing', counted)
    this.beginPhase({ type: 'propose', round: this.round, value: '?' })
  }

  // Phase 2

  canDecideValue() {
    if (!this.hasQuorum()) return false
    const { count } = this.tally()
    // Without the rule, one proposal of a value is enough.
    return this.check('f-plus-one-to-decide', count > this.config.f) && count > 0
  }

  decide() {
    const { values, value, count } = this.tally()
    this.estimate = value
    this.decision = { value, round: this.round }
    this.note('decides', { values, ...this.decision }, count > this.config.f ? 'significant' : 'surprising')
  }

  canAdoptValue() {
    return this.hasQuorum() && this.tally().count > 0 && this.rule('adopt-proposed-value')
  }

  adopt() {
    const { values, value } = this.tally()
    this.estimate = value
    this.note('adopts', { values, value, needed: this.config.f + 1 })
  }

  flipCoin() {
    const { values } = this.tally()
    this.estimate = getCoin(this.seed, this.self, this.round, this.config)
    if (this.config.coin === 'fixed') this.note('takesFixedCoin', { values })
    else this.note('flipsCoin', { values, value: this.estimate })
  }

  /** A node that has decided can halt one round later, because all correct nodes have decided by then. */
  hasDecided() {
    return this.decision !== null
  }

  halt() {
    this.awaits = null
    this.received = []
    this.note('halts', {}, 'routine')
  }

  // Sending and counting messages

  /** Ends the current phase and begins that of `own`, which the node sends to all and counts first. */
  private beginPhase(own: Message) {
    const later = this.received.filter(({ type, round }) => type !== this.awaits || round !== this.round)
    this.round = own.round
    this.awaits = own.type
    this.received = [{ ...own, from: this.self }, ...later]
    if (this.config.scheduler !== 'splitting') return this.sendToOthers(own)
    const getDelay = getVoteSplittingDelays(this, own, this.config)
    for (const to of getOtherMembers(this)) this.send(to, own, { delayMs: getDelay(to) })
  }

  isNoLongerNeeded(event: MessageEvent): boolean {
    return isUnneeded(this, { ...event.message, from: event.from }, this.config)
  }

  ignore(event: MessageEvent) {
    this.note('ignoresMessage', describeMessage(event), 'routine')
  }

  isForCurrentPhase({ message: { type, round } }: MessageEvent) {
    return type === this.awaits && round === this.round
  }

  count(event: MessageEvent) {
    this.store(event)
    const count = getPhaseMessages(this).length
    const quorum = getQuorumSize(this.members.length, this.config)
    if (this.check('isEnough', count >= quorum, () => `${count} of ${quorum}`)) return
    this.note('counts', { ...describeMessage(event), count, quorum }, 'routine')
  }

  keep(event: MessageEvent) {
    this.store(event)
    this.note('keepsForLater', describeMessage(event))
  }

  private store(event: MessageEvent) {
    const received = [...this.received, { ...event.message, from: event.from }]
    this.received = received.toSorted((a, b) => getPhaseIndex(a) - getPhaseIndex(b))
  }

  hasQuorum(): boolean {
    return getPhaseMessages(this).length >= getQuorumSize(this.members.length, this.config)
  }

  /** Returns the values that the node has counted in this phase, and the more frequent bit among them. A tie gives 0. */
  private tally(): { readonly values: string; readonly value: Bit; readonly count: number } {
    const values = getPhaseMessages(this).map(({ value }) => value)
    const [zeros = 0, ones = 0] = [0, 1].map((bit) => values.filter((value) => value === bit).length)
    return { values: values.join(', '), value: ones > zeros ? 1 : 0, count: Math.max(zeros, ones) }
  }
}

const onMessage = [
  { guard: 'isNoLongerNeeded', actions: 'ignore' },
  { guard: 'isForCurrentPhase', actions: 'count' },
  { actions: 'keep' },
] as const

export const machine = setup(spec, BenOr).createMachine({
  id: 'benOr',
  initial: 'idle',
  on: { report: onMessage, propose: onMessage },
  states: {
    idle: {
      on: {
        start: [
          { guard: 'isFirstBoot', target: 'phase1' },
          { target: 'halted', actions: 'abstain' },
        ],
      },
    },
    phase1: {
      entry: 'report',
      always: [
        { guard: 'canProposeValue', target: 'phase2', actions: 'proposeValue' },
        { guard: 'hasQuorum', target: 'phase2', actions: 'proposeNothing' },
      ],
    },
    phase2: {
      always: [
        { guard: 'hasDecided', target: 'halted', actions: 'halt' },
        { guard: 'canDecideValue', target: 'phase1', actions: 'decide' },
        { guard: 'canAdoptValue', target: 'phase1', actions: 'adopt' },
        { guard: 'hasQuorum', target: 'phase1', actions: 'flipCoin' },
      ],
    },
    halted: {},
  },
})

// Inputs, coins and phases

/** Returns all inputs. By default, the largest possible minority has 0. */
function getInputs({ inputs }: Pick<Config, 'inputs'>, servers: number): readonly Bit[] {
  const typed = parseConsensusInputs(inputs)
  return Array.from({ length: servers }, (_, i) => ((typed[i] ?? i >= (servers - 1) >> 1) ? 1 : 0))
}

/** Returns the coin of `node` at the end of `round`. It does not depend on the schedule, so undo cannot change it. */
const getCoin = (seed: number, node: NodeId, round: number, { coin }: Config): Bit =>
  coin !== 'fixed' && createKeyedRng(seed).chance(`coin/${coin === 'shared' ? '' : node}/${round}`, 0.5) ? 1 : 0

/** Numbers the phases of all rounds consecutively. The reports of round 1 are phase 0. */
export const getPhaseIndex = ({ type, round }: Pick<Message, 'type' | 'round'>): number =>
  2 * (round - 1) + Number(type === 'propose')

export const getQuorumSize = (servers: number, { f, rules }: Config): number =>
  rules['wait-for-n-minus-f'] ? servers - f : servers

/** Returns the stored messages of one phase, by default the node's current phase. */
export const getPhaseMessages = (
  node: State,
  { type, round }: { readonly type: string | null; readonly round: number } = { type: node.awaits, round: node.round },
): readonly ReceivedMessage[] => node.received.filter((other) => other.type === type && other.round === round)

/** Returns true if the node will never count this message: its phase is over or has enough messages, or it is a copy. */
export function isUnneeded(node: State, incoming: ReceivedMessage, config: Config): boolean {
  if (node.awaits === null) return node.round > 0 || node.hasCrashed
  if (getPhaseIndex(incoming) < getPhaseIndex({ type: node.awaits, round: node.round })) return true
  const senders = getPhaseMessages(node, incoming).flatMap(({ from }) => (from === node.self ? [] : from))
  return senders.includes(incoming.from) || senders.length + 1 >= getQuorumSize(node.members.length, config)
}

export const describeMessage = ({ from, message: { type, round, value } }: MessageEvent) => ({
  message: `${type.toUpperCase()}(${round}, ${value})`,
  from,
})

// The vote-splitting scheduler

const FAST_MS = 10
const SLOW_MS = 15

/**
 * Returns the delay that the splitting scheduler gives a message to each receiver. The fast reports alternate between
 * the two values. While that succeeds, every estimate is an input or a coin, so the scheduler can compute them all.
 */
function getVoteSplittingDelays(
  { self, members, seed }: State,
  { type, round }: Message,
  config: Config,
): (to: NodeId) => number {
  if (type === 'propose') return () => FAST_MS
  const estimates =
    round === 1 ? getInputs(config, members.length) : members.map((id) => getCoin(seed, id, round - 1, config))
  const holdersOf = (bit: number | undefined) => members.filter((_, i) => estimates[i] === bit)
  const own = estimates[members.indexOf(self)]
  const same = holdersOf(own)
  const different = holdersOf(1 - (own ?? 0))
  return (to) => {
    // The receiver counts its own report first, and then one with the other value.
    const isSame = same.includes(to)
    const rank = isSame ? 1 + same.filter((id) => id !== to).indexOf(self) : same.indexOf(self)
    const position = rank + Math.min(different.length, isSame ? rank : rank + 1)
    return position < members.length - config.f ? FAST_MS : SLOW_MS
  }
}
