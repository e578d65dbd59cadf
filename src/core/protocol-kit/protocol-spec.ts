import { msToMicros } from '../engine/protocol.ts'
import type {
  EngineEffect,
  NodeEventBase,
  Message,
  MessageEventOf,
  Micros,
  NodeId,
  NoteSignificance,
  OpRequestEvent,
  OpOutcome,
  NodeStartEvent,
  ByzantineStrategyEvent,
  Value,
} from '../engine/protocol.ts'
import type { ProtocolKnob, SwitchableSafetyRule } from '../engine/protocol-settings.ts'
import type { ClientServerMessage, ClientRequestMessage } from './client-messages.ts'
import { getOtherMembers, type ClusterMember } from './quorum.ts'

/** The declarations of one protocol: state and message types, timers, settings, safety rules and notes. */
interface Definitions {
  /** Used only for type inference. Write `{} as { state: …; messages: … }`. */
  readonly types: { readonly state: object; readonly messages: Message }
  readonly timers: readonly string[]
  /** The protocol's settings by name. `defineProtocol` checks their full types, for clearer type errors. */
  readonly settings: Readonly<Record<string, { readonly kind: ProtocolKnob['kind'] }>>
  /** Safety rules that can be switched off, each with its rationale and its section in the paper. */
  readonly safety: Readonly<Record<string, Omit<SwitchableSafetyRule, 'id'>>>
  /** The text template of each note, which states the cause before the effect. `{node}` is the emitting node. */
  readonly sentences: Readonly<Record<string, string>>
}

/** The result of a handler: a partial state update and the effects to perform, in order. */
export interface HandlerResult<State> {
  readonly patch?: Partial<State>
  readonly effects?: readonly EngineEffect[]
}

type Placeholder<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholder<Rest> : never
type PlaceholderValues<Text> = { readonly [Name in Exclude<Placeholder<Text>, 'node'>]: string | number }
type NoteArgs<Text> = [Exclude<Placeholder<Text>, 'node'>] extends [never]
  ? [values?: Readonly<Record<string, never>>, tier?: NoteSignificance]
  : [values: PlaceholderValues<Text>, tier?: NoteSignificance]

/** A protocol's definitions, plus typed effect constructors for its handlers. */
export interface ProtocolSpec<T extends Definitions = Definitions> {
  readonly definitions: T
  /** Sends a message. `bytes` counts against the link's bandwidth. */
  send(this: void, to: NodeId, message: T['types']['messages'] | ClientServerMessage, bytes?: number): EngineEffect
  /** Sends a message to every member of the cluster except `sender`. */
  sendToOthers(this: void, sender: ClusterMember, message: T['types']['messages']): readonly EngineEffect[]
  /** Starts a timer of `ms`, or of a random duration in `[ms, maxMs]`. Replaces a running timer of that name. */
  startTimer(this: void, name: T['timers'][number], ms: number, maxMs?: number): EngineEffect
  /** Starts a timer that fires at `until` on the node's monotonic clock, or immediately if that has passed. */
  startTimerUntil(this: void, name: T['timers'][number], until: Micros, mono: Micros): EngineEffect
  stopTimer(this: void, name: T['timers'][number]): EngineEffect
  /** Completes the operation `id`. For clients only. */
  reply(this: void, id: string, outcome: OpOutcome, value?: Value): EngineEffect
  /** Emits a note from `sentences` into the trace. `tier` defaults to `significant`. */
  note<Name extends keyof T['sentences'] & string>(
    this: void,
    name: Name,
    ...args: NoteArgs<T['sentences'][Name]>
  ): EngineEffect
}

export function defineProtocolSpec<const T extends Definitions>(definitions: T): ProtocolSpec<T> {
  return {
    definitions,
    send: (to, message, bytes) => ({
      type: 'send',
      params: bytes === undefined ? { to, message } : { to, message, bytes },
    }),
    sendToOthers: (sender, message) => getOtherMembers(sender).map((to) => ({ type: 'send', params: { to, message } })),
    startTimer: (name, ms, maxMs = ms) => ({
      type: 'startTimer',
      params: { name, range: [msToMicros(ms), msToMicros(maxMs)] },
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
    // Avoids a rest parameter for speed: handlers emit many notes.
    note: (note: string, values = {}, tier: NoteSignificance = 'significant') => ({
      type: 'note',
      params: { note, values, tier },
    }),
  }
}

type KnobValue<S> = S extends { readonly kind: 'number' }
  ? number
  : S extends { readonly kind: 'range' }
    ? readonly [min: number, max: number]
    : S extends { readonly kind: 'flag' }
      ? boolean
      : S extends { readonly choices: readonly (infer Choice)[] }
        ? Choice
        : string

/** A protocol's configuration: the value of each setting, and whether each safety rule is on. */
export type ProtocolConfigOf<Spec extends ProtocolSpec> = {
  readonly [Name in keyof Spec['definitions']['settings']]: KnobValue<Spec['definitions']['settings'][Name]>
} & { readonly rules: { readonly [Id in keyof Spec['definitions']['safety']]: boolean } }

type Incoming<M extends Message> = 'request' extends M['type'] ? M : M | ClientRequestMessage
type TimeoutOf<Timer extends string, C> = Timer extends string
  ? NodeEventBase<C> & { readonly type: `${Timer}Timeout` }
  : never

/** Any event that a node of this protocol can receive. `op` is a client operation or an operator command. */
export type ProtocolEventOf<Spec extends ProtocolSpec> =
  | NodeStartEvent<ProtocolConfigOf<Spec>>
  | ByzantineStrategyEvent<ProtocolConfigOf<Spec>>
  | OpRequestEvent<ProtocolConfigOf<Spec>>
  | MessageEventOf<Incoming<Spec['definitions']['types']['messages']>, ProtocolConfigOf<Spec>>
  | TimeoutOf<Spec['definitions']['timers'][number], ProtocolConfigOf<Spec>>

export type ProtocolStateOf<Spec extends ProtocolSpec> = Spec['definitions']['types']['state']
