import { create } from 'zustand'
import { clearInboxResponses, countVotesByOption, type LecturerInbox } from '#teach/classroom/lecturer-inbox.ts'
import { hasSessionEnded, createLecturerState, type LecturerSessionState } from '#teach/classroom/lecturer.ts'
import { generateSecret, type MqttBrokerLogin } from '../broker-connection.ts'
import { mqttBrokerConfig, lecturerRoomStorage, useClassroomRoleStore } from '../room-config.ts'
import { hostVotingRoom, type VotingRoomHost, type RoomHostError } from './room-host.ts'
import {
  restoreResponses,
  nestedMapsToEntries,
  loadBrokerLogin,
  parseStoredRoom,
  type AskedPollQuestion,
  type StoredVotingRoom,
} from './room-storage.ts'

export interface LecturerRoomState extends Pick<StoredVotingRoom, 'isCountingHands' | 'asked' | 'exercises' | 'sent'> {
  /** The lecturer's state machine. `null` unless a room is open or opening. */
  readonly lecturer: LecturerSessionState | null
  readonly host: VotingRoomHost | null
  readonly error: RoomHostError | 'moved' | undefined
  /** The students' votes and submissions. Kept after the room closes, so that grades can be reviewed. */
  readonly inbox: LecturerInbox
  /** True if the room code is projected even while no question is open. */
  readonly isCodeVisible: boolean
}

const restored = parseStoredRoom(lecturerRoomStorage.read())

export const useLecturerRoomStore = create<LecturerRoomState>()(() => ({
  lecturer: null,
  host: null,
  error: undefined,
  inbox: restoreResponses(restored ?? {}),
  isCodeVisible: false,
  isCountingHands: restored?.isCountingHands ?? false,
  asked: restored?.asked ?? [],
  exercises: restored?.exercises ?? [],
  sent: restored?.sent,
}))

/** Returns the votes per option, adding up phones and raised hands. */
export const getVoteCounts = ({ id, stop, hands }: AskedPollQuestion, inbox: LecturerInbox): readonly number[] =>
  countVotesByOption(inbox, id, stop.options?.length ?? 0).map((votes, index) => votes + (hands[index] ?? 0))

/** Opens a voting room. `login` is for an external broker. `storedRoom` resumes a room after a reload. */
export function openVotingRoom(login?: MqttBrokerLogin, storedRoom?: StoredVotingRoom['room']): void {
  if (!mqttBrokerConfig || useLecturerRoomStore.getState().host) return
  // A phone has a different id in a new room, so its old votes would count twice.
  const { inbox: oldInbox } = useLecturerRoomStore.getState()
  if (!storedRoom && oldInbox.votes.size > 0)
    useLecturerRoomStore.setState({ asked: [], inbox: { ...oldInbox, votes: new Map() } })
  const { secret = generateSecret(), turn = 0, isOwn = false } = storedRoom ?? {}
  const initialState = createLecturerState(secret, { turn, isOwn, inbox: useLecturerRoomStore.getState().inbox })
  const roomHost = hostVotingRoom(
    initialState,
    { url: mqttBrokerConfig.url, login: mqttBrokerConfig.isEmbedded ? 'key' : login },
    (lecturer, error) => {
      if (useLecturerRoomStore.getState().host !== roomHost) return
      const { status, inbox } = lecturer
      if (!hasSessionEnded(lecturer)) return useLecturerRoomStore.setState({ lecturer, error, inbox })
      useLecturerRoomStore.setState({
        lecturer: null,
        host: null,
        sent: undefined,
        inbox,
        error: status === 'moved' ? 'moved' : undefined,
      })
      if (status === 'taken') openVotingRoom(login)
    },
  )
  useLecturerRoomStore.setState({
    lecturer: initialState,
    host: roomHost,
    error: undefined,
    isCodeVisible: !storedRoom,
  })
}

export const closeVotingRoom = (): void => useLecturerRoomStore.getState().host?.close()

export const clearRoomResults = (): void =>
  useLecturerRoomStore.setState({ asked: [], exercises: [], inbox: restoreResponses({}) })

export function updateAskedQuestion(id: number, patch: Partial<Pick<AskedPollQuestion, 'hands' | 'isClosed'>>): void {
  useLecturerRoomStore.setState(({ asked }) => ({
    asked: asked.map((question) => (question.id === id ? { ...question, ...patch } : question)),
  }))
}

/** Discards the responses to a question or exercise. Phones that are still connected then resend their responses. */
export function resetStudentResponses(id: number): void {
  const { host, inbox } = useLecturerRoomStore.getState()
  if (host) host.recount(id)
  else useLecturerRoomStore.setState({ inbox: clearInboxResponses(inbox, id) })
}

const SAVE_DELAY_MS = 1000
/**
 * The maximum total length of the students' submitted links in storage. Exceeding the storage quota would lose the
 * whole room, including its key. Phones resend unacknowledged links.
 */
const MAX_STORED_LINK_CHARS = 1_500_000
let saveTimer: ReturnType<typeof setTimeout> | undefined

function fitSubmissions(submissions: LecturerInbox['submissions']): StoredVotingRoom['handIns'] {
  const entries = nestedMapsToEntries(submissions)
  const lengths = entries.flatMap(([, links]) => links.map(([, { link }]) => link.length)).toSorted((a, b) => a - b)
  let sum = 0
  const cutoff = lengths.find((length) => (sum += length) > MAX_STORED_LINK_CHARS) ?? Infinity
  return entries.map(([id, links]) => [id, links.filter(([, { link }]) => link.length < cutoff)])
}

function save(): void {
  saveTimer = undefined
  const { lecturer, inbox, isCountingHands, asked, exercises, sent } = useLecturerRoomStore.getState()
  const room = lecturer && { secret: lecturer.secret, turn: lecturer.turn, isOwn: lecturer.isOwn }
  const votes = nestedMapsToEntries(inbox.votes)
  const handIns = fitSubmissions(inbox.submissions)
  const stored: StoredVotingRoom = { isCountingHands, asked, exercises, sent, votes, handIns, ...(room && { room }) }
  const isEmpty = !room && !isCountingHands && asked.length + exercises.length === 0
  lecturerRoomStorage.write(isEmpty ? undefined : JSON.stringify(stored))
}

useLecturerRoomStore.subscribe(({ lecturer, isCountingHands }) => {
  saveTimer ??= setTimeout(save, SAVE_DELAY_MS)
  if (lecturer || isCountingHands) useClassroomRoleStore.setState({ role: 'lecturer' })
})
addEventListener('pagehide', save)
if (restored?.room && mqttBrokerConfig) openVotingRoom(loadBrokerLogin(mqttBrokerConfig.url), restored.room)
