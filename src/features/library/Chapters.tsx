import { useEffect, useState } from 'react'
import { translate } from '../../lib/i18n.ts'
import { curriculumChapters, type Chapter } from '../lesson/curriculum.ts'
import { useProgress } from '../lesson/progress/store.ts'
import { isDone } from './completion.ts'
import { strings } from './strings.ts'

interface ChaptersProps {
  /** With what is shown of them, or found. */
  readonly open: readonly Chapter[]
  /** What is found stands in an order of its own. */
  readonly isFound: boolean
  readonly onChoose: (title: string) => void
}

/** All chapters; the one in sight is marked, and those without a hit fade. */
export function Chapters({ open, isFound, onChoose }: ChaptersProps) {
  const scenarios = useProgress((progress) => progress.scenarios)
  const inSight = useInSight(isFound ? [] : open.map(({ title }) => title))
  return (
    <nav aria-label={strings.chapters()} className="max-laptop:hidden">
      <ul>
        {curriculumChapters.map(({ title, cards }) => {
          const all = cards.length
          const shown = open.find((chapter) => chapter.title === title)?.cards.length ?? 0
          const done = cards.filter(({ id }) => isDone(id, scenarios[id])).length
          return (
            <li key={title}>
              <button
                type="button"
                disabled={shown === 0}
                aria-current={title === inSight || undefined}
                className="group flex min-h-11 w-full items-center justify-between gap-2 rounded-card px-3 text-start leading-tight font-semibold not-aria-[current]:hover:bg-bg disabled:opacity-40 aria-[current]:bg-ink aria-[current]:text-bg"
                onClick={() => onChoose(title)}
              >
                {translate(title)}
                <span className="shrink-0 text-14 font-normal text-muted group-aria-[current]:text-bg">
                  {done === 0 || shown < all ? shown : strings.someDone({ done, all })}
                </span>
              </button>
            </li>
          )
        })}
      </ul>
    </nav>
  )
}

export const idOf = (title: string): string => `chapter-${parseInt(title, 10)}`

/** The one that crosses a line in the upper part of the window. */
function useInSight(titles: readonly string[]): string | undefined {
  const [inSight, setInSight] = useState<string>()
  const key = titles.join('\n')
  useEffect(() => {
    const sections = new Map(key.split('\n').map((title) => [document.getElementById(idOf(title)), title]))
    const observer = new IntersectionObserver(
      (entries) => {
        const seen = entries.find(({ isIntersecting }) => isIntersecting)
        if (seen) setInSight(sections.get(seen.target as HTMLElement))
      },
      { rootMargin: '-25% 0px -74%' },
    )
    for (const section of sections.keys()) if (section) observer.observe(section)
    return () => observer.disconnect()
  }, [key])
  return inSight !== undefined && titles.includes(inSight) ? inSight : titles[0]
}
