// Pull-based replication, as in Kafka. A follower's fetch offset acknowledges all earlier
// records. One follower and the leader are a majority. Reads do not enter the log.
const LEADER = 'n1'

disk = { records: [] }
state = { highWatermark: 0, lengthAtBoot: 0, reads: [] }
track('records', 'highWatermark')

on('start', () => {
  state.lengthAtBoot = disk.records.length
})

// ---- Leader

serve('write', (request) => {
  if (me !== LEADER) return refuse(request, LEADER)
  disk.records.push(request)
})

serve('read', (request) => {
  if (me !== LEADER) return refuse(request, LEADER)
  state.reads.push(request)
  answerReads()
})

function answerReads() {
  // Any record from before a restart may have been acknowledged.
  if (state.highWatermark < state.lengthAtBoot) return
  for (const request of state.reads.splice(0)) {
    const visible = disk.records.slice(0, state.highWatermark)
    reply(request, visible.findLast(({ key }) => key === request.key)?.value)
  }
}

on('fetch', ({ offset }, follower) => {
  // This happens only if the leader has lost its disk.
  if (offset > disk.records.length) return
  if (offset < disk.records.length) send(follower, 'records', { offset, records: disk.records.slice(offset) })
  for (; state.highWatermark < offset; state.highWatermark++)
    if (state.highWatermark >= state.lengthAtBoot) reply(disk.records[state.highWatermark])
  answerReads()
})

// ---- Followers

function poll() {
  if (me !== LEADER) send(LEADER, 'fetch', { offset: disk.records.length })
}
every('poll', [40, 60], poll)

on('records', ({ offset, records }) => {
  if (offset > disk.records.length || offset + records.length <= disk.records.length) return
  disk.records.push(...records.slice(disk.records.length - offset))
  poll()
})
