import type { HandledNodeEvent, Invariant, NodeKind, NodeState, Protocol } from '#engine/simulator/protocol.ts'
import type { SystemAssumptions } from '#engine/simulator/protocol/system-model.ts'
import { isSelfStepping } from '#engine/simulator/statechart/compiler.ts'
import { ProtocolNode, type Machine } from '../node.ts'
import { bootsByState, toStrictMachine } from './machine.ts'
import { assertKnown, runAt } from './mistakes.ts'
import { checkNodeClass, freezeNodeState } from './node-class.ts'
import { freezePlainData, isSameData } from './plain-data.ts'
import { checkStatechart } from './statechart.ts'

/**
 * Returns a protocol that runs like `protocol`, but reports the usual mistakes with a `ProtocolError`. The simulator
 * and the model checker rely on pure steps, and would otherwise give wrong verdicts. The public entry applies this to
 * every protocol, and a test applies it to the built-in ones.
 */
export function toStrictProtocol(protocol: Protocol): Protocol {
  const roles = Object.entries(protocol.roles).map(([role, kind]) => [role, toStrictKind(kind, protocol)] as const)
  const { assumes } = protocol

  return {
    ...protocol,
    roles: Object.fromEntries(roles),
    invariants: protocol.invariants.map(toStrictInvariant),
    replica: (node) => runAt('`replica`', () => readReplica(protocol, node)),
    ...(assumes && { assumes: (...args) => runAt('`assumes`', () => checkAssumptions(assumes(...args))) }),
  }
}

/** The checks follow a write by the id of its request. Without it, they would report a stored write as lost. */
function readReplica(protocol: Protocol, node: NodeState) {
  const entries = protocol.replica(node)
  if (entries.every((entry) => 'op' in entry && 'key' in entry && 'state' in entry)) return entries

  throw new TypeError(
    "Return entries such as `{ key, value, op, state: 'committed' }`. `op` is the `id` of the request that wrote the " +
      'value, or `undefined` for initial data.',
  )
}

const ASSUMPTIONS: readonly (keyof SystemAssumptions)[] = [
  'tolerates',
  'fifo',
  'reliable',
  'maxCrashes',
  'maxFaulty',
  'hashPowerPct',
  'maxDelayMs',
  'maxSkewMs',
  'minDelaysMs',
  'maxDriftPpm',
]

function checkAssumptions(assumptions: Partial<SystemAssumptions> | undefined) {
  for (const name of Object.keys(assumptions ?? {})) assertKnown('assumption', name, ASSUMPTIONS)
  return assumptions
}

function toStrictKind(kind: NodeKind, protocol: Protocol): NodeKind {
  // A user's XState machine checks its own steps.
  if (kind.machines.some(isSelfStepping)) return kind

  const machines = kind.machines as readonly Machine[]
  for (const machine of machines) {
    checkNodeClass(machine.Node)
    checkStatechart(machine, Object.keys(protocol.idLabels?.messages ?? {}), protocol.timers)
  }

  const strictMachines = machines.map((machine) => toStrictMachine(machine, protocol))

  const start: NodeKind['start'] = (boot) =>
    runAt(`The field initializers of ${boot.self}`, () => {
      freezePlainData(boot.members, 'this.boot.members')
      const { machine, context } = kind.start(boot)
      freezeNodeState(context as object, (machine as Machine).Node)
      if (boot.previousContext === undefined) checkFieldNames(context as object)

      if (!isSameData(context, kind.start(boot).context))
        throw new Error(
          'They give different results each time. Draw random numbers in an action, with `this.random()`.',
        )

      const strictMachine = strictMachines[kind.machines.indexOf(machine)]
      if (!strictMachine) throw new TypeError('`select` must return one of the `machines`.')

      bootsByState.set(context as object, boot)
      return { machine: strictMachine, context }
    })

  return { ...kind, machines: strictMachines, start }
}

/** The simulator keeps a server's record of client requests in the field `attempts`, even across a crash. */
function checkFieldNames(context: object): void {
  const taken = Object.keys(context).find((name) => name === 'attempts' || Object.hasOwn(ProtocolNode.prototype, name))
  if (taken !== undefined) throw new TypeError(`Every node already has \`${taken}\`. Give the field another name.`)
}

const MUTATION_REMEDY = 'It changes an array or an object in place. Make a copy instead.'

function toStrictInvariant(invariant: Invariant<unknown>): Invariant<unknown> {
  const place = `The invariant '${invariant.id}'`

  return {
    ...invariant,
    start: (nodes, config) => runAt(place, () => invariant.start(nodes, config), MUTATION_REMEDY),
    step(state, event, ...rest) {
      const readable = event.isExplored ? withoutTimes(event) : event
      return runAt(place, () => invariant.step(freezeState(state), readable, ...rest), MUTATION_REMEDY)
    },
  }
}

/** An invariant about times would hold in Explore for no reason. If it reads one, Explore lists it as not checked. */
const withoutTimes = (event: HandledNodeEvent): HandledNodeEvent =>
  new Proxy(event, {
    get(target, name) {
      const isTime = name === 'at' || name === 'mono' || name === 'wall' || name === 'traceId'
      if (isTime) throw new RangeError('Explored steps have no times')
      return Reflect.get(target, name)
    },
  })

/** An invariant's state may contain the states of nodes, which are not plain data. It must not be changed in place either. */
function freezeState(state: unknown): unknown {
  if (typeof state !== 'object' || state === null || Object.isFrozen(state)) return state

  if (state instanceof Map || state instanceof Set) {
    const reject = () => {
      throw new TypeError(MUTATION_REMEDY)
    }
    for (const name of ['set', 'add', 'delete', 'clear']) Object.defineProperty(state, name, { value: reject })
    for (const item of Object.freeze(state).values()) freezeState(item)
    return state
  }

  for (const child of Object.values(Object.freeze(state))) freezeState(child)
  return state
}
