import type { Reducer, Micros } from '../../engine/protocol.ts'

/** When a server last heard from a server. */
export const lastTalk: Reducer<{ readonly servers: readonly string[]; readonly at: Micros }> = {
  id: 'checks/last-talk',
  start: (nodes) => ({ servers: nodes.filter(({ role }) => role !== 'client').map(({ id }) => id), at: 0 }),
  step: (h, { at, node, from = '' }) => (h.servers.includes(node) && h.servers.includes(from) ? { ...h, at } : h),
}
