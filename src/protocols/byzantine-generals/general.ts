import {
  defineSpec,
  message,
  ProtocolNode,
  setup,
  type ConfigOf,
  type EventOf,
  type MessageLabel,
  type MessageOf,
  type NodeId,
  type NoteNameOf,
  type RoundSchedule,
} from '#kit'

/** The common part of OM(m) and SM(m) (Lamport, Shostak & Pease 1982, §3 and §4), in the timed rounds of §6. */

export type Plan = 'attack' | 'retreat'

/** The generals that an order has passed through: first the commander, and last the sender. */
export type Path = readonly NodeId[]

/** An order with k generals on its path belongs to round k. In SM(m), each of them has signed it. */
export interface Order {
  readonly path: Path
  readonly value: Plan
}

export const formatPath = (path: Path): string => path.join('→')

/** Returns the paper's notation for a signed order, such as `attack:n1:n3`. */
export const formatSignedOrder = ({ value, path }: Order): string => [value, ...path].join(':')

/** Returns what an oral order claims, such as `n2 said n1 said attack`. */
const formatOralOrder = ({ value, path }: Order): string => [...path.slice(0, -1).toReversed(), value].join(' said ')

function labelOrder({ value, path, isSigned }: Order & { readonly isSigned?: true }): MessageLabel {
  const text = isSigned ? `${value}, signed by ${path.join(', ')}` : formatOralOrder({ value, path })
  return { text, routine: false, bundleName: 'ORDER' }
}

