import type { Invariant, NodeState } from '#core/engine/protocol.ts'

/**
 * Declares an invariant about the current state of all servers. It is checked after every step.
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
  start: (nodes) => nodes.filter(({ role }) => role !== 'client'),
  step(before, { node }, _nodeBefore, after) {
    if (after.role === 'client') return { state: before }

    const index = before.findIndex((server) => server.id === node)
    const servers = index < 0 ? [...before, after] : before.with(index, after)

    // The copy keeps a condition that sorts its argument from changing the state.
    const result: unknown = holds([...servers])
    if (typeof result !== 'boolean')
      throw new TypeError(`Its condition returns ${String(result)}. Return true or false.`)
    if (result) return { state: servers }

    const states = servers.length <= MAX_LISTED_SERVERS ? `: ${servers.map(describeServer).join(', ')}` : ''
    const why = `“${title}” does not hold after a step of ${node}${states}.`
    return { state: servers, violation: { why, nodes: [node] } }
  },
})

const MAX_LISTED_SERVERS = 7

function describeServer({ id, up, leaf }: NodeState): string {
  if (up === 'down') return `${id} has crashed`
  return leaf.path === '' ? `${id} is up` : `${id} is in the state “${leaf.path}”`
}
