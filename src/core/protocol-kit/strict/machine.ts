import type { EngineEffect, NodeBootInfo, Protocol } from '#core/engine/protocol.ts'
import { buildXStateMachine } from '#core/engine/statechart/xstate-machine.ts'
import type { StatechartAction, StatechartEffect, StatechartEvent } from '#core/engine/statechart/xstate-machine.ts'
import { callGuard, getMethods, type Machine, type Method } from '../node.ts'
import { assertKnown, runAt } from './mistakes.ts'
import { freezePlainData, isSameData } from './plain-data.ts'

/** The boot of the node that has each state, so that an error can name the node, and a send can be checked. */
export const bootsByState = new WeakMap<object, NodeBootInfo>()

const IMPURE =
  'It gives different results for the same state and event. Keep all state in fields, and use `this.random()` and ' +
  '`this.now` instead of `Math.random()` and `Date.now()`.'

/**
 * Returns a machine that behaves like `machine`, but throws a `ProtocolError` if an action or a guard is not pure, or
 * uses something that `protocol` does not declare. Like React's strict mode, it calls each of them twice.
 */
export function toStrictMachine(machine: Machine, protocol: Protocol): Machine {
  const { Node, config, implementations } = machine
  const actions: Record<string, StatechartAction> = {}
  const guards: Record<string, (context: object, event: StatechartEvent) => unknown> = {}

  for (const [name, method] of getMethods(Node.prototype)) {
    const { handler } = implementations.actions[name] as unknown as { readonly handler: StatechartAction }
    actions[name] = toStrictAction(name, handler, protocol)
    guards[name] = toStrictGuard(name, method, Node)
  }

  return Object.assign(buildXStateMachine(config, actions, guards), { Node })
}

function describePlace(subject: string, context: object, { type }: StatechartEvent): string {
  const node = bootsByState.get(context)?.self
  return `${subject}, on the event '${type}'${node === undefined ? '' : ` at ${node}`}`
}

/** Freezes what an action or a guard can read. */
function freezeInputs(context: object, event: StatechartEvent): void {
  freezePlainData(context, 'this')
  for (const name of ['message', 'op', 'config']) freezePlainData(Reflect.get(event, name), name)
}

const toStrictGuard =
  (name: string, method: Method, Node: Machine['Node']) => (context: object, event: StatechartEvent) =>
    runAt(
      describePlace(`The guard '${name}'`, context, event),
      () => {
        freezeInputs(context, event)
        const node = Object.freeze(Object.assign(Object.create(Node.prototype) as object, context))

        const isTaken = Boolean(callGuard(method, node, context, event))
        if (isTaken !== Boolean(callGuard(method, node, context, event))) throw new Error(IMPURE)
        return isTaken
      },
      'It changes the state, but a guard may only read. Move the change to an action.',
    )

const toStrictAction =
  (name: string, action: StatechartAction, protocol: Protocol): StatechartAction =>
  (context, event, api) =>
    runAt(describePlace(`The action '${name}'`, context, event), () => {
      freezeInputs(context, event)
      const step = record(action, context, event)

      const boot = bootsByState.get(context)
      if (boot) bootsByState.set(step.next, boot)

      freezePlainData(step.next, 'this')
      for (const effect of step.effects) checkEffect(effect as EngineEffect, event, protocol, boot)
      if (!isSameData(step, record(action, context, event))) throw new Error(IMPURE)

      api.emit(step.effects)
      for (const raised of step.raised) api.raise(raised)
      return step.next
    })

/** Runs an action, and returns what it did. */
function record(action: StatechartAction, context: object, event: StatechartEvent) {
  const effects: StatechartEffect[] = []
  const raised: StatechartEvent[] = []
  const next = action(context, event, {
    emit: (emitted) => effects.push(...emitted),
    raise: (raisedEvent) => raised.push(raisedEvent),
  })
  return { next, effects, raised }
}

/** The replies of a server to the default client, which no spec declares. */
const CLIENT_MESSAGES = ['request', 'response', 'redirect']

function checkEffect(
  { type, params }: EngineEffect,
  event: StatechartEvent,
  protocol: Protocol,
  boot?: NodeBootInfo,
): void {
  if (type === 'send') {
    const messages = [...Object.keys(protocol.idLabels?.messages ?? {}), ...CLIENT_MESSAGES]
    if (typeof params.message?.type !== 'string')
      throw new TypeError("A message needs a type, as in `this.send(to, { type: 'ping' })`.")
    assertKnown('message', params.message.type, messages, 'Declare it in the `messages` of the spec.')
    freezePlainData(params.message, 'message')

    // Nodes that join during a run are in no list of the boot.
    const mayHaveJoined =
      protocol.admitsServers !== undefined || params.to === Reflect.get(event, 'from') || /^c\d+$/.test(params.to)
    if (boot && !(mayHaveJoined && typeof params.to === 'string'))
      assertKnown('node', params.to, [...boot.members, ...boot.clients])
  }

  if (type === 'startTimer' || type === 'stopTimer')
    assertKnown('timer', params.name, protocol.timers, 'Declare it in the `timers` of the spec.')

  if (type === 'startTimer') {
    const [minUs, maxUs] = params.range
    const isValid = minUs >= 0 && maxUs >= minUs && Number.isFinite(maxUs)
    if (!isValid)
      throw new TypeError(
        `The timer '${params.name}' needs a duration of at least 0 ms, as in \`this.startTimer('${params.name}', 50)\`.`,
      )
  }

  if (type === 'note')
    assertKnown('note', params.note, Object.keys(protocol.noteTemplates), 'Declare it in the `sentences` of the spec.')
}
