import { hashQuestion } from '../../../runtime/classroom/question.ts'
import { isSameLecture, type Lecture, type RecordedVotes } from '../../../runtime/lecture/lecture.ts'
import { getRecordedVotes, withoutRecordedVotes, withRecordedVotes } from '../../../runtime/lecture/votes.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { saveLecture, refreshLectures, useLectureStore } from '../../lecture/lecture-store.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { generateRecordId } from '../../saved-work/records.ts'
import { sumVotes } from '../VoteChart.tsx'
import { getEpochDay } from '../../../ui/locale/calendar-day.ts'
import type { AskedQuestion } from './room-storage.ts'
import { hashLecture } from './broadcast-workspace.ts'
import { getVoteCounts, useRoom } from './room-store.ts'
import { strings } from './strings.ts'

export const isAskedInLecture = (lecture: Lecture | null, asked: AskedQuestion): lecture is Lecture =>
  lecture !== null && asked.lecture === hashLecture(lecture)

/** Returns the previous class's votes on this question, as recorded when the lecture started. */
export function getPreviousVotes(asked: AskedQuestion): RecordedVotes | undefined {
  const { lecture } = useLecturePosition.getState()
  return isAskedInLecture(lecture, asked)
    ? getRecordedVotes(lecture.parts[asked.part], hashQuestion(asked.stop))[0]
    : undefined
}

/** Records the room's votes in the saved copy of the lecture, creating that copy if necessary. */
export async function saveVotes(presented: Lecture): Promise<void> {
  await refreshLectures()
  const { id = generateRecordId(), lecture = presented } =
    useLectureStore
      .getState()
      .lectures.find((saved) => isSameLecture(withoutRecordedVotes(saved.lecture), withoutRecordedVotes(presented))) ??
    {}
  const { asked, inbox } = useRoom.getState()
  const getPartVotes = (index: number) =>
    asked
      .filter((question) => isAskedInLecture(presented, question) && question.part === index)
      .map((question) => ({
        day: getEpochDay(),
        question: hashQuestion(question.stop),
        counts: getVoteCounts(question, inbox),
      }))
      .filter(({ counts }) => sumVotes(counts) > 0)
  await saveLecture(id, {
    ...lecture,
    parts: lecture.parts.map((part, index) => withRecordedVotes(part, getPartVotes(index))),
  })
  useUi.getState().showToast({ text: useLectureStore.getState().storageError ?? strings.saved() })
}
