import { create } from 'zustand'
import { createJSONStorage, persist } from 'zustand/middleware'
import { deriveMqttClientId, parseRoomCode, shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { BroadcastContent } from '../../../runtime/classroom/messages.ts'
import { createPhoneState, type PhoneState } from '../../../runtime/classroom/student.ts'
import { webStorageItem } from '../../../ui/browser/web-storage.ts'
import { newSecret } from '../connection.ts'
import { broker, roomInAddress, useRole } from '../state.ts'
import { attend, type Attending } from './client.ts'

interface Joined {
  /** Null: no code has been given yet. */
  readonly phone: PhoneState | null
  readonly attending: Attending | null
  /** A browser has one vote, so one of its tabs takes part: the last to join. */
  readonly isElsewhere: boolean
}

const outside: Joined = { phone: null, attending: null, isElsewhere: false }

export const usePhone = create<Joined>()(() => outside)

interface View {
  /** Its four letters: in another room all begins anew. */
  readonly room: string
  /** The room lies over the lab. */
  readonly isInFront: boolean
  /** It gives way as soon as the lab has the lecturer's run. */
  readonly isGivingWay: boolean
  /** What the lab shows: `taking` is the lecturer's run on its way to become one's own. */
  readonly lab: 'nothing' | 'following' | 'taking' | 'own'
  /** The last one that this phone was put into. */
  readonly exercise: NonNullable<BroadcastContent['exercise']> | null
}

const firstView: View = { room: '', isInFront: true, isGivingWay: false, lab: 'nothing', exercise: null }

/** A reload changes none of it. */
export const useView = create<View>()(
  persist(() => firstView, { name: 'faultline.phone', storage: createJSONStorage(() => sessionStorage) }),
)

const keptSecret = webStorageItem('localStorage', 'faultline.voter')
const keptSeat = webStorageItem('localStorage', 'faultline.seat')
const TAB = 'faultline.tab'

const secret = keptSecret.read() ?? newSecret()

/** `code`: as `parseRoomCode` gives it. */
export function joinRoom(code: string): void {
  if (!broker) return
  usePhone.getState().attending?.leave()
  keptSecret.write(secret)
  webStorageItem('localStorage', TAB).write(newSecret())
  roomInAddress.write(code)
  if (useView.getState().room !== shortRoomCode(code)) useView.setState({ ...firstView, room: shortRoomCode(code) })
  const first = createPhoneState(deriveMqttClientId(code, secret), code, keptSeat.read() ?? '')
  const attending = attend(first, broker.url, (phone) => {
    // A mistyped code does not take the place of the room that this browser is in.
    if (phone.broadcast) keptSeat.write(phone.status === 'over' ? undefined : JSON.stringify(phone.session))
    usePhone.setState({ phone })
  })
  usePhone.setState({ phone: first, attending, isElsewhere: false })
}

/** The lab stays as it is. Whoever comes back is the same voter. */
export function leaveRoom(): void {
  usePhone.getState().attending?.leave()
  usePhone.setState(outside)
  useView.setState(firstView)
  roomInAddress.write(null)
  useRole.setState({ role: null })
}

/** Joins the room that the address names, and looks after the connection, until the returned function is called. */
export function takePart(): () => void {
  const code = parseRoomCode(roomInAddress.read() ?? '')
  if (code !== undefined && !usePhone.getState().phone) joinRoom(code)
  const listening = new AbortController()
  const { signal } = listening
  const wake = () => usePhone.getState().attending?.wake()
  addEventListener('online', wake, { signal })
  document.addEventListener('visibilitychange', () => !document.hidden && wake(), { signal })
  addEventListener('storage', ({ key }) => key === TAB && giveWay(), { signal })
  return () => listening.abort()
}

/** Two connections with one id would throw each other out for ever. */
function giveWay(): void {
  const { attending } = usePhone.getState()
  if (!attending) return
  attending.leave()
  usePhone.setState({ attending: null, isElsewhere: true })
}
