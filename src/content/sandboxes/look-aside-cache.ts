import type { Algorithm, AlgorithmSandbox } from './shared/definition.ts'
import { createCacheSandbox } from './shared/cache.ts'

export const algorithm: Algorithm = {
  name: 'Look-aside cache',
  group: 'Caching',
  order: 40,
  keywords: 'memcache, fill tokens',
  summary:
    'Web servers fill the cache after a miss and delete the key after a write. A fill token stops an outdated fill.',
  scenarios: ['K16'],
  aliases: ['cache-aside', 'memcache', 'Memcached', 'stale set', 'thundering herd', 'cache stampede'],
  terms: {
    'look-aside cache':
      'a cache that the application fills itself after a miss, and from which it deletes a key after writing to the database',
    'fill token':
      'a number that a look-aside cache issues on a miss and requires for the next SET, and that a DELETE invalidates; memcache calls it a lease',
  },
}

export const sandbox: AlgorithmSandbox = {
  ...createCacheSandbox('Nishtala et al., 2013', {
    mode: 'look-aside',
    fillMs: 30,
    waitMs: 80,
    resendMs: 250,
  }),
  figure: { diagram: true, outerLanes: ['n2', 'n1'], clientLanes: false },
}
