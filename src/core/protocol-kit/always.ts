import type { Invariant, NodeState } from '#core/engine/protocol.ts'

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
  start: (nodes) => nodes.filter(({ role }) => role !== 'client'),
  step(before, { node }, _nodeBefore, after) {
    if (after.role === 'client') return { state: before }

    const index = before.findIndex((server) => server.id === node)
    const servers = index < 0 ? [...before, after] : before.with(index, after)

    const result: unknown = holds(servers.map((server) => rejectTypos(server, servers)))
    if (typeof result !== 'boolean')
      throw new TypeError(`Its condition returns ${String(result)}. Return true or false.`)
    if (result) return { state: servers }

    const states = servers.length <= MAX_LISTED_SERVERS ? `: ${servers.map(describeServer).join(', ')}` : ''
    const why = `“${title}” does not hold after a step of ${node}${states}.`
    return { state: servers, violation: { why, nodes: [node] } }
  },
})

/** Without types, a misspelled name would read as `undefined`, and the condition would hold for no reason. */
function rejectTypos<State>(server: NodeState<State>, servers: readonly NodeState<State>[]): NodeState<State> {
  // Servers with different roles have different fields.
  const isField = (name: string) => servers.some(({ context }) => Object.keys(context as object).includes(name))
  const context = guardReads(server.context as object, isField, 'Declare it as a field of the class.')

  const remedy = 'Its state is `leaf.path`, and its fields are in `context`.'
  return guardReads({ ...server, context: context as State }, (name) => name === 'byzantine', remedy)
}

/** Returns a copy of `target` that throws if code reads a name that it does not have, unless `mayLack` allows it. */
const guardReads = <T extends object>(target: T, mayLack: (name: string) => boolean, remedy: string): T =>
  new Proxy(
    { ...target },
    {
      get(object, name) {
        const isKnown = typeof name === 'symbol' || name in object || name === 'toJSON' || mayLack(name)
        if (!isKnown) throw new TypeError(`A server has no \`${name}\`. ${remedy}`)
        return Reflect.get(object, name)
      },
    },
  )

const MAX_LISTED_SERVERS = 7

function describeServer({ id, up, leaf }: NodeState): string {
  if (up === 'down') return `${id} has crashed`
  return leaf.path === '' ? `${id} is up` : `${id} is in the state “${leaf.path}”`
}
