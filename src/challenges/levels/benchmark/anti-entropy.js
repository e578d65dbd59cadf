// Pull-based anti-entropy. Each server has a stream of the values that it accepted.
// Servers exchange version vectors, and respond with the part of each stream that is missing.
const SYNC_INTERVAL_MS = 200

disk = { streams: {} }
track('streams')

const streamOf = (origin) => (disk.streams[origin] ??= [])

serve('broadcast', (request) => {
  streamOf(me).push(request)
  reply(request)
})

serve('read', (request) => reply(request, Object.values(disk.streams).flat().map(({ value }) => value)))

on('start', () => start('sync', SYNC_INTERVAL_MS))

timer('sync', () => {
  const vector = {}
  for (const [origin, stream] of Object.entries(disk.streams)) vector[origin] = stream.length
  send(peers, 'digest', { vector })
  start('sync', SYNC_INTERVAL_MS)
})

on('digest', ({ vector }, from) => {
  const parts = Object.entries(disk.streams)
    .map(([origin, stream]) => ({ origin, offset: vector[origin] ?? 0, items: stream.slice(vector[origin] ?? 0) }))
    .filter(({ items }) => items.length > 0)
  if (parts.length > 0) send(from, 'delta', { parts })
})

on('delta', ({ parts }) => {
  for (const { origin, offset, items } of parts) {
    const stream = streamOf(origin)
    if (offset <= stream.length) stream.push(...items.slice(stream.length - offset))
  }
})
