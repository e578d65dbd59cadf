import * as v from 'valibot'
import { untrustedInputLimits } from '../../../core/engine/input-limits.ts'
import { emptyChunkedList, type ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { NodeBootInfo, Micros, NodeId, Value } from '../../../core/engine/protocol.ts'
import { shortListSchema, boundedListSchema } from '../../../core/engine/schema-primitives.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** A call from one service to another. A retry keeps the same `id`, even if it goes to another server. */
interface Call {
  readonly type: 'call'
  readonly id: string
  readonly op: string
  readonly key: string
  readonly value: Value
  /** A random number in [0, 1) that sets how much work the call takes. It is the same on every retry. */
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
  /** The services to call for each request. Each is a list of equivalent servers, of which one is called. */
  readonly asks: readonly (readonly NodeId[])[]
  /** The local processing time per request, spent before calling the dependencies. */
  readonly workMs: number
  /** Whether the processing time is exponentially distributed, with mean `workMs`. */
  readonly varies: boolean
  /** How many times in sequence the service calls all its dependencies for one request. */
  readonly rounds: number
  /** The shared server that records payments. */
  readonly ledger: NodeId | null
  /** The server that takes over half of the customers once there are too many. */
  readonly splitsTo: NodeId | null
  /** The server that this service asks for the address to call, like a DNS server. */
  readonly directory: NodeId | null
}

/** Validates a service's dependencies, and limits the total number of servers in them. */
const asksSchema = (nodeId: v.GenericSchema<string>) =>
  v.pipe(
    shortListSchema(v.pipe(boundedListSchema(nodeId), v.minLength(1))),
    v.check(
      (asks) => asks.flat().length <= untrustedInputLimits.listItems,
      `at most ${untrustedInputLimits.listItems} server names in total`,
    ),
  )

export function serviceDiskSchema(serverId: v.GenericSchema<string>, { self }: Pick<NodeBootInfo, 'self'>) {
  const otherId = v.pipe(serverId, v.notValue(self, 'another server, because a service cannot call itself'))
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
      'no "asks" or "rounds" together with "directory", because the directory decides which server is called',
    ),
  )
}
type InitialDisk = v.InferOutput<ReturnType<typeof serviceDiskSchema>>

function toServiceSpec(disk: InitialDisk): ServiceNodeConfig {
  const { asks = [], workMs = 1, varies = false, rounds = 1, ledger = null, splitsTo = null, directory = null } = disk
  const spec = { asks, workMs, varies, rounds, ledger, splitsTo, directory }
  // With a directory, the first round looks up the address and the second round calls it.
  return directory === null ? spec : { ...spec, asks: [[directory]], rounds: 2 }
}

/** Returns the default topology: the first server is a shop, the last a ledger, and the rest take payments. */
function getDefaultSpec(self: NodeId, members: readonly NodeId[]): ServiceNodeConfig {
  const others = members.slice(1)
  const ledger = others.length > 1 ? others.at(-1) : undefined
  const paymentServers = others.filter((id) => id !== ledger)
  if (self === members[0]) return toServiceSpec({ asks: paymentServers.length > 0 ? [paymentServers] : [] })
  return toServiceSpec({ ledger: self === ledger ? undefined : ledger })
}

/** An incoming request from a client, another service, or the load generated at this node (`crowd`). */
export interface ServiceRequest {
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
  readonly deadline: Micros
  readonly timedOut: readonly NodeId[]
  readonly rejectedBy: readonly NodeId[]
  readonly response?: Value
}

/** A request whose local work is done and that waits for its downstream calls. */
export interface RequestAwaitingDownstream {
  readonly request: ServiceRequest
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
  /** The customers that have migrated to a second server, to which their requests are now forwarded. */
  readonly moved: readonly string[]
  /** The service's key-value store, written by `put` requests and read by `look` requests. */
  readonly store: Readonly<Record<string, Value>>
}

/** The result of an external request, as seen by the service that received it. */
export interface ServiceRequestResult {
  readonly latency: Micros
  readonly outcome: 'answered' | 'refused' | 'given up'
  /** Set if the request read a key that has no value. */
  readonly isEmpty?: true
}

/** The value that a service returns when a client reads a key that has none. */
export const KEY_NOT_FOUND_VALUE = 'empty'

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
  readonly current: ServiceRequest | null
  readonly queue: readonly ServiceRequest[]
  readonly open: readonly RequestAwaitingDownstream[]
  /** The known customers, oldest first. With sticky balancing, a customer's index determines its server. */
  readonly customers: readonly string[]
  readonly moving: string | null
  /** The number of calls sent, used for round-robin balancing. */
  readonly callCount: number
  /** The servers whose last call timed out. */
  readonly suspected: readonly NodeId[]
  /** The last response from each dependency for each key, used as a fallback if a call times out. */
  readonly responseCache: Readonly<Record<string, CachedResponse>>
  readonly addresses: readonly CachedServerAddress[]
  /** The results of the client requests that finished last (several if they finished in the same step). */
  readonly results: readonly ServiceRequestResult[]
}

