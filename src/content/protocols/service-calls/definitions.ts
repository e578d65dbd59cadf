import * as v from 'valibot'
import { inputLimits } from '../../../core/engine/input-limits.ts'
import { emptyChunkedList } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { shortListSchema, listSchema } from '../../../core/engine/schema-primitives.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

/** A call from one service to another. A retry keeps the same `id`, even if it goes to another server. */
interface Call {
  readonly type: 'call'
  readonly id: string
  readonly op: string
  readonly key: string
  readonly value: Value
  /** A random number in [0, 1) that determines the amount of work. Drawn at the entry point, so all servers agree. */
  readonly size: number
}

interface Answer {
  readonly type: 'answer'
  readonly id: string
  readonly value: Value
}

/** The rejection of a call because the queue is full. Nothing was done. */
interface Refuse {
  readonly type: 'refuse'
  readonly id: string
}

/** The migration of a customer's data to the server that takes the customer over. */
interface Move {
  readonly type: 'move'
  readonly customer: string
}

interface MovedIn {
  readonly type: 'movedIn'
  readonly customer: string
}

export type ServiceCallMessage = Call | Answer | Refuse | Move | MovedIn

/** A service's configuration, which a scenario gives as the node's `disk`. */
export interface ServiceNodeConfig {
  /** The dependencies to call for each request. Each is a list of equivalent servers, of which one is called. */
  readonly asks: readonly (readonly NodeId[])[]
  /** The local processing time per request, spent before calling the dependencies. */
  readonly workMs: number
  /** Whether the processing time is exponentially distributed, with mean `workMs`. */
  readonly varies: boolean
  /** The number of sequential rounds in which all dependencies are called. */
  readonly rounds: number
  /** The shared server that records payments. */
  readonly ledger: NodeId | null
  /** The server that takes over half of the customers once there are too many. */
  readonly splitsTo: NodeId | null
  /** The directory server that resolves which server to call. */
  readonly directory: NodeId | null
}

/** A short list of dependencies, each with any number of servers, with a limit on the total. */
const asksSchema = (nodeId: v.GenericSchema<string>) =>
  v.pipe(
    shortListSchema(v.pipe(listSchema(nodeId), v.minLength(1))),
    v.check((asks) => asks.flat().length <= inputLimits.listItems, `at most ${inputLimits.listItems} names in all`),
  )

