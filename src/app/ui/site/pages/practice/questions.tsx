import { getTopicPracticePath, topics } from '#content/course/course.ts'
import { ContinueLink } from '#features/course/path/ContinueLink.tsx'
import { QuestionPage } from '#features/practice/questions/QuestionPage.tsx'
import { TopicPracticePage } from '#features/practice/questions/TopicPracticePage.tsx'
import { getQuestionTypePath, questionCatalog } from '#practice/questions/catalog.ts'
import { NotFoundPage } from '../../NotFoundPage.tsx'

/** The questions of one type, or of one topic. */
export function Page({ path }: { path: string }) {
  const entry = questionCatalog.find(({ id }) => getQuestionTypePath(id) === path)
  if (entry) return <QuestionPage entry={entry} />

  const topic = topics.find((item) => getTopicPracticePath(item) === path)
  return topic ? <TopicPracticePage topic={topic} ContinueLink={ContinueLink} /> : <NotFoundPage />
}