export function initServiceNode(boot: Pick<NodeBootInfo, 'self' | 'members' | 'disk'>): ServiceNodeState {
  const { self, members } = boot
  const initial = boot.disk as Disk | InitialDisk | undefined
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

export const getUnmigratedCustomers = ({ customers, disk }: ServiceNodeState): readonly string[] =>
  customers.filter((customer) => !disk.moved.includes(customer))

/** Returns true if a call to a dependency is waiting to be sent, for example because all its servers are busy. */
export const isDownstreamCallUnsent = ({ callee, response }: DownstreamCall): boolean =>
  callee === null && response === undefined

/** Returns the queued requests: first those that wait for a free downstream server, then those not started yet. */
export const getQueuedServiceRequests = ({ queue, open }: ServiceNodeState): readonly ServiceRequest[] => [
  ...open.filter(({ calls }) => calls.some(isDownstreamCallUnsent)).map(({ request }) => request),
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
      choiceLabels: {
        first: 'first available',
        turns: 'round robin',
        sticky: 'sticky sessions',
        least: 'least connections',
        random: 'random choices',
      },
      label: 'Load balancing policy',
      help: '“first available” uses the first server that responds and leaves the others idle. “round robin” gives a slow server as many requests as the others. “sticky sessions” keeps each customer on one server, so a customer’s burst fills only that queue. “least connections” picks the server with the fewest open requests, so a burst fills all queues. “random choices” picks the least busy of a few random servers and may miss an idle one.',
    },
    choices: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 10,
      step: 1,
      label: 'Servers sampled by the random policy',
      help: 'With one sample, long queues can form while other servers are idle. With more samples, the caller must know the load of more servers.',
    },
    queue: {
      kind: 'choice',
      default: 'server',
      choices: ['server', 'caller'],
      choiceLabels: { server: 'per server', caller: 'shared' },
      label: 'Queue location',
      help: '“per server” gives each server its own queue. “shared” keeps one queue at the caller, which must learn that a server is free before it sends the next request.',
    },
    queueMax: {
      kind: 'number',
      default: 100,
      min: 1,
      max: 1000,
      step: 1,
      label: 'Maximum queue length',
      help: 'A server rejects new requests when its queue is full. With a longer queue, users wait longer for a response that they may no longer need.',
    },
    callTimeoutMs: {
      ...duration,
      default: 300,
      label: 'Service call timeout',
      help: 'With a shorter timeout, the caller gives up on servers that are merely slow. A longer timeout delays the switch to another server.',
    },
    callRetries: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 5,
      step: 1,
      label: 'Retries per service call',
      help: 'A retry goes to another server if there is one. Every service in a call chain retries, which multiplies the load on the last service.',
    },
    answersForMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Maximum age of a fallback response',
      help: 'If a dependency does not respond, the caller reuses its last response, which may be stale. Set this to 0 to disable the fallback.',
    },
    ttlMs: {
      ...duration,
      min: 0,
      default: 0,
      label: 'Time to live (TTL) of cached addresses',
      help: 'With a longer TTL, callers keep using the old address of a server that has moved. A shorter TTL causes more lookups. Set this to 0 to disable caching.',
    },
    splitAt: {
      kind: 'number',
      default: 10,
      min: 1,
      max: 100,
      step: 1,
      label: 'Resharding threshold (customers)',
      help: 'When a server reaches this many customers, it starts migrating half of them to a second server. With a lower threshold, you pay for the second server earlier.',
    },
    moveMs: {
      ...duration,
      default: 1000,
      label: 'Migration time per customer (uses 20% of the server’s capacity)',
    },
  },
  safety: {
    'know-repeats': {
      title: 'Payments are deduplicated by ID',
      why: 'A client that gets no response retries its payment and is charged twice.',
      source: 'Helland 2012, Idempotence Is Not a Medical Condition',
    },
    'one-ledger': {
      title: 'All payment servers use one shared ledger',
      why: 'Each server knows only its own payments. If a server charges a customer but does not respond, the next server charges the customer again.',
      source: 'Helland 2012, Idempotence Is Not a Medical Condition',
    },
  },
  sentences: {
    silent: '{node} gets no response from {peer} within {waitedMs} ms, so it retries with {next}.',
    givenUp: '{node} gets no response from {peer} within {waitedMs} ms, so it cannot respond to its own caller.',
    lineFull: '{node} rejects a request because its queue is full ({count} waiting).',
    recalls: '{peer} does not respond, so {node} uses a cached response from {agoMs} ms ago.',
    passedOver: '{peer}’s queue is full, so {node} retries with {next}.',
    refusedToo: '{peer}’s queue is full, so {node} cannot serve the request either.',
    clientTurnedAway: '{node}’s request fails because {server} is overloaded and rejects it.',
    splits: '{node} now has {count} customers, so it starts migrating half of them to {other}.',
    hasMoved:
      '{other} has received all the data for {customer}, so {node} now forwards that customer’s requests there.',
    paid: '{node} charges {amount} to {account}.',
    paidBefore: '{node} recognizes the payment ID, so it confirms the payment without charging again.',
  },
})

export type ServiceCallsProtocolConfig = ProtocolConfigOf<typeof serviceCallsSpec>
export type ServiceInputEvent = ProtocolEventOf<typeof serviceCallsSpec>
export type ServiceEventOf<Type extends ServiceInputEvent['type']> = Extract<ServiceInputEvent, { readonly type: Type }>
export type ServiceHandlerResult = HandlerResult<ServiceNodeState>
