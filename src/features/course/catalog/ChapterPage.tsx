import { useState } from 'react'
import { Link } from 'wouter'
import { algorithmCatalog } from '../../../content/algorithms.ts'
import { codingChallenges } from '../../../content/challenges/registry.ts'
import { scenarioCards } from '../../../content/scenario-cards.ts'
import { getQuestionTypePath, questionCatalog } from '../../../practice/questions/catalog.ts'
import { lastEssayStorage } from '../../../ui/browser/last-essay.ts'
import { getChapterPath, getEssayPath } from '../../../ui/browser/page-url.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon, type IconName } from '../../../ui/components/Icon.tsx'
import { PageHeading } from '../../../ui/components/PageHeading.tsx'
import { readLastVisitedScenario } from '../../../ui/state/navigation.ts'
import { useUiStore } from '../../../ui/state/ui-store.ts'
import { getNextScenario } from '../lesson/curriculum.ts'
import { resetLearnerProgress, useLearnerProgress } from '../lesson/progress.ts'
import { sortProgramsByRecency, useStoredPrograms } from '../../challenges/editor/programs/storage.ts'
import { anomalyScenarios } from './anomaly-matrix.ts'
import { AnomalyTable } from './AnomalyTable.tsx'
import { getScenarioPath } from '../../../content/scenario-registry.ts'
import { hasFinishedScenario } from './scenario-completion.ts'
import { ScenarioGrid } from './ScenarioGrid.tsx'
import { courseChapters, getAlgorithmPath, type CourseChapter } from './site-pages.ts'
import { ScenarioThumbnail } from './thumbnails/ScenarioThumbnail.tsx'
import { SaveStatus } from '../../../ui/notifications/SaveStatus.tsx'

/** Returns where the learner left off: the last essay or scenario opened, or the next scenario if it is done. */
function useResumeTarget() {
  const progress = useLearnerProgress((state) => state.scenarios)
  const essay = courseChapters.find(({ number }) => String(number) === lastEssayStorage.read())
  if (essay) {
    const title = `${essay.title}: chapter text`
    return { chapter: essay, title, page: getEssayPath(essay) }
  }
  const last = readLastVisitedScenario()
  if (!last) return undefined
  const next = hasFinishedScenario(last.id, progress[last.id]) ? getNextScenario(last.id) : undefined
  const card = next ?? scenarioCards.get(last.id)
  if (!card) return undefined
  return {
    chapter: courseChapters.find(({ cards }) => cards.includes(card)),
    title: card.title,
    page: next ? getScenarioPath(next.id) : last.page,
    picture: card.id,
    isNext: next !== undefined,
  }
}

/** One chapter of the course, next to the list of chapters. Without `chapter`, shows the learner's current one. */
export function ChapterPage({ chapter: requested }: { chapter?: CourseChapter }) {
  const resume = useResumeTarget()
  const chapter = requested ?? resume?.chapter ?? courseChapters[0]
  const hasProgress = useLearnerProgress(({ scenarios }) => Object.keys(scenarios).length > 0)
  if (!chapter) return null
  const { number, title, question, cards } = chapter
  return (
    <div className="flex-1 laptop:flex">
      <ChapterList current={chapter} />
      <div className="site-content min-w-0 max-w-none!">
        <ResumeRow />
        <PageHeading
          prefix={String(number)}
          title={title}
          tabTitle={requested ? undefined : 'Course'}
          description={question}
        />
        <RelatedLinks chapter={chapter} />
        <PracticeLinks chapter={chapter} />
        <ScenarioGrid cards={cards} leadingCard={<EssayCard chapter={chapter} />} />
        {anomalyScenarios.every(({ id }) => cards.some((card) => card.id === id)) && <AnomalyTable />}
        {hasProgress && (
          <p className="pt-6 text-14 text-muted">
            <SaveStatus kind="progress">Your progress is stored only in this browser.</SaveStatus>{' '}
            <Button variant="link" onClick={resetLearnerProgress}>
              Reset progress
            </Button>
          </p>
        )}
      </div>
    </div>
  )
}

/** The list of course chapters: a sidebar on a laptop, and collapsed behind a button on a phone. */
function ChapterList({ current }: { current: CourseChapter }) {
  const progress = useLearnerProgress((state) => state.scenarios)
  const [isOpen, setOpen] = useState(false)
  return (
    <nav
      aria-label="Chapters"
      className="shrink-0 border-line bg-panel px-1 max-laptop:border-b laptop:w-[calc(19*var(--text-16))] laptop:border-e laptop:p-3"
    >
      <Button className="w-full justify-between! laptop:hidden" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {`All ${courseChapters.length} chapters`} <Icon name="chevron" />
      </Button>
      <ol className={`laptop:sticky laptop:top-16 ${isOpen ? 'pb-2' : 'max-laptop:hidden'}`}>
        {courseChapters.map((chapter) => {
          const all = chapter.cards.length
          const done = chapter.cards.filter(({ id }) => hasFinishedScenario(id, progress[id])).length
          return (
            <li key={chapter.number}>
              <Link
                href={getChapterPath(chapter)}
                aria-current={chapter === current ? 'page' : undefined}
                className="flex min-h-11 items-center gap-2 rounded-card px-3 leading-tight font-semibold hover:bg-bg aria-[current]:bg-ink aria-[current]:text-bg"
                onClick={() => setOpen(false)}
              >
                <span className="w-[1.25em] shrink-0 opacity-70">{chapter.number}</span>{' '}
                <span className="flex-1">{chapter.title}</span>{' '}
                <span className="text-14 font-normal opacity-70">{done === 0 ? all : `${done}/${all}`}</span>
              </Link>
            </li>
          )
        })}
      </ol>
    </nav>
  )
}

