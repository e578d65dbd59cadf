// A quorum register with one request and one response message, numbered phases and
// retransmission. A read skips its write-back if a majority already has the same version.
const UNWRITTEN = { counter: 0, writer: '', write: null }

disk = { boots: 0, cells: {} }
state = { lastPhase: 0, phases: {} }
track('cells')

const cellOf = (key) => disk.cells[key] ?? UNWRITTEN
const compare = (a, b) => a.counter - b.counter || (a.writer === b.writer ? 0 : a.writer > b.writer ? 1 : -1)

// Stores the offered cell if it is newer, and returns the current cell.
function exchange(key, offer) {
  if (offer && compare(offer, cellOf(key)) > 0) disk.cells[key] = offer
  return cellOf(key)
}

on('start', () => {
  disk.boots++
})

// Starts a query phase, or an update phase if there is an offer.
function startPhase(request, offer) {
  const ticket = `${disk.boots}/${++state.lastPhase}`
  state.phases[ticket] = { request, offer, retries: 3, cells: { [me]: exchange(request.key, offer) } }
  send(peers, 'call', { ticket, key: request.key, offer })
}
serve('read', (request) => startPhase(request, null))
serve('write', (request) => startPhase(request, null))

every('retransmit', 120, () => {
  for (const [ticket, phase] of Object.entries(state.phases))
    if (phase.retries-- > 0) send(peers, 'call', { ticket, key: phase.request.key, offer: phase.offer })
})

on('call', ({ ticket, key, offer }, from) => send(from, 'result', { ticket, cell: exchange(key, offer) }))

const finish = (request, cell) => (request.op === 'read' ? reply(request, cell.write?.value) : reply(request))

on('result', ({ ticket, cell }, from) => {
  const phase = state.phases[ticket]
  if (!phase) return
  phase.cells[from] = cell
  const cells = Object.values(phase.cells).sort(compare)
  if (cells.length < majority) return
  delete state.phases[ticket]

  const { request, offer } = phase
  if (offer) return finish(request, offer)
  const newest = cells.at(-1)
  if (request.op === 'write') {
    const counter = Math.max(newest.counter, cellOf(request.key).counter) + 1
    startPhase(request, { counter, writer: me, write: request })
  } else if (compare(cells[0], newest) === 0) {
    finish(request, newest)
  } else {
    startPhase(request, newest)
  }
})
