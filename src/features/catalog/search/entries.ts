import { algorithmCatalog } from '../../../content/algorithms.ts'
import { scenarioCards, type ScenarioCard } from '../../../content/scenario-cards.ts'
import { getScenarioPath } from '../../../content/scenario-registry.ts'
import type { WorksheetKindId } from '../../../practice/cases/kind-ids.ts'
import { getChapterPath, getEssayPath } from '../../../ui/browser/page-url.ts'
import { strings as headerStrings } from '../../../ui/header-strings.ts'
import { getChapterHeadings } from '../../../view-model/essay/chapter-headings.ts'
import { getFaultDisplayNames } from '../../../view-model/narration/fault-names.ts'
import { getGlossarySynonyms } from '../../lesson/glossary/find-terms.ts'
import { courseChapters, getAlgorithmPath, getSitePages, type SitePage } from '../site-pages.ts'
import { universityCourseTopics } from '../university-course-topics.ts'
import { pageSearchAliases } from './aliases.ts'
import { strings } from './strings.ts'

/** Something that the search can find: a page, a section of an essay or a tool in the simulator. */
export interface SiteSearchEntry extends SitePage {
  /** A scenario's id. For other pages, the path. */
  readonly id: string
  readonly subtitle?: string
  /** Other names, which rank like the title. */
  readonly aliases: readonly string[]
  /** The concepts and faults that appear on the page. */
  readonly terms?: readonly string[]
  /** Further searchable text, by index field. */
  readonly text?: Readonly<Record<string, string>>
}

/** Returns extra search phrases for `topic`, including related subjects without a scenario: "gRPC" for `rpc`. */
export const getTopicSearchKeywords = (topic: string): readonly string[] =>
  Object.entries(universityCourseTopics).flatMap(([id, { title, keywords, closestTopic }]) => [
    ...(closestTopic === topic ? [title] : []),
    ...(keywords !== undefined && (closestTopic ?? id) === topic
      ? keywords.split(', ').flatMap(getGlossarySynonyms)
      : []),
  ])

function describeScenario(card: ScenarioCard): Partial<SiteSearchEntry> {
  const { id, subtitle = '', terms = [], topics = [], actionKinds } = card
  const [mainTopic = '', ...otherTopics] = topics
  return {
    id,
    subtitle: subtitle,
    terms: [...terms, ...getFaultDisplayNames(actionKinds)],
    text: {
      synonyms: [id, ...terms.flatMap(getGlossarySynonyms), ...actionKinds].join(' '),
      context: `${card.chapter} ${card.protocol}`,
      topics: topics
        .flatMap((topic) => universityCourseTopics[topic] ?? [])
        .flatMap(({ title, courses }) => [title, ...courses])
        .join(' '),
      details: [card.textbook ?? '', card.principle ?? '', ...card.variants.map(({ title }) => title)]
        .concat(card.sources)
        .join(' '),
      nearest: getTopicSearchKeywords(mainTopic).join(' '),
      near: otherTopics.flatMap(getTopicSearchKeywords).join(' '),
    },
  }
}

function getPageEntries(): readonly SiteSearchEntry[] {
  const extras = new Map<string, Partial<SiteSearchEntry>>([
    ...[...scenarioCards.values()].map((card) => [getScenarioPath(card.id), describeScenario(card)] as const),
    ...algorithmCatalog.map((item) => [getAlgorithmPath(item), { terms: item.keywords.split(', ') }] as const),
    ...courseChapters.map(
      (item) => [getChapterPath(item), { title: strings.chapter({ ...item, title: item.title }) }] as const,
    ),
  ])
  return getSitePages()
    .filter(({ path }) => path !== '/search/')
    .map((page) => {
      const extra = extras.get(page.path)
      const id = extra?.id ?? page.path
      // A challenge's path names its subject.
      const text = page.kind === 'challenge' ? { synonyms: page.path } : {}
      return Object.assign({ id, text, aliases: pageSearchAliases[id]?.split(', ') ?? [] }, page, extra)
    })
}

const getEssaySectionEntries = (): readonly SiteSearchEntry[] =>
  courseChapters.flatMap((chapter) =>
    getChapterHeadings(chapter).map((title) => {
      // A text fragment makes the browser scroll to the heading. Its syntax reserves the hyphen.
      const path = `${getEssayPath(chapter)}#:~:text=${encodeURIComponent(title).replaceAll('-', '%2D')}`
      const description = strings.chapter({ ...chapter, title: chapter.title })
      return { kind: 'essay', id: path, path, title, description, aliases: [] }
    }),
  )

const simulatorTools = [
  [headerStrings.manyRuns, strings.manyRunsHelp, 'parameter sweep, batch, Monte Carlo'],
  [strings.findFailure, strings.findFailureHelp, 'counterexample, fuzzing, fault search'],
  [headerStrings.liveVoting, strings.liveVotingHelp, 'poll, classroom, clicker, quiz'],
  [strings.serverLogs, strings.serverLogsHelp, 'log view'],
  [strings.spaceTime, strings.spaceTimeHelp, 'sequence diagram, timeline'],
  [headerStrings.present, strings.presentHelp, 'presentation, projector'],
  [headerStrings.share, strings.shareHelp, 'export, embed, QR code'],
  [headerStrings.saved, strings.savedHelp, 'autosave'],
  [headerStrings.help, strings.helpHelp, 'keyboard shortcuts'],
] as const

const worksheetKinds: Readonly<Record<WorksheetKindId, readonly [title: () => string, help: () => string]>> = {
  'space-time': [strings.spaceTime, strings.spaceTimeCase],
  history: [strings.history, strings.historyCase],
  schedule: [strings.schedule, strings.scheduleCase],
  raft: [strings.raft, strings.raftCase],
  paxos: [strings.paxos, strings.paxosCase],
  chord: [strings.chord, strings.chordCase],
  quorum: [strings.quorum, strings.quorumCase],
  'clock-sync': [strings.clockSync, strings.clockSyncCase],
}

const getWorksheetEntries = (): readonly SiteSearchEntry[] =>
  Object.entries(worksheetKinds).map(([id, [title, help]]) => {
    const path = `/practice/worksheet/#${id}`
    return {
      kind: 'tool',
      id: path,
      path,
      title: `Worksheet: ${title()}`,
      description: help(),
      aliases: pageSearchAliases[path]?.split(', ') ?? [],
    }
  })

export const getSiteSearchEntries = (): readonly SiteSearchEntry[] => [
  ...getPageEntries(),
  ...getEssaySectionEntries(),
  ...getWorksheetEntries(),
  ...simulatorTools.map(([title, help, aliases], index): SiteSearchEntry => ({
    kind: 'tool',
    id: `tool ${index}`,
    path: '/simulator/',
    title: title(),
    description: help(),
    aliases: aliases.split(', '),
  })),
]
