// Raft in the style of etcd: one tick timer, one message type and 1-based indexes.
// It has PreVote, CheckQuorum, leader stickiness, pipelining and ReadIndex.
// Followers forward requests to the leader.
const HEARTBEAT_TICKS = 2
const ELECTION_TICKS = 7
const MAX_ENTRIES = 8

disk = { term: 0, vote: null, log: [] }
state = {
  role: 'follower',
  lead: null,
  elapsed: 0,
  timeout: 0,
  votes: {},
  progress: {},
  committed: 0,
  values: {},
  appliedIds: {},
  readSeq: 0,
  reads: [],
}
track('log', 'committed')

const lastIndex = () => disk.log.length
const termAt = (index) => (index === 0 ? 0 : disk.log[index - 1]?.term)
const post = (to, kind, fields) => send(to, 'raft', { kind, term: disk.term, ...fields })

// Returns the highest value that a majority has reached.
function quorumValue(own, field) {
  const values = [own, ...peers.map((peer) => state.progress[peer][field])]
  return values.sort((a, b) => b - a)[majority - 1]
}

// ---- Roles

function reset(role) {
  state.role = role
  state.lead = null
  state.elapsed = 0
  state.timeout = ELECTION_TICKS + Math.floor(Math.random() * ELECTION_TICKS)
  state.votes = { [me]: true }
  state.reads = []
}

function becomeFollower(term, lead) {
  if (term > disk.term) disk.vote = null
  disk.term = term
  reset('follower')
  state.lead = lead
}

function becomePreCandidate() {
  reset('pre-candidate')
  post(peers, 'preVote', { term: disk.term + 1, index: lastIndex(), logTerm: termAt(lastIndex()) })
}

function becomeCandidate() {
  reset('candidate')
  disk.term++
  disk.vote = me
  post(peers, 'vote', { index: lastIndex(), logTerm: termAt(lastIndex()) })
}

function becomeLeader() {
  reset('leader')
  state.lead = me
  for (const peer of peers)
    state.progress[peer] = { match: 0, next: lastIndex() + 1, isProbing: true, isActive: false, readSeq: 0 }
  appendEntry(null)
}

on('start', () => reset('follower'))

every('tick', 50, () => {
  state.elapsed++
  if (state.role !== 'leader') {
    if (state.elapsed >= state.timeout) becomePreCandidate()
    return
  }
  if (state.elapsed % HEARTBEAT_TICKS === 1) broadcastHeartbeat()
  if (state.elapsed >= ELECTION_TICKS) checkQuorum()
})

function checkQuorum() {
  state.elapsed = 0
  const active = peers.filter((peer) => state.progress[peer].isActive)
  for (const peer of peers) state.progress[peer].isActive = false
  if (active.length + 1 < majority) becomeFollower(disk.term, null)
}

// ---- Replication

function appendEntry(request) {
  disk.log.push({ term: disk.term, request })
  peers.forEach(sendAppend)
}

function sendAppend(peer) {
  const progress = state.progress[peer]
  const index = progress.next - 1
  const entries = disk.log.slice(index, index + MAX_ENTRIES)
  post(peer, 'app', { index, logTerm: termAt(index), entries, commit: state.committed })
  if (!progress.isProbing) progress.next += entries.length
}

function broadcastHeartbeat() {
  for (const peer of peers) {
    const commit = Math.min(state.progress[peer].match, state.committed)
    post(peer, 'heartbeat', { commit, readSeq: state.readSeq })
  }
}

function commitTo(index) {
  while (state.committed < index) {
    const { request } = disk.log[state.committed++]
    if (request) apply(request)
  }
}

// ---- Clients

function apply(request) {
  const { id, op, key, value } = request
  if (!state.appliedIds[id]) state.values[key] = op === 'append' ? [...(state.values[key] ?? []), value] : value
  state.appliedIds[id] = true
  if (state.role === 'leader') reply(request)
}

function propose(request) {
  if (request.op !== 'read') return appendEntry(request)
  state.reads.push({ request, seq: ++state.readSeq })
  broadcastHeartbeat()
}

