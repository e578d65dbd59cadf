import { useEffect, useState } from 'react'
import { translate } from '../../lib/i18n.ts'
import { curriculumChapters, type CurriculumChapter } from '../lesson/curriculum.ts'
import { useLearnerProgress } from '../lesson/progress/store.ts'
import { isScenarioDone } from './scenario-completion.ts'
import { strings } from './strings.ts'

interface LibraryNavProps {
  /** The chapters with the cards that pass the filters or match the search. */
  readonly visible: readonly CurriculumChapter[]
  /** Whether search results are shown. They are ranked, not grouped by chapter. */
  readonly isSearching: boolean
  readonly onSelect: (title: string) => void
}

/** The list of chapters. Highlights the one in view and disables those without matches. */
export function LibraryNav({ visible, isSearching, onSelect }: LibraryNavProps) {
  const scenarios = useLearnerProgress((progress) => progress.scenarios)
  const current = useCurrentChapter(isSearching ? [] : visible.map(({ title }) => title))
  return (
    <nav aria-label={strings.chapters()} className="max-laptop:hidden">
      <ul>
        {curriculumChapters.map(({ title, cards }) => {
          const all = cards.length
          const shown = visible.find((chapter) => chapter.title === title)?.cards.length ?? 0
          const done = cards.filter(({ id }) => isScenarioDone(id, scenarios[id])).length
          return (
            <li key={title}>
              <button
                type="button"
                disabled={shown === 0}
                aria-current={title === current || undefined}
                className="group flex min-h-11 w-full items-center justify-between gap-2 rounded-card px-3 text-start leading-tight font-semibold not-aria-[current]:hover:bg-bg disabled:opacity-40 aria-[current]:bg-ink aria-[current]:text-bg"
                onClick={() => onSelect(title)}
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

export const getChapterElementId = (title: string): string => `chapter-${parseInt(title, 10)}`

/** Returns the title of the chapter that crosses a line 25% below the top of the viewport. */
function useCurrentChapter(titles: readonly string[]): string | undefined {
  const [current, setCurrent] = useState<string>()
  const key = titles.join('\n')
  useEffect(() => {
    const sections = new Map(
      key.split('\n').map((title) => [document.getElementById(getChapterElementId(title)), title]),
    )
    const observer = new IntersectionObserver(
      (entries) => {
        const entry = entries.find(({ isIntersecting }) => isIntersecting)
        if (entry) setCurrent(sections.get(entry.target as HTMLElement))
      },
      { rootMargin: '-25% 0px -74%' },
    )
    for (const section of sections.keys()) if (section) observer.observe(section)
    return () => observer.disconnect()
  }, [key])
  return current !== undefined && titles.includes(current) ? current : titles[0]
}
