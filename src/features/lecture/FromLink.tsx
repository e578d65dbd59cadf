import { useEffect, useState } from 'react'
import { useUi } from '../../ui/state/ui-store.ts'
import { useWorkspace } from '../../ui/state/usePlayer.ts'
import { refreshLectures, useLectures } from './storage.ts'
import { getLecturePosition, useLecturePosition } from '../../ui/state/lecture-position.ts'
import { isSent } from './ownership.ts'
import { useSaved } from '../saved-work/state.ts'
import './from-link.css'
import { strings } from '../share/strings.ts'

/** What was said of the run, or only what the lecture is called. */
type Sent = 'run' | 'lecture'

/** Said once: beside the run's title, or else beside the lecture's. Without `of`: of either, where only one place has room. */
export function FromLink({ of }: { of?: Sent }) {
  const sent = useSent()
  const { protocol } = useWorkspace()
  const said = sent === 'run' && protocol.source ? strings.programFromLink() : strings.fromLink()
  return sent !== undefined && sent === (of ?? sent) && <p className="from-link">{said}</p>
}

/** What came by a link, and nobody here has kept since. */
function useSent(): Sent | undefined {
  const work = useWorkspace()
  const isNamed = useSaved(({ present }) => present !== null)
  const given = useLecturePosition(({ lecture }) => lecture)
  const kept = useKeptLectures()
  const place = getLecturePosition(work)
  const lecture = place?.lecture ?? given
  const isLectureSent = lecture !== null && kept !== undefined && isSent(lecture, kept)
  // The parts of a lecture are as much one's own as the lecture.
  const isOurs = place?.lecture ? !isLectureSent : isNamed
  // An exercise is for students, not for a hall.
  const isPresenting = useUi(({ theme }) => theme === 'projector')
  const hasGoal = !isPresenting && place?.lecture?.parts[place.part]?.goal !== undefined
  const hasWords = work.hasCustomText === true || hasGoal
  if (hasWords && !isOurs) return 'run'
  return isLectureSent ? 'lecture' : undefined
}

/** Undefined until it is known. */
function useKeptLectures() {
  const kept = useLectures((lectures) => lectures.kept)
  const [isKnown, setKnown] = useState(false)
  useEffect(() => void refreshLectures().then(() => setKnown(true)), [])
  return isKnown ? kept : undefined
}
