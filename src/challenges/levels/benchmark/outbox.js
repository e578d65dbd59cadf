// An operation-based counter. Each increment has a sequence number and stays in an outbox
// until the peer acknowledges it. Receivers discard the increments that they have seen.
disk = { total: 0, lastSeq: 0, outbox: [], seen: {} }

const transmit = ({ peer, seq, amount }) => send(peer, 'increment', { seq, amount })

serve('add', (request) => {
  disk.total += request.value
  const seq = ++disk.lastSeq
  for (const peer of peers) {
    const item = { peer, seq, amount: request.value }
    disk.outbox.push(item)
    transmit(item)
  }
  reply(request)
})

serve('read', (request) => reply(request, disk.total))

every('retransmit', 200, () => disk.outbox.forEach(transmit))

on('increment', ({ seq, amount }, from) => {
  const seen = (disk.seen[from] ??= [])
  if (!seen.includes(seq)) {
    seen.push(seq)
    disk.total += amount
  }
  send(from, 'received', { seq })
})

on('received', ({ seq }, from) => {
  disk.outbox = disk.outbox.filter((item) => !(item.peer === from && item.seq === seq))
})
