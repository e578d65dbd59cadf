import { Route, Switch } from 'wouter'
import { chapters, getChapterPath, getTopicPracticePath, topics } from '#content/course/course.ts'
import type { Topic } from '#content/course/definition.ts'
import { AlgorithmsPage } from '#features/algorithms/catalog/AlgorithmsPage.tsx'
import { ChallengesPage } from '#features/challenges/catalog/ChallengesPage.tsx'
import { ChapterPage } from '#features/course/catalog/ChapterPage.tsx'
import { getTopLevelPage } from '#features/course/catalog/site-pages.ts'
import { getQuestionTypePath, questionCatalog, type QuestionCatalogEntry } from '#practice/questions/catalog.ts'
import { lazyComponent } from '#ui/components/lazy-component.tsx'

const TeachPage = lazyComponent(() => import('#features/teach/lecture/TeachPage.tsx'), 'TeachPage')
const AssignPage = lazyComponent(() => import('#features/teach/lecture/AssignPage.tsx'), 'AssignPage')
const PresentPage = lazyComponent(() => import('./LecturerPageRoute.tsx'), 'LecturerPageRoute')
const GradingPage = lazyComponent(() => import('./GradingPageRoute.tsx'), 'GradingPageRoute')
const HistoryCheckerPage = lazyComponent<'HistoryCheckerPage', { title: string; description: string }>(
  () => import('#features/algorithms/history-checker/HistoryCheckerPage.tsx'),
  'HistoryCheckerPage',
)
const RecordingsPage = lazyComponent<'RecordingsPage', { title: string; description: string }>(
  () => import('#features/algorithms/recordings/RecordingsPage.tsx'),
  'RecordingsPage',
)
const ValidationPage = lazyComponent(
  () => import('#features/algorithms/validation/ValidationPage.tsx'),
  'ValidationPage',
)
const PracticePage = lazyComponent<'PracticePage', { title: string; description: string }>(
  () => import('#features/practice/questions/PracticePage.tsx'),
  'PracticePage',
)
const QuestionPage = lazyComponent<'QuestionPage', { entry: QuestionCatalogEntry }>(
  () => import('#features/practice/questions/QuestionPage.tsx'),
  'QuestionPage',
)
const TopicPracticePage = lazyComponent<'TopicPracticePage', { topic: Topic }>(
  () => import('#features/practice/questions/TopicPracticePage.tsx'),
  'TopicPracticePage',
)
const ExamPage = lazyComponent<'ExamPage', { title: string; description: string }>(
  () => import('#features/practice/questions/exam/ExamPage.tsx'),
  'ExamPage',
)
const QuestionSheetsPage = lazyComponent<'QuestionSheetsPage', { title: string; description: string }>(
  () => import('#features/practice/questions/QuestionSheetsPage.tsx'),
  'QuestionSheetsPage',
)
const AssignmentPage = lazyComponent<'AssignmentPage', { title: string; description: string }>(
  () => import('#features/practice/questions/assignment/AssignmentPage.tsx'),
  'AssignmentPage',
)
const AccessibilityPage = lazyComponent(() => import('./AccessibilityPage.tsx'), 'AccessibilityPage')
const WorksheetPage = lazyComponent(() => import('#features/practice/worksheet/WorksheetPage.tsx'), 'WorksheetPage')
const SearchPage = lazyComponent<'SearchPage', { isNotFound?: boolean }>(
  () => import('#features/course/search/SearchPage.tsx'),
  'SearchPage',
)

/** The routes of all pages except the simulator and the essays. */
export const SiteRoutes = () => (
  <Switch>
    <Route path="/course/">
      <ChapterPage />
    </Route>
    {chapters.map((chapter) => (
      <Route key={chapter.id} path={getChapterPath(chapter)}>
        <ChapterPage chapter={chapter} />
      </Route>
    ))}
    <Route path="/algorithms/" component={AlgorithmsPage} />
    <Route path="/challenges/" component={ChallengesPage} />
    <Route path="/check/">
      <HistoryCheckerPage {...getTopLevelPage('check')} />
    </Route>
    <Route path="/recordings/">
      <RecordingsPage {...getTopLevelPage('recordings')} />
    </Route>
    <Route path="/practice/">
      <PracticePage {...getTopLevelPage('practice')} />
    </Route>
    {questionCatalog.map((entry) => (
      <Route key={entry.id} path={getQuestionTypePath(entry.id)}>
        <QuestionPage entry={entry} />
      </Route>
    ))}
    {topics.map((topic) => (
      <Route key={topic.id} path={getTopicPracticePath(topic)}>
        <TopicPracticePage topic={topic} />
      </Route>
    ))}
    <Route path="/practice/exam/">
      <ExamPage {...getTopLevelPage('practice/exam')} />
    </Route>
    <Route path="/practice/sheets/">
      <QuestionSheetsPage {...getTopLevelPage('practice/sheets')} />
    </Route>
    <Route path="/practice/assignment/">
      <AssignmentPage {...getTopLevelPage('practice/assignment')} />
    </Route>
    <Route path="/practice/worksheet/">
      <WorksheetPage />
    </Route>
    <Route path="/teach/">
      <TeachPage />
    </Route>
    <Route path="/teach/present/">
      <PresentPage />
    </Route>
    <Route path="/teach/assign/">
      <AssignPage />
    </Route>
    <Route path="/teach/grading/">
      <GradingPage />
    </Route>
    <Route path="/validation/">
      <ValidationPage />
    </Route>
    <Route path="/accessibility/">
      <AccessibilityPage />
    </Route>
    <Route path="/search/">
      <SearchPage />
    </Route>
    <Route>
      <SearchPage isNotFound />
    </Route>
  </Switch>
)
