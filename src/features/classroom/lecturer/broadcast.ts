import type { Inbox } from '../../../runtime/classroom/inbox.ts'
import { hashToUint32 } from '../../../runtime/classroom/room-code.ts'
import { classroomLimits, type BroadcastContent } from '../../../runtime/classroom/messages.ts'
import { hashQuestion, createAudienceLink, createQuestionLink } from '../../../runtime/classroom/question.ts'
import type { Lecture, LecturePart } from '../../../runtime/lecture/lecture.ts'
import { withoutRecordedVotes } from '../../../runtime/lecture/votes.ts'
import { LinkError } from '../../../runtime/share-link/error.ts'
import { encodeLecture, toAudienceLecture } from '../../../runtime/share-link/lecture-link.ts'
import type { Run } from '../../../runtime/run.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { getLecturePosition, useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { linkAtOnce } from '../../share/linkTo.ts'
import { toLinkMoment } from '../../../ui/state/link-moment.ts'
import { sumOf } from '../Bars.tsx'
import type { Asked } from './storage.ts'
import { changeAsked, countsAt, useRoom } from './store.ts'

/** What the page shows, as the room is told it. The room steers nothing: keys, clicker and speaker's window do, as they do without one. */

export const numberOfLecture = memoizeWeak((lecture: Lecture) =>
  hashToUint32(JSON.stringify(withoutRecordedVotes(lecture))),
)

/** The question with answers to choose from that the run stands at, or has just come from. */
export function questionOf(work: Workspace): { readonly asked: Asked; readonly isOpen: boolean } | undefined {
  const { stop, answer } = work.player.getState().stop ?? {}
  if (stop?.ask === undefined || !stop.options?.length) return undefined
  const { lecture: given, part = 0 } = getLecturePosition(work) ?? {}
  const lecture = given ? numberOfLecture(given) : undefined
  const id = hashToUint32(`${lecture} ${part} ${hashQuestion(stop)}`)
  const { hands = [], isClosed = false } = useRoom.getState().asked.find((each) => each.id === id) ?? {}
  return { asked: { id, lecture, part, stop, hands, isClosed }, isOpen: answer === undefined && !isClosed }
}

export function partOf(work: Workspace): LecturePart | undefined {
  const { lecture, part = 0 } = getLecturePosition(work) ?? {}
  return lecture?.parts[part]
}

/** Undefined where there is none, or no message can hold it. */
function sendable(make: () => string): string | undefined {
  try {
    const link = make()
    return link.length <= classroomLimits.link ? link : undefined
  } catch (error) {
    if (error instanceof LinkError) return undefined
    throw error
  }
}

const exerciseOf = memoizeWeak((part: LecturePart): BroadcastContent['exercise'] => {
  const link = part.goal && sendable(() => encodeLecture(toAudienceLecture({ lecture: 1, title: '', parts: [part] })))
  return link === undefined ? undefined : { id: hashToUint32(link), link }
})

const partLinks = new WeakMap<Run, string | undefined>()

async function learnLink(work: Workspace): Promise<void> {
  const run = work.player.run()
  const link = await linkAtOnce(work).catch((error: unknown) => {
    if (error instanceof LinkError) return ''
    throw error
  })
  // The link is that of the run which is shown by now.
  if (run === work.player.run())
    partLinks.set(
      run,
      sendable(() => createAudienceLink(link)),
    )
}

function shownOf(work: Workspace, box: Inbox): BroadcastContent {
  const run = work.player.run()
  const { moment, stop, status, speed } = work.player.getState()
  const part = partLinks.get(run)
  const given = partOf(work)
  const exercise = given && exerciseOf(given)
  if (part === undefined) return { exercise }
  const { asked, isOpen = false } = questionOf(work) ?? {}
  const link = asked && sendable(() => createQuestionLink(part, asked.stop, !isOpen))
  const counts = asked ? countsAt(asked, box) : []
  return {
    part,
    moment: {
      ...toLinkMoment(run.timeline, moment),
      stop: stop?.index,
      isPlaying: status === 'playing',
      speed,
    },
    question:
      asked && link !== undefined
        ? { id: asked.id, link, options: counts.length, votes: isOpen ? undefined : counts }
        : undefined,
    exercise,
  }
}

/** Each question and each exercise is listed from when it is first put to the hall. */
function note(work: Workspace): void {
  const { asked, exercises, lecturer, isCountingHands } = useRoom.getState()
  const question = questionOf(work)
  const isNew = question?.isOpen && !asked.some(({ id }) => id === question.asked.id)
  if (isNew && (lecturer || isCountingHands)) useRoom.setState({ asked: [...asked, question.asked] })
  const isJustClosed = question && !question.isOpen && !question.asked.isClosed
  if (isJustClosed && sumOf(countsAt(question.asked, useRoom.getState().box)) > 0)
    changeAsked(question.asked.id, { isClosed: true })
  const part = partOf(work)
  const exercise = part && lecturer && exerciseOf(part)
  if (exercise && !exercises.some(({ id }) => id === exercise.id)) {
    useRoom.setState({ exercises: [...exercises, { id: exercise.id, part }] })
  }
}

/** While the run plays, for phones that come late or fall behind. */
const PLAYING_MS = 4000

/** Tells the room what that work shows, until the returned function is called. */
export function showToRoom(work: Workspace): () => void {
  const { player } = work
  let isStopped = false
  const show = () => {
    if (isStopped) return
    note(work)
    const { host } = useRoom.getState()
    if (!host) return
    if (partLinks.has(player.run())) host.show((box) => shownOf(work, box))
    else void learnLink(work).then(show)
  }
  show()
  const timer = setInterval(() => player.getState().status === 'playing' && show(), PLAYING_MS)
  const stops = [
    player.subscribe(show),
    useLecturePosition.subscribe(show),
    useRoom.subscribe((now, before) => {
      if (now.host !== before.host || now.asked !== before.asked || now.isCountingHands !== before.isCountingHands)
        show()
    }),
  ]
  return () => {
    isStopped = true
    clearInterval(timer)
    stops.forEach((stop) => stop())
  }
}
