// Raft with an append operation. A client that gets no
// response sends its request again.
disk = { term: 0, votedFor: null, log: [] }
state = {
  role: 'follower',
  votes: [],
  matchIndex: {},
  commitIndex: 0,
}
track('log', 'commitIndex') // the log and its committed length

const becomeFollower = (term) => {
  if (term > disk.term) {
    disk.term = term
    disk.votedFor = null
  }
  state.role = 'follower'
}

// ---- Leader election
const lastTerm = () => disk.log.at(-1)?.term ?? 0

every('election', [300, 600], () => {
  if (state.role === 'leader') return
  disk.term++
  disk.votedFor = me
  state.role = 'candidate'
  state.votes = [me]
  send(peers, 'requestVote', {
    term: disk.term,
    lastLogTerm: lastTerm(),
    length: disk.log.length,
  })
})

on('requestVote', ({ term, lastLogTerm, length }, from) => {
  if (term > disk.term) becomeFollower(term)
  if (term < disk.term) return
  if (disk.votedFor && disk.votedFor !== from) return
  // Reject a candidate whose log is less up to date.
  if (lastLogTerm < lastTerm()) return
  if (lastLogTerm === lastTerm() && length < disk.log.length)
    return
  disk.votedFor = from
  restart('election')
  send(from, 'vote', { term })
})

on('vote', ({ term }, from) => {
  if (state.role !== 'candidate' || term !== disk.term) return
  if (!state.votes.includes(from)) state.votes.push(from)
  if (state.votes.length < majority) return
  state.role = 'leader'
  state.leader = me
  state.matchIndex = {}
  replicate()
})

// ---- Log replication
const handleRequest = (request) => {
  if (state.role !== 'leader') return refuse(request, state.leader)
  disk.log.push({ ...request, term: disk.term })
  replicate()
}
serve('append', handleRequest)
serve('read', handleRequest)

const replicate = () => {
  if (state.role !== 'leader') return
  for (const peer of peers) {
    // A new leader starts by sending its whole log.
    const from = state.matchIndex[peer] ?? 0
    send(peer, 'appendEntries', {
      term: disk.term,
      from,
      entries: disk.log.slice(from),
      commit: state.commitIndex,
    })
  }
}
every('heartbeat', 100, replicate)

on('appendEntries', ({ term, from, entries, commit }, leader) => {
  if (term < disk.term) return
  becomeFollower(term)
  state.leader = leader
  restart('election')
  entries.forEach((entry, i) => {
    // Truncate the log only at a conflicting entry.
    if (disk.log[from + i]?.term !== entry.term)
      disk.log = [...disk.log.slice(0, from + i), entry]
  })
  state.commitIndex = Math.max(state.commitIndex, commit)
  send(leader, 'ack', { term, length: from + entries.length })
})

on('ack', ({ term, length }, from) => {
  if (state.role !== 'leader' || term !== disk.term) return
  const { matchIndex } = state
  matchIndex[from] = Math.max(matchIndex[from] ?? 0, length)
  const lengths = [disk.log.length, ...Object.values(matchIndex)]
  lengths.sort((a, b) => b - a)
  const majorityIndex = lengths[majority - 1] ?? 0
  // Count replicas only for an entry of the current term.
  if (disk.log[majorityIndex - 1]?.term !== disk.term) return
  while (state.commitIndex < majorityIndex)
    respond(state.commitIndex++)
})

const respond = (index) => {
  const request = disk.log[index]
  if (request.op === 'append') return reply(request)
  const orders = disk.log
    .slice(0, index)
    .filter(({ op, key }) => op === 'append' && key === request.key)
  reply(
    request,
    orders.map(({ value }) => value),
  )
}
