import type { Algorithm } from './shared/definition.ts'
import { createCacheSandbox } from './shared/cache.ts'

export const algorithm: Algorithm = {
  name: 'Caching with a TTL',
  group: 'Caching',
  family: 'Cache consistency',
  order: 10,
  keywords: 'time to live, DNS',
  summary: 'A cache uses a value for a fixed time without asking the server, so a read can be stale for that long.',
  scenarios: ['K11'],
  aliases: ['time to live', 'cache expiration', 'bounded staleness'],
}

export const sandbox = createCacheSandbox('Mockapetris, 1987', { mode: 'ttl', termMs: 600 })
