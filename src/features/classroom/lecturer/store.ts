import { create } from 'zustand'
import { clearResponses, countVotesByOption, type Inbox } from '../../../runtime/classroom/inbox.ts'
import { hasSessionEnded, createLecturerState, type LecturerState } from '../../../runtime/classroom/lecturer.ts'
import { newSecret, type Login } from '../connection.ts'
import { broker, keptRoom, useRole } from '../state.ts'
import { host, type Host, type Trouble } from './host.ts'
import { boxOf, entriesOf, loginAt, readKept, type Asked, type Kept } from './storage.ts'

export interface Room extends Pick<Kept, 'isCountingHands' | 'asked' | 'exercises'> {
  /** Null: no room is open or opening. */
  readonly lecturer: LecturerState | null
  readonly host: Host | null
  readonly trouble: Trouble | 'moved' | undefined
  /** It outlasts the room: marks are looked at afterwards. */
  readonly box: Inbox
  /** The code is on the wall although nothing is asked. */
  readonly isCodeUp: boolean
}

const before = readKept(keptRoom.read())

/** The lecturer's room, and what was asked in it. */
export const useRoom = create<Room>()(() => ({
  lecturer: null,
  host: null,
  trouble: undefined,
  box: boxOf(before ?? {}),
  isCodeUp: false,
  isCountingHands: before?.isCountingHands ?? false,
  asked: before?.asked ?? [],
  exercises: before?.exercises ?? [],
}))

/** Of phones and hands together, for each option. */
export const countsAt = ({ id, stop, hands }: Asked, box: Inbox): readonly number[] =>
  countVotesByOption(box, id, stop.options?.length ?? 0).map((votes, place) => votes + (hands[place] ?? 0))

/** `login`: for a broker that is not the embedded one. `kept`: the room that this tab had before it was loaded again. */
export function openRoom(login?: Login, kept?: Kept['room']): void {
  if (!broker || useRoom.getState().host) return
  // A phone is another voter in another room: it would count twice.
  const { box: old } = useRoom.getState()
  if (!kept && old.votes.size > 0) useRoom.setState({ asked: [], box: { ...old, votes: new Map() } })
  const { secret = newSecret(), turn = 0, isOwn = false } = kept ?? {}
  const first = createLecturerState(secret, { turn, isOwn, inbox: useRoom.getState().box })
  const opened = host(first, { url: broker.url, login: broker.isEmbedded ? 'key' : login }, (lecturer, trouble) => {
    if (useRoom.getState().host !== opened) return
    const { status, inbox: box } = lecturer
    if (!hasSessionEnded(lecturer)) return useRoom.setState({ lecturer, trouble, box })
    useRoom.setState({ lecturer: null, host: null, box, trouble: status === 'moved' ? 'moved' : undefined })
    if (status === 'taken') openRoom(login)
  })
  useRoom.setState({ lecturer: first, host: opened, trouble: undefined, isCodeUp: !kept })
}

export const closeRoom = (): void => useRoom.getState().host?.close()

export const forgetResults = (): void => useRoom.setState({ asked: [], exercises: [], box: boxOf({}) })

export function changeAsked(id: number, change: Partial<Pick<Asked, 'hands' | 'isClosed'>>): void {
  useRoom.setState(({ asked }) => ({
    asked: asked.map((each) => (each.id === id ? { ...each, ...change } : each)),
  }))
}

/** Of a question or an exercise, only what the phones that are here state again is left. */
export function recount(id: number): void {
  const { host: open, box } = useRoom.getState()
  if (open) open.recount(id)
  else useRoom.setState({ box: clearResponses(box, id) })
}

const KEEP_MS = 1000
/** Characters of links. A browser would keep nothing of more, not even the key; phones that get no receipt hand in again. */
const KEPT_LONGEST = 1_500_000
let keeping: ReturnType<typeof setTimeout> | undefined

function shortestOf(handIns: Inbox['submissions']): Kept['handIns'] {
  const all = entriesOf(handIns)
  const lengths = all.flatMap(([, links]) => links.map(([, { link }]) => link.length)).toSorted((a, b) => a - b)
  let sum = 0
  const tooLong = lengths.find((length) => (sum += length) > KEPT_LONGEST) ?? Infinity
  return all.map(([id, links]) => [id, links.filter(([, { link }]) => link.length < tooLong)])
}

function keep(): void {
  keeping = undefined
  const { lecturer, box, isCountingHands, asked, exercises } = useRoom.getState()
  const room = lecturer && { secret: lecturer.secret, turn: lecturer.turn, isOwn: lecturer.isOwn }
  const [votes, handIns] = [entriesOf(box.votes), shortestOf(box.submissions)]
  const kept: Kept = { isCountingHands, asked, exercises, votes, handIns, ...(room && { room }) }
  const isEmpty = !room && !isCountingHands && asked.length + exercises.length === 0
  keptRoom.write(isEmpty ? undefined : JSON.stringify(kept))
}

useRoom.subscribe(({ lecturer, isCountingHands }) => {
  keeping ??= setTimeout(keep, KEEP_MS)
  if (lecturer || isCountingHands) useRole.setState({ role: 'lecturer' })
})
addEventListener('pagehide', keep)
if (before?.room && broker) openRoom(loginAt(broker.url), before.room)
