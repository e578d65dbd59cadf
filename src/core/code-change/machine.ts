import type { EngineEffect, NodeBootInfo, NodeEventBase, Protocol } from '#core/engine/protocol.ts'
import { buildXStateMachine } from '#core/engine/statechart/xstate-machine.ts'
import type { StatechartAction, StatechartEvent } from '#core/engine/statechart/xstate-machine.ts'
import { sanitizeProgramOutput } from '#core/interpreter/error-messages.ts'
import { ProtocolNode, setup, type Machine } from '#core/protocol-kit/node.ts'
import { keepDedupStateOnRestart } from '#core/protocol-kit/request-deduplication.ts'
import type { Spec } from '#core/protocol-kit/spec.ts'
import { checkStatechart } from '#core/protocol-kit/strict/statechart.ts'
import { sum } from '#lib/lists.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { omit } from '#lib/omit.ts'
import { CodeChangeError } from './error.ts'
import { measure } from './guest-values.ts'
import type { Guest, GuestCall } from './guest.ts'
import { FUEL_PER_EFFECT, FUEL_PER_NATIVE_CALL, type Meter } from './meter.ts'
import { checkField, toEffect } from './outputs.ts'
import type { Changeable } from './schemas.ts'
import type { DeclaredMachine } from './statechart.ts'

/** The code of one changed algorithm, which its machines share. */
export interface ChangedCode {
  readonly original: Protocol
  readonly changeable: Changeable
  readonly guest: Guest
  readonly meter: Meter
  /** Returns true if a method must run in QuickJS. The others run as in the original, which is much faster. */
  readonly isAffected: (method: string) => boolean
  readonly findLine: (identifier: string) => number | undefined
  /** Throws a `CodeChangeError` if the text does not describe the algorithm with these settings. */
  readonly checkSettings: (config: NodeEventBase['config']) => void
}

type Event = NodeEventBase & StatechartEvent & { readonly from?: string; readonly message?: object; op?: object }
type Fields = Record<string, unknown>
type Guard = (context: object, event: StatechartEvent) => unknown

const getHandler = ({ implementations }: Machine, name: string) =>
  (implementations.actions[name] as unknown as { readonly handler: StatechartAction } | undefined)?.handler

/** Builds the machine that replaces `native`. Throws a `CodeChangeError` if its statechart is invalid. */
export function createChangedMachine(native: Machine, declared: DeclaredMachine, code: ChangedCode): Machine {
  const Node = createGuestNode(native, declared, code)
  const inGuest = setup({} as Spec, Node).createMachine({ id: native.id })

  const actions: Record<string, StatechartAction> = {}
  const guards: Record<string, Guard> = {}
  for (const name of declared.methods) {
    const original = code.isAffected(name) ? undefined : native
    actions[name] = toAction(original && getHandler(original, name), getHandler(inGuest, name), code)
    guards[name] = toGuard(original?.implementations.guards[name], code, (state, event) =>
      evaluate({ kind: 'guard', machine: declared.index, method: name, state }, event, code),
    )
  }

  try {
    checkStatechart({ id: native.id, config: declared.config, Node } as unknown as Machine, code.original)
    return Object.assign(buildXStateMachine(declared.config, actions, guards), { Node })
  } catch (error) {
    throw new CodeChangeError(sanitizeProgramOutput((error as Error).message))
  }
}

/** If the original's method fails on a state that the change has led to, QuickJS repeats it and finds the line. */
function tryNative<Result>(native: (() => Result) | undefined, inGuest: () => Result): Result {
  try {
    if (native) return native()
  } catch {
    // The method has had no effect.
  }
  return inGuest()
}

/** Discards the notes and the lines of pseudocode of an unchanged action, which describe the original. */
const toAction =
  (native: StatechartAction | undefined, inGuest: StatechartAction | undefined, code: ChangedCode): StatechartAction =>
  (context, event, api) => {
    code.checkSettings((event as Event).config)

    const effects: EngineEffect[] = []
    const collector = { ...api, emit: (emitted: readonly object[]) => effects.push(...(emitted as EngineEffect[])) }
    const run = (action: StatechartAction) => () => action(context, withoutReporter(event as Event), collector)
    const next = tryNative(native && run(native), run(inGuest as StatechartAction))

    const sentSize = sum(effects.map(({ type, params }) => (type === 'send' ? measure(params.message).size : 0)))
    code.meter.charge(event, FUEL_PER_NATIVE_CALL + FUEL_PER_EFFECT * effects.length + sentSize)
    api.emit(effects.filter(({ type }) => type !== 'note'))
    return next
  }

