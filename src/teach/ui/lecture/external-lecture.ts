import { isSameLecture, type Lecture } from '#visualizer/share/lecture/schema.ts'
import { toAudienceLecture, withoutImages } from '#visualizer/share/link/lecture-link.ts'
import { buildCourseLectures, getPresetLectures } from '#course/ui/catalog/preset-lectures.ts'
import { universityCourses } from '#course/ui/catalog/syllabi.ts'
import { withoutSpeakerNotes } from '#visualizer/share/link/speaker-notes.ts'

export const getBuiltInLectures = (): readonly Lecture[] => [
  ...getPresetLectures(),
  ...universityCourses.flatMap((course) => Object.values(buildCourseLectures(course)).flat()),
]

/** Returns true if a non-empty lecture is neither built in nor saved in this browser. */
export const isExternalLecture = (lecture: Lecture, saved: readonly { readonly lecture: Lecture }[]): boolean =>
  lecture.parts.length > 0 &&
  ![...saved.map((record) => record.lecture), ...getBuiltInLectures()].some(
    (known) =>
      known.title === lecture.title &&
      // Also match the audience version, which omits the lecturer's notes, and links without images.
      [known, withoutSpeakerNotes(known), toAudienceLecture(known)]
        .flatMap((version) => [version, withoutImages(version)])
        .some((version) => isSameLecture(version, lecture)),
  )