export const spec = defineSpec({
  messages: { order: message<Order & { isSigned?: true }>('ORDER', labelOrder) },
  timers: ['round'],
  settings: {
    algorithm: {
      kind: 'choice',
      choices: ['oral', 'signed'],
      choiceLabels: { oral: 'oral, OM(m)', signed: 'signed, SM(m)' },
      default: 'oral',
      isFixed: true,
      label: 'Messages',
    },
    m: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 3,
      step: 1,
      isFixed: true,
      label: 'Relay rounds, m',
      help: 'The algorithm takes m + 1 rounds and is designed for m traitors. With oral messages, it also needs more than 3m generals.',
    },
    roundMs: {
      kind: 'number',
      default: 100,
      min: 20,
      max: 60_000,
      step: 1,
      unit: 'ms',
      isFixed: true,
      label: 'Round length',
      help: 'Must be at least the longest message delay. An ORDER that arrives after its round is discarded.',
    },
  },
  safety: {
    'majority-at-every-level': {
      title: 'A lieutenant takes a majority at every level of its tree',
      why: 'For m ≥ 2, most paths can contain a traitor. In one vote over all received values, the traitors then outvote a loyal commander.',
      source: 'Lamport, Shostak & Pease 1982, The Byzantine Generals Problem, §3',
      only: { algorithm: ['oral'], m: [2, 3] },
    },
    'unforgeable-signatures': {
      title: 'A loyal general’s signature cannot be forged',
      why: 'A traitor can invent a second order in the name of a loyal commander, and the lieutenants then retreat.',
      source: 'Lamport, Shostak & Pease 1982, The Byzantine Generals Problem, §4, assumption A4',
      only: { algorithm: ['signed'] },
    },
  },
  sentences: {
    choosesOrder: '{node} will give the order “{value}” in round 1.',
    ignoresCommand: '{node} ignores the command. Only the commander can choose the order, and only before round 1.',
    commands: '{node} sends the order “{value}” to every lieutenant.',
    signsAndCommands: '{node} signs the order “{value}” and sends it to every lieutenant.',
    receivesOrder: '{node} receives the order “{value}” from {from}.',
    receivesRelay: '{node} receives “{value}” from {from}, with the path {path}.',
    discardsMalformed: '{node} discards an ORDER from {from}, because its path or its value is invalid.',
    discardsLate: '{node} discards an ORDER from {from}, because its round, round {round}, has ended.',
    discardsRepeated: '{node} already has a value for the path {path}, so it discards “{value}”.',
    assumesRetreat: '{node} received no ORDER for {paths} in round {round}, so it uses the default, “retreat”.',
    relaysOrder: '{node} relays “{value}” to every other lieutenant.',
    relaysRound: '{node} relays each value of round {round} to the lieutenants that are not on its path.',
    takesInnerMajorities: '{node} takes a majority at each level of its tree, from the leaves up, and gets {vector}.',
    usesOnlyValue: '{node} has only the value “{value}”, so it decides to {value}.',
    followsMajority: '{node} has {attack} for “attack” and {retreat} for “retreat”, so it decides to {value}.',
    findsNoMajority:
      '{node} has {attack} for “attack” and {retreat} for “retreat”. Neither value has a majority, so it decides to retreat.',
    votesOnce: '{node} holds one vote over all values in its tree, instead of one at each level.',
    acceptsSigned: '{node} receives {order} and adds “{value}” to its set V.',
    knowsOrder: '{node} receives {order} and ignores it, because “{value}” is already in its set V.',
    signsAndRelays: '{node} adds its signature and sends {order} to {others}.',
    obeysSigned: '{node} has only “{value}” in its set V, so it decides to {value}.',
    hasTwoOrders: '{node} has two different orders with the signature of {commander}, so it decides to retreat.',
    hasNoOrder: '{node} has received no signed order, so it decides to retreat.',
    staysOut: '{node} lost its state in the crash, so it takes no further part.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>

export const getSchedule = ({ m, roundMs }: Config): RoundSchedule => ({
  startsAtMs: 50,
  roundMs,
  count: m + 1,
})

/** The first server is the commander, and the others are its lieutenants. */
class General extends ProtocolNode<typeof spec> {
  readonly self = this.boot.self
  readonly commander = this.boot.members[0] ?? this.self
  readonly lieutenants: readonly NodeId[] = this.boot.members.slice(1)
  readonly isSigned = this.boot.config.algorithm === 'signed'
  /** The round in progress, or 0 before the first. */
  round = 0
  decision: Plan | null = null
  readonly hasCrashed = this.boot.previousContext !== undefined

  protected get otherLieutenants() {
    return this.lieutenants.filter((id) => id !== this.self)
  }

  /** Returns the lieutenants that an order with this path has not passed through yet. */
  protected getRecipients(path: Path) {
    return this.otherLieutenants.filter((id) => !path.includes(id))
  }

  /** Adds this general to the order's path, and sends the order to every lieutenant that is not on that path. */
  protected sendOnward({ path, value }: Order) {
    const { self, isSigned } = this
    const order: Message = { type: 'order', path: [...path, self], value, ...(isSigned && { isSigned }) }
    for (const to of this.getRecipients(path)) this.send(to, order)
  }

  // Start

  hasRestarted() {
    return this.hasCrashed
  }

  abstain() {
    this.note('staysOut')
  }

  awaitFirstRound() {
    this.awaitRound(getSchedule(this.config), 1)
  }

  ignoreCommand() {
    this.note('ignoresCommand')
  }

  // Invalid messages

  /** The receiver knows the sender (assumption A2), so a traitor cannot pass a message off as another general's. */
  isMalformed({ from, message: { path, value } }: On<'order'>) {
    if (!['attack', 'retreat'].includes(value)) return true
    const [first, ...relayers] = path
    const isRelayer = (id: NodeId, i: number) =>
      id !== this.self && this.lieutenants.includes(id) && relayers.indexOf(id) === i
    return (
      first !== this.commander || path.at(-1) !== from || relayers.length > this.config.m || !relayers.every(isRelayer)
    )
  }

  discardMalformed({ from }: On<'order'>) {
    this.note('discardsMalformed', { from }, 'surprising')
  }

  isLate({ message: { path } }: On<'order'>) {
    return path.length < this.round
  }

  discardLate({ from, message: { path } }: On<'order'>) {
    this.note('discardsLate', { from, round: path.length }, 'surprising')
  }
}

export const discardIfMalformed = { guard: 'isMalformed', actions: 'discardMalformed' } as const
export const discardIfLate = { guard: 'isLate', actions: 'discardLate' } as const

/** The states that every general has, apart from `undecided`. */
export const sharedStates = {
  booting: {
    on: {
      start: [
        { guard: 'hasRestarted', target: 'absent', actions: 'abstain' },
        { target: 'undecided', actions: 'awaitFirstRound' },
      ],
    },
  },
  decided: { on: { order: [discardIfMalformed, { actions: 'discardLate' }] } },
  absent: {},
} as const

class Commander extends General {
  readonly kind = 'commander'
  /** The order for round 1. An operator can change it until then. */
  order: Plan = 'attack'

  chooseOrder({ op }: On<'op'>) {
    this.order = op.op === 'orderRetreat' ? 'retreat' : 'attack'
    this.note('choosesOrder', { value: this.order })
  }

  /** Step 1 of OM(m) and SM(m). */
  sendOrder() {
    const value = this.order
    this.round = 1
    this.decision = value
    this.note(this.isSigned ? 'signsAndCommands' : 'commands', { value })
    this.sendOnward({ path: [], value })
  }
}

export const commander = setup(spec, Commander).createMachine({
  id: 'commander',
  initial: 'booting',
  on: { op: { actions: 'ignoreCommand' } },
  states: {
    ...sharedStates,
    undecided: { on: { op: { actions: 'chooseOrder' }, roundTimeout: { target: 'decided', actions: 'sendOrder' } } },
  },
})

/** A lieutenant relays orders at the end of rounds 1 to m, and decides at the end of round m + 1. */
export class Lieutenant extends General {
  isBeforeFirstRound() {
    return this.round === 0
  }

  startNextRound() {
    this.round += 1
    this.awaitRound(getSchedule(this.config), this.round + 1)
  }

  isRelayRound() {
    const { m } = this.config
    return this.check('isRelayRound', this.round <= m, () => `r = ${this.round}, m = ${m}`)
  }
}
