/** Jepsen logs of a compare-and-set register, for the benchmark of `check`. */
import { readFileSync } from 'node:fs'

/** @param {number} process @param {string} type @param {string} f @param {number | number[] | string | null} value */
function formatLine(process, type, f, value) {
  const text = Array.isArray(value) ? `[${value.join(' ')}]` : String(value ?? 'nil')
  return `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${text}\n`
}

/**
 * Generates a log like those of Jepsen's etcd test: five clients run 85 operations on five values. In two periods most
 * updates time out. In four logs of five, some reads are stale.
 * @param {number} seed a positive integer
 */
export function generateJepsenLog(seed) {
  let state = seed * 7919
  /** @param {number} bound */
  const random = (bound) => (state = (state * 48_271) % 2_147_483_647) % bound
  /** @typedef {{ f: string, value: any, type?: string }} Operation */
  /** @type {{ process: number, open?: Operation | undefined }[]} */
  const clients = Array.from({ length: 5 }, (_, process) => ({ process }))
  /** @type {(number | null)[]} */
  const versions = [null]
  let log = ''
  let invoked = 0

  /** Lets an operation take effect, and chooses its completion. @param {Operation} op */
  function apply(op) {
    const { f, value } = op
    if (f === 'read') {
      const isStale = seed % 5 !== 0 && invoked > 20 && random(2) === 0
      return { f, type: 'ok', value: versions.at(isStale ? -4 : -1) }
    }
    const timesOut = invoked % 42 >= 30 && random(4) > 0
    const succeeds = (f === 'write' || value[0] === versions.at(-1)) && !(timesOut && random(4) > 0)
    if (succeeds) versions.push(f === 'write' ? value : value[1])
    return timesOut ? { f, type: 'info', value: ':timed-out' } : { f, type: succeeds ? 'ok' : 'fail', value }
  }

  while (invoked < 85 || clients.some(({ open }) => open)) {
    // An operation that has started is likely to continue, so most operations are short.
    const busy = clients.filter(({ open }) => open)
    const choices = random(3) === 0 || busy.length === 0 ? clients : busy
    const client = /** @type {(typeof clients)[number]} */ (choices[random(choices.length)])
    const { process, open } = client
    if (open?.type) {
      log += formatLine(process, open.type, open.f, open.value)
      client.open = undefined
      if (open.type === 'info') client.process += clients.length
    } else if (open) client.open = apply(open)
    else if (invoked++ < 85) {
      const f = ['read', 'write', 'cas'][random(3)] ?? ''
      client.open = { f, value: f === 'read' ? null : f === 'write' ? random(5) : [random(5), random(5)] }
      log += formatLine(process, 'invoke', f, client.open.value)
    }
  }
  return log
}

/** Converts the histories of `etcd.jsonl` (see docs/test-data.md) back to log lines. @param {string} file */
export function readEtcdLogs(file) {
  const histories = readFileSync(file, 'utf8').trim().split('\n')
  return histories.map((history) => {
    /** @type {string[]} */
    const lines = []
    /** The completions of the operations that timed out. The file does not have their positions. */
    let timeouts = ''
    for (const { p, f, call, ret, v, out } of JSON.parse(history).ops) {
      lines[call] = formatLine(p, 'invoke', f, v)
      if (ret === undefined) timeouts += formatLine(p, 'info', f, ':timed-out')
      else lines[ret] = formatLine(p, out === false ? 'fail' : 'ok', f, f === 'read' ? out : v)
    }
    return lines.join('') + timeouts
  })
}
