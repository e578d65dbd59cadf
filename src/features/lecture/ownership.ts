import { isSameLecture, type Lecture } from '../../runtime/lecture/lecture.ts'
import { toAudienceLecture } from '../../runtime/share-link/lecture-link.ts'
import { stepsOf, readyLectures } from '../library/course-plans.ts'
import { courses } from '../library/syllabus.ts'

/** What the library has ready: these words are the program's own. */
const ofTheLibrary = (): readonly Lecture[] => [
  ...readyLectures(),
  ...courses.flatMap((course) => Object.values(stepsOf(course)).flat()),
]

/** Whether somebody else has made a lecture, and nobody has kept it in this browser. One that has nothing in it is nobody's. */
export const isSent = (lecture: Lecture, kept: readonly { readonly lecture: Lecture }[]): boolean =>
  lecture.parts.length > 0 &&
  ![...kept.map((each) => each.lecture), ...ofTheLibrary()].some(
    (ours) =>
      ours.title === lecture.title &&
      // One's own link leaves out what is said to whoever gives it.
      [ours, toAudienceLecture(ours)].some((each) => isSameLecture(each, lecture)),
  )
