import type { NodeBootInfo, Micros } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// A rack runs services, each with one active machine and optional spares. All times use the rack's clock.

export interface RackMachine {
  readonly works: boolean
  /** The time at which the machine last failed or started working. */
  readonly since: Micros
  /** The time of the next failure or the end of the repair. `null` if the machine has failed undetected. */
  readonly dueAt: Micros | null
  /** The seed from which this machine's times to failure are drawn, independently of all other events. */
  readonly random: number
  /** The incarnation number: how many times the machine has started. */
  readonly lives: number
}

export interface FailoverServiceState {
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
  readonly until: Micros | null
}

export interface RackDurableState {
  readonly services: readonly FailoverServiceState[]
  readonly outages: readonly ServiceOutage[]
}

export interface RackState {
  /** The rack's durable state, or `null` before its first start. */
  readonly disk: RackDurableState | null
}

export const initRackState = ({ disk }: NodeBootInfo<never>): RackState => ({
  disk: (disk as RackDurableState | undefined) ?? null,
})

export const getRackServices = ({ disk }: RackState): readonly FailoverServiceState[] => disk?.services ?? []

export const isRackServiceUp = ({ machines, runsOn }: FailoverServiceState): boolean => machines[runsOn]?.works === true

export const getRackOutages = ({ disk }: RackState): readonly ServiceOutage[] => disk?.outages ?? []

export const hasFailedMachine = ({ machines }: FailoverServiceState): boolean => machines.some(({ works }) => !works)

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
      label: 'Services per rack',
    },
    machines: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 3,
      step: 1,
      label: 'Machines per service',
      help: 'One machine is active and the others are spares. Each spare must be bought, powered and cooled, although it is idle until a failover.',
    },
    afrPct: {
      kind: 'number',
      default: 5,
      min: 0.1,
      max: 2000,
      unit: '% per year',
      label: 'Annual failure rate (AFR)',
      help: 'When a machine starts, its lifetime is drawn at random based on this rate. More reliable machines cost more, and even they fail eventually.',
    },
    ttrHours: {
      kind: 'number',
      default: 24,
      min: 0.5,
      max: 1000,
      unit: 'h',
      label: 'Time to repair (TTR)',
      help: 'Short repair times require an automated, well-rehearsed rebuild.',
    },
    repairs: {
      kind: 'choice',
      default: 'even',
      choices: ['even', 'uneven'],
      choiceLabels: { even: 'constant', uneven: 'skewed' },
      label: 'Repair time distribution',
      help: 'With “constant”, every repair takes exactly the configured time. With “skewed”, that time is the mean: half of the repairs are much faster, and a few take days.',
    },
    failoverSeconds: {
      kind: 'number',
      default: 30,
      min: 1,
      max: 3600,
      unit: 's',
      label: 'Failover time',
      help: 'A shorter failover time increases the risk of switching to the spare machine when the service is only slow.',
    },
  },
  safety: {
    'spares-are-watched': {
      title: 'Spares are monitored and rebuilt when they fail',
      why: 'A spare can fail unnoticed and be unavailable when it is needed.',
      source: 'Gray 1985, Why Do Computers Stop and What Can Be Done About It?',
    },
  },
  sentences: {
    goesDown:
      'The machine running service {service} in {node} fails after {days} days. There is no spare, so the service is down during the {hours} h rebuild.',
    moves:
      'The machine running service {service} in {node} fails after {days} days. A spare takes over in {seconds} s, and rebuilding the failed machine takes {hours} h.',
    hasMoved: 'The spare has taken over, so service {service} in {node} is up again.',
    losesAll:
      'The last working machine for service {service} in {node} fails, so the service is down until a machine is rebuilt.',
    isBack: 'A machine has been rebuilt after {days} days, so service {service} in {node} is up again.',
    spareBreaks:
      'A spare for service {service} in {node} fails. Users are not affected, and the rebuild takes {hours} h.',
    spareBreaksUnseen:
      'A spare server for service {service} in {node} fails. Spares are not monitored, so the failure goes undetected.',
    spareIsBack: 'A spare for service {service} in {node} has been rebuilt after {days} days.',
  },
})

type Event = ProtocolEventOf<typeof machineFailuresSpec>
export type MachineFailuresEventOf<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type RackHandlerResult = HandlerResult<RackState>
