import type { MqttClient } from 'mqtt'
import type { MqttMessage } from '../../runtime/classroom/lecturer.ts'
import { classroomLimits } from '../../runtime/classroom/messages.ts'
import { toBase64url } from '../../runtime/share-link/base64url.ts'

export interface Login {
  readonly username: string
  readonly password: string
}

interface Wanted {
  /** Of the broker: `ws://` or `wss://`. */
  readonly url: string
  readonly id: string
  readonly login?: Login | undefined
  /** What it writes to. Its will is an empty message there. */
  readonly topic: string
  readonly isRetained: boolean
  /** What every new connection subscribes to. */
  readonly topics: readonly string[]
  readonly keepaliveSeconds: number
}

interface Listener {
  /** Connected and subscribed. */
  up(): void
  /** `refusal`: the return code, where the broker has answered and said no (MQTT 3.1.1 §3.2.2.3). */
  down(refusal?: number): void
  hear(message: MqttMessage): void
}

export interface Connection {
  /** Lost where there is no connection: both sides say everything again when there is one. */
  send(text: string): void
  /** To these topics from now on, and to no others. */
  listen(topics: readonly string[]): void
  reconnect(): void
  /** After what was sent, and without its will. */
  end(): void
}

/** The library is larger than the rest of a room together: it comes when one is opened or joined. */
export const loadMqtt = async () => (await import('mqtt')).default

/** 32 random bytes. Unlike `crypto.subtle`, this is there on plain http:// too. */
export const newSecret = (): string => toBase64url(crypto.getRandomValues(new Uint8Array(32)))

const CONNECT_MS = 6000
/** And up to as much again, so that a hall does not come back in one instant. */
const AGAIN_MS = 700
/** Both times double with each try that fails, so often: on a crowded network haste only adds to the crowd. */
const DOUBLINGS = 2
/** A phone that has changed its access point looks connected. The next ping would tell, but by then the vote may be closed. */
const ANSWER_MS = 10_000
const GOODBYE_MS = 2000
const ignore = () => undefined

/** A connection that comes back until it is ended. Each is a new one with a clean session, so nothing stale is ever sent. */
export function connect(wanted: Wanted, listener: Listener): Connection {
  const { url, id, login, topic, isRetained } = wanted
  let client: MqttClient | undefined
  let topics = wanted.topics
  let timer: ReturnType<typeof setTimeout> | undefined
  let isEnded = false
  let failures = 0
  const slowed = (ms: number) => ms * 2 ** Math.min(failures, DOUBLINGS)

  function drop(): void {
    clearTimeout(timer)
    const old = client
    client = undefined
    old?.end(true)
  }
  function lose(refusal?: number): void {
    drop()
    timer = setTimeout(() => void open(), slowed(AGAIN_MS) * (1 + Math.random()))
    failures += 1
    listener.down(refusal)
  }
  function arrive(): void {
    failures = 0
    listener.up()
  }
  async function open(): Promise<void> {
    const mqtt = await loadMqtt().catch(ignore)
    if (isEnded || client) return
    try {
      if (!mqtt) return lose()
      client = mqtt.connect(url, {
        ...login,
        clientId: id,
        keepalive: wanted.keepaliveSeconds,
        connectTimeout: slowed(CONNECT_MS),
        reconnectPeriod: 0,
        // Its other timers run in a worker from a blob, which the page's policy forbids.
        timerVariant: 'native',
        will: { topic, payload: '', qos: 1, retain: isRetained },
      })
    } catch {
      // A page that came by https may not open a plain WebSocket.
      return lose()
    }
    attend(client)
  }
  function attend(mine: MqttClient): void {
    const ifMine = (go: () => void) => mine === client && go()
    topics = wanted.topics
    mine.on('connect', () =>
      mine.subscribe([...topics], { qos: 1 }, (error) => ifMine(() => (error ? lose() : arrive()))),
    )
    mine.on('message', (from, payload, { retain }) => {
      // One byte more than any schema takes: what is too long is still dropped as that.
      const text = payload.toString('latin1', 0, classroomLimits.broadcast + 1)
      ifMine(() => listener.hear({ topic: from, text, isRetained: retain }))
    })
    mine.on('error', (error) =>
      ifMine(() => lose('code' in error && typeof error.code === 'number' ? error.code : undefined)),
    )
    mine.on('close', () => ifMine(lose))
  }

  void open()
  return {
    send: (text) => {
      const mine = client
      if (!mine?.connected) return
      const late = setTimeout(() => mine === client && lose(), ANSWER_MS)
      mine.publish(topic, text, { qos: 1, retain: isRetained }, () => clearTimeout(late))
    },
    listen: (next) => {
      if (!client?.connected) return
      const [before, after] = [new Set(topics), new Set(next)]
      const [come, gone] = [next.filter((each) => !before.has(each)), topics.filter((each) => !after.has(each))]
      topics = next
      for (const some of inPackets(come)) client.subscribe(some, { qos: 1 }, ignore)
      for (const some of inPackets(gone)) client.unsubscribe(some, ignore)
    },
    reconnect: () => {
      failures = 0
      if (!isEnded) lose()
    },
    end: () => {
      isEnded = true
      const last = client
      if (!last?.connected) return drop()
      client = undefined
      const late = setTimeout(() => last.stream.destroy(), GOODBYE_MS)
      last.end(false, () => clearTimeout(late))
    },
  }
}

/** So many topics fit into a packet that every broker takes. */
const AT_ONCE = 200

const inPackets = (topics: readonly string[]): readonly string[][] =>
  Array.from({ length: Math.ceil(topics.length / AT_ONCE) }, (_, at) => topics.slice(at * AT_ONCE, (at + 1) * AT_ONCE))
