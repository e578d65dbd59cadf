import { create } from 'zustand'
import { createJSONStorage, persist } from 'zustand/middleware'
import { deriveMqttClientId, parseRoomCode, shortRoomCode } from '../../../runtime/classroom/room-code.ts'
import type { BroadcastContent } from '../../../runtime/classroom/messages.ts'
import { createPhoneState, type PhoneState } from '../../../runtime/classroom/student.ts'
import { webStorageItem } from '../../../ui/browser/web-storage.ts'
import { generateSecret } from '../broker-connection.ts'
import { brokerConfig, roomParam, useClassroomRole } from '../room-config.ts'
import { createRoomClient, type RoomClient } from './room-client.ts'

interface PhoneStore {
  /** `null` until a room code has been entered. */
  readonly phone: PhoneState | null
  readonly client: RoomClient | null
  /** True if another tab has joined since. A browser has one vote, so only the latest tab participates. */
  readonly isInOtherTab: boolean
}

const notJoined: PhoneStore = { phone: null, client: null, isInOtherTab: false }

export const usePhone = create<PhoneStore>()(() => notJoined)

interface StudentView {
  /** The four-character room code. Joining a different room resets the view. */
  readonly room: string
  /** True if the room page covers the simulator. */
  readonly isInFront: boolean
  /** True if the room page should close as soon as the lecturer's run has loaded. */
  readonly isGivingWay: boolean
  /** Which run the simulator shows. `taking`: the lecturer's run is loading and will become the student's own. */
  readonly lab: 'nothing' | 'following' | 'taking' | 'own'
  /** The last exercise that was opened on this phone. */
  readonly exercise: NonNullable<BroadcastContent['exercise']> | null
}

const initialView: StudentView = { room: '', isInFront: true, isGivingWay: false, lab: 'nothing', exercise: null }

/** The student's view state, persisted across reloads. */
export const useStudentView = create<StudentView>()(
  persist(() => initialView, { name: 'faultline.phone', storage: createJSONStorage(() => sessionStorage) }),
)

const storedSecret = webStorageItem('localStorage', 'faultline.voter')
const storedSession = webStorageItem('localStorage', 'faultline.seat')
const ACTIVE_TAB_KEY = 'faultline.tab'

const secret = storedSecret.read() ?? generateSecret()

/** Joins a room as a student. `code` must come from `parseRoomCode`. */
export function joinRoom(code: string): void {
  if (!brokerConfig) return
  usePhone.getState().client?.leave()
  storedSecret.write(secret)
  webStorageItem('localStorage', ACTIVE_TAB_KEY).write(generateSecret())
  roomParam.write(code)
  if (useStudentView.getState().room !== shortRoomCode(code))
    useStudentView.setState({ ...initialView, room: shortRoomCode(code) })
  const initialState = createPhoneState(deriveMqttClientId(code, secret), code, storedSession.read() ?? '')
  const client = createRoomClient(initialState, brokerConfig.url, (phone) => {
    // Store the session only after a broadcast, so that a mistyped code does not overwrite it.
    if (phone.broadcast) storedSession.write(phone.status === 'over' ? undefined : JSON.stringify(phone.session))
    usePhone.setState({ phone })
  })
  usePhone.setState({ phone: initialState, client, isInOtherTab: false })
}

/** Leaves the room but keeps the open run. Rejoining uses the same voter id. */
export function leaveRoom(): void {
  usePhone.getState().client?.leave()
  usePhone.setState(notJoined)
  useStudentView.setState(initialView)
  roomParam.write(null)
  useClassroomRole.setState({ role: null })
}

/** Joins the room in the URL and reconnects after sleep or network changes. Returns a cleanup function. */
export function startRoomSession(): () => void {
  const code = parseRoomCode(roomParam.read() ?? '')
  if (code !== undefined && !usePhone.getState().phone) joinRoom(code)
  const controller = new AbortController()
  const { signal } = controller
  const reconnect = () => usePhone.getState().client?.reconnect()
  addEventListener('online', reconnect, { signal })
  document.addEventListener('visibilitychange', () => !document.hidden && reconnect(), { signal })
  addEventListener('storage', ({ key }) => key === ACTIVE_TAB_KEY && yieldToOtherTab(), { signal })
  return () => controller.abort()
}

/** Disconnects this tab, because two MQTT clients with the same id would keep evicting each other. */
function yieldToOtherTab(): void {
  const { client } = usePhone.getState()
  if (!client) return
  client.leave()
  usePhone.setState({ client: null, isInOtherTab: true })
}
