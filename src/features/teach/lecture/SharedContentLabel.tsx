import { useEffect, useState } from 'react'
import { useUiStore } from '#ui/state/ui-store.ts'
import { useExerciseKind } from '#ui/state/selectors/useExerciseKind.ts'
import { useWorkspace } from '#ui/state/usePlayer.ts'
import { refreshLectures, useLectureStore } from './lecture-store.ts'
import { getLecturePosition, useLecturePosition } from '#ui/state/lecture-position.ts'
import { isExternalLecture } from './external-lecture.ts'
import './external-content.css'

type ExternalContent = 'run' | 'lecture'

/** Labels a run or lecture as coming from a shared link. `only` restricts the label to one of the two. */
export function SharedContentLabel({ only }: { only?: ExternalContent }) {
  const external = useExternalContent()
  const { protocol, origin } = useWorkspace()
  const programText = origin.challenge
    ? 'Third-party challenge, not part of Faultline'
    : 'Third-party program from a shared link, not part of Faultline'
  const text =
    external === 'run' && protocol.source
      ? programText
      : 'User-created content from a shared link, not part of Faultline'
  const isGoal = useExerciseKind() === 'goal'
  if (external === undefined || external !== (only ?? external)) return null
  // Anyone can add a goal to a link, so its shorter label must also say that the text is not Faultline's.
  return (
    <p ref={reserveHeight} className="shared-label">
      {isGoal ? 'Shared exercise, not part of Faultline' : text}
    </p>
  )
}

/** Sets `--label-height` on the label's parent. The figures are positioned absolutely, so the label cannot push them down. */
function reserveHeight(label: HTMLParagraphElement): () => void {
  const style = label.parentElement?.style
  const measure = () => style?.setProperty('--label-height', `${label.offsetTop + label.offsetHeight}px`)
  // Resizing the figures inside the observer's callback would report a loop error.
  let frame = 0
  const observer = new ResizeObserver(() => (frame = requestAnimationFrame(measure)))
  observer.observe(label)
  measure()

  return () => {
    observer.disconnect()
    cancelAnimationFrame(frame)
    style?.removeProperty('--label-height')
  }
}

/** Returns the kind of content that came from a link and has not been saved in this browser. */
function useExternalContent(): ExternalContent | undefined {
  const workspace = useWorkspace()
  const current = useLecturePosition(({ lecture }) => lecture)
  const saved = useSavedLectures()
  const position = getLecturePosition(workspace)
  const lecture = position?.lecture ?? current
  const isLectureExternal = lecture !== null && saved !== undefined && isExternalLecture(lecture, saved)
  // A part counts as the user's own if its lecture does.
  const isOwn = Boolean(position?.lecture) && !isLectureExternal
  // The exercise's text is not shown in presentation mode.
  const isPresenting = useUiStore((ui) => ui.isPresenting)
  const hasGoal = !isPresenting && position?.lecture?.parts[position.part]?.goal !== undefined
  const shareLinkHasCustomText =
    workspace.shareLinkHasCustomText === true || workspace.origin.challenge !== undefined || hasGoal
  if (shareLinkHasCustomText && !isOwn) return 'run'
  return isLectureExternal ? 'lecture' : undefined
}

function useSavedLectures() {
  const saved = useLectureStore((state) => state.lectures)
  const [isLoaded, setLoaded] = useState(false)
  useEffect(() => void refreshLectures().then(() => setLoaded(true)), [])
  return isLoaded ? saved : undefined
}
