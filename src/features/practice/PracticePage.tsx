import { Link } from 'wouter'
import { translate } from '../../lib/i18n.ts'
import { worksheetKindIds, worksheetKindTitles } from '../../practice/cases/kind-ids.ts'
import {
  findQuestionTrapsDueForReview,
  findRecurringMisconceptions,
  pickReviewQuestion,
} from '../../practice/progress/mastery.ts'
import { questionCatalog } from '../../practice/questions/question-catalog.ts'
import { Button } from '../../ui/components/Button.tsx'
import { PageHeading } from '../../ui/components/PageHeading.tsx'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { clearAttemptLog, getLocalEpochDay, recordQuestionAttempts } from './attempt-store.ts'
import { createUnseededRandom, openReviewQuestion } from './answer-state-store.ts'
import { QuestionTypeList } from './QuestionTypeList.tsx'
import { RelatedScenarioLink } from './RelatedScenarioLink.tsx'
import { strings } from './strings.ts'
import { usePracticeProgress } from './useQuestionTypes.ts'
import './practice.css'

const topics = [...new Set(questionCatalog.map(({ topic }) => topic))]

export function PracticePage({ title, description }: { title: string; description: string }) {
  const { log, types, isLoading } = usePracticeProgress()
  const dueCount = findQuestionTrapsDueForReview(log, types, getLocalEpochDay()).length
  const recurring = findRecurringMisconceptions(log, types)
  const reset = () => {
    clearAttemptLog()
    useUiStore.getState().showToast({ text: strings.progressWasReset(), undo: () => void recordQuestionAttempts(log) })
  }
  return (
    <div className="site-content">
      <PageHeading title={title} description={description} />
      <div className="grid gap-4 pb-6 laptop:grid-cols-[2fr_1fr]">
        <section className="min-w-0 rounded-card border border-line p-4">
          <h2 className="text-20 font-bold">
            <Link href="/practice/worksheet/" className="hover:underline">
              {strings.worksheetTitle()}
            </Link>
          </h2>
          <p className="pb-3 text-15 text-muted">{strings.worksheetHint()}</p>
          <p className="-mx-4 -my-1 flex gap-2 overflow-x-auto px-4 py-1 tablet:flex-wrap">
            {worksheetKindIds.map((id) => (
              <Link key={id} href={`/practice/worksheet/#${id}`} className="site-chip">
                {translate(worksheetKindTitles[id])}
              </Link>
            ))}
          </p>
        </section>
        <section
          className={`flex flex-col items-start rounded-card bg-panel p-4 ${log.length === 0 ? 'max-laptop:hidden' : ''}`}
        >
          <h2 className="text-20 font-bold">{strings.reviewing()}</h2>
          <p className="flex-1 pb-3 text-15 text-muted">
            {strings.reviewHint()}{' '}
            {!isLoading && (
              <b className="text-ink">{dueCount > 0 ? strings.dueCount({ count: dueCount }) : strings.nothingDue()}</b>
            )}
          </p>
          <Button
            variant={dueCount > 0 ? 'filled' : 'outline'}
            disabled={dueCount === 0}
            onClick={() =>
              openReviewQuestion(pickReviewQuestion(log, types, getLocalEpochDay(), createUnseededRandom()))
            }
          >
            {strings.review()}
          </Button>
        </section>
      </div>
      {recurring.length > 0 && (
        <section className="pb-6">
          <h2 className="pb-1 text-20 font-bold">{strings.recurring()}</h2>
          <ul>
            {recurring.map(({ entry, title: mistake, count }) => (
              <li
                key={entry.id + mistake}
                className="flex flex-wrap items-center justify-between gap-x-6 border-t border-line"
              >
                <p className="py-2">
                  <b className="me-1">{translate(mistake)}</b>{' '}
                  <span className="text-14 text-muted">
                    {translate(entry.title)} · {strings.times({ count })}
                  </span>
                </p>
                <RelatedScenarioLink id={entry.scenario} />
              </li>
            ))}
          </ul>
        </section>
      )}
      <div className="grid gap-x-10 gap-y-5 pb-6 tablet:grid-cols-2 laptop:grid-cols-3">
        {topics.map((topic) => (
          <QuestionTypeList key={topic} topic={topic} />
        ))}
      </div>
      <div className="flex flex-wrap items-center justify-between gap-x-7 rounded-card bg-panel px-5 py-1 text-15">
        <Link href="/practice/sheets/" className="site-link">
          {strings.forLecturers()}
        </Link>
        <p className="py-2 text-14 text-muted">
          {strings.progressIsLocal()}{' '}
          {log.length > 0 && (
            <Button variant="link" onClick={reset}>
              {strings.resetProgress()}
            </Button>
          )}
        </p>
      </div>
    </div>
  )
}
