/**
 * The page's own lecturer and phones on a real broker: the embedded one, or with `BROKER=mosquitto` Mosquitto with its rules. `PHONES`
 * says how large the hall is; the soak has 1,000 on each.
 */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { connectAsync, type IClientOptions, type MqttClient } from 'mqtt'
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import { generateSecret } from '../src/features/classroom/broker-connection.ts'
import { hostRoom, type BrokerOptions, type RoomHostError } from '../src/features/classroom/lecturer/room-host.ts'
import { createRoomClient } from '../src/features/classroom/student/room-client.ts'
import { parseBrokerUrl } from '../src/features/share/reachability.ts'
import { countVotesByOption } from '../src/runtime/classroom/inbox.ts'
import { deriveMqttClientId, broadcastTopic, voteTopic } from '../src/runtime/classroom/room-code.ts'
import { createLecturerState } from '../src/runtime/classroom/lecturer.ts'
import { createPhoneState } from '../src/runtime/classroom/student.ts'
import { createConnectionProof } from '../src/runtime/classroom/signatures.ts'
import { collidingSecrets } from '../src/runtime/classroom/testing/colliding-secrets.ts'
import { attachBroker } from './broker.ts'
import { addressesForPhones } from './classroom-server.mjs'
import { mosquitto, startMosquitto } from './mosquitto.ts'

const isMosquitto = process.env['BROKER'] === 'mosquitto'
const PHONES = Number(process.env['PHONES'] ?? 12)
const PATIENCE_MS = PHONES > 100 ? 240_000 : 40_000

let broker: BrokerOptions = isMosquitto ? mosquitto : { url: 'ws://127.0.0.1:0/room', login: 'key' }
let kill: () => Promise<void>
/** Whether the next connection seems to come from another machine. */
let isFromAfar = false

