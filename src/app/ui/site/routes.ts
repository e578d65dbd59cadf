import type { ComponentType } from 'react'

/** The pages without a run. To add `/teach/present/`, add `pages/teach/present.tsx`, and export `Page` from it. */
export const pageFiles = import.meta.glob<{ Page: ComponentType<{ path: string }> }>('./pages/**/*.tsx')

/** Returns the key in `pageFiles` of the page at `path`, or `undefined` if there is no such page. */
export function findPageFile(path: string): string | undefined {
  const file = `./pages${path.slice(0, -1)}.tsx`
  if (file in pageFiles) return file

  // These pages read the rest of the path themselves.
  if (path.startsWith('/course/')) return './pages/course.tsx'
  if (path.startsWith('/practice/')) return './pages/practice/questions.tsx'
  return undefined
}
