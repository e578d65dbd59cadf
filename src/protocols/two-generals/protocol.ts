import {
  createRowVisual,
  defineProtocol,
  defineSpec,
  getMessagesSentInStep,
  getNotesEmittedInStep,
  message,
  ProtocolNode,
  setup,
  type ConfigOf,
  type EventOf,
  type Invariant,
  type MessageOf,
  type Metric,
  type Micros,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type NoteNameOf,
  type ProtocolVisual,
  type RunStepReducer,
  type StateOf,
} from '#kit'

/** Message 1 is ATTACK, and message i + 1 is ACK i. `sentAt` identifies messages that are left from an earlier night. */
interface Numbered {
  readonly number: number
  readonly sentAt: Micros
}

export const getMessageName = (number: number): string => (number === 1 ? 'ATTACK' : `ACK ${number - 1}`)

const spec = defineSpec({
  messages: {
    attack: message<Numbered>('ATTACK', ({ number }) => getMessageName(number)),
    ack: message<Numbered>('ACK', ({ number }) => getMessageName(number)),
  },
  timers: ['dawn'],
  settings: {
    messages: {
      kind: 'number',
      default: 4,
      min: 1,
      max: 10,
      step: 1,
      isFixed: true,
      label: 'Number of messages (k)',
      help: 'ATTACK is followed by k − 1 acknowledgements. Each is sent when the previous message arrives.',
    },
    copies: {
      kind: 'number',
      default: 1,
      min: 1,
      max: 5,
      step: 1,
      label: 'Copies per message',
      help: 'If the network loses each copy with probability p, it loses all c copies with probability pᶜ, which is never 0.',
    },
    nightMs: {
      kind: 'number',
      default: 200,
      min: 1,
      max: 60_000,
      step: 1,
      unit: 'ms',
      label: 'Time until dawn',
      help: 'Both generals decide at dawn. A message that arrives later counts as lost.',
    },
  },
  safety: {},
  sentences: {
    proposes: '{node} plans to attack at dawn and sends ATTACK to {other}.',
    acknowledges: '{node} receives {name} and sends {reply}. Now {knowledge}.',
    receivesLast: '{node} receives {name}, the last message. Now {knowledge}.',
    ignoresCopy: '{node} has already received {name}, so it ignores this copy.',
    tooLate: '{name} reaches {node} after its night has ended, so it changes nothing.',
    attacks: 'It is dawn, and {node} has received every message that it expected, so it attacks.',
    attacksUnconfirmed: 'It is dawn. {node} expects no acknowledgement, so it attacks.',
    staysInCamp: 'It is dawn, and {node} has not received {name}, so it does not attack.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type State = StateOf<General>
export type MessageEvent = EventOf<typeof spec, Message['type']>

export const getMissingMessages = ({ due, received }: State): readonly number[] =>
  due.filter((number) => number > received)

/** Describes a general's knowledge, which each message deepens by one level: `n1 knows that n2 knows the plan`. */
export function describeKnowledge({ self, other, isFirst, received }: State): string {
  if (received === 0) return isFirst ? `${self} knows the plan` : `${self} has received no plan`
  const levels = Array.from({ length: received }, (_, i) => `${i % 2 === 0 ? self : other} knows`)
  if (received <= 4) return `${levels.join(' that ')} the plan`
  return `${levels.slice(0, 2).join(' that ')} that … ${levels.at(-1)} the plan (${received} levels)`
}

class General extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly other = this.boot.members.find((id) => id !== this.self) ?? this.self
  /** The first general sends the odd-numbered messages. */
  readonly isFirst = this.self === this.boot.members[0]
  /** The numbers of the messages that this general must receive in order to attack. */
  readonly due: readonly number[] = Array.from({ length: this.boot.config.messages }, (_, i) => i + 1).filter(
    (number) => (number % 2 === 0) === this.isFirst,
  )
  /** The number of the last message that it has received this night, or 0. */
  received = 0
  nightStartedAt: Micros = 0
  readonly hasCrashed = this.boot.previousContext !== undefined

  isFirstBoot() {
    return !this.hasCrashed
  }

  // At night

  beginNight() {
    this.received = 0
    this.nightStartedAt = this.now
    this.startDeadline('dawn', this.config.nightMs)
    if (!this.isFirst) return
    this.note('proposes', { other: this.other })
    this.sendCopies('attack', 1)
  }

  private sendCopies(type: Message['type'], number: number) {
    const copies = Math.floor(this.config.copies)
    for (let i = 0; i < copies; i++) this.send(this.other, { type, number, sentAt: this.now })
  }

  isFromThisNight({ message: { sentAt } }: MessageEvent) {
    return sentAt >= this.nightStartedAt
  }

  receive({ message: { number } }: MessageEvent) {
    const name = getMessageName(number)
    if (number <= this.received) return this.note('ignoresCopy', { name }, 'routine')
    this.received = number
    const knowledge = describeKnowledge(this)
    if (!this.check('isNotLast', number < this.config.messages)) return this.note('receivesLast', { name, knowledge })
    this.note('acknowledges', { name, reply: getMessageName(number + 1), knowledge })
    this.sendCopies('ack', number + 1)
  }

  ignoreLateMessage({ message: { number } }: MessageEvent) {
    this.note('tooLate', { name: getMessageName(number) })
  }

  // At dawn

  hasAllMessages(): boolean {
    return this.check('hasAll', getMissingMessages(this).length === 0)
  }

  attack() {
    this.note(this.due.length > 0 ? 'attacks' : 'attacksUnconfirmed')
  }

  stayInCamp() {
    this.note('staysInCamp', { name: getMessageName(getMissingMessages(this)[0] ?? 1) })
  }
}

const onMessageAtNight = { guard: 'isFromThisNight', actions: 'receive' } as const

const machine = setup(spec, General).createMachine({
  id: 'general',
  initial: 'idle',
  on: {
    op: { target: '.undecided', actions: 'beginNight' },
    attack: { actions: 'ignoreLateMessage' },
    ack: { actions: 'ignoreLateMessage' },
  },
  states: {
    idle: { on: { start: { guard: 'isFirstBoot', target: 'undecided', actions: 'beginNight' } } },
    undecided: {
      on: {
        attack: onMessageAtNight,
        ack: onMessageAtNight,
        dawnTimeout: [
          { guard: 'hasAllMessages', target: 'attacking', actions: 'attack' },
          { target: 'notAttacking', actions: 'stayInCamp' },
        ],
      },
    },
    attacking: {},
    notAttacking: {},
  },
})

// Invariants and metrics

/** The messages and decisions of the current night. */
interface Night {
  readonly startedAt: Micros
  readonly firstStep: number
  /** The numbers of the messages that were sent, but of which no copy has arrived before its receiver's dawn. */
  readonly undelivered: readonly number[]
  readonly hasDelivery: boolean
  readonly attackers: readonly NodeId[]
  readonly nonAttackers: readonly NodeId[]
}

const FIRST_NIGHT: Night = {
  startedAt: 0,
  firstStep: 0,
  undelivered: [],
  hasDelivery: false,
  attackers: [],
  nonAttackers: [],
}

const countDecisions = ({ attackers, nonAttackers }: Night): number => attackers.length + nonAttackers.length

const trackNight: RunStepReducer<Night>['step'] = (previous, event, _before, { id }, _config, effects = []) => {
  const { type, at, step, sentInStep = -1 } = event
  const night = type === 'op' && at > previous.startedAt ? { ...FIRST_NIGHT, startedAt: at, firstStep: step } : previous
  const hasNote = (...names: readonly NoteName[]) => getNotesEmittedInStep<NoteName>({ effects }, ...names).length > 0
  if (hasNote('attacks', 'attacksUnconfirmed')) return { ...night, attackers: [...night.attackers, id] }
  if (hasNote('staysInCamp')) return { ...night, nonAttackers: [...night.nonAttackers, id] }
  const delivered = sentInStep >= night.firstStep ? (event.message as Message).number : undefined
  const isLate = [...night.attackers, ...night.nonAttackers].includes(id)
  const sends = (['attack', 'ack'] as const).flatMap((sent) => getMessagesSentInStep<Message>({ effects }, sent))
  return {
    ...night,
    undelivered: [
      ...night.undelivered.filter((number) => isLate || number !== delivered),
      ...sends.map((one) => one.message.number),
    ],
    hasDelivery: night.hasDelivery || delivered !== undefined,
  }
}

const isDecidedBy = (before: Night, after: Night): boolean =>
  countDecisions(before) === 1 && countDecisions(after) === 2

interface Nights {
  readonly night: Night
  readonly hasDecided: boolean
  readonly traitor?: NodeId
}

/** Creates an invariant that is checked at each dawn, once both generals have decided. */
const checkAtDawn = (explainViolation: (night: Night) => string | false): Omit<Invariant<Nights>, 'id' | 'title'> => ({
  start: () => ({ night: FIRST_NIGHT, hasDecided: false }),
  step(previous, ...step) {
    const [{ type, node }] = step
    if (type === 'byzantine') return { state: { ...previous, traitor: node } }
    const night = trackNight(previous.night, ...step)
    if (previous.traitor || !isDecidedBy(previous.night, night)) return { state: { ...previous, night } }
    const state = { night, hasDecided: true }
    const why = explainViolation(night)
    if (!why) return { state }

    const nodes = [...night.attackers, ...night.nonAttackers]
    const halves = nodes.map((general) => ({
      node: general,
      text: night.attackers.includes(general) ? 'attacked' : 'did not attack',
      noteValues: {},
    }))
    return { state, violation: { why, nodes, halves } }
  },
  // A violation is over when the next night begins.
  isResolved: (_violation, _before, _after, { night }) => countDecisions(night) < 2,
  whyUndecided: ({ hasDecided }) => (hasDecided ? undefined : 'The generals have not both decided yet.'),
  whyVacuous: ({ hasDecided, traitor }) =>
    traitor && !hasDecided ? `${traitor} is Byzantine, and this property is about two correct generals.` : undefined,
})

const invariants: readonly Invariant<Nights>[] = [
  {
    id: 'same-decision',
    title: 'Agreement: both generals attack, or neither does',
    ...checkAtDawn(
      ({ attackers, nonAttackers }) =>
        attackers.length === 1 && `${attackers[0]} attacks, but ${nonAttackers[0]} does not.`,
    ),
    whyNotGuaranteed: () => 'with any number of messages, because the last one can be lost',
  },
  {
    id: 'attack-without-loss',
    title: 'If every message arrives before dawn, both generals attack',
    ...checkAtDawn(
      ({ undelivered, hasDelivery, nonAttackers: [general] }) =>
        hasDelivery &&
        undelivered.length === 0 &&
        general !== undefined &&
        `Every message arrived, but ${general} does not attack.`,
    ),
  },
  {
    id: 'no-attack-without-messages',
    title: 'If no message arrives, neither general attacks',
    ...checkAtDawn(
      ({ hasDelivery, attackers: [general] }) =>
        !hasDelivery && general !== undefined && `No message arrived, but ${general} attacks.`,
    ),
    whyNotGuaranteed: ({ messages }) => messages === 1 && 'with only one message',
  },
]

const countNights = (id: string, title: string, attackers: number): Metric<{ night: Night; count: number }> => ({
  id,
  title,
  unit: 'nights',
  start: () => ({ night: FIRST_NIGHT, count: 0 }),
  step({ night: before, count }, ...step) {
    const night = trackNight(before, ...step)
    return { night, count: count + Number(isDecidedBy(before, night) && night.attackers.length === attackers) }
  },
  value: ({ count }) => count,
})

const metrics = [
  countNights('jointAttacks', 'Both generals attack', 2),
  countNights('loneAttacks', 'One general attacks alone', 1),
  countNights('noAttacks', 'Neither general attacks', 0),
]

// Views

const ROLES: Readonly<Record<string, Omit<NodeRoleDisplay, 'kind'>>> = {
  undecided: { label: 'undecided', timer: 'dawn' },
  attacking: { label: 'attacks', tint: 'active' },
  notAttacking: { label: 'does not attack' },
}

const view = ({ leaf }: NodeState<State>): NodeRoleDisplay => ({
  kind: 'other',
  ...(ROLES[leaf.path] ?? { label: 'idle' }),
})

const visuals = ({ context: { due, received } }: NodeState<State>): readonly ProtocolVisual[] => [
  createRowVisual(
    'received',
    'Messages received',
    due.filter((number) => number <= received).map((number) => ({ text: getMessageName(number) })),
  ),
]

/**
 * One attempt at the Two Generals problem (Akkoyunlu, Ekanadham & Huber 1975; Gray 1978): k messages in turn, and a
 * decision at dawn. The first night begins with the run. To begin another, send `nightfall` to both generals at once.
 */
export const protocol = defineProtocol(spec, machine, {
  id: 'two-generals',
  version: 1,
  title: 'Two Generals problem',
  noteTraits: { silence: ['staysInCamp'] },
  positionFields: ['number'],
  leaderTitle: null,
  operations: [
    // Night falls for both generals, so the menu of one general does not offer it.
    {
      op: 'nightfall',
      label: 'Begin a new night',
      by: 'operator',
      takes: [],
      template: 'begin a new night',
      isOffered: () => false,
    },
  ],
  laneLabels: {
    proposes: 'Did ATTACK arrive?',
    acknowledges: '{knowledge}\nDid {reply} arrive?',
    receivesLast: '{knowledge}',
    attacks: { text: 'dawn: attack', is: 'outcome' },
    attacksUnconfirmed: { text: 'dawn: attack', is: 'outcome' },
    staysInCamp: { text: 'dawn: no {name}\ndo not attack', is: 'outcome' },
  },
  assumes: () => ({ tolerates: ['drop', 'lossy', 'cut', 'partition', 'slowLink', 'hold', 'duplicate'] }),
  createAssumptionMonitor() {
    const nightfalls = new Map<string, Micros>()
    return (event, { time }) => {
      if (event.kind === 'start' || event.kind === 'call') nightfalls.set(event.node, event.at)
      const isAlone = event.kind === 'timer' && new Set(nightfalls.values()).size > 1
      return isAlone && `${event.node} decided at ${time}, but the other general’s night began at a different time`
    }
  },
  validateSetup: (_config, { length }) =>
    length === 2 ? undefined : { found: String(length), expected: '2 generals' },
  typicalCluster: () => ({
    sizes: [2],
    clients: 0,
    createWorkload: ({ servers }, untilMs, { integer }) =>
      [0, 1, 2].flatMap((night) => {
        const atMs = integer(`night ${night}`, 1, untilMs - 1)
        return servers.map((node) => ({ atMs, node, op: 'nightfall' }))
      }),
  }),
  invariants,
  metrics,
  view,
  visuals,
  replicates: false,
})
