// Runs the field initializers and the methods of a user's classes. The statecharts run in the host.
import { bootNode, callAction, callGuard, getMethods, ProtocolNode } from '#engine/protocol-kit/node.ts'
import { channel, INPUT, output, outputs, read } from './channel.js'

export const machines = []
const bootingNodes = []

/** A stack has no line for a field's initializer, so an error must say how far the node has got. */
export class TrackedNode extends ProtocolNode {
  constructor() {
    super()
    bootingNodes.push(this)
  }
}

const listClasses = (Node) => (Node === TrackedNode ? [] : [...listClasses(Object.getPrototypeOf(Node)), Node.name])

export function describeBoot() {
  const node = bootingNodes.at(-1)
  return node && { classes: listClasses(node.constructor), fields: Object.keys(node) }
}

/** Returns the key under which a statechart has an inline function. */
function findFunctionKey(value, key) {
  if (typeof value === 'function') return key
  if (typeof value !== 'object' || value === null) return undefined

  return Object.entries(value)
    .map(([name, child]) => findFunctionKey(child, Array.isArray(value) ? key : name))
    .find(Boolean)
}

export const setupMachine = (Node) => ({
  createMachine(config) {
    if (!(Node?.prototype instanceof TrackedNode))
      throw new TypeError('The last argument of `setup` must be a class that extends ProtocolNode')

    const inline = findFunctionKey(config)
    if (inline) throw new TypeError(`In a statechart, \`${inline}\` can be the name of a method, but not a function`)

    machines.push({ Node, config })
    return machines.at(-1)
  },
})

const eventInputs = {
  get mono() {
    return read(INPUT.mono)
  },
  get wall() {
    return read(INPUT.wall)
  },
  random: () => read(INPUT.random),
}

function outputEffect({ type, params }) {
  if (type === 'startTimer' && params.range.includes(NaN))
    throw new TypeError(`The timer needs a duration in ms, as in \`this.startTimer('${params.name}', 50)\``)

  output([type, params])
}

const stepOutputs = {
  effects: { push: outputEffect },
  api: { raise: (event) => output(['raise', event.message]) },
}

/** Returns `this` for an action or a guard. */
function createNode(Node, fields) {
  const isField = (name) => name === 'disk' || Object.hasOwn(fields, name)

  function refuse(name) {
    const remedy = `Check the spelling, or declare it at the top of the class ${Node.name}, as in \`${name} = null\``
    throw new TypeError(`There is no field or method \`${name}\`. ${remedy}`)
  }

  return new Proxy(Object.create(Node.prototype), {
    has: (methods, name) => outputs.has(name) || name in fields || name in methods,
    get(methods, name, node) {
      if (outputs.has(name)) return outputs.get(name).values[2]
      if (isField(name)) return fields[name]
      return typeof name === 'symbol' || name in methods ? Reflect.get(methods, name, node) : refuse(name)
    },
    set(_methods, name, value) {
      if (!isField(name)) refuse(String(name))
      if (channel.call.kind !== 'action') throw new TypeError('Only an action can assign a field')

      output(['set', name, value], name)
      return true
    },
    deleteProperty() {
      throw new TypeError('A field cannot be deleted. Assign `null` instead')
    },
    ownKeys() {
      throw new TypeError('`this` cannot be copied. Name the fields that you need')
    },
  })
}

/** `invoke` is `callAction` or `callGuard`. */
function runMethod(invoke, { index, method: name }, beforeId = INPUT.state) {
  const { Node } = machines[index]
  const method = Node.prototype[name]
  if (method.constructor !== Function)
    throw new TypeError('The method is async or a generator. To wait, start a timer or add a state')

  const node = createNode(Node, read(INPUT.state))
  return invoke(method, node, read(beforeId), read(INPUT.data, eventInputs), stepOutputs)
}

export const nodeCalls = {
  describe() {
    for (const { Node, config } of machines) output(['machine', config, [...getMethods(Node.prototype).keys()]])
  },
  boot({ index }) {
    for (const field of Object.entries(bootNode(machines[index].Node, read(INPUT.data)))) output(['set', ...field])
  },
  action: (call) => runMethod(callAction, call),
  guard: (call) => output(['return', Boolean(runMethod(callGuard, call))]),
  query: (call) => output(['return', runMethod(callGuard, call, INPUT.before)]),
}
