/**
 * A node for Maelstrom's kafka workload: `node kafka-node.mjs memory|lin-kv [bug]`. Logs in memory are correct on one
 * node (stage 5a of Gossip Glomers), and logs in `lin-kv` on several (5b and 5c). The bugs are:
 * - `exclusive`: a poll starts after the requested offset.
 * - `from-start`: a poll ignores the requested offset.
 * - `no-commits`: `commit_offsets` always fails.
 * - `no-list`: `list_committed_offsets` always fails.
 * - `no-cas`: a send writes the log without checking that it is unchanged.
 */
import { createInterface } from 'node:readline'

const [storage, bug] = process.argv.slice(2)
const memory = new Map()
const callbacks = new Map()
let self = ''
let lastMsgId = 0

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }))

const callLinKv = (body) =>
  new Promise((resolve) => {
    callbacks.set(++lastMsgId, resolve)
    send('lin-kv', { ...body, msg_id: lastMsgId })
  })

const read = async (key) => (storage === 'memory' ? memory.get(key) : (await callLinKv({ type: 'read', key })).value)

/** Replaces the value of a key with `change(value)`, and returns the new value. */
async function update(key, change) {
  if (storage === 'memory') return memory.set(key, change(memory.get(key))).get(key)
  for (;;) {
    const from = await read(key)
    const to = change(from)
    const request =
      bug === 'no-cas'
        ? { type: 'write', value: to }
        : { type: 'cas', from: from ?? null, to, create_if_not_exists: true }
    if ((await callLinKv({ ...request, key })).type !== 'error') return to
  }
}

/** Returns an object with `getValue(key)` for each key. JSON omits the undefined ones. */
const mapKeys = async (keys, getValue) =>
  Object.fromEntries(await Promise.all(keys.map(async (key) => [key, await getValue(key)])))

const isWanted = (offset, from) => bug === 'from-start' || (bug === 'exclusive' ? offset > from : offset >= from)

const handlers = {
  init({ node_id: id }) {
    self = id
  },
  // Offsets may have gaps, so these are 0, 10, 20, …
  async send({ key, msg }) {
    const log = await update(`log ${key}`, (entries = []) => [...entries, [10 * entries.length, msg]])
    return { offset: log.at(-1)[0] }
  },
  async poll({ offsets }) {
    const pollKey = async (key) =>
      (await read(`log ${key}`))?.filter(([offset]) => isWanted(offset, offsets[key])).slice(0, 5)
    return { msgs: await mapKeys(Object.keys(offsets), pollKey) }
  },
  async commit_offsets({ offsets }) {
    if (bug === 'no-commits') return { type: 'error', code: 10 }
    await mapKeys(Object.keys(offsets), (key) => update(`committed ${key}`, (old = 0) => Math.max(old, offsets[key])))
  },
  async list_committed_offsets({ keys }) {
    if (bug === 'no-list') return { type: 'error', code: 10 }
    return { offsets: await mapKeys(keys, (key) => read(`committed ${key}`)) }
  },
}

for await (const line of createInterface(process.stdin)) {
  const { src, body } = JSON.parse(line)
  const reply = (result) => send(src, { type: `${body.type}_ok`, ...result, in_reply_to: body.msg_id })
  if (body.in_reply_to) callbacks.get(body.in_reply_to)(body)
  else void Promise.resolve(handlers[body.type](body)).then(reply)
}
