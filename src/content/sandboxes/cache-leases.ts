import type { Algorithm } from './shared/definition.ts'
import { createCacheSandbox } from './shared/cache.ts'

export const algorithm: Algorithm = {
  name: 'Cache leases',
  group: 'Caching',
  family: 'Cache consistency',
  order: 30,
  keywords: 'Gray–Cheriton',
  summary:
    'A cache may use a value until its lease expires, so an unreachable cache delays a write for only a limited time.',
  scenarios: ['K15'],
  aliases: ['Gray and Cheriton', 'read leases', 'cache coherence', 'cache consistency'],
}

export const sandbox = createCacheSandbox('Gray and Cheriton, 1989', { mode: 'leases', termMs: 600, marginMs: 30 })
