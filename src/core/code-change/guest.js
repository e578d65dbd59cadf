// Runs inside QuickJS, with the changed code. It is not trusted: `guest.ts` checks everything that it returns.
'use strict'
;(() => {
  /** The ids for `fetch`, as in `guest.ts`. Higher ones are further objects. */
  const MONO = 0
  const WALL = 1
  const RANDOM = 2
  const STATE = 3
  const BEFORE = 4
  const EVENT = 5

  const MAX_DEPTH = 40

  let fetch
  const machines = []

  // The call in progress. Every call starts from a snapshot of the memory, so nothing has to be reset.
  let call
  let bootingNode
  const outputs = new Map()
  const loopCounts = new Map()
  const objectsById = new Map()
  const idsByObject = new Map()

  /** Returns a frozen object of the host. Its children are fetched when they are read, so a long log costs nothing. */
  function read(id) {
    if (objectsById.has(id)) return objectsById.get(id)

    const [object, children] = fetch(id)
    for (const [key, childId] of children) {
      if (childId === null) object[key] = undefined
      else Object.defineProperty(object, key, { get: () => read(childId) })
    }

    objectsById.set(id, object)
    idsByObject.set(object, id)
    return Object.freeze(object)
  }

  let createdCount = 0

  /** An object of the host returns as its id, because servers and invariants compare objects with `===`. */
  function encode(value, depth) {
    const type = typeof value
    if (value === null || type === 'string' || type === 'boolean' || Number.isFinite(value)) return value
    if (value === undefined) return ['undefined']
    if (type !== 'object') return ['invalid', type === 'number' ? String(value) : `a ${type}`]
    if (idsByObject.has(value)) return ['known', idsByObject.get(value)]
    if (depth > MAX_DEPTH) throw new TypeError('Data must not contain itself, or be nested so deeply')

    const isArray = Array.isArray(value)
    const isPlain = isArray || [Object.prototype, null].includes(Object.getPrototypeOf(value))
    if (!isPlain) return ['invalid', `a ${value.constructor?.name}`]

    const encoded = [isArray ? 'array' : 'object']
    if (isArray) for (const item of value) encoded.push(encode(item, depth + 1))
    else for (const key of Object.keys(value)) encoded.push(key, encode(value[key], depth + 1))

    idsByObject.set(value, -++createdCount)
    return encoded
  }

  /** Records an output. A later one with the same key replaces it. */
  function output(key, ...values) {
    outputs.set(key, { values, error: call.traced === undefined ? undefined : new Error() })
  }

  function act(key, ...values) {
    if (call.kind !== 'action') throw new TypeError('Only an action can assign a field, send a message or use a timer')
    output(key, ...values)
  }

  function getEvent() {
    if (call.kind === 'boot') throw new TypeError('A field initializer has no event. Use `this.boot`')
    return read(EVENT)
  }

  const rememberBoot = (node) => (bootingNode = node)

  /** The part of `protocol-kit/node.ts` that changed code can use. */
  class ProtocolNode {
    constructor() {
      rememberBoot(this)
    }

    get boot() {
      if (call.kind !== 'boot') throw new TypeError('Only a field initializer can read `this.boot`')
      return read(EVENT)
    }

    get before() {
      return read(BEFORE)
    }

    get config() {
      return getEvent().config
    }

    get now() {
      return getEvent() && fetch(MONO)
    }

    get wallTime() {
      return getEvent() && fetch(WALL)
    }

    random() {
      return getEvent() && fetch(RANDOM)
    }

    send(to, message, options) {
      act(outputs.size, 'send', to, message, options?.bytes)
    }

    sendToOthers(message) {
      for (const to of this.members) if (to !== this.self) act(outputs.size, 'send', to, message)
    }

    startTimer(name, ms, maxMs = ms) {
      act(outputs.size, 'startTimer', name, ms, maxMs)
    }

    stopTimer(name) {
      act(outputs.size, 'stopTimer', name)
    }

    durableState() {
      return 'disk' in read(STATE) ? this.disk : undefined
    }
  }

  /** Returns `this` for an action or a guard. */
  function createNode(Node) {
    const fields = read(STATE)

    function refuse(name) {
      const remedy = `Check the spelling, or declare it at the top of the class ${Node.name}, as in \`${name} = null\``
      throw new TypeError(`There is no field or method \`${name}\`. ${remedy}`)
    }

    return new Proxy(Object.create(Node.prototype), {
      get(methods, name, node) {
        if (outputs.has(name)) return outputs.get(name).values[2]
        if (Object.hasOwn(fields, name)) return fields[name]
        return typeof name === 'symbol' || name in methods ? Reflect.get(methods, name, node) : refuse(name)
      },
      set(_methods, name, value) {
        if (!Object.hasOwn(fields, name)) refuse(String(name))
        act(name, 'set', name, value)
        return true
      },
      ownKeys() {
        throw new TypeError('`this` cannot be copied. Name the fields that you need')
      },
    })
  }

  function listMethods(prototype) {
    if (prototype === ProtocolNode.prototype) return []

    const descriptors = Object.entries(Object.getOwnPropertyDescriptors(prototype))
    const own = descriptors.filter(([name, { value }]) => name !== 'constructor' && typeof value === 'function')
    return [...listMethods(Object.getPrototypeOf(prototype)), ...own.map(([name]) => name)]
  }

  const setup = (Node) => ({
    createMachine(config) {
      if (!(Node?.prototype instanceof ProtocolNode)) throw new TypeError('The class must extend ProtocolNode')
      machines.push({ Node, config })
    },
  })

  function perform({ kind, machine, method }) {
    if (kind === 'describe') {
      for (const { Node, config } of machines) output(outputs.size, 'machine', config, listMethods(Node.prototype))
      return
    }

    const { Node } = machines[machine]
    if (kind === 'boot') {
      for (const [name, value] of Object.entries(new Node())) output(name, 'set', name, value)
      return
    }

    const result = Node.prototype[method].call(createNode(Node), read(EVENT))
    if (kind !== 'action') output(outputs.size, 'return', kind === 'guard' ? Boolean(result) : result)
  }

  const listClasses = (Node) => (Node === ProtocolNode ? [] : [...listClasses(Object.getPrototypeOf(Node)), Node.name])

  /** A stack has no line for a field's initializer, so the host needs to know how far the node has got. */
  function describeError(error) {
    const boot = bootingNode && { classes: listClasses(bootingNode.constructor), fields: Object.keys(bootingNode) }
    return JSON.stringify({ error: String(error), stack: String(error?.stack), ...boot })
  }

  const forbid = (name, remedy) => () => {
    throw new TypeError(`${name} is not available, because a run must be repeatable. Use ${remedy}`)
  }
  Math.random = forbid('Math.random()', 'this.random()')
  const noDate = forbid('Date', 'this.now')
  globalThis.Date = new Proxy(Date, { get: noDate, construct: noDate, apply: noDate })

  Object.assign(globalThis, {
    ProtocolNode,
    setup,
    // For `infinite-loops.ts`.
    $turn: (line) => loopCounts.set(line, (loopCounts.get(line) ?? 0) + 1),
  })

  return {
    setFetch(hostFunction) {
      fetch = hostFunction
    },
    describeError,
    getLoopCounts: () => JSON.stringify([...loopCounts]),

    /** Returns the outputs of a call. With `traced`, returns instead where the output with that index came from. */
    run(text) {
      try {
        call = JSON.parse(text)
        perform(call)

        const results = [...outputs.values()]
        if (call.traced !== undefined) return describeError(results[call.traced].error)
        return JSON.stringify(results.map(({ values }) => values.map((value) => encode(value, 0))))
      } catch (error) {
        return describeError(error)
      }
    },
  }
})()
