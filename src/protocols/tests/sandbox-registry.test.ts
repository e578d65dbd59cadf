import { expect, it } from 'vitest'
import { createTopologyLinks } from '#protocols/catalog/sandbox-registry.ts'
import { loadScenario } from '#protocols/catalog/scenario-registry.ts'

it.each(['grid', 'tree', 'racks'] as const)(
  'the topology %s connects all nodes, with no link twice',
  { tags: 'slow' },
  (topology) => {
    for (let nodes = 1; nodes <= 128; nodes++) {
      const links = createTopologyLinks(topology, { nodes, clients: 2 }) ?? []
      const reached = new Set(['n1'])
      for (const id of reached) for (const link of links) if (link.includes(id)) link.forEach((end) => reached.add(end))
      expect(reached.size).toBe(nodes + 2)
      expect(new Set(links.map(String)).size).toBe(links.length)
    }
  },
)

it.each(['raft-8000', 'raft-5-grid', 'zab-4', 'lamport-clocks-3', 'primary-backup-3-grid', 'raft-from-Z9'])(
  'rejects the sandbox id %s',
  async (id) => {
    await expect(loadScenario(id)).rejects.toThrow(/scenario/)
  },
)
