import type { BootInfo, Micros } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** A rack runs services, each on one of the machines that it has for it. All times are on the rack's own clock. */

export interface Machine {
  readonly works: boolean
  /** Since when it has worked, or been broken. */
  readonly since: Micros
  /** When it breaks, or is rebuilt. Null: it is broken, and nobody has noticed. */
  readonly dueAt: Micros | null
  /** It lives as long whatever else happens: rebuilt sooner, it breaks sooner, but not differently. */
  readonly random: number
  readonly lives: number
}

export interface Service {
  readonly machines: readonly Machine[]
  /** The place of the machine that runs it, if that works. */
  readonly runsOn: number
  /** When a spare will have taken over; null: it is not being moved. */
  readonly movedAt: Micros | null
}

/** A time for which a service was down: none of its machines worked, or it was being moved. */
export interface Outage {
  /** The how-many-eth of this rack. */
  readonly nth: number
  /** Its place among the services. */
  readonly service: number
  readonly from: Micros
  /** Null: it lasts. */
  readonly until: Micros | null
}

export interface Disk {
  readonly services: readonly Service[]
  /** The latest, for whoever looks. */
  readonly outages: readonly Outage[]
}

export interface Rack {
  /** Null before the first start. */
  readonly disk: Disk | null
}

export const boot = ({ disk }: BootInfo<never>): Rack => ({ disk: (disk as Disk | undefined) ?? null })

export const servicesOf = ({ disk }: Rack): readonly Service[] => disk?.services ?? []

export const isUp = ({ machines, runsOn }: Service): boolean => machines[runsOn]?.works === true

export const outagesOf = ({ disk }: Rack): readonly Outage[] => disk?.outages ?? []

export const hasBroken = ({ machines }: Service): boolean => machines.some(({ works }) => !works)

// ---------------------------------------------------------------- what can be set, and what is told

export const fleet = protocolSpec({
  types: {} as { state: Rack; messages: never },
  timers: ['next'],
  settings: {
    services: {
      kind: 'number',
      default: 20,
      min: 1,
      max: 200,
      step: 1,
      label: 'Services in a rack',
    },
    machines: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 3,
      step: 1,
      label: 'Machines for each service: one at work, the others spare',
      costs: 'Each spare is bought, powered and cooled all year, and does nothing until it is needed.',
    },
    afrPct: {
      kind: 'number',
      default: 5,
      min: 0.1,
      max: 2000,
      unit: '% a year',
      label: 'Annual failure rate of a machine, drawn when it begins to work',
      costs: 'Lower: better machines, which cost more and still break.',
    },
    ttrHours: {
      kind: 'number',
      default: 24,
      min: 0.5,
      max: 1000,
      unit: 'h',
      label: 'Time to rebuild a broken machine',
      costs: 'Shorter: rebuilding is automated, and rehearsed.',
    },
    repairs: {
      kind: 'choice',
      default: 'even',
      choices: ['even', 'uneven'],
      label:
        'Machines are rebuilt (even) in exactly that time, (uneven) in that time on average: half of them far sooner, a few after days',
    },
    failoverSeconds: {
      kind: 'number',
      default: 30,
      min: 1,
      max: 3600,
      unit: 's',
      label: 'Time to move a service to its spare',
      costs: 'Shorter: a service that is only slow may be moved too.',
    },
  },
  safety: {
    'spares-are-watched': {
      title: 'A spare that breaks is rebuilt at once',
      why: 'A spare that nobody checks can turn out to be broken on the day it is needed.',
      source: 'Gray 1985, Why Do Computers Stop and What Can Be Done About It?',
    },
  },
  sentences: {
    goesDown:
      'After {days} days of work the machine of service {service} in {node} breaks. There is no other, so the service is down for as long as rebuilding takes: {hours} h.',
    moves:
      'After {days} days of work the machine of service {service} in {node} breaks. Its spare takes over in {seconds} s, and has {hours} h until the broken one is rebuilt.',
    hasMoved: 'The spare has taken over, so service {service} in {node} is up again.',
    losesAll:
      'The last machine of service {service} in {node} breaks while the others are broken, so the service is down until one is rebuilt.',
    isBack: 'A machine of service {service} in {node} is rebuilt after {days} days, so the service is up again.',
    spareBreaks:
      'A spare of service {service} in {node} breaks. Nobody who uses it notices, and it is rebuilt in {hours} h.',
    spareBreaksUnseen: 'A spare of service {service} in {node} breaks. Nobody looks at it, so nobody knows.',
    spareIsBack: 'A spare of service {service} in {node} is rebuilt after {days} days.',
  },
})

type Event = EventOf<typeof fleet>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Rack>
