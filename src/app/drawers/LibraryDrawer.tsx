import { CourseLectureSchedule, LectureList } from '../../features/lecture/LectureLists.tsx'
import { ScenarioLibraryPage } from '../../features/library/ScenarioLibraryPage.tsx'

/** The library with its lecture lists, combined here so that they load as one chunk. */
export const LibraryDrawer = () => <ScenarioLibraryPage Lectures={LectureList} CoursePlan={CourseLectureSchedule} />
