// Raft in the style of a course lab: request and reply messages, a placeholder at index 0,
// backtracking by conflict term and a session table. Reads go through the log.
// A new leader appends no no-op, and followers refuse requests.
disk = { term: 0, votedFor: null, log: [{ term: 0 }] }
state = {
  role: 'follower',
  leaderId: null,
  voters: [],
  nextIndex: {},
  matchIndex: {},
  commitIndex: 0,
  committedCount: 1, // commitIndex + 1, because of the placeholder
  store: {},
  sessions: {}, // per client: the ids of its applied requests
  waiting: {}, // per log index: the request to reply to
}
track('log', 'committedCount')

const lastLogIndex = () => disk.log.length - 1
const lastLogTerm = () => disk.log[lastLogIndex()].term
const resetElectionTimer = () => start('election', 300, 600)

function observeTerm(term) {
  if (term <= disk.term) return
  if (state.role === 'leader') resetElectionTimer()
  disk.term = term
  disk.votedFor = null
  state.role = 'follower'
  state.leaderId = null
}

// ---- Leader election

on('start', resetElectionTimer)

timer('election', () => {
  if (state.role === 'leader') return
  disk.term += 1
  disk.votedFor = me
  state.role = 'candidate'
  state.leaderId = null
  state.voters = [me]
  resetElectionTimer()
  send(peers, 'RequestVote', { term: disk.term, lastIndex: lastLogIndex(), lastTerm: lastLogTerm() })
})

on('RequestVote', (args, candidate) => {
  observeTerm(args.term)
  const isLogOk = args.lastTerm === lastLogTerm() ? args.lastIndex >= lastLogIndex() : args.lastTerm > lastLogTerm()
  const isVoteFree = disk.votedFor === null || disk.votedFor === candidate
  const voteGranted = args.term === disk.term && isVoteFree && isLogOk
  if (voteGranted) {
    disk.votedFor = candidate
    resetElectionTimer()
  }
  send(candidate, 'RequestVoteReply', { term: disk.term, voteGranted })
})

on('RequestVoteReply', (result, voter) => {
  observeTerm(result.term)
  if (state.role !== 'candidate' || result.term !== disk.term) return
  if (!result.voteGranted || state.voters.includes(voter)) return
  state.voters.push(voter)
  if (state.voters.length < majority) return
  state.role = 'leader'
  stop('election')
  for (const peer of peers) {
    state.nextIndex[peer] = lastLogIndex() + 1
    state.matchIndex[peer] = 0
  }
  broadcastAppendEntries()
})

// ---- Log replication

function sendAppendEntries(peer) {
  const prevLogIndex = state.nextIndex[peer] - 1
  send(peer, 'AppendEntries', {
    term: disk.term,
    prevLogIndex,
    prevLogTerm: disk.log[prevLogIndex].term,
    entries: disk.log.slice(prevLogIndex + 1),
    leaderCommit: state.commitIndex,
  })
}

function broadcastAppendEntries() {
  if (state.role !== 'leader') return
  peers.forEach(sendAppendEntries)
  start('heartbeat', 100)
}
timer('heartbeat', broadcastAppendEntries)

// Returns the hints for a rejection, or null if the log contains the previous entry.
function findConflict({ prevLogIndex, prevLogTerm }) {
  if (prevLogIndex > lastLogIndex()) return { conflictTerm: null, conflictIndex: disk.log.length }
  const conflictTerm = disk.log[prevLogIndex].term
  if (conflictTerm === prevLogTerm) return null
  return { conflictTerm, conflictIndex: disk.log.findIndex(({ term }) => term === conflictTerm) }
}

on('AppendEntries', (args, leader) => {
  observeTerm(args.term)
  const respond = (fields) => send(leader, 'AppendEntriesReply', { term: disk.term, requestTerm: args.term, ...fields })
  if (args.term < disk.term) return respond({ success: false, conflictTerm: null, conflictIndex: disk.log.length })
  state.role = 'follower'
  state.leaderId = leader
  resetElectionTimer()

  const conflict = findConflict(args)
  if (conflict) return respond({ success: false, ...conflict })

  let index = args.prevLogIndex
  for (const entry of args.entries) {
    index += 1
    if (index <= lastLogIndex() && disk.log[index].term !== entry.term) disk.log.length = index
    if (index > lastLogIndex()) disk.log.push(entry)
  }
  applyUpTo(Math.min(args.leaderCommit, index))
  respond({ success: true, matchIndex: index })
})

on('AppendEntriesReply', (result, peer) => {
  observeTerm(result.term)
  if (state.role !== 'leader' || result.requestTerm !== disk.term) return
  if (result.success) {
    state.matchIndex[peer] = Math.max(state.matchIndex[peer], result.matchIndex)
    state.nextIndex[peer] = state.matchIndex[peer] + 1
    return advanceCommitIndex()
  }
  const lastOfTerm = disk.log.findLastIndex(({ term }) => term === result.conflictTerm)
  const next = Math.max(state.matchIndex[peer] + 1, lastOfTerm > 0 ? lastOfTerm + 1 : result.conflictIndex)
  if (next >= state.nextIndex[peer]) return
  state.nextIndex[peer] = next
  sendAppendEntries(peer)
})

function advanceCommitIndex() {
  for (let n = lastLogIndex(); n > state.commitIndex; n--) {
    const replicas = 1 + peers.filter((peer) => state.matchIndex[peer] >= n).length
    if (replicas >= majority && disk.log[n].term === disk.term) return applyUpTo(n)
  }
}

// ---- Key-value service

function execute({ id, client, op, key, value }) {
  if (op === 'read') return
  const session = (state.sessions[client] ??= [])
  if (session.includes(id)) return
  session.push(id)
  if (op === 'write') state.store[key] = value
  else (state.store[key] ??= []).push(value)
}

function applyUpTo(index) {
  while (state.commitIndex < index) {
    state.commitIndex += 1
    state.committedCount += 1
    const { command } = disk.log[state.commitIndex]
    execute(command)
    const request = state.waiting[state.commitIndex]
    delete state.waiting[state.commitIndex]
    if (request?.id !== command.id) continue
    if (request.op === 'read') reply(request, state.store[request.key])
    else reply(request)
  }
}

function submit(request) {
  if (state.role !== 'leader') return refuse(request, state.leaderId)
  disk.log.push({ term: disk.term, command: request })
  state.waiting[lastLogIndex()] = request
  broadcastAppendEntries()
}
serve('read', submit)
serve('write', submit)
serve('append', submit)
