import { useMemo, useState } from 'react'
import { Link } from 'wouter'
import { getNotesPath } from '#content/course/course.ts'
import { countWithNoun, joinWithAnd, plural } from '#lib/format-text.ts'
import { groupBy, sum } from '#lib/lists.ts'
import type { PosedQuestion } from '#practice/assignments/question-sheets.ts'
import { findQuestionTopic } from '#practice/questions/catalog.ts'
import { getQuestionUrlPath } from '#practice/questions/url.ts'
import { Button } from '#ui/components/Button.tsx'
import { PageHeading } from '#ui/components/PageHeading.tsx'
import { useUiStore } from '#ui/state/ui-store.ts'
import { WorkedSolution } from '../assignment/WorkedSolution.tsx'
import { markQuestion, type MarkedQuestion } from './marks.ts'
import { saveMockExam, type MockExam } from './store.ts'

const countEarned = (marked: readonly MarkedQuestion[]) => sum(marked.map(({ marks }) => marks))
const countPossible = (marked: readonly MarkedQuestion[]) => sum(marked.map(({ question }) => question.entry.marks))
const countLost = (marked: readonly MarkedQuestion[]) => countPossible(marked) - countEarned(marked)
const formatMarks = (marked: readonly MarkedQuestion[]) =>
  `${countEarned(marked)} of ${countWithNoun(countPossible(marked), 'mark')}`

export function ExamResult({ exam, questions }: { exam: MockExam; questions: readonly PosedQuestion[] }) {
  const marked = useMemo(
    () => questions.map((question, at) => markQuestion(question, exam.answers[at])),
    [exam, questions],
  )
  const unreadable = marked.flatMap(({ isUnreadable }, at) => (isUnreadable ? String(at + 1) : []))
  const weakTopics = [...groupBy(marked, ({ question }) => findQuestionTopic(question.entry.id))]
    .flatMap(([topic, own]) => (topic && countLost(own) > 0 ? { topic, lost: countLost(own) } : []))
    .toSorted((a, b) => b.lost - a.lost)
  const discard = () => {
    saveMockExam(undefined)
    useUiStore
      .getState()
      .showToast({ text: 'The result of your last exam was closed.', undo: () => saveMockExam(exam) })
  }
  return (
    <div className="site-content">
      <div className="flex flex-wrap items-start justify-between gap-x-6 pb-4">
        <PageHeading
          title={`${formatMarks(marked)} (${Math.round((100 * countEarned(marked)) / countPossible(marked))}%)`}
          tabTitle="Mock exam: result"
          description={`${exam.end === 'time-up' ? 'The time is up, so the exam was marked as it stood. ' : ''}Your answers count towards your review schedule.`}
        />
        <Button variant="outline" onClick={discard}>
          New exam
        </Button>
      </div>
      {unreadable.length > 0 && (
        <p role="alert" className="mb-4 rounded-card bg-lost-soft p-4">
          {`Text in ${plural(unreadable.length, 'question', 'questions')} ${joinWithAnd(unreadable)} cannot be read, and was marked as wrong.`}
        </p>
      )}
      <div className="grid items-start gap-x-10 gap-y-6 laptop:grid-cols-[1fr_20rem]">
        {weakTopics.length > 0 && (
          <section className="rounded-card bg-panel p-4 laptop:order-last">
            <h2 className="text-20 font-bold">Notes to reread</h2>
            <ul>
              {weakTopics.map(({ topic, lost }) => (
                <li key={topic.id} className="flex items-center justify-between gap-4 text-14">
                  <Link href={getNotesPath(topic)} className="site-link">
                    {topic.title}
                  </Link>
                  <span className="shrink-0 text-muted">{`${countWithNoun(lost, 'mark')} lost`}</span>
                </li>
              ))}
            </ul>
          </section>
        )}
        <section className="min-w-0">
          <h2 className="pb-2 text-20 font-bold">Worked solutions</h2>
          {marked.map((one, at) => (
            <SolutionRow key={getQuestionUrlPath(one.question.address)} number={at + 1} marked={one} />
          ))}
        </section>
      </div>
    </div>
  )
}

function SolutionRow({ number, marked }: { number: number; marked: MarkedQuestion }) {
  const { question, answer, score, isAnswered } = marked
  const [isOpen, setOpen] = useState(false)
  const color = !isAnswered ? 'text-muted' : score === 1 ? 'text-committed' : 'text-lost'
  return (
    <details className="exam-solution" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <span className={`float-end ps-4 text-14 leading-6 font-semibold ${color}`}>
          {isAnswered ? formatMarks([marked]) : 'Not answered'}
        </span>
        {`${number}. ${question.entry.title}`}
      </summary>
      {isOpen && <WorkedSolution {...{ question, answer }} />}
    </details>
  )
}
