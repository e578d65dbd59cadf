// The parts of Node.js that QuickJS lacks, or that would give other results there.
import { isPlainObject } from './channel.js'

const forbid = (name, remedy) => () => {
  throw new TypeError(`${name} is not available, because a run must be repeatable. Use ${remedy}`)
}

function clone(value) {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(clone)
  if (!isPlainObject(value)) throw new TypeError('structuredClone can copy only arrays and plain objects here')

  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, clone(child)]))
}

const ignore = () => {}

export function replaceGlobals() {
  const noDate = forbid('Date', 'this.now')
  Math.random = forbid('Math.random()', 'this.random()')

  Object.assign(globalThis, {
    Date: new Proxy(Date, { get: noDate, construct: noDate, apply: noDate }),
    setTimeout: forbid('setTimeout', 'this.startTimer'),
    setInterval: forbid('setInterval', 'this.startTimer'),
    console: new Proxy({}, { get: () => ignore }),
    structuredClone: clone,
  })
}

/** QuickJS has no locales, and compares code points. Only for lower-case letters and digits is that the same order. */
export function restrictLocaleCompare() {
  const refuse = forbid('The order of a locale', '< to compare strings')
  // oxlint-disable-next-line unbound-method -- it is called with `call`
  const { localeCompare } = String.prototype

  Object.assign(String.prototype, {
    localeCompare(other, ...options) {
      return options.length > 0 || /[^a-z\d .]/.test(this + other) ? refuse() : localeCompare.call(this, other)
    },
  })
}
