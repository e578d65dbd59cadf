import type { RunStepReducer, Micros } from '#engine/simulator/protocol.ts'

export const lastServerMessageReducer: RunStepReducer<{
  readonly servers: readonly string[]
  readonly at: Micros
}> = {
  id: 'checks/last-talk',
  start: (nodes) => ({ servers: nodes.filter(({ role }) => role !== 'client').map(({ id }) => id), at: 0 }),
  step: (state, { at, node, from = '' }) =>
    state.servers.includes(node) && state.servers.includes(from) ? { ...state, at } : state,
}
