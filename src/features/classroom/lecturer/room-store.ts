import { create } from 'zustand'
import { clearResponses, countVotesByOption, type Inbox } from '../../../runtime/classroom/inbox.ts'
import { hasSessionEnded, createLecturerState, type LecturerState } from '../../../runtime/classroom/lecturer.ts'
import { generateSecret, type BrokerLogin } from '../broker-connection.ts'
import { brokerConfig, roomStorage, useClassroomRole } from '../room-config.ts'
import { hostRoom, type RoomHost, type RoomHostError } from './room-host.ts'
import {
  restoreInbox,
  toNestedEntries,
  loadBrokerLogin,
  parseStoredRoom,
  type AskedQuestion,
  type StoredRoom,
} from './room-storage.ts'

export interface RoomState extends Pick<StoredRoom, 'isCountingHands' | 'asked' | 'exercises'> {
  /** The lecturer's state machine. `null` unless a room is open or opening. */
  readonly lecturer: LecturerState | null
  readonly host: RoomHost | null
  readonly error: RoomHostError | 'moved' | undefined
  /** The students' votes and submissions. Kept after the room closes, so that grades can be reviewed. */
  readonly inbox: Inbox
  /** True if the room code is projected even while no question is open. */
  readonly isCodeVisible: boolean
}

const restored = parseStoredRoom(roomStorage.read())

export const useRoom = create<RoomState>()(() => ({
  lecturer: null,
  host: null,
  error: undefined,
  inbox: restoreInbox(restored ?? {}),
  isCodeVisible: false,
  isCountingHands: restored?.isCountingHands ?? false,
  asked: restored?.asked ?? [],
  exercises: restored?.exercises ?? [],
}))

/** Returns the votes per option, adding up phones and raised hands. */
export const getVoteCounts = ({ id, stop, hands }: AskedQuestion, inbox: Inbox): readonly number[] =>
  countVotesByOption(inbox, id, stop.options?.length ?? 0).map((votes, index) => votes + (hands[index] ?? 0))

/** Opens a voting room. `login` is for an external broker. `storedRoom` resumes a room after a reload. */
export function openRoom(login?: BrokerLogin, storedRoom?: StoredRoom['room']): void {
  if (!brokerConfig || useRoom.getState().host) return
  // A phone has a different id in a new room, so its old votes would count twice.
  const { inbox: oldInbox } = useRoom.getState()
  if (!storedRoom && oldInbox.votes.size > 0) useRoom.setState({ asked: [], inbox: { ...oldInbox, votes: new Map() } })
  const { secret = generateSecret(), turn = 0, isOwn = false } = storedRoom ?? {}
  const initialState = createLecturerState(secret, { turn, isOwn, inbox: useRoom.getState().inbox })
  const roomHost = hostRoom(
    initialState,
    { url: brokerConfig.url, login: brokerConfig.isEmbedded ? 'key' : login },
    (lecturer, error) => {
      if (useRoom.getState().host !== roomHost) return
      const { status, inbox } = lecturer
      if (!hasSessionEnded(lecturer)) return useRoom.setState({ lecturer, error, inbox })
      useRoom.setState({ lecturer: null, host: null, inbox, error: status === 'moved' ? 'moved' : undefined })
      if (status === 'taken') openRoom(login)
    },
  )
  useRoom.setState({ lecturer: initialState, host: roomHost, error: undefined, isCodeVisible: !storedRoom })
}

export const closeRoom = (): void => useRoom.getState().host?.close()

export const clearRoomResults = (): void => useRoom.setState({ asked: [], exercises: [], inbox: restoreInbox({}) })

export function updateAskedQuestion(id: number, patch: Partial<Pick<AskedQuestion, 'hands' | 'isClosed'>>): void {
  useRoom.setState(({ asked }) => ({
    asked: asked.map((question) => (question.id === id ? { ...question, ...patch } : question)),
  }))
}

/** Discards the responses to a question or exercise. Only connected phones resend theirs. */
export function recountResponses(id: number): void {
  const { host, inbox } = useRoom.getState()
  if (host) host.recount(id)
  else useRoom.setState({ inbox: clearResponses(inbox, id) })
}

const SAVE_DELAY_MS = 1000
/** Keeps the room within the storage quota, or not even its key is saved. Phones resend unacknowledged links. */
const MAX_STORED_LINK_CHARS = 1_500_000
let saveTimer: ReturnType<typeof setTimeout> | undefined

function fitSubmissions(submissions: Inbox['submissions']): StoredRoom['handIns'] {
  const entries = toNestedEntries(submissions)
  const lengths = entries.flatMap(([, links]) => links.map(([, { link }]) => link.length)).toSorted((a, b) => a - b)
  let sum = 0
  const cutoff = lengths.find((length) => (sum += length) > MAX_STORED_LINK_CHARS) ?? Infinity
  return entries.map(([id, links]) => [id, links.filter(([, { link }]) => link.length < cutoff)])
}

function save(): void {
  saveTimer = undefined
  const { lecturer, inbox, isCountingHands, asked, exercises } = useRoom.getState()
  const room = lecturer && { secret: lecturer.secret, turn: lecturer.turn, isOwn: lecturer.isOwn }
  const [votes, handIns] = [toNestedEntries(inbox.votes), fitSubmissions(inbox.submissions)]
  const stored: StoredRoom = { isCountingHands, asked, exercises, votes, handIns, ...(room && { room }) }
  const isEmpty = !room && !isCountingHands && asked.length + exercises.length === 0
  roomStorage.write(isEmpty ? undefined : JSON.stringify(stored))
}

useRoom.subscribe(({ lecturer, isCountingHands }) => {
  saveTimer ??= setTimeout(save, SAVE_DELAY_MS)
  if (lecturer || isCountingHands) useClassroomRole.setState({ role: 'lecturer' })
})
addEventListener('pagehide', save)
if (restored?.room && brokerConfig) openRoom(loadBrokerLogin(brokerConfig.url), restored.room)
