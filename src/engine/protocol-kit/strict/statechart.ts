import { getMethods, ProtocolNode, type Machine, type Method } from '../node.ts'
import { assertKnown, runAt } from './mistakes.ts'

/** A part of a machine's configuration, before it is known to be valid. */
type Config = Readonly<Record<string, unknown>>

const STATE_KEYS = ['id', 'initial', 'states', 'on', 'always', 'entry', 'exit', 'description', 'meta', 'tags']
const TRANSITION_KEYS = ['guard', 'target', 'actions', 'reenter', 'description', 'meta']

/** The events that a node can get besides its messages and timeouts. */
const ENGINE_EVENTS = ['start', 'op', 'request', 'response', 'redirect', 'strategyChange', '*']

/** The replacements for the parts of XState that the simulator does not run. */
const REPLACEMENTS: Readonly<Record<string, string>> = {
  after: "Call `this.startTimer('name', ms)` in an action, and handle the event `nameTimeout`.",
  context: 'The fields of the class are the context.',
  invoke: 'Send a message to another node instead.',
  type: 'A state is atomic or has nested states. Keep parallel state in fields.',
}

/** Throws a `ProtocolError` if a machine has something that the simulator would ignore, or cannot run. */
export function checkStatechart(
  { id, config, Node }: Machine,
  messages: readonly string[],
  timers: readonly string[],
): void {
  const methods = getMethods(Node.prototype)
  const events = [...messages, ...timers.map((timer) => `${timer}Timeout`), ...ENGINE_EVENTS]

  function checkState(state: Config, path: string): void {
    runAt(`The state '${path}'`, () => {
      for (const key of Object.keys(state)) assertKnown('supported property', key, STATE_KEYS, REPLACEMENTS[key])
      for (const name of toList(state['entry'], state['exit'])) checkMethod(name, methods)

      const transitionsByEvent = (state['on'] ?? {}) as Config
      const remedy = 'An event is `start`, `op`, a message of the spec, or a timer of the spec followed by `Timeout`.'
      for (const type of Object.keys(transitionsByEvent)) assertKnown('event', type, events, remedy)
      for (const transition of toList(state['always'], ...Object.values(transitionsByEvent)))
        checkTransition(transition, methods)
    })

    for (const [name, child] of Object.entries((state['states'] ?? {}) as Config))
      checkState(child as Config, `${path}.${name}`)
  }

  // `buildXStateMachine` adds an empty context.
  const { context, ...root } = config as Config
  const hasOwnContext = typeof context === 'function' || Object.keys(context ?? {}).length > 0
  checkState(hasOwnContext ? (config as Config) : root, id)
}

const toList = (...values: readonly unknown[]): readonly unknown[] => values.flatMap((value) => value ?? [])

function checkTransition(transition: unknown, methods: ReadonlyMap<string, Method>): void {
  // A string is a target, which XState has checked.
  if (typeof transition === 'string') return

  const config = transition as Config
  for (const key of Object.keys(config)) assertKnown('supported property', key, TRANSITION_KEYS)
  for (const name of toList(config['guard'], config['actions'])) checkMethod(name, methods)
}

function checkMethod(name: unknown, methods: ReadonlyMap<string, Method>): void {
  if (typeof name !== 'string')
    throw new TypeError('An action or a guard must be the name of a method. Move the code to a method of the class.')

  if (Object.hasOwn(ProtocolNode.prototype, name))
    throw new TypeError(
      `Every node already has \`${name}\`, so it cannot be an action or a guard. Give your method another name.`,
    )

  assertKnown('method', name, [...methods.keys()], 'Add it to the class, as a method and not as an arrow function.')

  const isOrdinary = methods.get(name)?.constructor === Function
  if (!isOrdinary)
    throw new TypeError(`The method '${name}' is async or a generator. To wait, start a timer or add a state.`)
}
