import * as v from 'valibot'
import { inputLimits } from '../../../core/engine/input-limits.ts'
import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { BootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { shortListSchema, listSchema } from '../../../core/engine/schema.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what services say

/** One service asks another. A repetition, to whomever, bears the same `id`. */
interface Call {
  readonly type: 'call'
  readonly id: string
  readonly op: string
  readonly key: string
  readonly value: Value
  /** How much work it is, drawn where it came in: in [0, 1), the same whoever does it. */
  readonly size: number
}

interface Answer {
  readonly type: 'answer'
  readonly id: string
  readonly value: Value
}

/** Nothing was done, since the line is full. */
interface Refuse {
  readonly type: 'refuse'
  readonly id: string
}

/** All that there is of a customer, who is to be served by another from now on. */
interface Move {
  readonly type: 'move'
  readonly customer: string
}

interface MovedIn {
  readonly type: 'movedIn'
  readonly customer: string
}

export type ServiceMessage = Call | Answer | Refuse | Move | MovedIn

// ---------------------------------------------------------------- what a service is

/** As a scenario describes it, on its `disk`. */
export interface Part {
  /** What it must know before it can answer. Each question goes to one of these, which are equals. */
  readonly asks: readonly (readonly NodeId[])[]
  /** Its own work on a request, before it asks. */
  readonly workMs: number
  /** Requests differ: exponentially, with `workMs` as their mean. */
  readonly varies: boolean
  /** It asks all that it asks so many times, one round after the other. */
  readonly rounds: number
  /** Who writes down what was paid, for all that take payments. */
  readonly ledger: NodeId | null
  /** Who takes over half of its customers once they are too many. */
  readonly splitsTo: NodeId | null
  /** Who tells it whom to ask. */
  readonly directory: NodeId | null
}

/** A few questions, each to one of any number of equals; but not all of them to all. */
const asksSchema = (nodeId: v.GenericSchema<string>) =>
  v.pipe(
    shortListSchema(v.pipe(listSchema(nodeId), v.minLength(1))),
    v.check((asks) => asks.flat().length <= inputLimits.listItems, `at most ${inputLimits.listItems} names in all`),
  )

export function diskSchema(serverId: v.GenericSchema<string>, { self }: Pick<BootInfo, 'self'>) {
  const otherId = v.pipe(serverId, v.notValue(self, 'another server: a service cannot call itself'))
  return v.pipe(
    v.strictObject({
      asks: v.optional(asksSchema(otherId)),
      workMs: v.optional(v.pipe(v.number(), v.minValue(0))),
      varies: v.optional(v.boolean()),
      rounds: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
      ledger: v.optional(otherId),
      splitsTo: v.optional(otherId),
      directory: v.optional(otherId),
      keeps: v.optional(v.record(v.string(), v.union([serverId, v.string()]))),
    }),
    v.check(
      ({ directory, asks, rounds }) => directory === undefined || (asks === undefined && rounds === undefined),
      'no "asks" or "rounds" beside "directory": the directory decides which server is called',
    ),
  )
}
type GivenDisk = v.InferOutput<ReturnType<typeof diskSchema>>

const partFrom = ({ asks, workMs, varies, rounds, ledger, splitsTo, directory }: GivenDisk): Part => ({
  asks: directory === undefined ? (asks ?? []) : [[directory]],
  workMs: workMs ?? 1,
  varies: varies ?? false,
  rounds: directory === undefined ? (rounds ?? 1) : 2,
  ledger: ledger ?? null,
  splitsTo: splitsTo ?? null,
  directory: directory ?? null,
})

/** Where a scenario says nothing: a shop, those who take payments for it, and a ledger. */
function usualPart(self: NodeId, members: readonly NodeId[]): Part {
  const others = members.slice(1)
  const ledger = others.length > 1 ? others.at(-1) : undefined
  const cashiers = others.filter((id) => id !== ledger)
  if (self === members[0]) return partFrom({ asks: cashiers.length > 0 ? [cashiers] : [] })
  return partFrom({ ledger: self === ledger ? undefined : ledger })
}

// ---------------------------------------------------------------- what it remembers

/** Somebody waits for an answer: a client, another service, or the crowd that this node stands for. */
export interface Request {
  readonly id: string
  readonly from: NodeId
  readonly by: 'client' | 'service' | 'crowd'
  readonly op: string
  readonly key: string
  readonly value: Value
  readonly size: number
  readonly since: Micros
}

/** Something that a service must know for one request. */
export interface Question {
  readonly id: string
  readonly equals: readonly NodeId[]
  readonly size: number
  /** null: it waits for one of them to be free, or has been answered. */
  readonly asked: NodeId | null
  /** By then the one that was asked has answered, or is given up. */
  readonly until: Micros
  readonly silent: readonly NodeId[]
  readonly refused: readonly NodeId[]
  readonly answer?: Value
}

/** Its own work is done; it waits for others. */
export interface Open {
  readonly request: Request
  readonly round: number
  readonly questions: readonly Question[]
}

export interface Payment {
  readonly id: string
  readonly account: string
  readonly amount: number
}

interface Disk {
  readonly part: Part
  readonly payments: ChunkedList<Payment>
  /** The customers that it passes on to whom it splits to. */
  readonly moved: readonly string[]
  /** What it was given to keep, by name. */
  readonly kept: Readonly<Record<string, Value>>
}

/** What became of a request from outside, as the first service sees it. */
export interface Ended {
  readonly took: Micros
  readonly how: 'answered' | 'refused' | 'given up'
  /** Somebody looked, and there was nothing. */
  readonly isEmpty?: true
}

/** What somebody is told who looks where nothing is kept. */
export const NOTHING = 'empty'

interface Heard {
  readonly value: Value
  readonly at: Micros
}

/** Whom to ask for something, and until when that is believed. */
export interface Address {
  readonly key: string
  readonly node: NodeId
  readonly until: Micros
}

export interface Service {
  readonly self: NodeId
  readonly disk: Disk
  readonly atWork: Request | null
  readonly line: readonly Request[]
  readonly open: readonly Open[]
  /**
   * In the order in which they came. Where each is always served by the same, the how-many-eth decides by which of the equals; where there
   * is a second box, how many they are.
   */
  readonly customers: readonly string[]
  /** Who is being moved to the second box. */
  readonly moving: string | null
  /** How many questions it has asked. */
  readonly turns: number
  /** Those that did not answer when they were asked last. */
  readonly doubted: readonly NodeId[]
  /** The last answer to each question, by who was asked and for what. */
  readonly heard: Readonly<Record<string, Heard>>
  readonly addresses: readonly Address[]
  /** The requests from outside that ended last, all in one step. */
  readonly ended: readonly Ended[]
}

export function boot({ self, members, disk: left }: Pick<BootInfo, 'self' | 'members' | 'disk'>): Service {
  const given = left as Disk | GivenDisk | undefined
  const disk: Disk =
    given && 'part' in given
      ? given
      : {
          part: given ? partFrom(given) : usualPart(self, members),
          payments: emptyChunkedList(),
          moved: [],
          kept: given?.keeps ?? {},
        }
  return {
    self,
    disk,
    atWork: null,
    line: [],
    open: [],
    customers: [],
    moving: null,
    turns: 0,
    doubted: [],
    heard: {},
    addresses: [],
    ended: [],
  }
}

/** Those who have not moved. */
export const ownCustomers = ({ customers, disk }: Service): readonly string[] =>
  customers.filter((each) => !disk.moved.includes(each))

/** A question that nobody has been asked yet: all who could be are busy. */
export const isUnasked = ({ asked, answer }: Question): boolean => asked === null && answer === undefined

/** Who waits for a turn: before this server, or here for one of several. */
export const inLine = ({ line, open }: Service): readonly Request[] => [
  ...open.filter(({ questions }) => questions.some(isUnasked)).map(({ request }) => request),
  ...line,
]

// ---------------------------------------------------------------- what can be set, and what is told

const duration = { kind: 'number', min: 1, max: 600_000, unit: 'ms' } as const

export const services = protocolSpec({
  types: {} as { state: Service; messages: ServiceMessage },
  timers: ['work', 'answer', 'move', 'forget'],
  settings: {
    balance: {
      kind: 'choice',
      default: 'first',
      choices: ['first', 'turns', 'sticky', 'least', 'random'],
      label:
        'Of several equal servers a request goes to (first) the first, or to others when it is silent, (turns) each in turn, (sticky) the same one for each customer, (least) the one with least to do, (random) the least busy of a few drawn at random',
      costs:
        'first: the others stand idle. turns: a slow one gets as much as the others. sticky: one customer’s flood fills one line. least: it fills all. random: an idle one may be overlooked.',
    },
    choices: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 10,
      step: 1,
      label: 'Servers that are drawn, where it goes by chance',
      costs: 'One: chance alone, and long lines beside idle servers. More: more servers whose load must be known.',
    },
    queue: {
      kind: 'choice',
      default: 'server',
      choices: ['server', 'caller'],
      label: 'Requests wait in line (server) before each server, (caller) in one line before all of them',
      costs: 'caller: it must hear that a server is free before it sends the next request.',
    },
    queueMax: {
      kind: 'number',
      default: 100,
      min: 1,
      max: 1000,
      step: 1,
      label: 'Longest line: when it is full, the next request is refused',
      costs: 'Longer: people wait longer, for an answer that they may no longer want.',
    },
    callTimeoutMs: {
      ...duration,
      default: 300,
      label: 'Time that a service waits for another’s answer',
      costs: 'Shorter: it gives up those that are only slow. Longer: it turns to another one later.',
    },
    callRetries: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 5,
      step: 1,
      label: 'Times that it asks again, another service if there is one',
      costs: 'Each service on the way retries: what reaches the last one multiplies.',
    },
    answersForMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Where nobody answers, an old answer will do for (0: never)',
      costs: 'Longer: people are told what may no longer be true.',
    },
    ttlMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Time to live: an address is used again without asking for (0: never)',
      costs:
        'Longer: a server that has moved is looked for at its old address. Shorter: the directory is asked more often.',
    },
    splitAt: {
      kind: 'number',
      default: 10,
      min: 1,
      max: 100,
      step: 1,
      label: 'Customers at which a box begins to move half of them to a second one',
      costs: 'Fewer: the second box is paid for earlier.',
    },
    moveMs: {
      ...duration,
      default: 1000,
      label: 'Time to move one customer, in which a fifth of the box is busy with that',
    },
  },
  safety: {
    'know-repeats': {
      title: 'A payment is known by its id, and made once',
      why: 'A client that got no answer asks again, and the money is taken a second time.',
      source: 'Helland 2012, Idempotence Is Not a Medical Condition',
    },
    'one-ledger': {
      title: 'All servers that take payments ask one ledger, where each is written down',
      why: 'Each server knows only its own payments: what a silent one has taken, the next one takes again.',
      source: 'Helland 2012, Idempotence Is Not a Medical Condition',
    },
  },
  sentences: {
    silent: '{peer} has not answered {node} for {waitedMs} ms, so {node} asks {next}.',
    givenUp: '{peer} has not answered {node} for {waitedMs} ms, so {node} cannot answer either.',
    lineFull: 'The line of {node} is full, with {count} waiting, so it refuses the next one.',
    recalls: '{peer} does not answer, so {node} goes by what it was told {agoMs} ms ago.',
    passedOver: 'The line of {peer} is full, so {node} asks {next}.',
    refusedToo: 'The line of {peer} is full, so {node} refuses, too.',
    clientTurnedAway: '{server} refuses what {node} asks for, since its line is full: it failed.',
    splits: '{node} has {count} customers now, so it begins to move half of them to {other}.',
    hasMoved: '{other} has all that belongs to {customer}, so {node} passes {customer} on from now on.',
    paid: '{node} takes {amount} from {account}.',
    paidBefore: '{node} knows this payment by its id, so it says again that it was made and takes nothing.',
  },
})

export type Config = ConfigOf<typeof services>
export type Event = EventOf<typeof services>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Service>
