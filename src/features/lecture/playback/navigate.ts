import type { Lecture } from '../../../runtime/lecture/lecture.ts'
import { getSlideAction, type Slide } from '../../../runtime/lecture/slides.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import type { WorkspaceOpener, Workspace } from '../../../ui/state/workspace.ts'
import { markKept } from '../../saved-work/unsaved.ts'
import { choose } from '../../lesson/store.ts'
import { openIn, scenesIn, showScene } from '../open-part.ts'
import { isLecturePart, useLecturePosition, type LecturePosition } from '../../../ui/state/lecture-position.ts'
import { sceneShown } from './follow.ts'
import { strings } from './strings.ts'

/** Shows another piece of work in this window. */
export type Put = (work: Workspace) => unknown

/** In the audience's window. Within a lecture nobody is asked about what stood there: that would be before the audience. It is kept. */
export const putInto =
  (present: Workspace, opener: WorkspaceOpener): Put =>
  (other) => {
    if (isLecturePart(present) && useUi.getState().theme === 'projector') markKept(present)
    return opener.workspace(() => Promise.resolve(other))
  }

/** While a part opens, nobody knows yet what would come after it. */
let isOpening = false

/**
 * What a clicker's two buttons do, in either window: through all of a lecture, else from stop to stop. After whatever was looked at
 * meanwhile, the first press leads back to where the lecture stands.
 */
export async function turn(work: Workspace, put: Put, by: 1 | -1): Promise<void> {
  const { lecture, part: place, slide: scene } = useLecturePosition.getState()
  const { player } = work
  if (lecture && !isLecturePart(work)) {
    // It has stops of its own: the lecture goes on beyond them.
    const { status, at } = player.getState()
    const isThrough = by === 1 ? status === 'ended' : at === 0
    return isThrough ? backToLecture(put) : player.stepStop(by)
  }
  if (scene === null) return player.stepStop(by)
  const shown = sceneShown(work)
  const part = lecture?.parts[place]
  const scenes = part ? scenesIn(work, part) : []
  // Once the fix was seen to its end and put away, the part is over.
  const isPutAway =
    scenes[scene]?.isFixed === true && scene === scenes.length - 1 && scenes[shown ?? -1]?.kind === 'end'
  if (!isPutAway && (shown === undefined || Math.floor(shown) !== scene)) return comeBack(work)
  if (!lecture || !part) return player.stepStop(by)
  const next = getSlideAction(
    {
      slides: scenes,
      position: isPutAway && by === 1 ? scene : (shown ?? scene),
      isPlaying: player.getState().status === 'playing',
      isFirst: place === 0,
      isLast: place === lecture.parts.length - 1,
    },
    by,
  )
  if (next.to === 'nowhere') useUi.getState().showToast({ text: by === 1 ? strings.isOver() : strings.isBeginning() })
  else if (next.to === 'play') player.continueFromStop()
  else if (next.to === 'scene') {
    showScene(work, scenes[next.slide])
    useLecturePosition.setState({ slide: next.slide })
  } else if (next.to === 'next') await goToPart(lecture, place + 1, put)
  else await goToPart(lecture, place - 1, put, (all) => all.length - 1)
}

/** To the scene at which the lecture stands, in the work that it is a part of. */
export function comeBack(work: Workspace): void {
  const { lecture, part, slide: scene, answers } = useLecturePosition.getState()
  // A go of one's own is over with it.
  choose(work, { isTrying: false })
  showScene(work, scenesIn(work, lecture?.parts[part] ?? {})[scene ?? 0], answers)
}

/** To the part and the scene at which it stands, from other work. */
export async function backToLecture(put: Put): Promise<void> {
  const { lecture, part, slide: scene, answers } = useLecturePosition.getState()
  if (lecture) await goToPart(lecture, part, put, () => scene ?? 0, answers)
}

/** `at` chooses the scene; left out, it is the first. */
export async function goToPart(
  lecture: Lecture,
  place: number,
  put: Put,
  at?: (scenes: readonly Slide[]) => number,
  answers?: LecturePosition['answers'],
): Promise<void> {
  if (isOpening) return
  isOpening = true
  try {
    put(await openIn(lecture, place, at, answers))
  } finally {
    isOpening = false
  }
}
