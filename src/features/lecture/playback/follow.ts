import { getSlidePosition, getSlides, getSlideProgress, type Slide } from '../../../runtime/lecture/slides.ts'
import { getLocatedStops } from '../../../runtime/player/stops.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { isFixedVersion } from '../../../ui/state/variant-runs.ts'
import { scenesIn } from '../open-part.ts'
import {
  enterLecturePosition,
  isLecturePart,
  leaveLecture,
  useLecturePosition,
} from '../../../ui/state/lecture-position.ts'
import { storyPlace } from '../story.ts'

/** The lecture goes on with the work that the page shows, until the returned function is called. */
export function follow(work: Workspace): () => void {
  enterLecturePosition(work)
  const note = () => noteScene(work)
  note()
  const stops = [
    work.player.subscribe(note),
    useUi.subscribe(({ theme }, before) => {
      if (theme === before.theme) return
      // A single scenario is given for as long as it is presented.
      if (before.theme === 'projector' && !useLecturePosition.getState().lecture) leaveLecture(work)
      else note()
    }),
  ]
  return () => stops.forEach((stop) => stop())
}

/** Where the lecture stands is told by what its run comes to, and by nothing else that is looked at. */
export function noteScene(work: Workspace): void {
  const { lecture, slide: scene, answers } = useLecturePosition.getState()
  const isGiven = lecture ? isLecturePart(work) : scene !== null || useUi.getState().theme === 'projector'
  if (!isGiven) return
  const shown = sceneShown(work)
  const now = shown === undefined ? null : getSlideProgress(scenesNow(work), scene, shown)
  if (now === null) return
  const given = [...work.player.session().answers]
  if (now === scene && JSON.stringify(given) === JSON.stringify(answers)) return
  useLecturePosition.setState({ slide: now, answers: given })
}

/** Of a single scenario what was shown is enough: it need not be played to its end for that. */
function scenesNow(work: Workspace): readonly Slide[] {
  const { lecture, part } = useLecturePosition.getState()
  return lecture
    ? scenesIn(work, lecture.parts[part] ?? {})
    : getSlides(getLocatedStops(work.player.run().timeline), undefined, {})
}

/** As `getSlidePosition` has it; undefined: the page shows something that the lecture does not, or the fix before its time. */
export function sceneShown(work: Workspace): number | undefined {
  const { at, moment, stop, status, shown, beside } = work.player.getState()
  const story = storyPlace(work)
  if (!(beside ? isWithFix(work, story) : shown === story)) return undefined
  const scenes = scenesNow(work)
  const stood = scenes[useLecturePosition.getState().slide ?? -1]
  if (beside && stood?.kind !== 'end' && !stood?.isFixed) return undefined
  const halts = getLocatedStops(work.player.run().timeline)
  const halt = halts.findIndex(({ index }) => index === stop?.index)
  return getSlidePosition(scenes, halts, {
    moment,
    ...(stop?.at === at && halt >= 0 && { stopIndex: halt }),
    isAnswered: stop?.answer !== undefined,
    isAtEnd: status === 'ended',
    isFixed: beside !== undefined,
    isPlaying: status === 'playing',
  })
}

/** Whether two runs are shown, the story and the same with the fix. */
function isWithFix(work: Workspace, story: number): boolean {
  const { runs, shown, beside } = work.player.getState()
  const other = shown === story ? beside?.index : beside?.index === story ? shown : undefined
  const [told, fixed] = [runs[story]?.run, runs[other ?? -1]?.run]
  return told !== undefined && fixed !== undefined && isFixedVersion(told, fixed, work)
}
