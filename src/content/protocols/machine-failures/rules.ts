import type { EngineEffect, Micros } from '../../../core/engine/protocol.ts'
import { drawExponential, pickRandom, drawUniform } from '../../../core/engine/random.ts'
import { inDays, ofHours, ofSeconds, YEAR } from './calendar.ts'
import { fleet, hasBroken, isUp, outagesOf, servicesOf } from './definitions.ts'
import type { Decision, Disk, Machine, On, Outage, Rack, Service } from './definitions.ts'

const { note, send, startTimerUntil } = fleet

/**
 * Machines break at a constant rate (so their lives are exponential), are rebuilt in a fixed time and are then as good as new. One
 * timer a rack waits for whatever is due next.
 */

type Start = On<'start'>
type Next = On<'nextTimeout'>

export function begin(rack: Rack, event: On<'start'>): Decision {
  const { mono, config } = event
  const random = event.random()
  const bought = (): readonly Service[] =>
    Array.from({ length: config.services }, (_, s) => ({
      machines: Array.from({ length: config.machines }, (_each, m) =>
        fresh({ random: drawUniform(random, `${s}/${m}`), lives: 0 }, event),
      ),
      runsOn: 0,
      movedAt: null,
    }))
  return settled({ services: rack.disk?.services ?? bought(), outages: outagesOf(rack) }, mono, [])
}

/** A new or rebuilt machine: as likely to break on any day as on any other. */
function fresh({ random, lives }: Pick<Machine, 'random' | 'lives'>, { mono, config }: Start | Next): Machine {
  const life = (drawExponential(random, `life/${lives}`) * YEAR * 100) / config.afrPct
  return { works: true, since: mono, dueAt: mono + Math.round(life), random, lives: lives + 1 }
}

// ---------------------------------------------------------------- what is due

/** The earliest thing that is due happens, even if a learner has made the timer fire before its time. */
export function goOn(rack: Rack, event: Next): Decision {
  const services = servicesOf(rack)
  const earliest = nextOf(services)
  if (!earliest) return {}
  const { s, service, m } = earliest
  const { service: changed, told } = m === null ? move(service, s) : turn(service, s, m, event)
  const disk: Disk = {
    services: services.with(s, changed),
    outages: noted(outagesOf(rack), s, isUp(service), isUp(changed), event.mono),
  }
  return settled(disk, event.mono, told ? [told] : [])
}

interface Earliest {
  readonly at: Micros
  readonly s: number
  readonly service: Service
  /** The machine that breaks or is rebuilt; null: the service has moved. */
  readonly m: number | null
}

function nextOf(services: readonly Service[]): Earliest | undefined {
  let earliest: Earliest | undefined
  for (const [s, service] of services.entries()) {
    const { movedAt, machines } = service
    if (movedAt !== null && movedAt < (earliest?.at ?? Infinity)) earliest = { at: movedAt, s, service, m: null }
    for (const [m, { dueAt }] of machines.entries()) {
      if (dueAt !== null && dueAt < (earliest?.at ?? Infinity)) earliest = { at: dueAt, s, service, m }
    }
  }
  return earliest
}

const settled = (disk: Disk, now: Micros, told: readonly EngineEffect[]): Decision => ({
  patch: { disk },
  effects: [startTimerUntil('next', nextOf(disk.services)?.at ?? now, now), ...told],
})

// ---------------------------------------------------------------- one service

/** What happens to one service, and what is told of it. */
interface Turn {
  readonly service: Service
  readonly told?: EngineEffect
}

interface Place {
  readonly service: Service
  readonly s: number
  readonly machine: Machine
  readonly m: number
}

function turn(service: Service, s: number, m: number, event: Next): Turn {
  const machine = service.machines[m]
  if (!machine) return { service }
  const place = { service, s, machine, m }
  return machine.works ? breakDown(place, event) : rebuild(place, event)
}

