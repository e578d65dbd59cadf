// Raft with 0-based indexes, pipelining and several commands per log entry. The term and
// the vote are kept in memory and saved explicitly. Every server accepts requests: it
// forwards a write, and serves a read itself after it gets a read index from the leader.
disk = { meta: { term: 0, votedFor: null }, entries: [] }
state = {
  role: 'follower',
  term: 0,
  votedFor: null,
  leader: null,
  voters: [],
  applied: 0, // the number of committed and applied entries
  data: {},
  executed: {},
  writes: {}, // the writes that this server must reply to, by id
  reads: {}, // the reads that this server must reply to, by token
  // Only a leader uses the remaining fields.
  links: {},
  termStart: 0,
  batch: [],
  round: 0,
  barriers: [], // read index requests that wait for their round
}
track('entries', 'applied')

const log = {
  last: () => disk.entries.length - 1,
  term: (index) => (index < 0 ? 0 : disk.entries[index]?.term),
  merge(first, entries) {
    for (const [offset, entry] of entries.entries()) {
      if (log.term(first + offset) === entry.term) continue
      disk.entries.splice(first + offset)
      disk.entries.push(entry)
    }
  },
}

const saveMeta = () => {
  disk.meta = { term: state.term, votedFor: state.votedFor }
}

on('start', () => {
  Object.assign(state, disk.meta)
})

const emit = (to, name, fields) => send(to, name, { ...fields, term: state.term })

// Declares a handler that runs only for messages of the current term.
const onCurrent = (name, handler) =>
  on(name, (message, from) => {
    if (message.term > state.term) {
      Object.assign(state, { term: message.term, votedFor: null, role: 'follower', leader: null })
      saveMeta()
    }
    if (message.term === state.term) handler(message, from)
    else if (name === 'append' || name === 'solicit') emit(from, 'outdated')
  })

onCurrent('outdated', () => {})

const median = (values) => values.sort((a, b) => a - b)[values.length - majority]

// ---- Elections

every('campaign', [280, 560], () => {
  if (state.role === 'leader') return
  Object.assign(state, { term: state.term + 1, votedFor: me, role: 'candidate', leader: null })
  saveMeta()
  state.voters = []
  emit(peers, 'solicit', { lastIndex: log.last(), lastTerm: log.term(log.last()) })
})

onCurrent('solicit', ({ lastIndex, lastTerm }, candidate) => {
  const lead = lastTerm - log.term(log.last()) || lastIndex - log.last()
  if (lead < 0 || (state.votedFor !== null && state.votedFor !== candidate)) return
  state.votedFor = candidate
  saveMeta()
  restart('campaign')
  emit(candidate, 'ballot')
})

onCurrent('ballot', (_, voter) => {
  if (state.role !== 'candidate') return
  if (!state.voters.includes(voter)) state.voters.push(voter)
  if (state.voters.length + 1 < majority) return
  Object.assign(state, { role: 'leader', leader: me, termStart: log.last() + 1, barriers: [] })
  for (const peer of peers) state.links[peer] = { next: state.termStart, match: -1, round: 0 }
  disk.entries.push({ term: state.term, commands: [] })
  pushToAll()
})

// ---- Replication

function push(peer) {
  const link = state.links[peer]
  emit(peer, 'append', {
    first: link.next,
    previousTerm: log.term(link.next - 1),
    entries: disk.entries.slice(link.next),
    committed: state.applied,
    round: state.round,
  })
  link.next = log.last() + 1
}

function pushToAll() {
  if (state.role === 'leader') peers.forEach(push)
}
every('keepalive', 100, pushToAll)

onCurrent('append', ({ first, previousTerm, entries, committed, round }, leader) => {
  Object.assign(state, { role: 'follower', leader })
  restart('campaign')
  if (first > log.last() + 1) return emit(leader, 'rewind', { next: log.last() + 1 })
  // Committed entries match the leader's, so it can resume after them.
  if (log.term(first - 1) !== previousTerm) return emit(leader, 'rewind', { next: state.applied })
  log.merge(first, entries)
  applyEntries(Math.min(committed, first + entries.length))
  emit(leader, 'stored', { index: first + entries.length - 1, round })
})

onCurrent('rewind', ({ next }, peer) => {
  if (state.role !== 'leader') return
  const link = state.links[peer]
  link.next = Math.max(link.match + 1, Math.min(link.next, next))
  push(peer)
})

onCurrent('stored', ({ index, round }, peer) => {
  if (state.role !== 'leader') return
  const link = state.links[peer]
  link.match = Math.max(link.match, index)
  link.round = Math.max(link.round, round)
  const links = Object.values(state.links)
  const replicated = median([log.last(), ...links.map(({ match }) => match)])
  if (replicated >= state.termStart && replicated >= state.applied) {
    applyEntries(replicated + 1)
    pushToAll()
  }
  const confirmed = median([state.round, ...links.map((each) => each.round)])
  while (state.barriers.length > 0 && state.barriers[0].round <= confirmed) {
    const { origin, token, count } = state.barriers.shift()
    if (origin === me) setReadIndex({ token, count })
    else send(origin, 'readIndex', { token, count })
  }
})

// ---- Writes

function enqueue(command) {
  if (state.role !== 'leader') return
  if (state.batch.length === 0) start('flush', 15)
  state.batch.push(command)
}
on('forward', ({ command }) => enqueue(command))

timer('flush', () => {
  const commands = state.batch.splice(0)
  if (state.role !== 'leader' || commands.length === 0) return
  disk.entries.push({ term: state.term, commands })
  pushToAll()
})

function acceptWrite(request) {
  if (state.leader === null) return refuse(request)
  state.writes[request.id] = request
  if (state.leader === me) enqueue(request)
  else send(state.leader, 'forward', { command: request })
}
serve('write', acceptWrite)
serve('append', acceptWrite)

function applyEntries(count) {
  if (count <= state.applied) return
  for (const { commands } of disk.entries.slice(state.applied, count)) {
    for (const { id, op, key, value } of commands) {
      if (!state.executed[id]) state.data[key] = op === 'write' ? value : [...(state.data[key] ?? []), value]
      state.executed[id] = true
      if (state.writes[id]) reply(state.writes[id])
      delete state.writes[id]
    }
  }
  state.applied = count
  finishReads()
}

// ---- Reads

serve('read', (request) => {
  if (state.leader === null) return refuse(request)
  const token = request.id
  state.reads[token] = { request, count: null }
  if (state.leader === me) addBarrier({ token }, me)
  else send(state.leader, 'getReadIndex', { token })
})

function addBarrier({ token }, origin) {
  if (state.role !== 'leader') return
  state.round++
  state.barriers.push({ origin, token, round: state.round, count: Math.max(state.applied, state.termStart + 1) })
  pushToAll()
}
on('getReadIndex', addBarrier)

function setReadIndex({ token, count }) {
  if (state.reads[token]) state.reads[token].count ??= count
  finishReads()
}
on('readIndex', setReadIndex)

function finishReads() {
  for (const [token, { request, count }] of Object.entries(state.reads)) {
    if (count === null || count > state.applied) continue
    reply(request, state.data[request.key])
    delete state.reads[token]
  }
}
