import { createMachine, enqueueActions, type AnyStateMachine } from 'xstate'

/** A side effect that a state machine requests and the caller executes. */
export interface StatechartEffect {
  readonly type: string
  readonly params?: unknown
}

/**
 * The XState action that carries every effect, as its `params`. No method can have this name, so an effect such as `send`
 * never runs a node's method of the same name. It does nothing unless `machine.provide` implements it.
 */
export const EFFECT_ACTION = 'faultline.effect'

export interface StatechartActionApi {
  emit(effects: readonly StatechartEffect[]): void
  /** Queues an event that the machine handles in the same step, after its eventless transitions. */
  raise(event: StatechartEvent): void
}

export interface StatechartEvent {
  readonly type: string
}

/** A statechart action. Emits effects and returns the next context, or the same object if nothing changed. */
export type StatechartAction = (context: object, event: StatechartEvent, api: StatechartActionApi) => object

type Named<T> = Readonly<Record<string, T>>

/** Creates an XState machine from its configuration, and from the actions and guards that the configuration names. */
export function buildXStateMachine(
  chart: object,
  actions: Named<StatechartAction>,
  guards: Named<(context: object, event: StatechartEvent) => unknown> = {},
): AnyStateMachine {
  return createMachine({ context: {}, ...chart }, {
    actions: mapValues(actions, toXStateAction),
    guards: mapValues(
      guards,
      (guard) =>
        ({ context, event }: { context: object; event: StatechartEvent }) =>
          guard(context, event),
    ),
  } as never)
}

const mapValues = <T, U>(record: Named<T>, transform: (value: T) => U) =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, transform(value)]))

/** Wraps a handler as an XState action. `CompiledStatechart` calls the attached `handler` directly, for speed. */
const toXStateAction = (handler: StatechartAction) =>
  Object.assign(
    enqueueActions(({ context, event, enqueue }) => {
      const effects: StatechartEffect[] = []
      const next = handler(context, event, {
        emit: (emitted) => effects.push(...emitted),
        raise: (raised) => enqueue.raise(raised),
      })

      if (next !== context) enqueue.assign(() => next)
      for (const effect of effects) enqueue({ type: EFFECT_ACTION, params: effect })
    }),
    { handler },
  )
