/** The embedded MQTT broker and its access rules, under `/room` on the port of an HTTP server. It keeps nothing on disk. */
import type { EventEmitter } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { isIPv4 } from 'node:net'
import type { Duplex } from 'node:stream'
import { Aedes, type AuthenticateError, type Client, type PublishPacket } from 'aedes'
import { createWebSocketStream, WebSocketServer } from 'ws'
import { parseRoomTopic, shortRoomCode, voteTopic } from '../src/runtime/classroom/room-code.ts'
import { classroomLimits } from '../src/runtime/classroom/messages.ts'
import { verifyConnectionProof } from '../src/runtime/classroom/signatures.ts'

/** What a phone may send at once, and in each second after that. Whoever sends more is disconnected. */
const allowed = {
  packets: { atOnce: 20, perSecond: 5 },
  bytes: { atOnce: 5 * classroomLimits.studentMessage, perSecond: classroomLimits.studentMessage / 2 },
}

/** Return codes of CONNACK (MQTT 3.1.1 §3.2.2.3). */
const TAKEN = 2
const NOT_AUTHORIZED = 5

/** A token bucket: whether so much more may be sent now. */
function allowance({ atOnce, perSecond }: typeof allowed.bytes): (amount: number) => boolean {
  let [left, atMs] = [atOnce, performance.now()]
  return (amount) => {
    const nowMs = performance.now()
    left = Math.min(atOnce, left + ((nowMs - atMs) / 1000) * perSecond) - amount
    atMs = nowMs
    return left >= 0
  }
}

interface Visitor {
  /** Only the machine that serves the hall opens rooms. */
  readonly isOfThisMachine: boolean
  readonly maySend: (packets: number) => boolean
  /** The four letters of the room whose key it has proven to have. */
  lectures?: string
  /** The last topic that it has written to as a phone. */
  wrote?: string
}

/** A site whose name was pointed at this machine comes from here, too (DNS rebinding): it is known by that name. */
function isOfThisMachine({ socket, headers: { host = '' } }: IncomingMessage, name?: string): boolean {
  const asked = host.replace(/:\d+$/, '').toLowerCase()
  const isOurName = ['localhost', '[::1]', name?.toLowerCase()].includes(asked) || isIPv4(asked)
  return isOurName && (socket.remoteAddress === socket.localAddress || socket.remoteAddress === '::1')
}

/** Pages of other sites have no business here. A program that is no browser names no origin. */
const isOfThisPage = ({ headers: { origin, host } }: IncomingMessage): boolean =>
  origin === undefined || (URL.canParse(origin) && new URL(origin).host === host)

function mayPublish({ id, closed }: Client, visitor: Visitor, { topic, payload, retain, qos }: PublishPacket): boolean {
  const { room, phone } = parseRoomTopic(topic) ?? {}
  if (room === undefined || qos === 2) return false
  if (phone === undefined) return visitor.lectures === room && payload.length <= classroomLimits.broadcast
  // Its will goes out however much it has sent.
  const isWill = closed && payload.length === 0
  return phone === id && !retain && payload.length <= classroomLimits.studentMessage && (isWill || visitor.maySend(1))
}

function maySubscribe({ lectures }: Visitor, topic: string): boolean {
  const { room, phone } = parseRoomTopic(topic) ?? {}
  if (lectures === undefined) return room !== undefined && phone === undefined
  return room === lectures || topic === voteTopic(lectures)
}

// Aedes types them as a `const enum`, which nothing can import.
const refusal = (returnCode: number) =>
  Object.assign<Error, object>(new Error('refused'), { returnCode }) as AuthenticateError

/** `ownName`: this machine's, if it has one. Gives what closes the broker and all its connections. */
export async function attachBroker(server: Pick<EventEmitter, 'on'>, ownName?: string): Promise<() => Promise<void>> {
  const visitors = new WeakMap<Client, Visitor>()
  /** By its four letters, the whole code of each room. It outlasts the connection: nobody slips in while the lecturer's page is loaded again. */
  const owners = new Map<string, string>()
  const broker = await Aedes.createBroker({
    connectTimeout: 10_000,
    // A phone that does not read holds up what is said to all, but no longer than this.
    drainTimeout: 3000,
    // Nothing is kept for anybody: no session, no will with something in it, no connection that is silent for ever.
    preConnect(_client, { clean, keepalive, will }, done) {
      const isPlain = clean === true && Boolean(keepalive) && !will?.payload.length
      // Without an error Aedes would leave it connected.
      done(isPlain ? null : new Error('not allowed'), isPlain)
    },
    authenticate(client, name, password, done) {
      if (name === undefined) return done(null, true)
      const visitor = visitors.get(client)
      const code = visitor?.isOfThisMachine ? verifyConnectionProof(String(password), client.id) : undefined
      if (!visitor || code === undefined) return done(refusal(NOT_AUTHORIZED), false)
      const room = shortRoomCode(code)
      if ((owners.get(room) ?? code) !== code) return done(refusal(TAKEN), false)
      owners.set(room, code)
      visitor.lectures = room
      done(null, true)
    },
    authorizePublish(client, packet, done) {
      const visitor = client && visitors.get(client)
      if (!client || !visitor || !mayPublish(client, visitor, packet)) return done(new Error('not allowed'))
      if (visitor.lectures === undefined) visitor.wrote = packet.topic
      done(null)
    },
    authorizeSubscribe(client, subscription, done) {
      const visitor = visitors.get(client)
      // Each subscription is answered with the retained message, so it costs more.
      if (!visitor || (visitor.lectures === undefined && !visitor.maySend(5))) return done(new Error('too many'))
      done(null, maySubscribe(visitor, subscription.topic) ? subscription : null)
    },
  })
  // Whoever leaves without a will is gone all the same.
  broker.on('clientDisconnect', (client) => {
    const topic = visitors.get(client)?.wrote
    if (topic === undefined) return
    broker.publish({ cmd: 'publish', topic, payload: '', qos: 0, dup: false, retain: false }, () => undefined)
  })
  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: 2 * classroomLimits.broadcast,
    handleProtocols: () => 'mqtt',
  })
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    const isOwn = isOfThisMachine(request, ownName)
    const isFull = sockets.clients.size >= classroomLimits.phones + (isOwn ? 100 : 0)
    if (request.url !== '/room' || !isOfThisPage(request) || isFull) return void socket.destroy()
    sockets.handleUpgrade(request, socket, head, (webSocket) => {
      const visitor: Visitor = { isOfThisMachine: isOwn, maySend: allowance(allowed.packets) }
      const maySendBytes = allowance(allowed.bytes)
      // Before the broker reads it: it would collect a packet of any length, and answer any number of pings.
      webSocket.on('message', (data: Buffer) => {
        if (visitor.lectures === undefined && !maySendBytes(data.length + 20)) webSocket.terminate()
      })
      visitors.set(broker.handle(createWebSocketStream(webSocket), request), visitor)
    })
  })
  return () =>
    new Promise((resolve) => {
      for (const webSocket of sockets.clients) webSocket.terminate()
      broker.close(resolve)
    })
}
