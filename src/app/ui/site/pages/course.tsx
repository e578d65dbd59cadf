import { chapters, getChapterPath } from '#content/course/course.ts'
import { ChapterPage } from '#features/course/catalog/ChapterPage.tsx'
import { NotFoundPage } from '../NotFoundPage.tsx'

export function Page({ path }: { path: string }) {
  if (path === '/course/') return <ChapterPage />

  const chapter = chapters.find((item) => getChapterPath(item) === path)
  return chapter ? <ChapterPage chapter={chapter} /> : <NotFoundPage />
}
