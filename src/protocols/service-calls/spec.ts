import * as v from 'valibot'
import {
  boundedListSchema,
  defineSpec,
  emptyChunkedList,
  isRecord,
  message,
  shortListSchema,
  untrustedInputLimits,
  type ChunkedList,
  type ClientRequestMessage,
  type ConfigOf,
  type EventOf,
  type MessageLabel,
  type MessageOf,
  type NodeBootInfo,
  type NodeId,
  type NoteNameOf,
  type Value,
} from '#kit'

/** A call from one service to another. A retry keeps the same `id`, even if it goes to another server. */
interface CallFields {
  readonly id: string
  readonly op: string
  readonly key: string
  readonly value: Value
  /** A random number in [0, 1) that sets how much work the call takes. It is the same on every retry. */
  readonly size: number
}

export const formatRequest = ({ op, key = '', value }: Pick<ClientRequestMessage, 'op' | 'key' | 'value'>): string =>
  op === 'pay' && typeof value === 'number' ? `pay ${value}` : key || op

/** Shows a string value, such as an address. An amount would only repeat the request. */
const labelAnswer = ({ value }: { readonly value: Value }): MessageLabel =>
  typeof value === 'string' ? { text: value, routine: false } : { text: 'done', routine: true }

const duration = { kind: 'number', min: 1, max: 600_000, unit: 'ms' } as const

export const spec = defineSpec({
  messages: {
    call: message<CallFields>('call', formatRequest),
    answer: message<{ id: string; value: Value }>('call response', labelAnswer),
    /** The rejection of a call because the queue is full. Nothing was done. */
    refuse: message<{ id: string }>('rejection', () => 'queue full'),
    /** The migration of a customer's data to the server that takes the customer over. */
    move: message<{ customer: string }>('migration', ({ customer }) => customer),
    movedIn: message<{ customer: string }>('migration ack', () => ({ text: 'migrated', routine: true })),
  },
  timers: ['work', 'answer', 'move', 'forget', 'backoff', 'breaker'],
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
    remedy: {
      kind: 'choice',
      default: 'none',
      choices: ['none', 'backoff', 'budget', 'breaker'],
      choiceLabels: {
        none: 'none',
        backoff: 'backoff with jitter',
        budget: 'retry budget',
        breaker: 'circuit breaker',
      },
      isFixed: true,
      label: 'Remedy for retry storms',
      help: 'The first server applies it to its calls. “backoff with jitter” delays each retry by a random time, but allows as many retries. “retry budget” stops retries while many calls fail, like gRPC’s retryThrottling. “circuit breaker” rejects new client requests for a while after 5 failed calls in a row, even if the servers could handle them.',
    },
    backoffMs: {
      ...duration,
      default: 100,
      only: { remedy: ['backoff'] },
      label: 'Maximum backoff before the first retry',
      help: 'The maximum doubles with each retry. A longer backoff gives the servers more time to catch up, but users wait longer.',
    },
    breakerOpenMs: {
      ...duration,
      default: 1000,
      only: { remedy: ['breaker'] },
      label: 'Open period of the circuit breaker',
      help: 'After this time, the breaker lets one trial request through. With a longer period, it notices later that the servers are back.',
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
      isUsedBy: (disk: unknown) => isRecord(disk) && 'ledger' in disk,
    },
  },
  sentences: {
    silent: '{node} gets no response from {peer} within {waitedMs} ms, so it retries with {next}.',
    givenUp: '{node} gets no response from {peer} within {waitedMs} ms, so it cannot respond to its own caller.',
    lineFull: '{node} rejects a request because its queue is full ({count} waiting).',
    recalls: '{peer} does not respond, so {node} uses a cached response from {agoMs} ms ago.',
    passedOver: '{peer}’s queue is full, so {node} retries with {next}.',
    refusedToo: '{peer}’s queue is full, so {node} cannot serve the request either.',
    clientTurnedAway: '{node}’s request fails because {server} rejects it to shed load.',
    backsOff: '{node}’s call to {peer} has failed, so it schedules a retry after a random backoff of {delayMs} ms.',
    budgetSpent: '{node} has used up its retry budget, so it stops retrying until enough calls succeed.',
    breakerOpens: '{count} calls in a row have failed, so {node} opens its circuit breaker for {openMs} ms.',
    failsFast: '{node}’s circuit breaker rejects a request without calling a server.',
    breakerTries: '{node}’s circuit breaker is half-open and lets one trial request through.',
    breakerCloses: 'The trial call succeeds, so {node} closes its circuit breaker.',
    breakerReopens: 'The trial call fails, so {node} opens its circuit breaker again.',
    splits: '{node} now has {count} customers, so it starts migrating half of them to {other}.',
    hasMoved:
      '{other} has received all the data for {customer}, so {node} now forwards that customer’s requests there.',
    paid: '{node} charges {amount} to {account}.',
    paidBefore: '{node} recognizes the payment ID, so it confirms the payment without charging again.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>
export type Message = MessageOf<typeof spec>
export type On<Type> = EventOf<typeof spec, Type>

// The disk

/** A service's configuration, which a scenario gives as the node's `disk`. */
export interface Service {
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

export function diskSchema(serverId: v.GenericSchema<string>, { self }: Pick<NodeBootInfo, 'self'>) {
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
type InitialDisk = v.InferOutput<ReturnType<typeof diskSchema>>

function toService(disk: InitialDisk): Service {
  const { asks = [], workMs = 1, varies = false, rounds = 1, ledger = null, splitsTo = null, directory = null } = disk
  const service = { asks, workMs, varies, rounds, ledger, splitsTo, directory }
  // With a directory, the first round looks up the address and the second round calls it.
  return directory === null ? service : { ...service, asks: [[directory]], rounds: 2 }
}

/** Returns the default topology: the first server is a shop, the last a ledger, and the rest take payments. */
function getDefaultService(self: NodeId, members: readonly NodeId[]): Service {
  const others = members.slice(1)
  const ledger = others.length > 1 ? others.at(-1) : undefined
  const paymentServers = others.filter((id) => id !== ledger)
  if (self === members[0]) return toService({ asks: paymentServers.length > 0 ? [paymentServers] : [] })
  return toService({ ledger: self === ledger ? undefined : ledger })
}

export interface Payment {
  readonly id: string
  readonly account: string
  readonly amount: number
}

interface Disk {
  readonly spec: Service
  readonly payments: ChunkedList<Payment>
  /** The customers that have migrated to a second server, to which their requests are now forwarded. */
  readonly moved: readonly string[]
  /** The service's key-value store, written by `put` requests and read by `look` requests. */
  readonly store: Readonly<Record<string, Value>>
  /** The id of the request that wrote each value in `store`. Initial values have none. */
  readonly writeIds?: Readonly<Record<string, string>>
}

/** Returns the disk that a server has stored, or else creates one from the scenario's configuration. */
export function loadDisk({ self, members, disk }: NodeBootInfo<Config>): Disk {
  const initial = disk as Disk | InitialDisk | undefined
  if (initial && 'spec' in initial) return initial
  return {
    spec: initial ? toService(initial) : getDefaultService(self, members),
    payments: emptyChunkedList(),
    moved: [],
    store: initial?.keeps ?? {},
  }
}