function breakDown({ service, s, machine, m }: Place, { mono, config }: Next): Turn {
  const isAtWork = m === service.runsOn
  const hours = config.ttrHours * (config.repairs === 'even' ? 1 : unevenly(machine))
  const rebuiltAt = mono + ofHours(hours)
  const isSeen = isAtWork || config.rules['spares-are-watched']
  const machines = service.machines.with(m, {
    ...machine,
    works: false,
    since: mono,
    dueAt: isSeen ? rebuiltAt : null,
  })
  const named = { service: s + 1, days: inDays(mono - machine.since), hours: Math.round(10 * hours) / 10 }
  if (!isAtWork && !machines.some(({ works }) => works)) {
    return { service: { ...service, machines, movedAt: null }, told: note('losesAll', named, 'surprising') }
  }
  if (!isAtWork) {
    return {
      service: { ...service, machines },
      told: note(isSeen ? 'spareBreaks' : 'spareBreaksUnseen', named, isSeen ? 'routine' : 'significant'),
    }
  }
  if (machines.length === 1) {
    return { service: { ...service, machines }, told: note('goesDown', named, 'surprising') }
  }
  if (machines.some(({ works }) => works)) {
    const movedAt = mono + ofSeconds(config.failoverSeconds)
    const told = note('moves', { ...named, seconds: config.failoverSeconds })
    return { service: { ...service, machines, movedAt }, told }
  }
  // Now it is needed, its breakdown is noticed at last.
  const seen = machines.map((each) => (each.dueAt === null ? { ...each, dueAt: rebuiltAt } : each))
  return { service: { ...service, machines: seen }, told: note('losesAll', named, 'surprising') }
}

/**
 * How long repairs take, in minutes, by the share that takes less: half of them five minutes, the longest a week (Gill et al. 2011, of
 * links). What lies between is ours.
 */
const REPAIRS = [
  [0, 0],
  [0.5, 5],
  [0.84, 60],
  [0.95, 300],
  [0.99, 720],
  [0.999, 10_080],
  [1, 10_080],
] as const

const steps = REPAIRS.slice(1).map((to, i) => ({ from: REPAIRS[i] ?? REPAIRS[0], to }))
const meanMinutes = steps.reduce((sum, { from, to }) => sum + ((from[1] + to[1]) / 2) * (to[0] - from[0]), 0)

/** So many times the mean. */
function unevenly({ random, lives }: Machine): number {
  const share = drawUniform(random, `repair/${lives}`)
  const { from, to } = steps.find((step) => share <= step.to[0]) ?? { from: REPAIRS[0], to: REPAIRS[0] }
  const minutes = from[1] + ((share - from[0]) / (to[0] - from[0])) * (to[1] - from[1])
  return minutes / meanMinutes
}

function rebuild({ service, s, machine, m }: Place, event: Next): Turn {
  const machines = service.machines.with(m, fresh(machine, event))
  const days = inDays(event.mono - machine.since)
  if (isUp(service)) {
    return {
      service: { ...service, machines },
      told: note('spareIsBack', { service: s + 1, days }, 'routine'),
    }
  }
  return {
    service: { machines, runsOn: m, movedAt: null },
    told: note('isBack', { service: s + 1, days }),
  }
}

const move = (service: Service, s: number): Turn => ({
  service: {
    ...service,
    runsOn: service.machines.findIndex(({ works }) => works),
    movedAt: null,
  },
  told: note('hasMoved', { service: s + 1 }, 'routine'),
})

// ---------------------------------------------------------------- what is seen from outside

/** So many are kept. */
const OUTAGES = 12

function noted(
  outages: readonly Outage[],
  service: number,
  wasUp: boolean,
  isNowUp: boolean,
  now: Micros,
): readonly Outage[] {
  if (wasUp === isNowUp) return outages
  if (wasUp) {
    const nth = (outages.at(-1)?.nth ?? 0) + 1
    return [...outages, { nth, service, from: now, until: null }].slice(-OUTAGES)
  }
  return outages.map((each) => (each.service === service && each.until === null ? { ...each, until: now } : each))
}

export const hasServiceDown = (rack: Rack): boolean => !servicesOf(rack).every(isUp)

export const hasMachineDown = (rack: Rack): boolean => servicesOf(rack).some(hasBroken)

/** Somebody uses one of the services. What is down says nothing. */
export function serve(rack: Rack, { from, random, message: { id } }: On<'request'>): Decision {
  const services = servicesOf(rack)
  if (services.length === 0 || !isUp(pickRandom(random(), 'service', services))) return {}
  return { effects: [send(from, { type: 'response', id, outcome: 'ok' })] }
}
