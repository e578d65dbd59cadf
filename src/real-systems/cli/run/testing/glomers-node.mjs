/**
 * Programs for the stages of Gossip Glomers: `node glomers-node.mjs <program>`. In each group, the first program is
 * correct, and the others have a typical mistake.
 */
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'

const callbacks = new Map()
const cluster = { self: '', servers: [], neighbors: [] }
let lastMsgId = 0

const send = (dest, body) => console.log(JSON.stringify({ src: cluster.self, dest, body }))
const listOthers = () => cluster.servers.filter((id) => id !== cluster.self)

/** Never resolves if the request or its response is lost. */
const call = (dest, body) =>
  new Promise((resolve) => {
    callbacks.set(++lastMsgId, resolve)
    send(dest, { ...body, msg_id: lastMsgId })
  })

/** Returns a function that sends an item to a server in a batch, again and again until the server acknowledges it. */
function createOutbox(type, intervalMs) {
  const unacknowledged = new Map()
  async function sendBatch(dest, pending) {
    const items = [...pending]
    await call(dest, { type, items })
    for (const item of items) pending.delete(item)
  }
  setInterval(() => {
    for (const [dest, pending] of unacknowledged) if (pending.size > 0) void sendBatch(dest, pending)
  }, intervalMs)
  return (dest, item) => unacknowledged.set(dest, (unacknowledged.get(dest) ?? new Set()).add(item))
}

/** `forward` gets each new value and its sender. */
function createBroadcast(forward) {
  const values = new Set()
  function learn(value, src) {
    if (values.has(value)) return
    values.add(value)
    forward(value, src)
  }
  return {
    broadcast: ({ message }, src) => learn(message, src),
    gossip: ({ items }, src) => items.forEach((value) => learn(value, src)),
    read: () => ({ messages: [...values] }),
  }
}

function sendToNeighbors(value, src) {
  for (const id of cluster.neighbors) if (id !== src) send(id, { type: 'gossip', items: [value] })
}

const readCount = async (key) => (await call('seq-kv', { type: 'read', key })).value ?? 0

/** `commit` gets the last write of a transaction to each key. */
function createStore(commit) {
  const data = new Map()
  const apply = ([kind, key, value]) => {
    if (kind === 'w') data.set(key, value)
    return [kind, key, data.get(key) ?? null]
  }
  return {
    data,
    apply,
    replicate: ({ items }) => items.flat().forEach(apply),
    txn: async ({ txn }) => {
      const result = txn.map(apply)
      await commit([...new Map(txn.filter(([kind]) => kind === 'w').map((step) => [step[1], step])).values()])
      return { txn: result }
    },
  }
}

const programs = {
  echo: () => ({ echo: ({ echo }) => ({ echo }) }),
  'echo-without-payload': () => ({ echo: () => ({}) }),

  ids: () => ({ generate: () => ({ id: `${cluster.self}-${++lastMsgId}` }) }),
  'ids-without-server-name': () => ({ generate: () => ({ id: ++lastMsgId }) }),

  broadcast() {
    const enqueue = createOutbox('gossip', 80)
    // The servers form a star around n0, so a value needs at most two hops.
    return createBroadcast((value, src) => {
      for (const id of cluster.self === 'n0' ? listOthers() : ['n0']) if (id !== src) enqueue(id, value)
    })
  },
  'broadcast-ignoring-zero'() {
    const { broadcast, read } = createBroadcast(() => {})
    return { read, broadcast: (body, src) => (body.message ? broadcast(body, src) : {}) }
  },
  'broadcast-one-hop': () => createBroadcast((value, src) => src.startsWith('c') && sendToNeighbors(value, src)),
  'broadcast-flooding-once': () => createBroadcast(sendToNeighbors),

  counter() {
    let count = 0
    return {
      async add({ delta }) {
        count += delta
        await call('seq-kv', { type: 'write', key: cluster.self, value: count })
      },
      async read() {
        // After a write of a new value, seq-kv cannot return older states to this server.
        await call('seq-kv', { type: 'write', key: 'barrier', value: `${cluster.self}-${lastMsgId}` })
        const counts = await Promise.all(cluster.servers.map(readCount))
        return { value: counts.reduce((total, part) => total + part) }
      },
    }
  },
  'counter-without-cas': () => ({
    async add({ delta }) {
      await call('seq-kv', { type: 'write', key: 'count', value: (await readCount('count')) + delta })
    },
    read: async () => ({ value: await readCount('count') }),
  }),

  txn() {
    const enqueue = createOutbox('replicate', 200)
    return createStore((writes) => listOthers().forEach((id) => enqueue(id, writes)))
  },
  'txn-rejecting-missing-keys'() {
    const { data, txn } = createStore(() => {})
    const isMissing = ([kind, key]) => kind === 'r' && !data.has(key)
    return { txn: (body) => (body.txn.some(isMissing) ? { type: 'error', code: 20 } : txn(body)) }
  },
  'txn-waiting-for-replicas': () =>
    createStore((writes) => Promise.all(listOthers().map((id) => call(id, { type: 'replicate', items: [writes] })))),
  'txn-without-lock'() {
    const { apply } = createStore(() => {})
    return {
      txn: async ({ txn }) => ({ txn: await Promise.all(txn.map((step, i) => sleep(i).then(() => apply(step)))) }),
    }
  },
}

const handlers = {
  init: ({ node_id: self, node_ids: servers }) => void Object.assign(cluster, { self, servers }),
  topology: ({ topology }) => void (cluster.neighbors = topology[cluster.self]),
  ...programs[process.argv[2]](),
}

async function handle({ src, body }) {
  if (body.in_reply_to) return callbacks.get(body.in_reply_to)(body)
  const result = await handlers[body.type](body, src)
  if (body.msg_id) send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...result })
}

createInterface(process.stdin).on('line', (line) => void handle(JSON.parse(line)))
