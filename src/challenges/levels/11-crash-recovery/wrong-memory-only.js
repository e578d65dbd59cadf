// All of this state is in memory. Which fields must be on disk?
state = {
  term: 0,
  votedFor: null,
  log: [],
  role: 'follower',
  votes: [],
  matchIndex: {},
  commitIndex: 0,
}
track('log', 'commitIndex') // the log and its committed length

const becomeFollower = (term) => {
  if (term > state.term) {
    state.term = term
    state.votedFor = null
  }
  state.role = 'follower'
}

// ---- Leader election
const lastTerm = () => state.log.at(-1)?.term ?? 0

every('election', [300, 600], () => {
  if (state.role === 'leader') return
  state.term++
  state.votedFor = me
  state.role = 'candidate'
  state.votes = [me]
  send(peers, 'requestVote', {
    term: state.term,
    lastLogTerm: lastTerm(),
    length: state.log.length,
  })
})

on('requestVote', ({ term, lastLogTerm, length }, from) => {
  if (term > state.term) becomeFollower(term)
  if (term < state.term) return
  if (state.votedFor && state.votedFor !== from) return
  // Reject a candidate whose log is less up to date.
  if (lastLogTerm < lastTerm()) return
  if (lastLogTerm === lastTerm() && length < state.log.length)
    return
  state.votedFor = from
  restart('election')
  send(from, 'vote', { term })
})

on('vote', ({ term }, from) => {
  if (state.role !== 'candidate' || term !== state.term) return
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
  state.log.push({ ...request, term: state.term })
  replicate()
}
serve('write', handleRequest)
serve('read', handleRequest)

const replicate = () => {
  if (state.role !== 'leader') return
  for (const peer of peers) {
    // A new leader starts by sending its whole log.
    const from = state.matchIndex[peer] ?? 0
    send(peer, 'appendEntries', {
      term: state.term,
      from,
      entries: state.log.slice(from),
      commit: state.commitIndex,
    })
  }
}
every('heartbeat', 100, replicate)

on('appendEntries', ({ term, from, entries, commit }, leader) => {
  if (term < state.term) return
  becomeFollower(term)
  state.leader = leader
  restart('election')
  entries.forEach((entry, i) => {
    // Truncate the log only at a conflicting entry.
    if (state.log[from + i]?.term !== entry.term)
      state.log = [...state.log.slice(0, from + i), entry]
  })
  state.commitIndex = Math.max(state.commitIndex, commit)
  send(leader, 'ack', { term, length: from + entries.length })
})

on('ack', ({ term, length }, from) => {
  if (state.role !== 'leader' || term !== state.term) return
  const { matchIndex } = state
  matchIndex[from] = Math.max(matchIndex[from] ?? 0, length)
  const lengths = [state.log.length, ...Object.values(matchIndex)]
  lengths.sort((a, b) => b - a)
  const majorityIndex = lengths[majority - 1] ?? 0
  // Count replicas only for an entry of the current term.
  if (state.log[majorityIndex - 1]?.term !== state.term) return
  while (state.commitIndex < majorityIndex)
    respond(state.commitIndex++)
})

const respond = (index) => {
  const request = state.log[index]
  if (request.op === 'write') return reply(request)
  const before = state.log.slice(0, index)
  reply(
    request,
    before.findLast(
      ({ op, key }) => op === 'write' && key === request.key,
    )?.value,
  )
}
