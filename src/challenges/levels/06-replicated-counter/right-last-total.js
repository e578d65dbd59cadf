// Keeps the last total to arrive. A stale total makes a server
// lag, which is allowed, and the next message corrects it.
disk = { counts: {} }

serve('add', (request) => {
  disk.counts[me] = (disk.counts[me] ?? 0) + request.value
  reply(request)
})

every('gossip', 100, () =>
  send(peers, 'counts', { counts: disk.counts }),
)

on('counts', ({ counts }, from) => {
  disk.counts[from] = counts[from] ?? 0
})

serve('read', (request) =>
  reply(
    request,
    Object.values(disk.counts).reduce((sum, each) => sum + each, 0),
  ),
)
