import { CoursePlan, LectureList } from '../../features/lecture/LectureLists.tsx'
import { Library } from '../../features/library/Library.tsx'

/** The library with its lecture lists, combined here so that they load as one chunk. */
export const LibraryDrawer = () => <Library Lectures={LectureList} CoursePlan={CoursePlan} />
