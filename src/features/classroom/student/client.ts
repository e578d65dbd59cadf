import { broadcastTopic, voteTopic } from '../../../runtime/classroom/room-code.ts'
import { reducePhone, type PhoneState, type PhoneEvent } from '../../../runtime/classroom/student.ts'
import { connect } from '../connection.ts'

export interface Attending {
  send(event: Extract<PhoneEvent, { type: 'choose' | 'handIn' }>): void
  /** After sleep a connection may look alive and be dead. */
  wake(): void
  leave(): void
}

/** A retained message follows the answer to a subscription at once; and one that comes later is heard all the same. */
const RETAINED_MS = 700
const KEEPALIVE_SECONDS = 30

/** Carries out a phone's side of a room, until it is left or over. */
export function attend(first: PhoneState, url: string, onChange: (phone: PhoneState) => void): Attending {
  const { id, session: seat } = first
  let phone = first
  let waiting: ReturnType<typeof setTimeout> | undefined

  function send(event: PhoneEvent): void {
    const [next, statements] = reducePhone(phone, event)
    for (const statement of statements) connection.send(JSON.stringify(statement))
    if (next === phone) return
    phone = next
    if (phone.status === 'over') leave()
    onChange(phone)
  }
  function leave(): void {
    clearTimeout(waiting)
    connection.send('')
    connection.end()
  }

  const connection = connect(
    {
      url,
      id,
      topic: voteTopic(seat.code, id),
      isRetained: false,
      topics: [broadcastTopic(seat.code)],
      keepaliveSeconds: KEEPALIVE_SECONDS,
    },
    {
      up: () => {
        send({ type: 'up' })
        clearTimeout(waiting)
        waiting = setTimeout(() => send({ type: 'waited' }), RETAINED_MS)
      },
      down: () => send({ type: 'down' }),
      hear: ({ text }) => send({ type: 'heard', text }),
    },
  )
  return { send, wake: () => connection.reconnect(), leave }
}
