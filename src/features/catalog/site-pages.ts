import { algorithmCatalog, type AlgorithmCatalogEntry } from '../../content/algorithms.ts'
import { codingChallenges } from '../../content/challenges/registry.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { getScenarioPath } from '../../content/scenario-registry.ts'
import { getQuestionTypePath, questionCatalog } from '../../practice/questions/question-catalog.ts'
import { getChapterPath, getEssayPath } from '../../ui/browser/page-url.ts'
import { strings as headerStrings } from '../../ui/header-strings.ts'
import { chapterCardSummaries } from '../../view-model/essay/chapter-card-summaries.ts'
import { curriculumChapters } from '../lesson/curriculum.ts'
import { strings } from './strings.ts'
import { recordingCatalog } from '../../content/recording-catalog.ts'

/** A page of the site, as the search lists it and the build prerenders it. */
export interface SitePage {
  readonly kind: 'section' | 'tool' | 'chapter' | 'essay' | 'algorithm' | 'scenario' | 'challenge' | 'question'
  readonly path: string
  readonly title: string
  readonly description: string
  /** The id of the scenario whose thumbnail illustrates the page. */
  readonly picture?: string | undefined
}

export const getAlgorithmPath = ({ slug }: Pick<AlgorithmCatalogEntry, 'slug'>): string => `/algorithms/${slug}/`

/** The course's chapters in teaching order, each with its title, essay details and scenarios. */
export const courseChapters = chapterCardSummaries.map((cover) => ({
  ...cover,
  cards: curriculumChapters.find(({ title }) => parseInt(title, 10) === cover.number)?.cards ?? [],
}))
export type CourseChapter = (typeof courseChapters)[number]

const fixedPages = {
  course: ['section', headerStrings.course, strings.courseDescription],
  algorithms: ['section', headerStrings.algorithms, strings.algorithmsDescription],
  challenges: ['section', headerStrings.challenges, strings.challengesDescription],
  practice: ['section', headerStrings.practice, strings.practiceDescription],
  'practice/worksheet': ['tool', headerStrings.worksheet, strings.worksheetDescription],
  'practice/sheets': ['tool', strings.sheets, strings.sheetsDescription],
  'practice/assignment': ['tool', strings.assignment, strings.assignmentDescription],
  teach: ['section', headerStrings.teach, strings.teachDescription],
  'teach/grading': ['tool', strings.grading, strings.gradingDescription],
  search: ['section', headerStrings.search, strings.searchDescription],
  simulator: ['tool', strings.simulator, strings.simulatorDescription],
  check: ['tool', strings.checker, strings.checkerDescription],
  recordings: ['tool', strings.recordings, strings.recordingsDescription],
  validation: ['tool', strings.validation, strings.validationDescription],
  accessibility: ['tool', strings.accessibility, strings.accessibilityDescription],
  editor: ['tool', headerStrings.build, strings.editorDescription],
} as const

/** Returns the section or tool at `/<name>/`. */
export function getTopLevelPage(name: keyof typeof fixedPages): SitePage {
  const [kind, title, description] = fixedPages[name]
  return { kind, path: `/${name}/`, title: title(), description: description() }
}

const createPage = (kind: SitePage['kind'], path: string, title: string, text: string, picture?: string): SitePage => ({
  kind,
  path,
  title: title,
  description: text.replaceAll('`', ''),
  picture,
})

/** Returns every page except the home page. */
export const getSitePages = (): readonly SitePage[] => [
  ...(Object.keys(fixedPages) as (keyof typeof fixedPages)[]).map(getTopLevelPage),
  ...algorithmCatalog.map((item) =>
    createPage('algorithm', getAlgorithmPath(item), item.name, item.summary, item.scenarios[0]),
  ),
  ...courseChapters.flatMap((item) => [
    createPage('chapter', getChapterPath(item), item.title, item.question, item.cards[0]?.id),
    createPage('essay', getEssayPath(item), `${item.title}: chapter text`, item.question, item.cards[0]?.id),
  ]),
  ...[...scenarioCards.values()].map(({ id, title, question }) =>
    createPage('scenario', getScenarioPath(id), title, question, id),
  ),
  ...recordingCatalog.map(({ id, title, question }) => createPage('scenario', getScenarioPath(id), title, question)),
  ...codingChallenges.map(({ path, number, title, intro }) =>
    createPage('challenge', path, `Challenge ${number}: ${title}`, intro),
  ),
  ...questionCatalog.map(({ id, title, summary, scenario }) =>
    createPage('question', getQuestionTypePath(id), `Practice: ${title}`, summary, scenario),
  ),
]
