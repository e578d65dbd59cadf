import type { Inbox } from '../../../runtime/classroom/inbox.ts'
import { deriveMqttClientId, broadcastTopic, voteTopic } from '../../../runtime/classroom/room-code.ts'
import {
  hasSessionEnded,
  reduceLecturer,
  type LecturerState,
  type LecturerEffect,
  type LecturerEvent,
  type MqttMessage,
} from '../../../runtime/classroom/lecturer.ts'
import type { BroadcastContent } from '../../../runtime/classroom/messages.ts'
import { createConnectionProof } from '../../../runtime/classroom/signatures.ts'
import { connectToBroker, generateSecret, type BrokerLogin } from '../broker-connection.ts'

/** Why a room is not open: no connection, login rejected, or the broker drops our broadcasts (`mute`). */
export type RoomHostError = 'unreachable' | 'refused' | 'broadcastsDropped'

export interface RoomHost {
  /** Broadcasts content that may depend on the votes. Pending messages are processed first. */
  show(getContent: (inbox: Inbox) => BroadcastContent): void
  /** Discards the responses to question or exercise `id`. Connected phones then resend theirs. */
  recount(id: number): void
  close(): void
}

export interface BrokerOptions {
  readonly url: string
  /** `'key'` authenticates to the embedded broker with the room's key. Omit for an open broker. */
  readonly login?: BrokerLogin | 'key' | undefined
}

const TICK_MS = 200
/** Messages that arrive within this time are processed as one batch. */
const BATCH_MS = 50
/** A background tab may run timers only once a minute, and MQTT.js pings on every second timer. */
const KEEPALIVE_SECONDS = 90
/** MQTT CONNACK return codes. */
const IDENTIFIER_REJECTED = 2
const AUTH_FAILURES = [4, 5]

/** Runs the lecturer's state machine over MQTT until the room is closed, taken or moved to another tab. */
export function hostRoom(
  initialState: LecturerState,
  broker: BrokerOptions,
  onChange: (state: LecturerState, error?: RoomHostError) => void,
): RoomHost {
  const { code, secret } = initialState
  let state = initialState
  let error: RoomHostError | undefined
  let pending: MqttMessage[] = []
  const id = deriveMqttClientId(code, generateSecret())
  const login =
    broker.login === 'key' ? { username: 'lecturer', password: createConnectionProof(secret, id) } : broker.login
  const getTopics = (phones: readonly string[] | 'all') => [
    broadcastTopic(code),
    ...(phones === 'all' ? [voteTopic(code)] : phones.map((phone) => voteTopic(code, phone))),
  ]

  function runEffect(effect: LecturerEffect): void {
    if (effect.do === 'publish') connection.send(effect.text)
    else if (effect.do === 'subscribe') connection.setSubscriptions(getTopics(effect.phones))
    else {
      if (!state.isOwn) error = 'broadcastsDropped'
      connection.reconnect()
    }
  }
  function commit(next: LecturerState): void {
    state = next
    if (state.status === 'open') error = undefined
    if (hasSessionEnded(state)) {
      clearInterval(tickTimer)
      connection.end()
    }
    onChange(state, error)
  }
  function step(event: LecturerEvent): void {
    const before = state
    const [next, effects] = reduceLecturer(state, event, Date.now())
    state = next
    effects.forEach(runEffect)
    if (state !== before) commit(state)
  }
  function flush(): void {
    const messages = pending
    pending = []
    if (messages.length > 0) step({ type: 'received', messages })
  }
  function send(event: LecturerEvent): void {
    flush()
    step(event)
  }

  const connection = connectToBroker(
    {
      url: broker.url,
      id,
      login,
      topic: broadcastTopic(code),
      isRetained: true,
      topics: getTopics('all'),
      keepaliveSeconds: KEEPALIVE_SECONDS,
    },
    {
      onConnect: () => send({ type: 'up' }),
      onDisconnect: (refusalCode) => {
        if (refusalCode === IDENTIFIER_REJECTED && broker.login === 'key') return commit({ ...state, status: 'taken' })
        if (refusalCode !== undefined && AUTH_FAILURES.includes(refusalCode)) error = 'refused'
        else if (error !== 'broadcastsDropped') error = 'unreachable'
        send({ type: 'down' })
      },
      onMessage: (message) => {
        if (pending.push(message) === 1) setTimeout(flush, BATCH_MS)
      },
    },
  )
  const tickTimer = setInterval(() => send({ type: 'tick' }), TICK_MS)
  return {
    show: (getContent) => {
      flush()
      step({ type: 'setContent', content: getContent(state.inbox) })
    },
    recount: (itemId) => send({ type: 'recount', id: itemId }),
    close: () => send({ type: 'close' }),
  }
}