const toGuard =
  (native: unknown, code: ChangedCode, inGuest: (state: object, event: Event) => unknown): Guard =>
  (context, event) => {
    code.meter.charge(event, FUEL_PER_NATIVE_CALL)

    const args = { context, event: withoutReporter(event as Event) }
    const run = typeof native === 'function' ? (): unknown => native(args) : undefined
    return tryNative(run, () => inGuest(context, event as Event))
  }

const withoutReporter = memoizeWeak((event: Event): Event =>
  'report' in event ? Object.create(event, { report: { value: undefined } }) : event,
)

type MethodCall = Pick<GuestCall, 'kind' | 'machine' | 'before'> & { readonly method: string; readonly state: object }

function callMethod(call: MethodCall, event: Event, code: ChangedCode, accept: (output: readonly unknown[]) => void) {
  const { type, from, message, op, config } = event
  const { self } = call.state as Fields
  const fuel = code.guest.call(
    {
      ...call,
      event,
      state: omit(call.state as Fields, 'attempts'),
      data: { type, from, message, op, config },
      describePlace: () => `In ${call.method}, on the event '${type}' at ${String(self)}`,
      line: code.findLine(call.method),
    },
    accept,
  )
  code.meter.charge(event, fuel)
}

/** Returns the result of a guard or a query. */
function evaluate(call: MethodCall, event: Event, code: ChangedCode, check?: (result: unknown) => void): unknown {
  let result: unknown
  callMethod(call, event, code, ([, value]) => {
    check?.(value)
    result = value
  })
  return result
}

/** Returns a class whose methods call QuickJS. `setup` then adds what every action does, such as writing to disk. */
function createGuestNode(native: Machine, { index: machine, methods }: DeclaredMachine, code: ChangedCode) {
  const schemas = code.changeable.fields[native.id] ?? {}
  let currentEvent: Event

  class GuestNode extends ProtocolNode<Spec> {
    static act(node: GuestNode, method: string, event: Event): void {
      const fields: Fields = {}
      currentEvent = event

      callMethod({ kind: 'action', machine, method, state: node.before }, event, code, (output) => {
        const [type, field, value] = output
        if (type === 'set') fields[checkField(field, value, schemas)] = value
        else node.emit(toEffect(output, code.changeable, code.original.timers))
      })
      Object.assign(node, fields)
    }

    protected override durableState(): unknown {
      const method = 'durableState'
      if (!code.isAffected(method)) return (native.Node.prototype as GuestNode).durableState.call(this)

      const call = { kind: 'query', machine, method, state: this, before: this.before } as const
      return evaluate(call, currentEvent, code, (disk) => disk === undefined || checkField('disk', disk, schemas))
    }
  }

  // `checkStatechart` refuses the names that every node has.
  for (const method of new Set(methods.filter((name) => !(name in ProtocolNode.prototype)))) {
    Object.defineProperty(GuestNode.prototype, method, {
      value(this: GuestNode, event: Event) {
        GuestNode.act(this, method, event)
      },
    })
  }
  return GuestNode
}

/** Runs the field initializers. */
export function bootInGuest(id: string, { index }: DeclaredMachine, boot: NodeBootInfo, code: ChangedCode): object {
  const { self, members, clients, disk, config } = boot
  const schemas = code.changeable.fields[id] ?? {}
  const describePlace = () => `In the fields of ${self}`

  const fields: Fields = {}
  const call = { kind: 'boot', machine: index, data: { self, members, clients, disk, config }, describePlace } as const
  const fuel = code.guest.call(call, ([, field, value]) => {
    fields[checkField(field, value, schemas)] = value
  })
  code.meter.charge({ type: 'start' }, fuel)

  const missing = Object.keys(schemas).find((field) => !Object.hasOwn(fields, field))
  if (missing !== undefined)
    throw new CodeChangeError(`The simulator reads the field \`${missing}\`. Declare it again.`)
  return { ...fields, ...keepDedupStateOnRestart(boot.previousContext) }
}
