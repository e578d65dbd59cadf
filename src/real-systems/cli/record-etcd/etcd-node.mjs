/**
 * Runs one etcd member as a Maelstrom node for the `lin-kv` workload:
 * `etcd-node.mjs <etcd> <data folder> [serializable]`. See `docs/real-programs.md`.
 *
 * This process is the member's HTTP proxy for its peers. It never answers a request for a stream, so etcd falls back to
 * one POST for each Raft message, which becomes one Maelstrom message. Every socket listens on 127.0.0.1.
 */
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { buffer } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'

const [etcd = 'etcd', dataFolder = '.', readMode] = process.argv.slice(2)
const CLUSTER_TOKEN = 'faultline'
/** The other members start this much later, so that the first member usually wins the first election. */
const HEAD_START_MS = 700
/** The names of `raftpb.MessageType`, by number. */
const MESSAGE_TYPES = `Hup Beat Prop App AppResp Vote VoteResp Snap Heartbeat HeartbeatResp Unreachable SnapStatus
  CheckQuorum TransferLeader TimeoutNow ReadIndex ReadIndexResp PreVote PreVoteResp`.split(/\s+/)

let self = ''
/** @type {string[]} */
let members = []
/** @type {import('node:http').OutgoingHttpHeaders} The headers by which etcd recognizes a member of its cluster. */
const clusterHeaders = {}
const clientPort = await findFreePort()
const peerPort = await findFreePort()

/** @param {string} dest @param {object} body */
const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }))
/** Returns a URL that only the proxy sees. Go bypasses a proxy for 127.0.0.1. @param {string} member */
const getPeerUrl = (member) => `http://0.0.0.0:${members.indexOf(member) + 1}`
/** Returns the ID that etcd derives for a member. @param {string} member */
const getMemberId = (member) =>
  createHash('sha1')
    .update(getPeerUrl(member) + CLUSTER_TOKEN)
    .digest()
    .readBigUInt64BE()
    .toString(16)

/** @param {import('node:http').Server} server */
async function listenOnLoopback(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return /** @type {import('node:net').AddressInfo} */ (server.address()).port
}

async function findFreePort() {
  const server = createServer()
  const port = await listenOnLoopback(server)
  server.close()
  return port
}

/**
 * Sends a request to this process's member: a POST if there is a body, otherwise a GET.
 * @param {number} port @param {string} path @param {Buffer | string} [body] @returns {Promise<Buffer>}
 */
const callMember = (port, path, body) =>
  new Promise((resolve, reject) => {
    const method = body === undefined ? 'GET' : 'POST'
    request({ host: '127.0.0.1', port, method, path, headers: clusterHeaders }, (response) => resolve(buffer(response)))
      .on('error', reject)
      .end(body)
  })

/** Returns the readable fields of a `raftpb.Message`, which is a protocol buffer. @param {Buffer} bytes */
function decodeRaftMessage(bytes) {
  let offset = 0
  const readVarint = () => {
    let value = 0
    for (let scale = 1, byte = 128; byte >= 128; scale *= 128) value += ((byte = bytes[offset++] ?? 0) & 127) * scale
    return value
  }
  /** @type {number[]} A number's value, or else how often the field occurs, by field number. */
  const fields = []
  while (offset < bytes.length) {
    const tag = readVarint()
    const value = readVarint()
    const isNumber = (tag & 7) === 0
    fields[tag >> 3] = isNumber ? value : (fields[tag >> 3] ?? 0) + 1
    if (!isNumber) offset += value
  }
  const [, type = 0, , , term, logTerm, index, entries, commit, , reject] = fields
  const present = Object.entries({ term, logTerm, index, entries, commit, reject: reject === 1 })
  return { type: `Msg${MESSAGE_TYPES[type]}`, ...Object.fromEntries(present.filter(([, value]) => value)) }
}

/** @param {import('node:http').IncomingMessage} incoming @param {import('node:http').ServerResponse} response */
async function proxyPeerRequest(incoming, response) {
  const { port, pathname } = new URL(incoming.url ?? '')
  for (const name of ['x-etcd-cluster-id', 'x-server-version', 'x-min-cluster-version'])
    if (incoming.headers[name]) clusterHeaders[name] = incoming.headers[name]
  if (pathname.startsWith('/raft/stream')) return
  // Health probes and version queries are not part of Raft, so the member answers them itself.
  if (incoming.method === 'GET') return void response.end(await callMember(peerPort, pathname).catch(() => ''))
  const bytes = await buffer(incoming)
  send(members[Number(port) - 1] ?? '', { ...decodeRaftMessage(bytes), protobuf: bytes.toString('base64') })
  response.writeHead(204).end()
}

