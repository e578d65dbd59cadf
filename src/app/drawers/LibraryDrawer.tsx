import { CoursePlan, LectureList } from '../../features/lecture/LectureLists.tsx'
import { Library } from '../../features/library/Library.tsx'

/** The library with its lists of lectures. They share this module so that they load together. */
export const LibraryDrawer = () => <Library Lectures={LectureList} CoursePlan={CoursePlan} />
