import { REMEDY_COPY_AGAIN, toLinkError, LinkError } from '../../runtime/share-link/error.ts'
import { isSameLecture, type Lecture } from '../../runtime/lecture/lecture.ts'
import { decodeLectureInSteps, encodeLecture, isLectureLink } from '../../runtime/share-link/lecture-link.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { openSharedLink, type Workspace } from '../../ui/state/workspace.ts'
import { translate } from '../../lib/i18n.ts'
import { addressAt, partIn } from './address.ts'
import { strings } from './playback/strings.ts'
import { openIn } from './open-part.ts'
import { useLecturePosition } from '../../ui/state/lecture-position.ts'
import { tryPart } from './file.ts'
import { yieldToBrowser, forEachWithProgress } from '../../ui/state/time-slicing.ts'
import { runLongTask } from '../../ui/state/long-task.ts'

/** What a link of version C holds: a run, or a lecture, of which it opens a part. Throws a `LinkError` in words. */
export async function openParcel(address: string): Promise<Workspace> {
  if (!isLectureLink(address)) return openSharedLink(address)
  const lecture = await decodeWithProgress(address)
  const asked = partIn(address)
  const place = Math.max(asked, 0)
  const part = lecture.parts[place]
  if (!part) throw new LinkError('The link names a part that its lecture does not have.', REMEDY_COPY_AGAIN)
  // Whoever comes back to where the lecture stands, as by the browser's Back, finds it as it was.
  const { lecture: given, part: stands, slide: scene, answers } = useLecturePosition.getState()
  const isThere = stands === place && given !== null && isSameLecture(given, lecture)
  const work = await (isThere ? openIn(lecture, place, () => scene ?? 0, answers) : openIn(lecture, place))
  if (asked < 0) {
    try {
      await forEachWithProgress(lecture.parts, (each, _, task) => tryPart(each, task))
    } catch (error) {
      throw toLinkError(error)
    }
    await (await import('./editor/store.ts')).showSent(lecture)
  } else if (!part.goal && useUi.getState().theme !== 'projector') return { ...work, ...exerciseIn(lecture) }
  return work
}

const decodeWithProgress = (address: string): Promise<Lecture> =>
  runLongTask(strings.openingLecture(), async (signal, report) => {
    const steps = decodeLectureInSteps(address)
    for (;;) {
      const step = steps.next()
      if (step.done) return step.value
      report(step.value)
      await yieldToBrowser()
      signal.throwIfAborted()
    }
  })

/** Students hear of their task wherever they begin. The part itself tells it. */
function exerciseIn(lecture: Lecture): Pick<Workspace, 'notice'> {
  const place = lecture.parts.findIndex(({ goal }) => goal)
  const { goal } = lecture.parts[place] ?? {}
  if (!goal) return {}
  const go = () => {
    location.hash = addressAt(encodeLecture(lecture), place)
  }
  const text = strings.exerciseAhead({ number: place + 1, goal: translate(goal.say) })
  return { notice: { text, actions: [{ label: strings.goToExercise(), onClick: go }] } }
}
