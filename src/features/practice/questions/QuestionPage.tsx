import { useLayoutEffect } from 'react'
import { Link } from 'wouter'
import { getMasteryStreakLength, pickNextQuestion } from '../../../practice/progress/mastery.ts'
import {
  formatQuestionFragment,
  getQuestionUrlPath,
  MAX_QUESTION_SEED,
  parseQuestionFragment,
} from '../../../practice/questions/url.ts'
import { getQuestionTypePath, type QuestionCatalogEntry } from '../../../practice/questions/catalog.ts'
import { readPagePath } from '../../../ui/browser/page-url.ts'
import { PageHeading } from '../../../ui/components/PageHeading.tsx'
import { replacePageFragment, usePageFragment } from '../figure/usePageFragment.ts'
import { getLocalEpochDay, useAttemptLog } from './attempt-store.ts'
import { createUnseededRandom } from './answer-store.ts'
import { QuestionTypeList } from './QuestionTypeList.tsx'
import { QuestionView } from './QuestionView.tsx'
import { RelatedScenarioLink } from './RelatedScenarioLink.tsx'
import { describeUnknownVersion, useQuestionTypes } from './useQuestionTypes.ts'
import './practice.css'

/** Shows the question that the URL's fragment names. Without a fragment, it picks a new question. */
export function QuestionPage({ entry }: { entry: QuestionCatalogEntry }) {
  const fragment = usePageFragment()
  const address = parseQuestionFragment(entry.id, fragment)
  const {
    types: [loaded],
    isLoading,
  } = useQuestionTypes([{ entry, version: address?.version }])
  useLayoutEffect(() => {
    // After Back, the URL can change before this page unmounts.
    if (fragment !== '' || !loaded || readPagePath() !== getQuestionTypePath(entry.id)) return
    const next = pickNextQuestion(useAttemptLog.getState().log, loaded, getLocalEpochDay(), createUnseededRandom())
    replacePageFragment(formatQuestionFragment(next))
  })
  const error = address
    ? !isLoading && !loaded && describeUnknownVersion(address)
    : fragment !== '' &&
      `This link does not name a question. It must end with a version and a seed from 0 to ${MAX_QUESTION_SEED}, such as #v1/42.`
  return (
    <div className="flex flex-1">
      {address && loaded ? (
        <QuestionView key={getQuestionUrlPath(address)} {...{ address, loaded }} />
      ) : (
        <div className="site-content">
          <PageHeading title={entry.title} description={entry.summary} />
          {error && (
            <>
              <p role="alert" className="mb-4 rounded-card bg-lost-soft p-4">
                {error}
              </p>
              <Link href={getQuestionTypePath(entry.id)} className="site-action">
                Open a new question
              </Link>
            </>
          )}
        </div>
      )}
      <nav aria-label="Question types" className="question-sidebar">
        <QuestionTypeList topic={entry.topic} currentId={entry.id} />
        <p className="pt-3 pb-2 text-14 text-muted">{`To master this type, answer each of its kinds of question correctly ${getMasteryStreakLength(entry)} times in a row.`}</p>
        <RelatedScenarioLink id={entry.scenario} />
        <Link href="/practice/" className="site-link text-14">
          All question types
        </Link>
      </nav>
    </div>
  )
}
