import type { NodeBootInfo } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'
import { replicaPlacementSchemes, type ReplicaPlacement } from './placement.ts'

/** One node models a whole storage cluster, because the paper's clusters have more machines than a run allows. */

export interface PowerOutage {
  readonly nth: number
  /** The number of machines that did not come back after the outage. */
  readonly dead: number
  /** A copyset whose machines all died, or `null` if no data was lost. */
  readonly lost: readonly number[] | null
}

export interface CopysetsDisk {
  readonly placement: ReplicaPlacement
  /** The most recent outages, for display. */
  readonly outages: readonly PowerOutage[]
  readonly losses: number
}

export interface CopysetsClusterState {
  /** `null` before the first start. */
  readonly disk: CopysetsDisk | null
}

export const initCopysetsCluster = ({ disk }: NodeBootInfo<never>): CopysetsClusterState => ({
  disk: (disk as CopysetsDisk | undefined) ?? null,
})

export const getLastPowerOutage = ({ disk }: CopysetsClusterState): PowerOutage | undefined => disk?.outages.at(-1)

/** Formats machine numbers for display, counting from 1: `3, 17 and 240`. */
export function formatMachineNumbers(machines: readonly number[]): string {
  const numbers = machines.map((machine) => machine + 1)
  return `${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)}`
}

export const copysetsSpec = defineProtocolSpec({
  types: {} as { state: CopysetsClusterState; messages: never },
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
      choices: replicaPlacementSchemes,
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

export type Config = ProtocolConfigOf<typeof copysetsSpec>
export type Event = ProtocolEventOf<typeof copysetsSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<CopysetsClusterState>
