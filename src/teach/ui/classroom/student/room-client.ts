import { getLecturerMqttTopic, getPhoneMqttTopic } from '#teach/classroom/room-code.ts'
import { reduceStudentPhone, type StudentPhoneState, type StudentPhoneEvent } from '#teach/classroom/student.ts'
import { connectToBroker } from '../broker-connection.ts'

export interface RoomClient {
  send(event: Extract<StudentPhoneEvent, { type: 'choose' | 'submit' }>): void
  /** Forces a new connection. After the phone sleeps, the old one may look alive but be dead. */
  reconnect(): void
  leave(): void
}

/** How long a phone waits after subscribing for the lecturer's retained MQTT message. A late one still counts. */
const RETAINED_WAIT_MS = 700
const KEEPALIVE_SECONDS = 30

/** Runs the phone's state machine over MQTT until the student leaves or the room closes. */
export function createRoomClient(
  initialState: StudentPhoneState,
  url: string,
  onChange: (phone: StudentPhoneState) => void,
): RoomClient {
  const { id, session } = initialState
  let phone = initialState
  let waitTimer: ReturnType<typeof setTimeout> | undefined

  function send(event: StudentPhoneEvent): void {
    const [next, messages] = reduceStudentPhone(phone, event)
    for (const message of messages) connection.send(JSON.stringify(message))
    if (next === phone) return
    phone = next
    if (phone.status === 'over') leave()
    onChange(phone)
  }
  function leave(): void {
    clearTimeout(waitTimer)
    connection.send('')
    connection.end()
  }

  const connection = connectToBroker(
    {
      url,
      id,
      topic: getPhoneMqttTopic(session.code, id),
      isRetained: false,
      topics: [getLecturerMqttTopic(session.code)],
      keepaliveSeconds: KEEPALIVE_SECONDS,
    },
    {
      onConnect: () => {
        send({ type: 'up' })
        clearTimeout(waitTimer)
        waitTimer = setTimeout(() => send({ type: 'timeout' }), RETAINED_WAIT_MS)
      },
      onDisconnect: () => send({ type: 'down' }),
      onMessage: ({ text }) => send({ type: 'received', text }),
    },
  )
  return { send, reconnect: () => connection.reconnect(), leave }
}
