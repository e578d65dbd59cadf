import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineProtocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type {
  ProtocolConfigOf,
  Decision as DecisionOf,
  ProtocolEventOf,
} from '../../../core/protocol-kit/protocol-spec.ts'

/** The names of all updates that the sender is spreading. */
interface Share {
  readonly type: 'share'
  readonly names: readonly string[]
}

/** A request for the updates that the recipient is spreading. */
interface Pull {
  readonly type: 'pull'
}

/** The paper's bit vector: the updates that were new to the recipient (`needed`) and those it had (`needless`). */
interface Feedback {
  readonly type: 'feedback'
  readonly needed: readonly string[]
  readonly needless: readonly string[]
}

export type EpidemicMessage = Share | Pull | Feedback

/** An update that a site is still spreading: in the paper's terms, the site is infective for it. */
export interface HotRumour {
  readonly name: string
  /** Whether the update arrived in this cycle. Sharing starts in the next one. */
  readonly isNew: boolean
  /** The feedback in this cycle: `needed` if any recipient needed the update, `null` if none has responded. */
  readonly feedback: 'needed' | 'needless' | null
  /** The number of consecutive cycles in which no recipient needed the update. */
  readonly counter: number
}

interface Disk {
  /** The names of the known updates, in order of arrival. */
  readonly known: readonly string[]
}

/** The state of a site (§1.4). It is infective for the `hot` updates and removed for the other `known` ones. */
export interface EpidemicSiteState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  readonly hot: readonly HotRumour[]
  /** The number of updates sent to other sites since boot. */
  readonly sentCount: number
}

export const initEpidemicSite = ({ self, members, disk }: NodeBootInfo<never>): EpidemicSiteState => ({
  self,
  members,
  disk: (disk as Disk | undefined) ?? { known: [] },
  hot: [],
  sentCount: 0,
})

export const epidemicSpec = defineProtocolSpec({
  types: {} as { state: EpidemicSiteState; messages: EpidemicMessage },
  timers: ['cycle'],
  settings: {
    cycleMs: {
      kind: 'number',
      default: 200,
      min: 10,
      max: 60_000,
      unit: 'ms',
      label: 'A site calls another one, drawn at random, every',
      costs: 'Shorter than a round trip: feedback comes a cycle late.',
    },
    exchange: {
      kind: 'choice',
      default: 'push',
      choices: ['push', 'pull'],
      label: 'Whoever calls (push) tells its rumours, (pull) asks for those of the other',
      costs:
        'push: the last sites are found only by chance. pull: all sites call in every cycle, with or without news. A site that is silent begins to pull when it next hears a rumour, or restarts.',
    },
    losesInterest: {
      kind: 'choice',
      default: 'counter',
      choices: ['counter', 'coin', 'never'],
      label:
        'A site stops sharing a rumour (counter) after k cycles of no use in a row, (coin) with a chance of 1 in k after each, (never) not at all',
      costs: 'counter, coin: some sites may never hear it. never: the messages never end.',
    },
    k: {
      kind: 'number',
      default: 2,
      min: 1,
      max: 20,
      step: 1,
      label: 'Patience of a site with a rumour, k',
      costs: 'More: more messages. Fewer: more sites never hear it.',
    },
    feedback: {
      kind: 'flag',
      default: true,
      label: 'Whoever is told a rumour says whether it was news',
      costs: 'On: an answer to every message. Off: a site is blind, and takes every cycle for one of no use.',
    },
  },
  safety: {},
  sentences: {
    planted: '{node} is told of {name} from outside, and shares it from the next cycle on.',
    hears: '{from} tells {node} of {name}. That is news, so {node} shares it from the next cycle on.',
    countedOut: 'The counter of {node} for {name} has reached {counter}, so it stops sharing it.',
    tossedOut: '{node} tosses a coin for {name} and loses interest, so it stops sharing it.',
  },
})

export type Config = ProtocolConfigOf<typeof epidemicSpec>
export type Event = ProtocolEventOf<typeof epidemicSpec>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<EpidemicSiteState>