function releaseReads() {
  if (state.reads.length === 0) return
  if (termAt(state.committed) !== disk.term) return
  const confirmed = quorumValue(state.readSeq, 'readSeq')
  while (state.reads.length > 0 && state.reads[0].seq <= confirmed) {
    const { request } = state.reads.shift()
    reply(request, state.values[request.key])
  }
}

for (const op of ['read', 'write', 'append'])
  serve(op, (request) => {
    if (state.role === 'leader') propose(request)
    else if (state.lead) post(state.lead, 'prop', { request })
    else refuse(request)
  })

// ---- Messages

function isUpToDate({ index, logTerm }) {
  const ownTerm = termAt(lastIndex())
  return logTerm > ownTerm || (logTerm === ownTerm && index >= lastIndex())
}

function hasWon(voter) {
  state.votes[voter] = true
  return Object.keys(state.votes).length >= majority
}

const steps = {
  preVote(m, from) {
    const granted = m.term > disk.term && isUpToDate(m)
    post(from, 'preVoteResp', { term: granted ? m.term : disk.term, granted })
  },

  preVoteResp(m, from) {
    if (state.role === 'pre-candidate' && m.granted && m.term === disk.term + 1 && hasWon(from)) becomeCandidate()
  },

  vote(m, from) {
    const granted = (!disk.vote || disk.vote === from) && isUpToDate(m)
    if (granted) {
      disk.vote = from
      state.elapsed = 0
    }
    post(from, 'voteResp', { granted })
  },

  voteResp(m, from) {
    if (state.role === 'candidate' && m.granted && hasWon(from)) becomeLeader()
  },

  app(m, from) {
    becomeFollower(m.term, from)
    if (termAt(m.index) !== m.logTerm) return post(from, 'appResp', { reject: true, index: m.index, hint: lastIndex() })
    const firstNew = m.entries.findIndex((entry, i) => termAt(m.index + i + 1) !== entry.term)
    if (firstNew >= 0) disk.log.splice(m.index + firstNew, Infinity, ...m.entries.slice(firstNew))
    const index = m.index + m.entries.length
    commitTo(Math.min(m.commit, index))
    post(from, 'appResp', { reject: false, index })
  },

  appResp(m, from) {
    if (state.role !== 'leader') return
    const progress = state.progress[from]
    progress.isActive = true
    if (m.index <= progress.match) return
    if (m.reject) {
      if (progress.isProbing && m.index !== progress.next - 1) return
      progress.isProbing = true
      progress.next = Math.max(progress.match + 1, Math.min(m.index, m.hint + 1))
      return sendAppend(from)
    }
    progress.match = m.index
    progress.next = Math.max(progress.next, m.index + 1)
    progress.isProbing = false
    while (progress.next <= lastIndex()) sendAppend(from)
    const index = quorumValue(lastIndex(), 'match')
    if (termAt(index) === disk.term) commitTo(index)
    releaseReads()
  },

  heartbeat(m, from) {
    becomeFollower(m.term, from)
    commitTo(m.commit)
    post(from, 'heartbeatResp', { readSeq: m.readSeq })
  },

  heartbeatResp(m, from) {
    if (state.role !== 'leader') return
    const progress = state.progress[from]
    progress.isActive = true
    progress.readSeq = Math.max(progress.readSeq, m.readSeq)
    if (progress.match < lastIndex()) sendAppend(from)
    releaseReads()
  },

  prop(m) {
    if (state.role === 'leader') propose(m.request)
  },

  // This message carries only a term, which the dispatcher has already handled.
  newTerm() {},
}

on('raft', (m, from) => {
  if (m.term < disk.term) {
    if (['app', 'heartbeat', 'preVote'].includes(m.kind)) post(from, 'newTerm')
    return
  }
  if (m.term > disk.term) {
    const hasLiveLeader = state.lead !== null && state.elapsed < ELECTION_TICKS
    if (hasLiveLeader && (m.kind === 'vote' || m.kind === 'preVote')) return
    const isProposedTerm = m.kind === 'preVote' || (m.kind === 'preVoteResp' && m.granted)
    if (!isProposedTerm) becomeFollower(m.term, null)
  }
  steps[m.kind](m, from)
})
