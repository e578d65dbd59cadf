import { msToMicros } from '../engine/protocol.ts'
import type {
  EngineEffect,
  EventContext,
  Knob,
  Message,
  MessageEventOf,
  Micros,
  NodeId,
  NoteTier,
  OpEvent,
  Outcome,
  StartEvent,
  Value,
} from '../engine/protocol.ts'
import type { ClientMessage, RequestMessage } from './client-messages.ts'

/** The terms of one protocol: what its servers remember and say, and the names of all that its rules refer to. */
interface Terms {
  /** Types alone: write `{} as { state: …; messages: … }`. */
  readonly types: { readonly state: object; readonly messages: Message }
  readonly timers: readonly string[]
  /** Constrained loosely: `define` checks each by itself, so that a mistake is reported where it stands. */
  readonly settings: Readonly<Record<string, { readonly kind: Knob['kind'] }>>
  /** Rules that can be switched off, with what goes wrong without each, and the paper's section. */
  readonly safety: Readonly<Record<string, SafetyRule>>
  /** A sentence for each note, cause first, with named placeholders; `{node}` is whoever tells it. */
  readonly sentences: Readonly<Record<string, string>>
}

interface SafetyRule {
  readonly title: string
  readonly why: string
  readonly source: string
}

/** What a rule answers: the changed part of the state, and what to do, in order. */
export interface Decision<State> {
  readonly patch?: Partial<State>
  readonly effects?: readonly EngineEffect[]
}

type Placeholder<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholder<Rest> : never
type ValuesOf<Text> = { readonly [Name in Exclude<Placeholder<Text>, 'node'>]: string | number }
type Telling<Text> = [Exclude<Placeholder<Text>, 'node'>] extends [never]
  ? [values?: Readonly<Record<string, never>>, tier?: NoteTier]
  : [values: ValuesOf<Text>, tier?: NoteTier]

/** What the rules of one protocol ask of the engine, in its own terms. */
export interface ProtocolSpec<T extends Terms = Terms> {
  readonly terms: T
  /** `bytes` count against a link's bandwidth. */
  send(this: void, to: NodeId, message: T['types']['messages'] | ClientMessage, bytes?: number): EngineEffect
  /** A timer of `ms`, or one drawn from `[ms, mostMs]`. Restarting a running one replaces it. */
  startTimer(this: void, name: T['timers'][number], ms: number, mostMs?: number): EngineEffect
  /** A timer that ends at this time of the node's own clock, or at once. */
  startTimerUntil(this: void, name: T['timers'][number], until: Micros, mono: Micros): EngineEffect
  stopTimer(this: void, name: T['timers'][number]): EngineEffect
  /** Clients only: ends the operation. */
  reply(this: void, id: string, outcome: Outcome, value?: Value): EngineEffect
  /** Tells one of the sentences. Significant if `tier` is left out. */
  note<Name extends keyof T['sentences'] & string>(
    this: void,
    name: Name,
    ...telling: Telling<T['sentences'][Name]>
  ): EngineEffect
}

export function protocolSpec<const T extends Terms>(terms: T): ProtocolSpec<T> {
  return {
    terms,
    send: (to, message, bytes) => ({
      type: 'send',
      params: bytes === undefined ? { to, message } : { to, message, bytes },
    }),
    startTimer: (name, ms, mostMs = ms) => ({
      type: 'startTimer',
      params: { name, range: [msToMicros(ms), msToMicros(mostMs)] },
    }),
    startTimerUntil(name, until, mono) {
      const us = Math.max(0, until - mono)
      return { type: 'startTimer', params: { name, range: [us, us] } }
    },
    stopTimer: (name) => ({ type: 'stopTimer', params: { name } }),
    reply: (id, outcome, value) => ({
      type: 'reply',
      params: { id, outcome, ...(value !== undefined && { value }) },
    }),
    // Not by its rest, which takes time: rules tell much.
    note: (name: string, values: Readonly<Record<string, string | number>> = {}, tier: NoteTier = 'significant') => ({
      type: 'note',
      params: { note: name, values, tier },
    }),
  }
}

// ------------------------------------------------------------- what follows from the terms

type ValueOf<S> = S extends { readonly kind: 'number' }
  ? number
  : S extends { readonly kind: 'range' }
    ? readonly [min: number, max: number]
    : S extends { readonly kind: 'flag' }
      ? boolean
      : S extends { readonly choices: readonly (infer Choice)[] }
        ? Choice
        : never

/** The present settings, and each safety rule: on or switched off. */
export type ConfigOf<V extends ProtocolSpec> = {
  readonly [Name in keyof V['terms']['settings']]: ValueOf<V['terms']['settings'][Name]>
} & { readonly rules: { readonly [Id in keyof V['terms']['safety']]: boolean } }

type Heard<M extends Message> = 'request' extends M['type'] ? M : M | RequestMessage
type TimeoutOf<Timer extends string, C> = Timer extends string
  ? EventContext<C> & { readonly type: `${Timer}Timeout` }
  : never

/** Everything that a node of this protocol may have to handle. `op` is a client's wish, or an operator's act on a server. */
export type EventOf<V extends ProtocolSpec> =
  | StartEvent<ConfigOf<V>>
  | OpEvent<ConfigOf<V>>
  | MessageEventOf<Heard<V['terms']['types']['messages']>, ConfigOf<V>>
  | TimeoutOf<V['terms']['timers'][number], ConfigOf<V>>

export type StateOf<V extends ProtocolSpec> = V['terms']['types']['state']
