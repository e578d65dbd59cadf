import type { BootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what sites say

/** Updates, by their names: all that the sender is sharing. */
interface Share {
  readonly type: 'share'
  readonly names: readonly string[]
}

/** What are you sharing? */
interface Pull {
  readonly type: 'pull'
}

/** Which of them the recipient needed, and which it knew already: the paper's bit vector. */
interface Feedback {
  readonly type: 'feedback'
  readonly needed: readonly string[]
  readonly needless: readonly string[]
}

export type EpidemicMessage = Share | Pull | Feedback

// ---------------------------------------------------------------- what a site knows

/** An update that a site is infective with. */
export interface Rumour {
  readonly name: string
  /** It came in this cycle, and is shared from the next one on. */
  readonly isNew: boolean
  /** What the recipients of this cycle have said: `needed` if any of them did. Null: nothing. */
  readonly feedback: 'needed' | 'needless' | null
  /** Cycles that were of no use, since the last one that was. */
  readonly counter: number
}

interface Disk {
  /** The updates that it knows, in the order in which they came. */
  readonly known: readonly string[]
}

/** §1.4: of an update a site is susceptible (not `known`), infective (`hot`) or removed (`known`, and no longer `hot`). */
export interface Site {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly disk: Disk
  readonly hot: readonly Rumour[]
  /** Updates that it has sent to other sites since it started. */
  readonly sent: number
}

export const boot = ({ self, members, disk }: BootInfo<never>): Site => ({
  self,
  members,
  disk: (disk as Disk | undefined) ?? { known: [] },
  hot: [],
  sent: 0,
})

// ---------------------------------------------------------------- what can be set, and what is told

export const epidemic = protocolSpec({
  types: {} as { state: Site; messages: EpidemicMessage },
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

export type Config = ConfigOf<typeof epidemic>
export type Event = EventOf<typeof epidemic>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Site>
