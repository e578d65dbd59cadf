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
import { connect, newSecret, type Login } from '../connection.ts'

/** Why a room is not open: no broker answers, it does not take the login, or it passes nothing on that this lecturer says. */
export type Trouble = 'unreachable' | 'refused' | 'mute'

export interface Host {
  /** What is shown may depend on the votes: all that has arrived is counted first. */
  show(shownWith: (box: Inbox) => BroadcastContent): void
  /** `id`: of a question or an exercise. */
  recount(id: number): void
  close(): void
}

export interface Broker {
  readonly url: string
  /** `key`: the embedded broker knows a lecturer by the room's key. Left out: an open broker. */
  readonly login?: Login | 'key' | undefined
}

const TICK_MS = 200
/** What a hall sends at once is counted at once. */
const GATHER_MS = 50
/** A tab behind a slide program may get to its timers once a minute only, and `mqtt` pings at every second one. */
const KEEPALIVE_SECONDS = 90
/** Return codes of CONNACK. */
const TAKEN = 2
const NOT_LET_IN = [4, 5]

/** Carries out the lecturer's side of a room, until it is closed, taken or moved. */
export function host(
  first: LecturerState,
  broker: Broker,
  onChange: (state: LecturerState, trouble?: Trouble) => void,
): Host {
  const { code, secret } = first
  let state = first
  let trouble: Trouble | undefined
  let gathered: MqttMessage[] = []
  const id = deriveMqttClientId(code, newSecret())
  const login =
    broker.login === 'key' ? { username: 'lecturer', password: createConnectionProof(secret, id) } : broker.login
  const topicsOf = (phones: readonly string[] | 'all') => [
    broadcastTopic(code),
    ...(phones === 'all' ? [voteTopic(code)] : phones.map((phone) => voteTopic(code, phone))),
  ]

  function carryOut(effect: LecturerEffect): void {
    if (effect.do === 'say') connection.send(effect.text)
    else if (effect.do === 'listen') connection.listen(topicsOf(effect.phones))
    else {
      if (!state.isOwn) trouble = 'mute'
      connection.reconnect()
    }
  }
  function settle(next: LecturerState): void {
    state = next
    if (state.status === 'open') trouble = undefined
    if (hasSessionEnded(state)) {
      clearInterval(ticking)
      connection.end()
    }
    onChange(state, trouble)
  }
  function step(event: LecturerEvent): void {
    const before = state
    const [next, effects] = reduceLecturer(state, event, Date.now())
    state = next
    effects.forEach(carryOut)
    if (state !== before) settle(state)
  }
  function count(): void {
    const messages = gathered
    gathered = []
    if (messages.length > 0) step({ type: 'heard', messages })
  }
  function send(event: LecturerEvent): void {
    count()
    step(event)
  }

  const connection = connect(
    {
      url: broker.url,
      id,
      login,
      topic: broadcastTopic(code),
      isRetained: true,
      topics: topicsOf('all'),
      keepaliveSeconds: KEEPALIVE_SECONDS,
    },
    {
      up: () => send({ type: 'up' }),
      down: (refusal) => {
        if (refusal === TAKEN && broker.login === 'key') return settle({ ...state, status: 'taken' })
        if (refusal !== undefined && NOT_LET_IN.includes(refusal)) trouble = 'refused'
        else if (trouble !== 'mute') trouble = 'unreachable'
        send({ type: 'down' })
      },
      hear: (message) => {
        if (gathered.push(message) === 1) setTimeout(count, GATHER_MS)
      },
    },
  )
  const ticking = setInterval(() => send({ type: 'tick' }), TICK_MS)
  return {
    show: (shownWith) => {
      count()
      step({ type: 'show', content: shownWith(state.inbox) })
    },
    recount: (of) => send({ type: 'recount', id: of }),
    close: () => send({ type: 'close' }),
  }
}
