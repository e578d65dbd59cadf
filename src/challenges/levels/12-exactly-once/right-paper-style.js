// Raft as in Figure 2 of the paper: the leader decrements
// nextIndex on a mismatch and sends one entry at a time.
disk = { term: 0, votedFor: null, log: [] }
state = {
  role: 'follower',
  votes: [],
  nextIndex: {},
  matchIndex: {},
  commitIndex: 0,
  store: {},
  seen: {},
}
track('log', 'commitIndex')

const termAt = (index) => disk.log[index - 1]?.term ?? 0
const see = (term) => {
  if (term <= disk.term) return
  disk.term = term
  disk.votedFor = null
  state.role = 'follower'
}

every('election', [300, 600], () => {
  if (state.role === 'leader') return
  disk.term++
  disk.votedFor = me
  state.role = 'candidate'
  state.votes = [me]
  send(peers, 'requestVote', {
    term: disk.term,
    lastIndex: disk.log.length,
    lastTerm: termAt(disk.log.length),
  })
})

on('requestVote', ({ term, lastIndex, lastTerm }, from) => {
  see(term)
  const mine = termAt(disk.log.length)
  const isUpToDate = lastTerm > mine || (lastTerm === mine && lastIndex >= disk.log.length)
  const granted = term === disk.term && (disk.votedFor ?? from) === from && isUpToDate
  if (granted) {
    disk.votedFor = from
    restart('election')
  }
  send(from, 'voted', { term: disk.term, granted })
})

on('voted', ({ term, granted }, from) => {
  see(term)
  if (state.role !== 'candidate' || term !== disk.term || !granted) return
  if (!state.votes.includes(from)) state.votes.push(from)
  if (state.votes.length < majority) return
  state.role = 'leader'
  for (const peer of peers) {
    state.nextIndex[peer] = disk.log.length + 1
    state.matchIndex[peer] = 0
  }
  replicate()
})

const sendTo = (peer) => {
  const prev = state.nextIndex[peer] - 1
  send(peer, 'append', {
    term: disk.term,
    prev,
    prevTerm: termAt(prev),
    entries: disk.log.slice(prev, prev + 1),
    commit: state.commitIndex,
  })
}
const replicate = () => {
  if (state.role === 'leader') peers.forEach(sendTo)
}
every('heartbeat', 100, replicate)

on('append', ({ term, prev, prevTerm, entries, commit }, from) => {
  see(term)
  const answer = (success) => send(from, 'appended', { term: disk.term, asked: term, success, prev, match: prev + entries.length })
  if (term < disk.term) return answer(false)
  state.role = 'follower'
  state.leader = from
  restart('election')
  if (prev > disk.log.length || termAt(prev) !== prevTerm) return answer(false)
  entries.forEach((entry, i) => {
    if (termAt(prev + i + 1) !== entry.term) disk.log = [...disk.log.slice(0, prev + i), entry]
  })
  commitTo(Math.min(commit, prev + entries.length))
  answer(true)
})

on('appended', ({ term, asked, success, prev, match }, from) => {
  see(term)
  if (state.role !== 'leader' || asked !== disk.term) return
  if (!success) {
    if (prev !== state.nextIndex[from] - 1) return
    state.nextIndex[from] = Math.max(state.matchIndex[from] + 1, prev)
    return sendTo(from)
  }
  if (match <= state.matchIndex[from]) return
  state.matchIndex[from] = match
  state.nextIndex[from] = match + 1
  const majorityIndex = [disk.log.length, ...Object.values(state.matchIndex)].sort((a, b) => b - a)[majority - 1]
  if (termAt(majorityIndex) === disk.term) commitTo(majorityIndex)
  if (match < disk.log.length) sendTo(from)
})

const commitTo = (index) => {
  while (state.commitIndex < index) apply(disk.log[state.commitIndex++])
}
const apply = (entry) => {
  const { id, op, key, value } = entry
  if (op === 'write') state.store[key] = value
  if (op === 'append' && !state.seen[id]) (state.store[key] ??= []).push(value)
  if (op === 'append') state.seen[id] = true
  if (state.role === 'leader') reply(entry, op === 'read' ? state.store[key] : undefined)
}

const take = (request) => {
  if (state.role !== 'leader') return refuse(request, state.leader)
  disk.log.push({ ...request, term: disk.term })
  replicate()
}
serve('write', take)
serve('append', take)
serve('read', take)