/** Copies the Raft library's log lines and fatal errors to stderr, and reports the role and term. @param {string} line */
function forwardLogLine(line) {
  const { level = 'fatal', caller = '', msg = line } = line.startsWith('{') ? JSON.parse(line) : {}
  const isRaft = /^raft\/|zap_raft/.test(caller) && !/switched to configuration|newRaft/.test(msg)
  if (!isRaft && level !== 'fatal' && level !== 'panic') return
  // Faultline shows the first node as S1.
  console.error(members.reduce((text, member, i) => text.replaceAll(getMemberId(member), `S${i + 1}`), msg))
  const [, role, term] = /became ([\w-]+) at term (\d+)/.exec(msg) ?? []
  if (role) console.error(`faultline: ${JSON.stringify({ role, term: Number(term) })}`)
}

async function startMember() {
  const proxyPort = await listenOnLoopback(createServer((...args) => void proxyPeerRequest(...args)))
  if (self !== members[0]) await sleep(HEAD_START_MS)
  const flags = {
    name: self,
    'data-dir': join(dataFolder, self),
    logger: 'zap',
    'log-outputs': 'stderr',
    'listen-client-urls': `http://127.0.0.1:${clientPort}`,
    'advertise-client-urls': `http://127.0.0.1:${clientPort}`,
    'listen-peer-urls': `http://127.0.0.1:${peerPort}`,
    'initial-advertise-peer-urls': getPeerUrl(self),
    'initial-cluster': members.map((member) => `${member}=${getPeerUrl(member)}`).join(),
    'initial-cluster-token': CLUSTER_TOKEN,
    'pre-vote': false,
  }
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`)
  const env = { PATH: process.env['PATH'], HTTP_PROXY: `http://127.0.0.1:${proxyPort}` }
  const child = spawn(etcd, args, { env, stdio: ['ignore', 'ignore', 'pipe'] })
  child.on('close', (code) => process.exit(code ?? 1))
  process.on('exit', () => child.kill('SIGKILL'))
  createInterface({ input: child.stderr }).on('line', forwardLogLine)
  while (!(await callMember(peerPort, '/version').catch(() => undefined))) await sleep(20)
}

/** @param {unknown} value */
const encode = (value) => btoa(JSON.stringify(value))
/** @param {string} method @param {object} body */
const callKv = async (method, body) =>
  JSON.parse(String(await callMember(clientPort, `/v3/kv/${method}`, JSON.stringify(body))))
const INDEFINITE_ERROR = { type: 'error', code: 13 }

/** Returns the response to a `read`, `write` or `cas`. @param {Record<string, unknown>} body */
async function serveClient({ type, key: plainKey, value, from, to }) {
  const key = encode(plainKey)
  const result = await (type === 'read'
    ? callKv('range', { key, serializable: readMode === 'serializable' })
    : type === 'write'
      ? callKv('put', { key, value: encode(value) })
      : callKv('txn', {
          compare: [{ key, target: 'VALUE', value: encode(from) }],
          success: [{ request_put: { key, value: encode(to) } }],
        }))
  if (!result.header) return { ...INDEFINITE_ERROR, text: result.message }
  if (type === 'read')
    return result.kvs ? { type: 'read_ok', value: JSON.parse(atob(result.kvs[0].value)) } : { type: 'error', code: 20 }
  return type === 'cas' && !result.succeeded ? { type: 'error', code: 22 } : { type: `${String(type)}_ok` }
}

/** @param {string} line */
async function handleMessage(line) {
  const { src, body } = JSON.parse(line)
  /** @param {object} response */
  const reply = (response) => send(src, { ...response, in_reply_to: body.msg_id })
  if (body.protobuf) {
    await callMember(peerPort, '/raft', Buffer.from(body.protobuf, 'base64'))
    return
  }
  if (body.type !== 'init') return reply(await serveClient(body).catch(() => INDEFINITE_ERROR))
  self = body.node_id
  members = body.node_ids
  await startMember()
  reply({ type: 'init_ok' })
}

createInterface({ input: process.stdin })
  .on('line', (line) => void handleMessage(line))
  .on('close', () => process.exit())
