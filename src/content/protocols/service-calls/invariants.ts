import { chunkedAt } from '../../../core/engine/chunked-list.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type { Invariant, Metric, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { inLine } from './definitions.ts'
import type { Ended, Payment, Service } from './definitions.ts'

/** The payment that this step has written down. */
function paidIn(before: NodeState<Service>, after: NodeState<Service>): Payment | undefined {
  const { payments } = after.context.disk
  return payments.length > before.context.disk.payments.length ? chunkedAt(payments, payments.length - 1) : undefined
}

/** Where each payment was made first. */
type Made = Readonly<Record<string, NodeId>>

const paidOnce: Invariant<Made, Service> = {
  id: 'paid-once',
  title: 'A payment is made once',
  of: 'pay',
  start: () => ({}),
  step(h, _event, before, after) {
    const paid = paidIn(before, after)
    if (!paid) return { state: h }
    const first = h[paid.id]
    if (first === undefined) return { state: { ...h, [paid.id]: after.id } }
    const where = first === after.id ? `${first} twice` : `${first}, and by ${after.id}`
    return {
      state: h,
      violation: {
        why: `One payment of ${paid.amount} from ${paid.account} was taken by ${where}.`,
        nodes: first === after.id ? [first] : [first, after.id],
        ops: [paid.id],
      },
    }
  },
}

export const invariants = [paidOnce]

const paidTwice: Metric<{ readonly made: Made; readonly again: number }, Service> = {
  id: 'paidTwice',
  title: 'Payments made twice',
  unit: 'payments',
  start: () => ({ made: {}, again: 0 }),
  step(h, _event, before, after) {
    const paid = paidIn(before, after)
    if (!paid) return h
    return paid.id in h.made ? { ...h, again: h.again + 1 } : { ...h, made: { ...h.made, [paid.id]: after.id } }
  },
  value: ({ again }) => again,
}

// ---------------------------------------------------------------- requests from outside

interface Sums {
  readonly answered: number
  readonly refused: number
  readonly all: number
  readonly took: number
  readonly empty: number
}

const endedIn = (before: NodeState<Service>, after: NodeState<Service>): readonly Ended[] =>
  after.context.ended === before.context.ended ? [] : after.context.ended

const ofRequests = (
  id: string,
  title: string,
  unit: string,
  value: (sums: Sums) => number | null,
): Metric<Sums, Service> => ({
  id,
  title,
  unit,
  start: () => ({ answered: 0, refused: 0, all: 0, took: 0, empty: 0 }),
  step: (h, _event, before, after) =>
    endedIn(before, after).reduce(
      (sums, { how, took, isEmpty }) => ({
        answered: sums.answered + (how === 'answered' ? 1 : 0),
        refused: sums.refused + (how === 'refused' ? 1 : 0),
        all: sums.all + 1,
        took: sums.took + (how === 'answered' ? took : 0),
        empty: sums.empty + (isEmpty ? 1 : 0),
      }),
      h,
    ),
  value,
})

// ---------------------------------------------------------------- lines

interface Lines {
  /** Those who ask nobody, and have nothing to do. */
  readonly idle: readonly NodeId[]
  readonly came: number
  readonly besideIdle: number
}

const isIdle = ({ up, context }: NodeState<Service>): boolean =>
  up === 'up' && context.disk.part.asks.length === 0 && context.atWork === null

/** Requests that wait here for their turn. */
const waitingIn = ({ context }: NodeState<Service>): number => inLine(context).length

const COMING = ['request', 'call', 'op']

/** How many had to wait though a server was idle that could have done it. */
const besideIdlePct: Metric<Lines, Service> = {
  id: 'besideIdlePct',
  title: 'Requests that waited beside an idle server, %',
  unit: '%',
  start: (nodes) => ({ idle: nodes.filter(isIdle).map(({ id }) => id), came: 0, besideIdle: 0 }),
  step(h, { type }, before, after) {
    const was = h.idle.includes(after.id)
    const is = isIdle(after)
    const idle = was === is ? h.idle : is ? [...h.idle, after.id] : h.idle.filter((id) => id !== after.id)
    const came = after.context.disk.part.asks.length === 0 && COMING.includes(type) ? 1 : 0
    const lined = idle.length > 0 && waitingIn(after) > waitingIn(before) ? 1 : 0
    if (idle === h.idle && came + lined === 0) return h
    return { idle, came: h.came + came, besideIdle: h.besideIdle + lined }
  },
  value: ({ came, besideIdle }) => (came === 0 ? null : (100 * besideIdle) / came),
}

export const measures = [
  paidTwice,
  ofRequests('answeredAfterMs', 'Mean time to an answer', 'ms', ({ answered, took }) =>
    answered === 0 ? null : microsToMs(took / answered),
  ),
  ofRequests('refusedPct', 'Requests refused, %', '%', ({ all, refused }) =>
    all === 0 ? null : (100 * refused) / all,
  ),
  besideIdlePct,
  { ...ofRequests('foundEmpty', 'Looks that found nothing', 'looks', ({ empty }) => empty), of: 'look' },
]
