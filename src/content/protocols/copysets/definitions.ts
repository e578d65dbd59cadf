import type { BootInfo } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { schemes, type Placement } from './placement.ts'

/** One node stands for a whole storage cluster: the paper's have thousands of machines, more than a run has nodes. */

export interface Outage {
  readonly nth: number
  /** Machines that did not come back. */
  readonly dead: number
  /** A copyset among them; null: there was none, and nothing is lost. */
  readonly lost: readonly number[] | null
}

export interface Disk {
  readonly placement: Placement
  /** The latest, for whoever looks. */
  readonly outages: readonly Outage[]
  /** How many of all outages have lost data. */
  readonly losses: number
}

export interface Cluster {
  /** Null before the first start. */
  readonly disk: Disk | null
}

export const boot = ({ disk }: BootInfo<never>): Cluster => ({ disk: (disk as Disk | undefined) ?? null })

export const lastOutageOf = ({ disk }: Cluster): Outage | undefined => disk?.outages.at(-1)

/** As people count them: `3, 17 and 240`. */
export function named(machines: readonly number[]): string {
  const numbers = machines.map((machine) => machine + 1)
  return `${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)}`
}

// ---------------------------------------------------------------- what can be set, and what is told

export const copysets = protocolSpec({
  types: {} as { state: Cluster; messages: never },
  timers: [],
  settings: {
    machines: { kind: 'number', default: 1000, min: 5, max: 10_000, step: 1, label: 'Machines in a cluster' },
    replicas: {
      kind: 'number',
      default: 3,
      min: 2,
      max: 5,
      step: 1,
      label: 'Copies of each chunk',
      costs: 'Each is stored, and written, in full.',
    },
    scheme: {
      kind: 'choice',
      default: 'window',
      choices: schemes,
      label:
        'The copies of a chunk lie (anywhere) on any machines, (window) on one machine and some of those that follow it, (copysets) on one of a few fixed sets',
      costs: 'The fewer sets there are, the rarer is a loss, and the more is lost at once.',
    },
    scatterWidth: {
      kind: 'number',
      default: 10,
      min: 1,
      max: 250,
      step: 1,
      label: 'Scatter width: machines that have copies of what one machine has',
      costs: 'More: more sets whose death loses data. Fewer: fewer machines help to rebuild a dead one.',
    },
    failPct: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 50,
      unit: '%',
      label: 'Machines that do not come back after a power outage',
    },
  },
  safety: {},
  sentences: {
    survives:
      'The power is back in {node}, and {dead} of its {machines} machines are not. Every chunk has a copy on another one.',
    loses:
      'The power is back in {node}, and {dead} of its {machines} machines are not. Among them are {set}, which had all copies of some chunks: these are lost.',
  },
})

export type Config = ConfigOf<typeof copysets>
export type Event = EventOf<typeof copysets>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Cluster>
