/*
 * The program API, version 1. Runs inside QuickJS and is not a security boundary: a program can modify anything here.
 * The VM is reset after each event (`vm.ts`), and all output is validated by the host (`guest-output.ts`).
 */
;(() => {
  'use strict'
  const { parse, stringify } = JSON
  const { keys, create, defineProperty, getOwnPropertyDescriptor } = Object
  const { isArray } = Array
  const NativeError = Error

  /** The compiled program, its top-level declarations, and the accessor for its `state` and `disk`. */
  let program, declared, memory
  let event
  let isAtTop = false
  /** Host functions (`VmHost` in `vm.ts`). `give` returns false if the value is not plain data. */
  let fetch, give
  /** The node's clock and the event's random seed are fetched lazily. */
  let clock
  const getClock = () => (clock ??= fetch(-1))
  /** `me` and `peers` are lazy too, so that nodes can share the cached result of a handler that reads neither. */
  let identity
  for (const name of ['me', 'peers']) {
    const get = () => (identity ??= fetch(-2))[name]
    const set = (value) => ((identity ??= fetch(-2))[name] = value)
    defineProperty(globalThis, name, { get, set })
  }
  /** Output falls back to JSON after the first non-plain value, or if the program mentions `toJSON`. */
  let needsJson = false
  function output(value) {
    if (!needsJson && give(value)) return
    needsJson = true
    give(stringify(value) ?? '')
  }

  class ApiError extends Error {}
  const fail = (why) => {
    throw new ApiError(why)
  }
  const getStack = () => new NativeError().stack

  /** Captures two stack frames above `word` (one may be native). Each extra frame costs as much fuel as a message. */
  const { captureStackTrace, stackTraceLimit } = NativeError
  function callersOf(word) {
    const found = {}
    NativeError.stackTraceLimit = 2
    captureStackTrace(found, api[word])
    NativeError.stackTraceLimit = stackTraceLimit
    return found.stack
  }

  // ---------------------------------------------------------------------------------------- built-ins

  function refuseAsData(kind, is, instead) {
    const value = () => fail(`state, disk and messages are plain data: ${instead} instead of ${is}`)
    defineProperty(kind.prototype, 'toJSON', { value })
  }
  refuseAsData(Set, 'a Set', 'keep a list')
  refuseAsData(Map, 'a Map', 'keep an object')
  refuseAsData(Promise, 'a promise', 'keep the request')
  refuseAsData(Function, 'a function', 'keep its name')

  // Mulberry32, seeded per event, so that replays are deterministic.
  Math.random = () => {
    const seed = (getClock().seed = (clock.seed + 0x6d2b79f5) | 0)
    let t = Math.imul(seed ^ (seed >>> 15), 1 | seed)
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296
  }

  // `Date` reads the node's own clock, which may be skewed.
  const NativeDate = Date
  const now = () => getClock().wallMs
  function NodeDate(...given) {
    if (!new.target) return new NativeDate(now()).toString()
    return new NativeDate(...(given.length > 0 ? given : [now()]))
  }
  NodeDate.prototype = NativeDate.prototype
  NativeDate.prototype.constructor = NodeDate
  globalThis.Date = Object.assign(NodeDate, { now, parse: NativeDate.parse, UTC: NativeDate.UTC })

  for (const name of ['queueMicrotask', 'Atomics', 'SharedArrayBuffer']) delete globalThis[name]

  // Chained iterator helpers bypass the interpreter's stack limit and would overflow the host's stack nondeterministically.
  for (const name of ['drop', 'take', 'map', 'filter', 'flatMap']) delete Iterator.prototype[name]
  for (const name of ['from', 'concat', 'zip', 'zipKeyed']) delete Iterator[name]

  // -------------------------------------------------------------------------------------- program API

  /** Prefixes message types that are reserved for the client protocol. */
  const typeOf = (name) =>
    name === 'request' || name === 'response' || name === 'redirect' || name === 'op' ? `peer-${name}` : name

  function declare(word, kind, name, entry) {
    if (typeof name !== 'string') fail(`${word} needs a name first: ${word}('…', …)`)
    if ('handler' in entry && typeof entry.handler !== 'function')
      fail(`${word}('${name}', …) needs a function: () => { … }`)
    if (!isAtTop) fail(`${word} must be at the top of the program`)
    declared[kind][kind === 'on' ? typeOf(name) : name] = { ...entry, stack: event.isRead ? getStack() : '' }
  }

  /** Emits an effect as an array, which is cheaper to output than an object. See `program-effects.ts`. */
  function emit(effect) {
    if (isAtTop) fail('this call must be inside a handler')
    output(effect)
  }

  function respond(word, request, more) {
    if (request?.id === undefined) fail(`${word} needs the request that it answers: ${word}(request, …)`)
    emit([word, callersOf(word), request.id, request.client, more])
  }

  function checkTimes(ms, maxMs = ms) {
    if (!Number.isFinite(ms) || !Number.isFinite(maxMs) || ms > maxMs)
      fail('a timer needs a number of milliseconds, or two of them, the smaller one first')
  }

  const api = {
    serve: (op, handler) => declare('serve', 'serve', op, { handler }),
    on: (type, handler) => declare('on', 'on', type, { handler }),
    timer: (name, handler) => declare('timer', 'timer', name, { handler }),
    every(name, ms, handler) {
      const times = [ms].flat()
      declare('every', 'timer', name, { handler, times })
      checkTimes(times[0], times[1])
    },
    setting(name, value, label = name) {
      declare('setting', 'setting', name, { value, label: String(label) })
      if (!Number.isFinite(value)) fail(`setting('${name}', …) needs a number`)
      return event.settings[name] ?? value
    },
    track: (name, commitCountField) => declare('track', 'track', name, { commitCountField }),

    send(to, name, fields) {
      if (typeof name !== 'string') fail(`send needs a name after the receiver: send(peers, 'news', { … })`)
      if (name === 'start') fail(`on('start', …) is for a server that boots: give this message another name`)
      const type = typeOf(name)
      if (!isAtTop && !declared.on[type]) fail(`no handler for '${name}'. Add on('${name}', …)`)
      if (to === undefined || to === null || to.length === 0) return
      const message = { ...fields }
      // Overwriting `type` loses nothing when a message is forwarded.
      const losesType = message.type !== undefined && !(typeof message.type === 'string' && declared.on[message.type])
      message.type = type
      emit(['send', callersOf('send'), to, message, losesType])
    },
    // An explicit `undefined` reaches the client as null.
    reply: (request, ...given) => respond('reply', request, given.length > 0 && { value: given[0] ?? null }),
    refuse: (request, leader) => respond('refuse', request, { leader }),
    start(timer, ms, maxMs = ms) {
      if (!isAtTop && !declared.timer[timer]) fail(`there is no timer('${timer}', …)`)
      checkTimes(ms, maxMs)
      emit(['start', timer, ms, maxMs])
    },
    restart(timer) {
      const times = declared.timer[timer]?.times ?? fail(`there is no every('${timer}', …)`)
      api.start(timer, times[0], times[1])
    },
    stop(timer) {
      if (isAtTop || declared.timer[timer]) emit(['stop', timer])
    },
    note: (text) => emit(['note', String(text)]),
  }

  // -------------------------------------------------------------------------------------- state and disk

  const isObject = (value) => typeof value === 'object' && value !== null

  function freeze(value) {
    if (!isObject(value) || Object.isFrozen(value)) return
    Object.freeze(value)
    Object.values(value).forEach(freeze)
  }

  /** The large fields of `state` and `disk`, which are fetched lazily on first access. */
  const large = []

  function defineLazyField(data, name) {
    const index = large.length
    let value
    const set = (next) => {
      field.isUnread = false
      value = next
    }
    const get = () => {
      if (field.isUnread) set(fetch(index))
      return value
    }
    const field = { name, get, isUnread: true }
    large[index] = field
    defineProperty(data, name, { get, set })
  }

  function checkData(what, data) {
    if (!isObject(data) || isArray(data)) fail(`${what} must be an object: ${what} = { … }`)
  }

  /** Returns the data to output. Large fields that were never read are added to `unread` and replaced with 0. */
  function toOutput(what, data, given, from, to, unread) {
    checkData(what, data)
    if (data !== given || from === to) return needsJson ? { ...data } : data
    for (let index = from; index < to; index++) {
      const { name, get, isUnread } = large[index]
      if (isUnread && getOwnPropertyDescriptor(data, name)?.get === get) unread[name] = true
    }
    const plain = create(null)
    const names = keys(data)
    for (let i = 0; i < names.length; i++) plain[names[i]] = unread[names[i]] ? 0 : data[names[i]]
    return plain
  }

  /** Copies the initial `state` or `disk`. The original is frozen, so that mutating a leftover reference to it throws. */
  function copyInitial(what, data) {
    checkData(what, data)
    return parse(stringify({ ...data }))
  }

  // --------------------------------------------------------------------------------------- entry points

  function runTop({ majority }) {
    const none = () => create(null)
    declared = { serve: none(), on: none(), timer: none(), setting: none(), track: none() }
    isAtTop = true
    memory = program(api, majority)
    isAtTop = false
    if (typeof memory !== 'function') fail('return must be inside a function')
    memory().forEach(freeze)
  }

  function runHandler({ kind, name, message = {}, from }) {
    if (kind === 'on' && name === 'start') {
      for (const timer of keys(declared.timer)) if (declared.timer[timer].times) api.restart(timer)
    }
    const { handler, times } = declared[kind][name] ?? {}
    if (times) api.restart(name)
    if (handler?.(message, from) instanceof Promise) fail('a handler cannot be async')
  }

  /** Handles one event. Outputs each effect in order, and then the new `state` and `disk`. */
  function handle(input) {
    const { 0: nextEvent, 1: state, 2: stateLarge, 3: disk, 4: diskLarge, 5: top } = parse(input)
    event = nextEvent
    if (top) {
      event.settings = top.settings
      runTop(top)
    }
    for (let i = 0; i < stateLarge.length; i++) defineLazyField(state, stateLarge[i])
    for (let i = 0; i < diskLarge.length; i++) defineLazyField(disk, diskLarge[i])
    memory(state ?? copyInitial('state', memory()[0]), disk ?? copyInitial('disk', memory()[1]))
    runHandler(event)
    const last = memory()
    const stateUnread = create(null)
    const diskUnread = create(null)
    output([
      toOutput('state', last[0], state, 0, stateLarge.length, stateUnread),
      toOutput('disk', last[1], disk, stateLarge.length, large.length, diskUnread),
      stateUnread,
      diskUnread,
    ])
    return 'done'
  }

  function prepare(input) {
    event = parse(input)
    runTop(event)
    if (!event.isRead) return 'ready'
    const [state, disk] = memory()
    const listed = (kind) =>
      keys(declared[kind]).map((name) => ({ ...declared[kind][name], kind, name, handler: undefined }))
    return stringify({
      declared: keys(declared).flatMap(listed),
      state: copyInitial('state', state),
      disk: copyInitial('disk', disk),
    })
  }

  function formatError(error) {
    if (!(error instanceof NativeError)) return stringify({ thrown: { text: `it threw ${String(error)}`, stack: '' } })
    const text = error instanceof ApiError ? error.message : `${error.name}: ${error.message}`
    return stringify({ thrown: { text, stack: error.stack } })
  }
  const guarded = (entry) => (input) => {
    try {
      return entry(input)
    } catch (error) {
      return formatError(error)
    }
  }

  // Iteration counts by line, in the order in which the loops started. See `infinite-loops.ts`.
  const loopCounts = new Map()
  const countIteration = (line) => loopCounts.set(line, (loopCounts.get(line) ?? 0) + 1)

  /** Keeps the object shapes of a request alive. QuickJS builds an object faster if each prefix of its shape exists. */
  const shapes = ['id', 'op', 'key', 'value', 'client'].map((_, i, names) =>
    Object.fromEntries(names.slice(0, i + 1).map((name) => [name, 0])),
  )

  return {
    shapes,
    setFetch(given) {
      fetch = given
    },
    setGive(given) {
      give = given
    },
    load(given) {
      program = given(countIteration)
      needsJson = String(given).includes('toJSON')
    },
    prepare: guarded(prepare),
    handle: guarded(handle),
    formatError,
    getStack,
    getLoopCounts: () => stringify([...loopCounts]),
  }
})()
