import { useEffect } from 'react'
import { getTopLevelPage } from '#features/course/catalog/top-level-pages.ts'
import { GradingPage } from '#features/teach/gradebook/GradingPage.tsx'
import { refreshLectures, useLectureStore } from '#features/teach/lecture/lecture-store.ts'

/** Renders the grading page, and passes in what it needs from features that it may not import. */
export function Page() {
  const saved = useLectureStore((state) => state.lectures)
  useEffect(() => void refreshLectures(), [])
  return <GradingPage heading={getTopLevelPage('teach/grading')} lectures={saved.map(({ lecture }) => lecture)} />
}
