// Leader election with one message. Each server periodically broadcasts its term, its role
// and its vote. A candidate's status is its vote request, and a leader's is its heartbeat.
disk = { term: 0, choice: null }
state = { role: 'follower', ticksLeft: 0, supporters: {} }

const announce = (to) => send(to, 'status', { term: disk.term, role: state.role, choice: disk.choice })

function resetCountdown() {
  state.ticksLeft = 4 + Math.floor(Math.random() * 6)
}
on('start', resetCountdown)

every('tick', 70, () => {
  if (state.role !== 'leader' && --state.ticksLeft <= 0) {
    disk.term++
    disk.choice = me
    state.role = 'candidate'
    state.supporters = { [me]: true }
    resetCountdown()
  }
  announce(peers)
})

on('status', ({ term, role, choice }, from) => {
  if (term < disk.term) return
  if (term > disk.term) {
    disk.term = term
    disk.choice = null
    state.role = 'follower'
  }
  if (role === 'leader') {
    state.role = 'follower'
    resetCountdown()
  } else if (role === 'candidate' && !disk.choice) {
    disk.choice = from
    resetCountdown()
    announce(from)
  } else if (state.role === 'candidate' && choice === me) {
    state.supporters[from] = true
    if (Object.keys(state.supporters).length < majority) return
    state.role = 'leader'
    announce(peers)
  }
})
