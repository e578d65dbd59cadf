import type { Algorithm } from './shared/definition.ts'
import { createCacheSandbox } from './shared/cache.ts'

export const algorithm: Algorithm = {
  name: 'Cache invalidation',
  group: 'Caching',
  family: 'Cache consistency',
  order: 20,
  keywords: 'callbacks, write-through',
  summary: 'The server records which caches hold a value and invalidates their copies before it stores a write.',
  scenarios: ['K6'],
  aliases: ['callbacks', 'cache coherence', 'cache consistency', 'write-through cache', 'write-invalidate'],
}

export const sandbox = createCacheSandbox('Howard et al., 1988', { mode: 'callbacks', resendMs: 250 })
