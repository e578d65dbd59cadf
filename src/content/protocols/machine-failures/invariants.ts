import { emptyChunkedList, chunkedPush, chunkedSlice, type ChunkedList } from '../../../core/engine/chunked-list.ts'
import type { Invariant, Metric, Micros, NodeId, NodeState } from '../../../core/engine/protocol.ts'
import { HOUR, HOURS_A_YEAR, YEAR } from './calendar.ts'
import { isUp, servicesOf } from './definitions.ts'
import type { Rack, Service } from './definitions.ts'

/** What must be so for every service of a rack at every moment. */
const always = (
  id: string,
  title: string,
  isBroken: (service: Service) => boolean,
  why: (rack: string, service: number) => string,
): Invariant<null, Rack> => ({
  id,
  title,
  start: () => null,
  step(h, _event, before, after) {
    if (before.context === after.context) return { state: h }
    const s = servicesOf(after.context).findIndex(isBroken)
    const was = servicesOf(before.context)[s]
    return s < 0 || (was && isBroken(was))
      ? { state: h }
      : { state: h, violation: { why: why(after.id, s + 1), nodes: [after.id] } }
  },
})

const nothingUnnoticed = always(
  'every-breakdown-is-noticed',
  'Whatever is broken is being rebuilt',
  ({ machines }) => machines.some(({ works, dueAt }) => !works && dueAt === null),
  (rack, service) => `A machine of service ${service} in ${rack} was broken, and nobody rebuilt it.`,
)

const noIdleSpare = always(
  'no-idle-spare',
  'A service with a machine that works is up, or on its way to it',
  (service) => !isUp(service) && service.movedAt === null && service.machines.some(({ works }) => works),
  (rack, service) => `Service ${service} in ${rack} was down, although it had a machine that worked.`,
)

export const invariants = [nothingUnnoticed, noIdleSpare]

// ---------------------------------------------------------------- measures

/** The places of the services that are down, whatever the reason: a rack without power has none that is up. */
const placesDown = ({ up, context }: NodeState<Rack>): readonly number[] =>
  servicesOf(context).flatMap((service, place) => (up === 'up' && isUp(service) ? [] : [place]))

/** How many of a rack's services are in some state. */
type Count = (rack: NodeState<Rack>) => number

const all: Count = ({ context }) => servicesOf(context).length

const down: Count = (rack) => placesDown(rack).length

/** Down for the half minute that a spare needs. */
const moving: Count = ({ up, context }) =>
  up === 'up' ? servicesOf(context).filter(({ movedAt }) => movedAt !== null).length : 0

const waiting: Count = (rack) => down(rack) - moving(rack)

interface Sum {
  readonly now: Readonly<Record<NodeId, number>>
  /** Up to when it is summed up. */
  readonly at: Micros
  readonly total: number
}

const inAll = (now: Sum['now']): number => Object.values(now).reduce((sum, each) => sum + each, 0)

const sumAt = ({ now, at, total }: Sum, until: Micros): number => total + inAll(now) * (until - at)

/** The time for which something was so, of each for which it was: in services times µs. */
function stepped(h: Sum, count: Count, at: Micros, before: NodeState<Rack>, after: NodeState<Rack>): Sum {
  if (before.context === after.context && before.up === after.up) return h
  const many = count(after)
  if ((h.now[after.id] ?? 0) === many) return h
  return { now: { ...h.now, [after.id]: many }, at, total: sumAt(h, at) }
}

const NOTHING: Sum = { now: {}, at: 0, total: 0 }

interface Share {
  readonly part: Sum
  readonly whole: Sum
}

/** The share of all services' time for which `count` of them were so, times `times`. Null before there is any. */
const shareOf = (id: string, title: string, unit: string, count: Count, times: number): Metric<Share, Rack> => ({
  id,
  title,
  unit,
  start: () => ({ part: NOTHING, whole: NOTHING }),
  step(h, { at }, before, after) {
    const part = stepped(h.part, count, at, before, after)
    const whole = stepped(h.whole, all, at, before, after)
    return part === h.part && whole === h.whole ? h : { part, whole }
  },
  value({ part, whole }, at) {
    const time = sumAt(whole, at)
    return time === 0 ? null : (sumAt(part, at) / time) * times
  },
})

