/**
 * A Maelstrom node for tests: `node service-node.mjs [bug]`. It serves every workload by keeping one state in the
 * `lin-kv` service, so its verdicts do not depend on timing. With the bug `local`, each node keeps its own state.
 */
import { createInterface } from 'node:readline'

const bug = process.argv[2]
const callbacks = new Map()
let self = ''
let lastMsgId = 0
let localState = {}

function send(dest, body) {
  // JavaScript has no 64-bit integers in JSON, so the quotes are removed here.
  console.log(JSON.stringify({ src: self, dest, body }).replace(/"int64:(\d+)"/, '$1'))
}

const call = (dest, body) =>
  new Promise((resolve) => {
    callbacks.set(++lastMsgId, resolve)
    send(dest, { ...body, msg_id: lastMsgId })
  })

function applyRequest(state, { type, message, element, delta, txn }) {
  if (type === 'read') return { messages: state.set ?? null, value: state.set ?? state.sum ?? 0 }
  if (delta !== undefined) state.sum = (state.sum ?? 0) + delta
  else if (type !== 'txn') state.set = [...(state.set ?? []), message ?? element]
  const applyStep = ([kind, key, value]) => {
    if (kind !== 'r') state[key] = kind === 'w' ? value : [...(state[key] ?? []), value]
    return [kind, key, kind === 'r' ? (state[key] ?? null) : value]
  }
  return { txn: txn?.map(applyStep) }
}

async function respondTo(body) {
  if (body.type === 'init') {
    self = body.node_id
    // The response from a service must arrive before init_ok is sent.
    await call('lin-kv', { type: 'cas', key: 0, from: {}, to: {}, create_if_not_exists: true })
  }
  if (['init', 'topology', 'echo'].includes(body.type)) return { echo: bug === 'local' ? 'Hello' : body.echo }
  if (body.type === 'generate') {
    const count = bug === 'local' ? ++lastMsgId : (await call('lin-tso', { type: 'ts' })).ts
    return { id: `int64:${2n ** 62n + BigInt(count)}` }
  }
  if (bug === 'local') return applyRequest(localState, body)
  for (;;) {
    const { value: from } = await call('lin-kv', { type: 'read', key: 0 })
    localState = structuredClone(from)
    const result = applyRequest(localState, body)
    if ((await call('lin-kv', { type: 'cas', key: 0, from, to: localState })).type === 'cas_ok') return result
  }
}

createInterface(process.stdin).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  if (body.in_reply_to) callbacks.get(body.in_reply_to)(body)
  else
    void respondTo(body).then((result) => send(src, { ...result, type: `${body.type}_ok`, in_reply_to: body.msg_id }))
})