/** Offers the scenario and the challenge that the learner worked on last. */
function ResumeRow() {
  const resume = useResumeTarget()
  const programs = useStoredPrograms((state) => state.programs)
  const [challenge] = sortProgramsByRecency(programs).flatMap(({ key, solution }) =>
    codingChallenges.filter(({ id }) => id === key && solution === undefined),
  )
  const challengeTitle = challenge && `Challenge ${challenge.number}: ${challenge.title}`
  const page = resume?.page ?? challenge?.path
  if (page === undefined) return null
  return (
    <section
      aria-label="Continue"
      className="mb-6 flex flex-wrap items-center gap-x-4 rounded-card border border-line p-2 tablet:pe-4"
    >
      {resume?.picture && <ScenarioThumbnail id={resume.picture} className="w-28 shrink-0 max-tablet:hidden" />}
      <p className="min-w-32 flex-1 ps-1">
        <span className="block text-14 text-muted">{resume?.isNext ? 'Up next' : 'Continue where you left off'}</span>
        <b className="laptop:text-18">{resume?.title ?? challengeTitle}</b>
      </p>
      <p className="flex flex-wrap items-center gap-x-3 text-14 text-muted max-tablet:order-last max-tablet:w-full">
        {resume && challenge && (
          <Link href={challenge.path} className="inline-flex min-h-11 items-center px-1 underline underline-offset-4">
            {challengeTitle}
          </Link>
        )}
        <Button variant="link" onClick={() => useUiStore.getState().openDrawer('saved')}>
          Saved work
        </Button>
      </p>
      <Link href={page} className="site-action">
        <Icon name="play" size={16} /> Continue
      </Link>
    </section>
  )
}

/** Links to the algorithms that the chapter introduces, and to its challenges. */
function RelatedLinks({ chapter: { number, cards } }: { chapter: CourseChapter }) {
  const related = algorithmCatalog.filter(({ scenarios }) => cards.some(({ id }) => id === scenarios[0]))
  const challenges = codingChallenges.filter(({ chapter }) => chapter === number)
  const [first, last] = [challenges[0], challenges.at(-1)]
  const renderChip = (href: string, icon: IconName, text: string) => (
    <Link key={href} href={href} className="site-chip">
      <Icon name={icon} size={18} /> {text}
    </Link>
  )
  return (
    <p className="-mx-4 -mt-1 mb-4 flex gap-2 overflow-x-auto px-4 py-1 empty:hidden tablet:flex-wrap">
      {related.map((algorithm) => renderChip(getAlgorithmPath(algorithm), 'graph', algorithm.name))}
      {first &&
        last &&
        renderChip(
          first.path,
          'code',
          first === last ? `Challenge ${first.number}: ${first.title}` : `Challenges ${first.number}–${last.number}`,
        )}
    </p>
  )
}

function PracticeLinks({ chapter: { number } }: { chapter: CourseChapter }) {
  const types = questionCatalog.filter(({ chapter }) => chapter === number)
  if (types.length === 0) return null
  return (
    <p className="-mx-4 -mt-3 mb-2 flex items-center gap-x-4 overflow-x-auto px-4 text-14 whitespace-nowrap tablet:flex-wrap">
      <span className="text-muted">Practice:</span>
      {types.map(({ id, title }) => (
        <Link key={id} href={getQuestionTypePath(id)} className="site-link -outline-offset-2">
          {title}
        </Link>
      ))}
    </p>
  )
}

const EssayCard = ({ chapter }: { chapter: CourseChapter }) => (
  <li className="scenario-card group">
    <span className="flex aspect-[20/11] flex-col justify-between rounded-card border border-line bg-panel p-2 group-hover:border-ink tablet:p-4">
      <Icon name="book" size={28} />
      <span className="text-18 leading-tight font-bold max-tablet:hidden">{chapter.title}</span>
    </span>
    <div>
      <h2 className="flex items-baseline justify-between gap-2 leading-tight font-bold">
        <Link href={getEssayPath(chapter)} className="after:absolute after:inset-0">
          Read the chapter
        </Link>
        <span className="shrink-0 text-14 font-normal text-muted">{`${chapter.minutes} min`}</span>
      </h2>
      <p className="pt-1 text-14 text-muted">
        An introduction to the topic, with interactive figures in which you can inject faults.
      </p>
    </div>
  </li>
)