const sumOf = (id: string, title: string, unit: string, count: Count, each: Micros): Metric<Sum, Rack> => ({
  id,
  title,
  unit,
  start: () => NOTHING,
  step: (h, { at }, before, after) => stepped(h, count, at, before, after),
  value: (h, at) => sumAt(h, at) / each,
})

/** A time for which at least one service of a rack was down, whatever the reason: the rack may have had no power. */
interface Downtime {
  readonly rack: NodeId
  readonly from: Micros
  /** Null: it lasts. */
  readonly until: Micros | null
}

interface Downtimes {
  readonly sum: Sum
  /** How often a service went down. */
  readonly count: number
  readonly over: ChunkedList<Downtime>
  /** Since when the racks are down that still are. */
  readonly since: Readonly<Record<NodeId, Micros>>
}

/** The sum of all of them, and for whoever draws them, when there were any. */
export const downtimes: Metric<Downtimes, Rack> = {
  id: 'downHours',
  title: 'Hours down, of all services',
  unit: 'h',
  start: () => ({ sum: NOTHING, count: 0, over: emptyChunkedList(), since: {} }),
  step(h, { at }, before, after) {
    const sum = stepped(h.sum, down, at, before, after)
    if (sum === h.sum) return h
    const was = new Set(placesDown(before))
    const begun = placesDown(after).filter((place) => !was.has(place)).length
    const { [after.id]: from, ...others } = h.since
    const isDown = down(after) > 0
    return {
      sum,
      count: h.count + begun,
      over: isDown || from === undefined ? h.over : chunkedPush(h.over, { rack: after.id, from, until: at }),
      since: isDown ? { ...others, [after.id]: from ?? at } : others,
    }
  },
  value: ({ sum }, at) => sumAt(sum, at) / HOUR,
}

/** In the order in which they began. */
export const spansOf = ({ over, since }: Downtimes): readonly Downtime[] =>
  [
    ...chunkedSlice(over),
    ...Object.entries(since).map(([rack, from]): Downtime => ({ rack, from, until: null })),
  ].toSorted((a, b) => a.from - b.from)

const brokenIn = (rack: Rack): number =>
  servicesOf(rack).reduce((sum, { machines }) => sum + machines.filter(({ works }) => !works).length, 0)

/** Machines that broke: one timer is one machine, so no breakdown hides behind a rebuild. */
const failures: Metric<number, Rack> = {
  id: 'failures',
  title: 'Machines that broke',
  unit: 'machines',
  start: () => 0,
  step(h, { type }, before, after) {
    if (type !== 'nextTimeout' || before.context === after.context) return h
    return h + Math.max(0, brokenIn(after.context) - brokenIn(before.context))
  },
  value: (h) => h,
}

type Bought = Readonly<Record<NodeId, readonly [services: number, machines: number]>>

/** What is bought, fed and cooled: hours of machines for one service and year. */
const serverHours: Metric<Bought, Rack> = {
  id: 'serverHoursPerYear',
  title: 'Server hours bought in a year',
  unit: 'h',
  start: () => ({}),
  step(h, _event, _before, after) {
    if (h[after.id]) return h
    const services = servicesOf(after.context)
    const machines = services.reduce((sum, each) => sum + each.machines.length, 0)
    return services.length === 0 ? h : { ...h, [after.id]: [services.length, machines] }
  },
  value(h) {
    const racks = Object.values(h)
    const [services, machines] = [0, 1].map((i) => racks.reduce((sum, rack) => sum + (rack[i] ?? 0), 0))
    return services && machines ? (machines / services) * HOURS_A_YEAR : null
  },
}

const servicesDown: Metric<Sum, Rack> = {
  ...sumOf('servicesDown', 'Services that are down', 'services', down, 1),
  value: ({ now }) => inAll(now),
}

export const measures = [
  failures,
  servicesDown,
  downtimes,
  shareOf('downHoursPerYear', 'Hours down in a year', 'h', down, HOURS_A_YEAR),
  shareOf('failoverSecondsPerYear', 'Seconds of failover in a year', 's', moving, HOURS_A_YEAR * 3600),
  shareOf('waitingHoursPerYear', 'Hours of waiting for a repair in a year', 'h', waiting, HOURS_A_YEAR),
  shareOf('upPct', 'Time up, %', '%', (rack) => all(rack) - down(rack), 100),
  sumOf('serviceYears', 'Years that services have run', 'years', all, YEAR),
  serverHours,
]
