/** Example of controlling an embedded Faultline from the host page. See embed.md for all messages. */
const frame = document.getElementById('faultline')
// If Faultline is on another site, use its origin here, such as 'https://faultline.example'.
const origin = location.origin
const MAX_LOG_LINES = 8

const post = (message) => frame.contentWindow.postMessage({ faultline: 1, ...message }, origin)
const on = (id, handler) => document.getElementById(id).addEventListener('click', handler)
const setText = (id, text) => (document.getElementById(id).textContent = text)

on('play', () => post({ type: 'play' }))
on('pause', () => post({ type: 'pause' }))
on('cut', () => post({ type: 'seek', ms: 3050 }))
on('crash', () => post({ type: 'intervene', line: { do: 'crash', node: 'n2' } }))
on('votes', () => post({ type: 'open', scenario: 'raft-leader-election' }))

function log(text) {
  const line = document.createElement('li')
  line.textContent = text
  const logList = document.getElementById('said')
  logList.append(line)
  if (logList.children.length > MAX_LOG_LINES) logList.firstChild.remove()
}

addEventListener('message', ({ source, origin: from, data }) => {
  if (source !== frame.contentWindow || from !== origin || data?.faultline !== 1) return
  if (data.type === 'ready') {
    document.getElementById('acts').disabled = false
    log(`Ready: ${data.title}`)
  }
  if (data.type === 'time') setText('time', Math.round(data.atMs))
  if (data.type === 'event') log(data.text)
  if (data.type === 'verdict') setText('standing', `“${data.title}” ${data.holds ? 'holds' : 'is violated'}.`)
  if (data.type === 'error') log(`Error: ${data.message}`)
})
