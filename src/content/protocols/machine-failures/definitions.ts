import type { NodeBootInfo, Micros } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { Decision as DecisionOf, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

/** A rack runs services, each with one active machine and optional spares. All times use the rack's clock. */

export interface RackMachine {
  readonly works: boolean
  /** The time at which `works` last changed. */
  readonly since: Micros
  /** The time of the next failure or the end of the repair. `null` if the machine has failed undetected. */
  readonly dueAt: Micros | null
  /** The seed of the machine's lifetimes, so that they do not depend on repair times or other events. */
  readonly random: number
  readonly lives: number
}

export interface RackService {
  readonly machines: readonly RackMachine[]
  /** The index of the active machine. The service is up if that machine works. */
  readonly runsOn: number
  /** The time at which the failover to a spare completes, or `null` if no failover is in progress. */
  readonly movedAt: Micros | null
}

/** A period in which a service was down, because all its machines had failed or a failover was in progress. */
export interface ServiceOutage {
  /** The sequence number of the outage within its rack. */
  readonly nth: number
  readonly service: number
  readonly from: Micros
  /** `null` while the outage is ongoing. */
  readonly until: Micros | null
}

export interface RackDurableState {
  readonly services: readonly RackService[]
  /** The most recent outages, for display. */
  readonly outages: readonly ServiceOutage[]
}

export interface RackState {
  /** `null` before the first start. */
  readonly disk: RackDurableState | null
}

export const initRackState = ({ disk }: NodeBootInfo<never>): RackState => ({
  disk: (disk as RackDurableState | undefined) ?? null,
})

export const getRackServices = ({ disk }: RackState): readonly RackService[] => disk?.services ?? []

export const isServiceUp = ({ machines, runsOn }: RackService): boolean => machines[runsOn]?.works === true

export const getRackOutages = ({ disk }: RackState): readonly ServiceOutage[] => disk?.outages ?? []

export const hasFailedMachine = ({ machines }: RackService): boolean => machines.some(({ works }) => !works)

export const machineFailuresSpec = defineProtocolSpec({
  types: {} as { state: RackState; messages: never },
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

type Event = ProtocolEventOf<typeof machineFailuresSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<RackState>
