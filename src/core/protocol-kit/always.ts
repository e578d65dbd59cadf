import type { Invariant, NodeId, NodeState } from '#core/engine/protocol.ts'
import { countWithNoun } from '#lib/format-text.ts'
import { memoizeWeak } from '#lib/memoize.ts'
import { truncate } from '#lib/truncate.ts'

/**
 * Declares an invariant about the current state of all servers. It is checked after every step, beginning with
 * each server's `start`.
 *
 * ```ts
 * always('one-leader', 'At most one leader', (servers) => servers.filter(isLeader).length <= 1)
 * ```
 *
 * A server has its `id`, its machine's state as `leaf.path`, and its fields as `context`. A crashed server has
 * `up: 'down'`, and the state with which it will restart. For a guarantee about the past, such as “a decision never
 * changes”, write an `Invariant` that keeps its own state.
 *
 * A violation lists the servers' states, and the fields that the condition has read.
 *
 * @param id names the guarantee in verdicts and in a scenario's `expect`
 * @param title states the guarantee
 * @param holds gets the servers in the scenario's order, and returns true if the guarantee holds
 */
export const always = <State>(
  id: string,
  title: string,
  holds: (servers: readonly NodeState<State>[]) => boolean,
): Invariant<readonly NodeState<State>[], State> => ({
  id,
  title,
  readsOnlyStates: true,
  isStatePredicate: true,
  start: (nodes) => nodes.filter(({ role }) => role !== 'client'),
  step(before, { node }, _nodeBefore, after) {
    if (after.role === 'client') return { state: before }

    // The array may be frozen, which makes its methods slow.
    const servers = [...before]
    const index = servers.findIndex((server) => server.id === node)
    servers[index < 0 ? servers.length : index] = after

    const reads: FieldRead[] = []
    const result: unknown = holds(servers.map((server) => watchServer(server, servers, reads)))
    if (typeof result !== 'boolean')
      throw new TypeError(`Its condition returns ${String(result)}. Return true or false.`)
    if (result) return { state: servers }

    const why = `“${title}” does not hold after a step of ${node}: ${describeServers(servers, node, reads)}.`
    return { state: servers, violation: { why, nodes: [node] } }
  },
})

interface FieldRead {
  readonly server: NodeId
  readonly name: string
}

/**
 * Returns a copy of a server that adds each read of a field to `reads`, and throws if code reads an unknown name. Without
 * types, a misspelled name would read as `undefined`, and the condition would hold for no reason.
 */
function watchServer<State>(
  server: NodeState<State>,
  servers: readonly NodeState<State>[],
  reads: FieldRead[],
): NodeState<State> {
  const context = watchReads({ ...toUnfrozen(server.context as object) }, (name, isKnown) => {
    // Servers with different roles have different fields.
    const isField = isKnown || servers.some((other) => Object.keys(other.context as object).includes(name))
    if (!isField) throw new TypeError(`A server has no \`${name}\`. Declare it as a field of the class.`)
    reads.push({ server: server.id, name })
  })

  return watchReads({ ...toUnfrozen(server), context: context as State }, rejectUnknownProperty) as NodeState<State>
}

/** Copying a frozen object is several times slower than copying an unfrozen one. */
const toUnfrozen = memoizeWeak((object: object) => ({ ...object }))

function rejectUnknownProperty(name: string, isKnown: boolean): void {
  if (isKnown || name === 'byzantine') return
  throw new TypeError(`A server has no \`${name}\`. Its state is \`leaf.path\`, and its fields are in \`context\`.`)
}

const watchReads = <T extends object>(target: T, onRead: (name: string, isKnown: boolean) => void): T =>
  new Proxy(target, {
    get(object, name) {
      if (typeof name === 'string') onRead(name, name in object || name === 'toJSON')
      return object[name as keyof T]
    },
  })

const MAX_LISTED_SERVERS = 7
const MAX_VALUE_LENGTH = 80

/** Describes the servers. If there are too many, lists the one that made the step, and those whose fields the condition read last. */
function describeServers(servers: readonly NodeState[], node: NodeId, reads: readonly FieldRead[]): string {
  const relevant = new Set([node, ...reads.map(({ server }) => server).toReversed()])
  const listedIds = [...relevant].slice(0, MAX_LISTED_SERVERS)
  const listed = servers.length > MAX_LISTED_SERVERS ? servers.filter(({ id }) => listedIds.includes(id)) : servers

  const text = listed.map((server) => `${describeState(server)}${describeFields(server, reads)}`).join(', ')
  const omitted = servers.length - listed.length
  return omitted === 0
    ? text
    : `${text}, and ${countWithNoun(omitted, 'other server is', 'other servers are')} not listed`
}

function describeState({ id, up, leaf }: NodeState): string {
  if (up === 'down') return `${id} has crashed`
  return leaf.path === '' ? `${id} is up` : `${id} is in the state “${leaf.path}”`
}

function describeFields({ id, context }: NodeState, reads: readonly FieldRead[]): string {
  const fields = Object.entries(context as object)
    .filter(([field]) => reads.some(({ server, name }) => server === id && name === field))
    .map(([field, value]) => `${field} = ${truncate(formatValue(value), MAX_VALUE_LENGTH)}`)
  return fields.length === 0 ? '' : ` (${fields.join(', ')})`
}

/** Formats plain data as JavaScript. JSON would turn `Infinity` into `null`, and omit `undefined`. */
function formatValue(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object' || value === null) return String(value)
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`

  const fields = Object.entries(value).map(([name, field]) => `${name}: ${formatValue(field)}`)
  return `{${fields.join(', ')}}`
}