async function start(): Promise<void> {
  if (isMosquitto) return void (kill = await startMosquitto())
  const server = createServer().listen({
    port: Number(new URL(broker.url).port),
    host: '127.0.0.1',
    backlog: 2000,
  })
  server.on(
    'connection',
    (socket) => isFromAfar && Object.defineProperty(socket, 'remoteAddress', { value: '10.0.0.7' }),
  )
  const [close] = await Promise.all([attachBroker(server), once(server, 'listening')])
  broker = { ...broker, url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}/room` }
  kill = async () => {
    server.close().closeAllConnections()
    await close()
  }
}

const leaving: (() => unknown)[] = []
beforeAll(start)
afterEach(() => leaving.splice(0).forEach((leave) => leave()))
afterAll(() => kill())

const until = (check: () => void) => vi.waitFor(check, { timeout: PATIENCE_MS, interval: 20 })
const question = { id: 7, link: '#Cabcdefgh', options: 4 }
const exercise = { id: 8, link: '#Cabcdefgh' }

function lecture(secret = generateSecret(), at = broker) {
  const room = { now: createLecturerState(secret), trouble: undefined as RoomHostError | undefined }
  const hosting = hostRoom(room.now, at, (now, trouble) => Object.assign(room, { now, trouble }))
  hosting.show(() => ({ question, exercise }))
  leaving.push(() => hosting.close())
  return Object.assign(room, hosting, {
    code: room.now.code,
    counts: () => countVotesByOption(room.now.inbox, question.id, 4),
  })
}

function join(code: string) {
  const phone = { now: createPhoneState(deriveMqttClientId(code, generateSecret()), code) }
  const attending = createRoomClient(phone.now, broker.url, (now) => (phone.now = now))
  leaving.push(() => attending.leave())
  return Object.assign(phone, attending)
}

/** A room with one phone in it that has chosen the second answer. */
async function voted() {
  const room = lecture()
  const ana = join(room.code)
  await until(() => expect(ana.now.status).toBe('in'))
  ana.send({ type: 'choose', choice: 1 })
  await until(() => expect(room.counts()).toEqual([0, 1, 0, 0]))
  return { room, ana }
}

async function stranger(options: IClientOptions = {}): Promise<MqttClient> {
  const client = await connectAsync(
    broker.url,
    { clientId: deriveMqttClientId('EVIL', generateSecret()), reconnectPeriod: 0, ...options },
    false,
  )
  leaving.push(() => client.end(true))
  return client.on('error', () => undefined)
}

/** Until the broker has dealt with it: Mosquitto answers and drops it, the embedded one hangs up. */
async function tryToSend(topic: string, text: string, retain: boolean): Promise<void> {
  const eve = await stranger()
  await new Promise((resolve) =>
    eve.once('close', () => resolve(null)).publish(topic, text, { qos: 1, retain }, resolve),
  )
}

test('a phone can neither speak as the lecturer, nor read votes, nor vote as another', async () => {
  const { room, ana } = await voted()
  const spy = await stranger()
  const heard: { topic: string; text: string }[] = []
  spy.on('message', (topic, text) => heard.push({ topic, text: String(text) }))
  await spy.subscribeAsync([broadcastTopic(room.code), voteTopic(room.code), '#']).catch(() => undefined)
  await until(() => expect(heard).not.toEqual([]))
  for (const text of ['', 'forged', heard[0]?.text ?? '']) await tryToSend(broadcastTopic(room.code), text, true)
  await tryToSend(voteTopic(room.code, ana.now.id), '{"question":7,"choice":3}', false)
  const dying = await stranger({
    will: { topic: broadcastTopic(room.code), payload: 'will', retain: true, qos: 1 },
  }).catch(() => undefined)
  dying?.stream.destroy()
  // Whatever got through has arrived before these.
  const ben = join(room.code)
  await until(() => expect(ben.now.status).toBe('in'))
  ben.send({ type: 'choose', choice: 0 })
  await until(() => expect(room.counts()).toEqual([1, 1, 0, 0]))
  expect(new Set(heard.map(({ topic, text }) => `${topic} ${text}`)).size).toBe(1)
  expect([room.now.dropped, ana.now.dropped]).toEqual([0, 0])
})

test('a phone that floods is cut off, and the others are counted', async () => {
  const { room, ana } = await voted()
  const eve = await stranger()
  const topic = voteTopic(room.code, eve.options.clientId)
  const flooding = setInterval(() => {
    for (let sent = 0; sent < 500 && eve.connected; sent++) eve.publish(topic, '{"isHere":true}')
  }, 5)
  leaving.push(() => clearInterval(flooding))
  await until(() => expect(isMosquitto ? room.now.flood !== null : !eve.connected).toBe(true))
  ana.send({ type: 'choose', choice: 2 })
  const late = join(room.code)
  await until(() => expect(late.now.status).toBe('in'))
  late.send({ type: 'choose', choice: 3 })
  await until(() => expect(room.counts()).toEqual([0, 0, 1, 1]))
})

test('of two lecturers with one code the second gives way, and a closed room is empty', async () => {
  const first = lecture(collidingSecrets[0])
  await until(() => expect(first.now.status).toBe('open'))
  const second = lecture(collidingSecrets[1])
  await until(() => expect(second.now.status).toBe('taken'))
  const ana = join(first.code)
  await until(() => expect(ana.now.status).toBe('in'))
  first.close()
  await until(() => expect(ana.now.status).toBe('over'))
  const late = join(first.code)
  await until(() => expect(late.now.status).toBe('nobody'))
})

test.skipIf(isMosquitto)('a phone without a will is gone all the same', async () => {
  const { room } = await voted()
  const eve = await stranger()
  eve.publish(voteTopic(room.code, eve.options.clientId), '{"isHere":true}')
  await until(() => expect(room.now.inbox.connected.size).toBe(2))
  eve.end()
  await until(() => expect(room.now.inbox.connected.size).toBe(1))
})

test('whoever has not the password is told so', async () => {
  const room = lecture(generateSecret(), { ...broker, login: { username: 'lecturer', password: 'guessed' } })
  await until(() => expect(room.trouble).toBe('refused'))
})

test.skipIf(isMosquitto)(
  'the embedded broker opens no room for another machine, and talks to no other site',
  async () => {
    isFromAfar = true
    const refused = stranger({
      clientId: 'A',
      username: 'lecturer',
      password: createConnectionProof(generateSecret(), 'A'),
    })
    await expect(refused.finally(() => (isFromAfar = false))).rejects.toThrow('Not authorized')
    await expect(once(new WebSocket(broker.url, { origin: 'https://other.example' }), 'open')).rejects.toThrow(
      'hang up',
    )
  },
)

test(
  `every vote of ${PHONES} phones is counted, also where the broker dies in mid-vote`,
  { timeout: 3 * PATIENCE_MS },
  async () => {
    const room = lecture()
    const phones = Array.from({ length: PHONES }, () => join(room.code))
    const expectAll = (choiceAt: (at: number) => number) =>
      until(() =>
        expect(phones.filter(({ now }, at) => room.now.inbox.votes.get(7)?.get(now.id) !== choiceAt(at)).length).toBe(
          0,
        ),
      )
    await until(() => expect(phones.filter(({ now }) => now.status === 'in').length).toBe(PHONES))
    phones.forEach((phone, at) => phone.send({ type: 'choose', choice: at % 4 }))
    await expectAll((at) => at % 4)

    phones.forEach((phone, at) => phone.send({ type: 'choose', choice: (at + 1) % 4 }))
    await kill()
    phones.forEach((phone, at) =>
      phone.send({ type: 'handIn', submission: { exercise: 8, link: `#C${'x'.repeat(300)}${at}` } }),
    )
    await start()
    await expectAll((at) => (at + 1) % 4)
    await until(() =>
      expect(phones.filter(({ now }) => now.broadcast?.receipts?.length === PHONES).length).toBe(PHONES),
    )
    expect([room.now.inbox.connected.size, room.now.dropped]).toEqual([PHONES, 0])
  },
)

test('phones are told the address of the Wi-Fi, not that of a container or of the machine itself', () => {
  const at = (address: string) => [{ address, family: 'IPv4' as const, internal: address.startsWith('127.') }]
  const interfaces = {
    lo: at('127.0.0.1'),
    docker0: at('172.17.0.1'),
    eth0: at('10.1.2.3'),
    wlan0: at('192.168.1.5'),
  }
  expect(addressesForPhones(interfaces)).toEqual(['192.168.1.5', '10.1.2.3', '172.17.0.1'])
})

test('a broker is named by its WebSocket, and without a password', () => {
  expect(['', ' wss://course.example/mqtt '].map(parseBrokerUrl)).toEqual(['', 'wss://course.example/mqtt'])
  for (const named of ['mqtt://course.example', 'wss://me:secret@course.example', 'course.example'])
    expect(() => parseBrokerUrl(named)).toThrow('FAULTLINE_BROKER')
})
