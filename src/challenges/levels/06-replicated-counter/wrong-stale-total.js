// Resends a total until it is acknowledged, but keeps the last
// one to arrive. A delayed total is never corrected.
disk = { counts: {}, acked: {} }

serve('add', (request) => {
  disk.counts[me] = (disk.counts[me] ?? 0) + request.value
  reply(request)
})

every('gossip', 100, () => {
  for (const peer of peers)
    if ((disk.acked[peer] ?? 0) < (disk.counts[me] ?? 0))
      send(peer, 'count', { count: disk.counts[me] })
})

on('count', ({ count }, from) => {
  disk.counts[from] = count
  send(from, 'ack', { count })
})

on('ack', ({ count }, from) => {
  disk.acked[from] = Math.max(disk.acked[from] ?? 0, count)
})

serve('read', (request) =>
  reply(
    request,
    Object.values(disk.counts).reduce((sum, each) => sum + each, 0),
  ),
)
