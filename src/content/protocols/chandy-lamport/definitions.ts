import type { BootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what banks say

interface Payment {
  readonly type: 'payment'
  readonly amount: number
}

/** All that its sender sent before belongs to this count, or has arrived; what it sends later does not. */
interface Marker {
  readonly type: 'marker'
  readonly count: string
  readonly starter: NodeId
}

/** Which of all that went from one bank to another this is: 0, 1, 2, … */
interface Numbered {
  readonly nth: number
}

export type Posted = Payment | Marker

/** Something later has come: these, up to `until`, have not. */
interface Missing {
  readonly type: 'missing'
  readonly nth: number
  readonly until: number
}

/** What one bank has found, for whoever began the count. */
interface Report {
  readonly type: 'report'
  readonly count: string
  readonly sum: number
}

export type MoneyMessage = (Payment & Numbered) | (Marker & Numbered) | Missing | Report

// ---------------------------------------------------------------- what a bank knows

/** Its part of one count. */
export interface Part {
  readonly id: string
  readonly starter: NodeId
  /** What it had when it was counted. */
  readonly had: number
  /** What has come since, and was sent before its sender was counted. */
  readonly arrived: number
  /** Whose markers have not come. */
  readonly open: readonly NodeId[]
}

/** A count that it has begun. */
export interface Tally {
  readonly id: string
  readonly client: NodeId
  readonly request: string
  readonly missing: readonly NodeId[]
  readonly sum: number
}

export interface Early {
  readonly from: NodeId
  readonly nth: number
  readonly message: Posted
}

export interface Books {
  readonly balance: number
  /** All that it has sent to each other bank, in case that something is lost. */
  readonly sent: Readonly<Record<NodeId, readonly Posted[]>>
  /** How much it has taken from each. */
  readonly taken: Readonly<Record<NodeId, number>>
  /** What has overtaken something else. */
  readonly early: readonly Early[]
  readonly parts: readonly Part[]
  readonly tallies: readonly Tally[]
}

export interface Bank {
  readonly self: NodeId
  readonly others: readonly NodeId[]
  /** A bank writes down all that it does before anybody hears of it. */
  readonly disk: Books
}

export const boot = ({ self, members, disk, config }: BootInfo<ConfigOf<typeof money>>): Bank => ({
  self,
  others: members.filter((id) => id !== self),
  disk: (disk as Books | undefined) ?? {
    balance: config.startsWith,
    sent: {},
    taken: {},
    early: [],
    parts: [],
    tallies: [],
  },
})

// ---------------------------------------------------------------- what can be set, and what is told

const paper = (section: string) => `Chandy & Lamport 1985, Distributed Snapshots, ${section}`

export const money = protocolSpec({
  types: {} as { state: Bank; messages: MoneyMessage },
  timers: [],
  settings: {
    startsWith: {
      kind: 'number',
      default: 100,
      min: 0,
      max: 1_000_000,
      step: 1,
      unit: 'euros',
      label: 'Each bank begins with',
    },
  },
  safety: {
    markers: {
      title: 'A bank that is counted sends all others a marker at once',
      why: 'Nobody can tell which money was on its way when the banks were counted.',
      source: paper('§3.2'),
    },
    'count-what-arrives': {
      title: 'What was sent before the marker is counted where it arrives',
      why: 'Its sender no longer has it, and its receiver was counted before it came: nobody counts it.',
      source: paper('§3.2'),
    },
    'in-order': {
      title: 'Between two banks, what was sent first is taken first',
      why: 'A marker that overtakes a payment says that nothing more is on its way.',
      source: paper('§2'),
    },
  },
  sentences: {
    pays: '{node} was asked to pay {to} {amount}, so it takes {amount} from what it has, and sends it.',
    refuses: '{node} has only {balance}, so it does not pay {amount}.',
    getsPaid: '{from} has paid {node} {amount}, so {node} has {balance}.',
    countsArrival:
      '{node} has been counted, and {from} has not told it of the count yet, so the {amount} were on their way: {node} adds them to the count.',
    begins: '{node} is asked how much money there is. It writes down that it has {balance}, and tells the others.',
    isCounted: '{from} has told {node} of a count, so {node} writes down that it has {balance}.',
    waits:
      'Something that {from} sent earlier has not come yet, so {node} sets this aside, and asks for what is missing.',
    finds: 'All have told {node} what they found, so the count is over: {sum}.',
  },
})

type Event = EventOf<typeof money>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Bank>
