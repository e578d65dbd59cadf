import { Link } from 'wouter'
import { getQuestionTypeMastery } from '../../../practice/progress/mastery.ts'
import { getQuestionTypePath, questionCatalog } from '../../../practice/questions/catalog.ts'
import { Icon } from '../../../ui/components/Icon.tsx'
import { usePracticeProgress } from './useQuestionTypes.ts'

/** Links to the question types of a topic, each with the student's progress. */
export function QuestionTypeList({ topic, currentId }: { topic: string; currentId?: string }) {
  const { log, types } = usePracticeProgress()
  return (
    <section>
      <h2 className="pb-1 text-14 font-semibold text-muted">{topic}</h2>
      <ul>
        {questionCatalog
          .filter((entry) => entry.topic === topic)
          .map((entry) => {
            const loaded = types.find((candidate) => candidate.entry === entry)
            const mastery = loaded ? getQuestionTypeMastery(log, loaded) : 0
            const title = entry.title
            return (
              <li key={entry.id} className="question-type">
                <Link href={getQuestionTypePath(entry.id)} aria-current={entry.id === currentId ? 'page' : undefined}>
                  <b>{title}</b>
                </Link>
                {mastery === 1 ? (
                  <span className="flex items-center gap-1 text-13 font-semibold text-committed">
                    <Icon name="check" size={16} /> Mastered
                  </span>
                ) : (
                  <progress aria-label={`Progress in ${title}`} value={mastery} />
                )}
                {currentId === undefined && <p className="col-span-2 text-14 text-muted">{entry.summary}</p>}
              </li>
            )
          })}
      </ul>
    </section>
  )
}
