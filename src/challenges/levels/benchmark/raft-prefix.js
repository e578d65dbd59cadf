// Raft with prefix lengths instead of indexes, and at most four entries per message.
// It has a no-op on election, a durable commit length, CheckQuorum, leader stickiness
// and ReadIndex. The leader finds retries by searching its log.
const BATCH_SIZE = 4

disk = { term: 0, votedFor: null, log: [], commitLength: 0 }
state = {
  role: 'follower',
  leader: null, // cleared when the leader has been silent for a while
  votes: {},
  followers: {},
  noOpLength: 0, // the length of the log up to this leader's no-op
  round: 0,
  reads: [],
}
track('log', 'commitLength')

const termOfPrefix = (length) => (length > 0 ? disk.log[length - 1].term : 0)
const isMajority = (test) => 1 + Object.values(state.followers).filter(test).length >= majority

function stepDown() {
  state.role = 'follower'
  state.leader = null
  for (const { request } of state.reads.splice(0)) refuse(request)
}

// Adopts a higher term. Returns false if the message is from an earlier term.
function acceptTerm(term) {
  if (term > disk.term) {
    disk.term = term
    disk.votedFor = null
    stepDown()
  }
  return term === disk.term
}

on('staleTerm', ({ term }) => {
  acceptTerm(term)
})

// ---- Elections

every('election', [350, 650], () => {
  if (state.role === 'leader') return
  disk.term++
  disk.votedFor = me
  Object.assign(state, { role: 'candidate', leader: null, votes: { [me]: true } })
  send(peers, 'voteRequest', { term: disk.term, logLength: disk.log.length, logTerm: termOfPrefix(disk.log.length) })
})

timer('leaderSilence', () => {
  if (state.role !== 'leader') state.leader = null
})

on('voteRequest', ({ term, logLength, logTerm }, candidate) => {
  if (state.leader !== null) return
  if (!acceptTerm(term)) return send(candidate, 'staleTerm', { term: disk.term })
  const ownTerm = termOfPrefix(disk.log.length)
  if (logTerm < ownTerm || (logTerm === ownTerm && logLength < disk.log.length)) return
  if ((disk.votedFor ?? candidate) !== candidate) return
  disk.votedFor = candidate
  restart('election')
  send(candidate, 'voteResponse', { term })
})

on('voteResponse', ({ term }, voter) => {
  if (!acceptTerm(term) || state.role !== 'candidate') return
  state.votes[voter] = true
  if (Object.keys(state.votes).length < majority) return
  for (const peer of peers) state.followers[peer] = { sent: disk.log.length, acked: 0, round: 0, hasResponded: false }
  disk.log.push({ op: 'no-op', term })
  Object.assign(state, { role: 'leader', leader: me, noOpLength: disk.log.length })
  restart('checkQuorum')
  replicateToAll()
})

every('checkQuorum', 600, () => {
  if (state.role !== 'leader') return
  if (!isMajority(({ hasResponded }) => hasResponded)) stepDown()
  for (const peer of peers) state.followers[peer].hasResponded = false
})

// ---- Replication

function replicateTo(peer) {
  const prefixLength = state.followers[peer].sent
  send(peer, 'logRequest', {
    term: disk.term,
    round: state.round,
    prefixLength,
    prefixTerm: termOfPrefix(prefixLength),
    suffix: disk.log.slice(prefixLength, prefixLength + BATCH_SIZE),
    leaderCommit: disk.commitLength,
  })
}

function replicateToAll() {
  if (state.role === 'leader') peers.forEach(replicateTo)
}
every('heartbeat', 90, replicateToAll)

on('logRequest', ({ term, round, prefixLength, prefixTerm, suffix, leaderCommit }, leader) => {
  const respond = (ok, length) => send(leader, 'logResponse', { term: disk.term, round, ok, length })
  if (!acceptTerm(term)) return send(leader, 'staleTerm', { term: disk.term })
  Object.assign(state, { role: 'follower', leader })
  restart('election')
  start('leaderSilence', 300)

  if (prefixLength > disk.log.length) return respond(false, disk.log.length)
  const ownTerm = termOfPrefix(prefixLength)
  // On a conflict, ask for all the entries from the start of the conflicting term.
  if (ownTerm !== prefixTerm) return respond(false, disk.log.findIndex((entry) => entry.term === ownTerm))

  suffix.forEach((entry, i) => {
    const position = prefixLength + i
    if (disk.log[position]?.term !== entry.term) disk.log.splice(position, Infinity, entry)
  })
  const matched = prefixLength + suffix.length
  disk.commitLength = Math.max(disk.commitLength, Math.min(leaderCommit, matched))
  respond(true, matched)
})

on('logResponse', ({ term, round, ok, length }, peer) => {
  if (!acceptTerm(term) || state.role !== 'leader') return
  const follower = state.followers[peer]
  follower.hasResponded = true
  follower.round = Math.max(follower.round, round)
  if (ok && length > follower.acked) {
    follower.acked = follower.sent = length
    commitEntries()
    if (length < disk.log.length) replicateTo(peer)
  } else if (!ok && Math.max(length, follower.acked) < follower.sent) {
    follower.sent = Math.max(length, follower.acked)
    replicateTo(peer)
  }
  answerReads()
})

function commitEntries() {
  let ready = disk.commitLength
  while (ready < disk.log.length && isMajority(({ acked }) => acked > ready)) ready++
  if (ready < state.noOpLength) return
  for (const entry of disk.log.slice(disk.commitLength, ready)) if (entry.op !== 'no-op') reply(entry)
  disk.commitLength = ready
}

// ---- Clients

function update(request) {
  if (state.role !== 'leader') return refuse(request, state.leader)
  const position = disk.log.findIndex(({ id }) => id === request.id)
  if (position < 0) {
    disk.log.push({ ...request, term: disk.term })
    replicateToAll()
  } else if (position < disk.commitLength) {
    reply(request)
  }
}
serve('write', update)
serve('append', update)

serve('read', (request) => {
  if (state.role !== 'leader') return refuse(request, state.leader)
  state.round++
  state.reads.push({ request, round: state.round, length: Math.max(disk.commitLength, state.noOpLength) })
  replicateToAll()
})

function valueAt(length, key) {
  const updates = disk.log.slice(0, length).filter((entry) => entry.op !== 'no-op' && entry.key === key)
  return updates[0]?.op === 'append' ? updates.map(({ value }) => value) : updates.at(-1)?.value
}

function answerReads() {
  state.reads = state.reads.filter((read) => {
    const isConfirmed = isMajority(({ round }) => round >= read.round)
    if (!isConfirmed || disk.commitLength < read.length) return true
    reply(read.request, valueAt(read.length, read.request.key))
    return false
  })
}
