import type { NodeBootInfo } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from '../../../core/protocol-kit/protocol-spec.ts'
import { replicaPlacementSchemes, type ChunkReplicaPlacement } from './placement.ts'

// One node models a whole storage cluster, because the paper's clusters have more machines than a run allows.

export interface PowerOutage {
  readonly nth: number
  /** The number of machines that did not come back after the outage. */
  readonly dead: number
  /** The machines that failed, if there are few enough to list. */
  readonly failed?: readonly number[]
  /** The failed machines that held all replicas of some chunk, or `null` if no data was lost. */
  readonly lost: readonly number[] | null
}

interface CopysetsDisk {
  readonly placement: ChunkReplicaPlacement
  /** The most recent outages, for display. */
  readonly outages: readonly PowerOutage[]
  readonly losses: number
}

export interface CopysetsState {
  /** The cluster's durable state, or `null` before its first start. */
  readonly disk: CopysetsDisk | null
}

export const initCopysetsCluster = ({ disk }: NodeBootInfo<never>): CopysetsState => ({
  disk: (disk as CopysetsDisk | undefined) ?? null,
})

export const getLastPowerOutage = ({ disk }: CopysetsState): PowerOutage | undefined => disk?.outages.at(-1)

/** Formats machine numbers for display, counting from 1: `3, 17 and 240`. */
export function formatCopysetMachineList(machines: readonly number[]): string {
  const numbers = machines.map((machine) => machine + 1)
  return `${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)}`
}

export const copysetsSpec = defineProtocolSpec({
  types: {} as { state: CopysetsState; messages: never },
  timers: [],
  settings: {
    machines: { kind: 'number', default: 1000, min: 5, max: 10_000, step: 1, label: 'Machines per cluster' },
    replicas: {
      kind: 'number',
      default: 3,
      min: 2,
      max: 5,
      step: 1,
      label: 'Replicas per chunk',
      help: 'Each replica is a full copy that must be written and stored.',
    },
    scheme: {
      kind: 'choice',
      default: 'window',
      choices: replicaPlacementSchemes,
      choiceLabels: { anywhere: 'random', window: 'random in window' },
      label: 'Replica placement',
      help: 'Random: on any machines. Random in window: on one machine and some of the machines that follow it. Copysets: on one of a few fixed sets of machines. With fewer copysets, data loss is rarer, but each incident loses more data.',
    },
    scatterWidth: {
      kind: 'number',
      default: 10,
      min: 1,
      max: 250,
      step: 1,
      label: 'Scatter width',
      help: 'The number of machines that hold replicas of one machine’s data. Higher: more copysets, so more combinations of failures lose data. Lower: fewer machines help to rebuild a failed machine.',
    },
    failPct: {
      kind: 'number',
      default: 1,
      min: 0,
      max: 50,
      unit: '%',
      label: 'Machines lost per power outage',
    },
  },
  safety: {},
  sentences: {
    survives:
      'Power returns to {node}, but {dead} of its {machines} machines fail to restart. Every chunk still has at least one replica.',
    loses:
      'Power returns to {node}, but {dead} of its {machines} machines fail to restart. Some chunks are lost because all their replicas were on the failed machines {set}.',
  },
})

export type CopysetsConfig = ProtocolConfigOf<typeof copysetsSpec>
export type CopysetsInputEvent = ProtocolEventOf<typeof copysetsSpec>
export type CopysetsEventOf<Type extends CopysetsInputEvent['type']> = Extract<
  CopysetsInputEvent,
  { readonly type: Type }
>
export type CopysetsHandlerResult = HandlerResult<CopysetsState>