export function serviceDiskSchema(serverId: v.GenericSchema<string>, { self }: Pick<NodeBootInfo, 'self'>) {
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
type InitialDisk = v.InferOutput<ReturnType<typeof serviceDiskSchema>>

const toServiceSpec = ({
  asks,
  workMs,
  varies,
  rounds,
  ledger,
  splitsTo,
  directory,
}: InitialDisk): ServiceNodeConfig => ({
  asks: directory === undefined ? (asks ?? []) : [[directory]],
  workMs: workMs ?? 1,
  varies: varies ?? false,
  rounds: directory === undefined ? (rounds ?? 1) : 2,
  ledger: ledger ?? null,
  splitsTo: splitsTo ?? null,
  directory: directory ?? null,
})

/** Returns the default topology: the first server is a shop, the last a ledger, and the rest take payments. */
function getDefaultSpec(self: NodeId, members: readonly NodeId[]): ServiceNodeConfig {
  const others = members.slice(1)
  const ledger = others.length > 1 ? others.at(-1) : undefined
  const paymentServers = others.filter((id) => id !== ledger)
  if (self === members[0]) return toServiceSpec({ asks: paymentServers.length > 0 ? [paymentServers] : [] })
  return toServiceSpec({ ledger: self === ledger ? undefined : ledger })
}

/** An incoming request from a client, another service, or the load generated at this node (`crowd`). */
export interface IncomingServiceRequest {
  readonly id: string
  readonly from: NodeId
  readonly origin: 'client' | 'service' | 'crowd'
  readonly op: string
  readonly key: string
  readonly value: Value
  readonly size: number
  readonly receivedAt: Micros
}

/** A call to one dependency, made on behalf of a request. */
export interface DownstreamCall {
  readonly id: string
  readonly candidates: readonly NodeId[]
  readonly size: number
  /** The server being called. `null` while the call waits for a free server, and after the response. */
  readonly callee: NodeId | null
  /** The time at which the current attempt times out. */
  readonly deadline: Micros
  readonly timedOut: readonly NodeId[]
  readonly rejectedBy: readonly NodeId[]
  readonly response?: Value
}

/** A request whose local work is done and that waits for its downstream calls. */
export interface RequestAwaitingDownstream {
  readonly request: IncomingServiceRequest
  readonly round: number
  readonly calls: readonly DownstreamCall[]
}

export interface LedgerPayment {
  readonly id: string
  readonly account: string
  readonly amount: number
}

interface Disk {
  readonly spec: ServiceNodeConfig
  readonly payments: ChunkedList<LedgerPayment>
  /** The customers whose requests are forwarded to `splitsTo`. */
  readonly moved: readonly string[]
  /** The key-value store for `put` and `look`. */
  readonly store: Readonly<Record<string, Value>>
}

/** The result of an external request, as seen by the service that received it. */
export interface ServiceRequestResult {
  readonly latency: Micros
  readonly outcome: 'answered' | 'refused' | 'given up'
  /** Set if a `look` found no value. */
  readonly isEmpty?: true
}

/** The response to a `look` for a key that has no value. */
export const MISSING_KEY_VALUE = 'empty'

interface CachedResponse {
  readonly value: Value
  readonly at: Micros
}

/** A cached directory lookup: the server to call for a key, until its TTL ends. */
export interface CachedServerAddress {
  readonly key: string
  readonly node: NodeId
  readonly expiresAt: Micros
}

export interface ServiceNodeState {
  readonly self: NodeId
  readonly disk: Disk
  readonly current: IncomingServiceRequest | null
  readonly queue: readonly IncomingServiceRequest[]
  readonly open: readonly RequestAwaitingDownstream[]
  /**
   * The known customers, in order of arrival. The index selects the server for sticky balancing, and the count triggers
   * a split.
   */
  readonly customers: readonly string[]
  /** The customer that is being migrated to `splitsTo`. */
  readonly moving: string | null
  /** The number of calls sent, used for round-robin balancing. */
  readonly callCount: number
  /** The servers whose last call timed out. */
  readonly suspected: readonly NodeId[]
  /** The last response of each dependency, by its servers and the request's key. */
  readonly responseCache: Readonly<Record<string, CachedResponse>>
  readonly addresses: readonly CachedServerAddress[]
  /** The results of the external requests that finished most recently, all in the same step. */
  readonly results: readonly ServiceRequestResult[]
}

export function initServiceNode({
  self,
  members,
  disk: stored,
}: Pick<NodeBootInfo, 'self' | 'members' | 'disk'>): ServiceNodeState {
  const initial = stored as Disk | InitialDisk | undefined
  const disk: Disk =
    initial && 'spec' in initial
      ? initial
      : {
          spec: initial ? toServiceSpec(initial) : getDefaultSpec(self, members),
          payments: emptyChunkedList(),
          moved: [],
          store: initial?.keeps ?? {},
        }
  return {
    self,
    disk,
    current: null,
    queue: [],
    open: [],
    customers: [],
    moving: null,
    callCount: 0,
    suspected: [],
    responseCache: {},
    addresses: [],
    results: [],
  }
}

/** Returns the customers that have not been migrated. */
export const getUnmigratedCustomers = ({ customers, disk }: ServiceNodeState): readonly string[] =>
  customers.filter((customer) => !disk.moved.includes(customer))

/** Returns true if a call has not been sent yet, for example because all its candidates are busy. */
export const isUnsentCall = ({ callee, response }: DownstreamCall): boolean => callee === null && response === undefined

/** Returns the requests that wait for a free downstream server, then those that wait for this one. */
export const getQueuedRequests = ({ queue, open }: ServiceNodeState): readonly IncomingServiceRequest[] => [
  ...open.filter(({ calls }) => calls.some(isUnsentCall)).map(({ request }) => request),
  ...queue,
]

const duration = { kind: 'number', min: 1, max: 600_000, unit: 'ms' } as const

export const serviceCallsSpec = defineProtocolSpec({
  types: {} as { state: ServiceNodeState; messages: ServiceCallMessage },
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

export type Config = ProtocolConfigOf<typeof serviceCallsSpec>
export type Event = ProtocolEventOf<typeof serviceCallsSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<ServiceNodeState>
