import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { ResponseMessage } from '../../../core/protocol-kit/client-messages.ts'
import { protocolSpec } from '../../../core/protocol-kit/protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from '../../../core/protocol-kit/protocol-spec.ts'

// ---------------------------------------------------------------- what peers say

/** Which peer is the first at or after `point`? */
export interface Search {
  readonly point: number
  /** Who has been asked, one after the other. */
  readonly way: readonly NodeId[]
  readonly asker: NodeId
  /** A client's request; or which of its fingers a peer looks up. */
  readonly of: string | number
}

interface Find {
  readonly type: 'find'
  readonly nth: number
  readonly search: Search
  /** Whoever sends it knows that the search ends here. */
  readonly isLast: boolean
}

/** It has arrived, and is seen to. */
interface Got {
  readonly type: 'got'
  readonly nth: number
}

interface Found {
  readonly type: 'found'
  readonly finger: number
}

/** §5.1, stabilise and notify: whom do you take for your predecessor? It might be me. */
interface Check {
  readonly type: 'check'
  readonly nth: number
}

interface About {
  readonly type: 'about'
  readonly nth: number
  readonly predecessor: NodeId | null
  /** So long ago it was heard. */
  readonly heardUs: Micros
  readonly successors: readonly NodeId[]
}

/** For a client: who has the key, or where the search got stuck. */
export interface Answer extends ResponseMessage {
  readonly way: readonly NodeId[]
}

export type ChordMessage = Answer | Find | Got | Found | Check | About

// ---------------------------------------------------------------- what a peer knows

/** Something that another peer has to answer. */
export interface Asked {
  readonly nth: number
  readonly to: NodeId
  readonly until: Micros
  /** Null: it was only asked how it is. */
  readonly search: Search | null
}

interface Predecessor {
  readonly id: NodeId
  readonly heardAt: Micros
}

interface Silent {
  readonly id: NodeId
  readonly since: Micros
}

export interface Peer {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  /** By which it knows whom it knows. */
  readonly rules: Readonly<Record<'fingers' | 'several-successors', boolean>>
  /** Those that follow it on the circle, the next one first. */
  readonly successors: readonly NodeId[]
  readonly predecessor: Predecessor | null
  /** §4.3: the first peer that is at least 1, 2, 4, … points further on. */
  readonly fingers: readonly NodeId[]
  readonly nextFinger: number
  readonly asked: readonly Asked[]
  readonly nth: number
  /** Who has not answered, and has not been heard since. */
  readonly silent: readonly Silent[]
  /** The last search that ended here. */
  readonly found: Search | null
}

// ---------------------------------------------------------------- what can be set, and what is told

const paper = 'Stoica, Morris, Karger, Kaashoek & Balakrishnan 2001, Chord'
const every = { kind: 'number', min: 10, max: 3_600_000, unit: 'ms' } as const

export const chord = protocolSpec({
  types: {} as { state: Peer; messages: ChordMessage },
  timers: ['stabilise', 'fingers', 'answer'],
  settings: {
    successors: {
      kind: 'number',
      default: 3,
      min: 2,
      max: 16,
      step: 1,
      label: 'Successors that a peer knows',
      costs: 'Fewer: fewer neighbours that die together break the circle. More: more to keep up to date.',
    },
    stabiliseMs: {
      ...every,
      default: 500,
      label: 'A peer checks its successor every',
      costs: 'Shorter: more messages. Longer: a peer that comes or goes is noticed later.',
    },
    fingersMs: {
      ...every,
      default: 500,
      label: 'A peer refreshes one of its fingers every',
      costs: 'Shorter: more messages. Longer: after a change, searches take more steps.',
    },
    answerMs: {
      ...every,
      default: 200,
      label: 'A peer is passed over if it has not answered within',
      costs: 'Shorter: slow peers are taken for dead. Longer: a search waits longer for dead ones.',
    },
  },
  safety: {
    fingers: {
      title: 'A peer also knows some that are far away: half the circle on, a quarter, an eighth …',
      why: 'A search goes from neighbour to neighbour, half the way round on average.',
      source: `${paper}, §4.3`,
    },
    'several-successors': {
      title: 'A peer knows several of its successors',
      why: 'When its only successor dies, a peer cannot tell who comes next.',
      source: `${paper}, §5.2`,
    },
  },
  sentences: {
    begins: '{client} asks {node} who has {key}. That is point {point} on the circle.',
    has: 'Point {point} is in the part of {node}, so the search ends here, after {steps} steps.',
    passesOver: '{peer} has not answered {node} within {waitedMs} ms, so {node} passes it over.',
    isStuck: 'None of the successors of {node} answers, so the search for point {point} ends without a result.',
    turnsTo: '{node} now takes {peer} for its successor.',
  },
})

export const stepsOf = ({ way }: Search): number => way.length - 1

export type Config = ConfigOf<typeof chord>
export type Event = EventOf<typeof chord>
export type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
export type Decision = DecisionOf<Peer>
