import { getChapterPath } from '#protocols/catalog/syllabus/course.ts'
import type { Chapter } from '#protocols/catalog/syllabus/definition.ts'
import type { ParentPage } from './Breadcrumbs.tsx'

export const algorithmsPage: ParentPage = { href: '/algorithms/', title: 'Algorithms' }

/** Returns the page that lists a scenario: its chapter, the challenges, or else the course. */
export function getScenarioParentLink(chapter: Chapter | undefined, hasProgram: boolean): ParentPage {
  if (hasProgram) return { href: '/challenges/', title: 'Challenges' }
  if (!chapter) return { href: '/course/', title: 'Course' }
  return { href: getChapterPath(chapter), title: chapter.title }
}
