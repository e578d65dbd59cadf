import { hashQuestion } from '../../../runtime/classroom/question.ts'
import { isSameLecture, type Lecture, type RecordedVotes } from '../../../runtime/lecture/lecture.ts'
import { getRecordedVotes, withoutRecordedVotes, withRecordedVotes } from '../../../runtime/lecture/votes.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { keepLecture, refreshLectures, useLectures } from '../../lecture/storage.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { newId } from '../../saved-work/records.ts'
import { sumOf } from '../Bars.tsx'
import { getEpochDay } from '../../../ui/locale/calendar-day.ts'
import type { Asked } from './storage.ts'
import { numberOfLecture } from './broadcast.ts'
import { countsAt, useRoom } from './store.ts'
import { strings } from './strings.ts'

export const isAskedIn = (lecture: Lecture | null, asked: Asked): lecture is Lecture =>
  lecture !== null && asked.lecture === numberOfLecture(lecture)

/** What the last hall before this one answered, as the lecture had it when it began. */
export function votesBefore(asked: Asked): RecordedVotes | undefined {
  const { lecture } = useLecturePosition.getState()
  return isAskedIn(lecture, asked)
    ? getRecordedVotes(lecture.parts[asked.part], hashQuestion(asked.stop))[0]
    : undefined
}

/** Into the lecture as this browser keeps it; one that it does not keep yet is kept from now on. */
export async function saveVotes(given: Lecture): Promise<void> {
  await refreshLectures()
  const { id = newId(), lecture = given } =
    useLectures
      .getState()
      .kept.find((each) => isSameLecture(withoutRecordedVotes(each.lecture), withoutRecordedVotes(given))) ?? {}
  const { asked, box } = useRoom.getState()
  const votesIn = (place: number) =>
    asked
      .filter((each) => isAskedIn(given, each) && each.part === place)
      .map((each) => ({ day: getEpochDay(), question: hashQuestion(each.stop), counts: countsAt(each, box) }))
      .filter(({ counts }) => sumOf(counts) > 0)
  await keepLecture(id, {
    ...lecture,
    parts: lecture.parts.map((part, place) => withRecordedVotes(part, votesIn(place))),
  })
  useUi.getState().showToast({ text: useLectures.getState().trouble ?? strings.saved() })
}
