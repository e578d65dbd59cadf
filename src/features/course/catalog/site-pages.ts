import { algorithmsInCourseOrder } from '#content/algorithm-groups.ts'
import { getAlgorithmPath } from '#content/algorithms.ts'
import { codingChallenges } from '#content/challenges/registry.ts'
import { scenarioCards } from '#content/scenario-cards.ts'
import { getScenarioPath } from '#content/scenario-registry.ts'
import { getQuestionTypePath, questionCatalog } from '#practice/questions/catalog.ts'
import {
  chapters,
  getChapterPath,
  getEssayPath,
  getHandoutPath,
  getNotesPath,
  getTopicPracticePath,
  topics,
} from '#content/course/course.ts'
import { findFirstScenarioId, listTopicItems } from '#content/course/items.ts'
import { getEssaySummary } from '#view-model/essay/book/summaries.ts'
import { recordingCatalog } from '#content/recording-catalog.ts'

/** A page of the site, as the search lists it and the build prerenders it. */
export interface SitePage {
  readonly kind:
    | 'section'
    | 'tool'
    | 'chapter'
    | 'essay'
    | 'notes'
    | 'algorithm'
    | 'scenario'
    | 'challenge'
    | 'question'
  readonly path: string
  readonly title: string
  readonly description: string
  /** The id of the scenario, or of the topic without one, whose thumbnail illustrates the page. */
  readonly picture?: string | undefined
}

const fixedPages = {
  course: [
    'section',
    'Course',
    'Sixteen chapters on distributed systems, with simulations in which you can inject faults.',
  ],
  algorithms: [
    'section',
    'Algorithms',
    'Choose an algorithm and watch it run. Then drop a message, crash a server or partition the network.',
  ],
  challenges: [
    'section',
    'Challenges',
    'Write distributed algorithms in JavaScript. The tests crash your servers and drop their messages.',
  ],
  practice: [
    'section',
    'Practice',
    'Answer exam questions on any topic, take a mock exam, or solve an exercise from your course.',
  ],
  'practice/worksheet': [
    'tool',
    'Worksheet',
    'Type or draw an exercise from your course, and get every answer with its reason.',
  ],
  'practice/exam': [
    'tool',
    'Mock exam',
    'Answer questions without feedback. Then get your marks, worked solutions and the notes to reread.',
  ],
  'practice/sheets': [
    'tool',
    'Assignments and exam sheets',
    'Give each student their own questions, online or on paper, or export a question bank to Moodle.',
  ],
  'practice/assignment': ['tool', 'Practice assignment', 'Answer your own questions and hand them in.'],
  teach: ['section', 'Teach', 'Use Faultline in your own course.'],
  'teach/present': [
    'tool',
    'Present',
    'Build a lecture from slides, scenarios and sandboxes, or use a ready-made one.',
  ],
  'teach/assign': ['tool', 'Assign', 'Set questions, exercises and programming challenges, online or on paper.'],
  'teach/grading': [
    'tool',
    'Grade submissions',
    'Grade a class’s files from Moodle or Canvas, and get a table to import.',
  ],
  search: ['section', 'Search', 'Find a topic’s notes, sandbox, scenarios, worksheet and questions.'],
  simulator: ['tool', 'Simulator', 'Inject faults into a simulated cluster and see which guarantees still hold.'],
  check: ['tool', 'Linearizability checker', 'Paste a history of operations and find out whether it is linearizable.'],
  recordings: [
    'tool',
    'Recordings of real programs',
    'Watch a real etcd cluster, or record your own Maelstrom program and inspect its run here.',
  ],
  validation: ['tool', 'Validation against papers', 'Compare the simulator’s results with published results.'],
  accessibility: [
    'tool',
    'Accessibility statement',
    'The standard that Faultline aims at, what was tested and what was not.',
  ],
  editor: [
    'tool',
    'Build your own cluster',
    'Choose a protocol, the servers, the network and the requests in a sandbox’s Setup tab.',
  ],
} as const

/** Returns the section or tool at `/<name>/`. */
export function getTopLevelPage(name: keyof typeof fixedPages): SitePage {
  const [kind, title, description] = fixedPages[name]
  return { kind, path: `/${name}/`, title, description }
}

const createPage = (kind: SitePage['kind'], path: string, title: string, text: string, picture?: string): SitePage => ({
  kind,
  path,
  title,
  description: text.replaceAll('`', ''),
  picture,
})

/** Returns every page except the home page. */
export const getSitePages = (): readonly SitePage[] => [
  ...(Object.keys(fixedPages) as (keyof typeof fixedPages)[]).map(getTopLevelPage),
  ...algorithmsInCourseOrder.map((item) =>
    createPage('algorithm', getAlgorithmPath(item), item.name, item.summary, item.scenarios[0]),
  ),
  ...chapters.flatMap((item) => {
    const { question } = getEssaySummary(item)
    const picture = findFirstScenarioId(item.topics[0])
    return [
      createPage('chapter', getChapterPath(item), item.title, question, picture),
      createPage('essay', getEssayPath(item), `${item.title}: overview`, question, picture),
      createPage(
        'notes',
        getHandoutPath(item),
        `${item.title}: all notes`,
        'The revision notes of the whole chapter, for printing.',
        picture,
      ),
      ...item.topics.map((topic) =>
        createPage(
          'notes',
          getNotesPath(topic),
          `${topic.title}: notes`,
          topic.summary,
          listTopicItems(topic, 'watch')[0] ?? topic.id,
        ),
      ),
    ]
  }),
  ...[...scenarioCards.values()].map(({ id, title, question }) =>
    createPage('scenario', getScenarioPath(id), title, question, id),
  ),
  ...recordingCatalog.map(({ id, title, question }) => createPage('scenario', getScenarioPath(id), title, question)),
  ...codingChallenges.map(({ path, number, title, intro }) =>
    createPage('challenge', path, `Challenge ${number}: ${title}`, intro),
  ),
  ...topics.map((topic) =>
    createPage(
      'question',
      getTopicPracticePath(topic),
      `${topic.title}: questions`,
      topic.summary,
      findFirstScenarioId(topic),
    ),
  ),
  ...questionCatalog.map(({ id, title, summary, scenario }) =>
    createPage('question', getQuestionTypePath(id), `Practice: ${title}`, summary, scenario),
  ),
]
