import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { codingChallenges, getChallengeName } from '#challenges/levels/registry.ts'
import { findChapter, findFirstScenarioId, findTopic } from '#protocols/catalog/syllabus/items.ts'
import { getProtocolFolder, loadProtocolFor } from '#protocols/catalog/protocol-registry.ts'
import { loadAlgorithmSandbox } from '#protocols/catalog/sandbox-registry.ts'
import { getScenarioName, loadScenario } from '#protocols/catalog/scenario-registry.ts'
import { scenarioCards } from '#protocols/catalog/scenario-cards.ts'
import { hasTwoFigures } from '#engine/simulator/scenario/main-diagram.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { getSitePages } from '#course/ui/catalog/site-pages.ts'
import { type SitePage } from '#visualizer/base/ui/components/top-level-pages.ts'
import {
  ThumbnailsContext,
  ScenarioThumbnail,
  type ThumbnailsById,
} from '#course/ui/catalog/thumbnails/ScenarioThumbnail.tsx'
import { isSimulatorPath } from '#visualizer/base/ui/browser/page-url.ts'
import { PageHeading } from '#visualizer/base/ui/components/PageHeading.tsx'
import { SiteLayout, SiteRouter } from '#visualizer/base/ui/components/SiteLayout.tsx'
import { getFigureKind } from '#visualizer/drawing/ui/stage/figure-registry.ts'
import { algorithmsPage, getScenarioParentLink } from '../run/parts/parent-pages.ts'
import { SimulatorPlaceholder } from './SimulatorPlaceholder.tsx'
import { findPageFile, pageFiles } from '../site/routes.ts'
import { getQuestionTypePath, questionCatalog } from '#practice/questions/catalog.ts'
import { findQuestionFile } from '#practice/questions/question-registry.ts'

interface PrerenderedPage extends SitePage {
  /** The heading shown on the page. Unlike `title`, it omits a challenge's number. */
  readonly shownTitle: string
}

/** Returns every page to render at build time, with its heading and preview image. */
export const getPrerenderedPages = (): readonly PrerenderedPage[] => getSitePages().map(addDetails)

function addDetails(page: SitePage): PrerenderedPage {
  const challenge = codingChallenges.find(({ path }) => path === page.path)
  return {
    ...page,
    shownTitle: challenge?.title ?? page.title,
    picture: page.picture ?? findFirstScenarioId(challenge && findTopic('code', getChallengeName(challenge))),
  }
}

/** Renders the HTML that a page shows until the app is ready. Called at build time by `scripts/build/steps/pages.mjs`. */
export async function prerenderSitePage(page: PrerenderedPage, thumbnails: ThumbnailsById): Promise<string> {
  const content = isSimulatorPath(page.path) ? (
    await buildSimulatorPage(page)
  ) : (
    <SiteLayout>{await buildContent(page)}</SiteLayout>
  )
  return renderToStaticMarkup(
    <ThumbnailsContext value={thumbnails}>
      <SiteRouter ssrPath={page.path}>{content}</SiteRouter>
    </ThumbnailsContext>,
  )
}

/** A catalog is prerendered in full, because its links work without the app. Of any other page, only the heading is. */
async function buildContent({ path, title, description }: SitePage): Promise<ReactNode> {
  const isCatalog = /^\/(?:course|algorithms|challenges)\//.test(path)
  const catalog = isCatalog && (await pageFiles[findPageFile(path) ?? '']?.())
  if (catalog) return <catalog.Page path={path} />

  return (
    <div className="site-content">
      <PageHeading title={title} description={description} />
    </div>
  )
}

/** The simulator's layout, with the scenario's thumbnail in place of the stage. A sandbox has no picture of its run. */
async function buildSimulatorPage(page: PrerenderedPage): Promise<ReactNode> {
  const { kind, shownTitle, description, picture = '' } = page
  const scenario = await loadPageScenario(page)
  const sandbox = scenario?.sandbox === undefined ? undefined : await loadAlgorithmSandbox(scenario.sandbox)
  const card = kind === 'scenario' ? scenarioCards.get(picture) : undefined

  return (
    <SimulatorPlaceholder
      kind={getPlaceholderKind(page, card !== undefined)}
      title={shownTitle}
      parent={getParentPage(page)}
      caption={description}
      hasDiagram={scenario !== undefined && hasTwoFigures(scenario)}
      hasSettings={sandbox?.settings !== undefined}
    >
      {card && <ScenarioThumbnail id={card.id} className="w-full max-w-[min(40rem,80dvh)] border-0!" />}
    </SimulatorPlaceholder>
  )
}

function getPlaceholderKind({ kind, path }: PrerenderedPage, hasCard: boolean) {
  if (kind === 'algorithm') return 'sandbox'
  return hasCard || path === '/simulator/' ? 'scenario' : 'other'
}

function getParentPage({ kind, path, picture = '' }: PrerenderedPage) {
  if (kind === 'algorithm') return algorithmsPage

  const id = picture || (path.split('/')[2] ?? '')
  return getScenarioParentLink(findChapter('watch', id), kind === 'challenge')
}

/** Loads the run of a scenario's or algorithm's page. Challenges and recordings load their runs together with the app. */
async function loadPageScenario({ kind, path, picture }: SitePage): Promise<Scenario | undefined> {
  const id = kind === 'algorithm' ? path.split('/')[2] : kind === 'scenario' && picture
  return id ? loadScenario(id) : undefined
}

/**
 * Returns the source files that a page's document requests for this page alone: its run, or else its content. Returns
 * `undefined` for a page that opens the default run.
 */
export async function getPageSources(page: SitePage): Promise<string[] | undefined> {
  const { kind, path } = page
  if (!isSimulatorPath(path)) return getContentSources(path)
  if (path === '/simulator/') return undefined

  const scenario = await loadPageScenario(page)
  if (scenario) return getRunSources(scenario)
  if (kind === 'challenge') return ['src/engine/interpreter/loader.ts', 'src/app/ui/run/pages/challenge.tsx']
  if (kind === 'scenario')
    return [
      `src/protocols/catalog/recordings/${path.split('/')[2]}.json`,
      'src/engine/recording/recording-file.ts',
      'src/app/ui/run/pages/recording.tsx',
    ]
  return ['src/app/ui/run/pages/sandbox.tsx']
}

function getContentSources(path: string): string[] {
  const question = questionCatalog.find(({ id }) => getQuestionTypePath(id) === path)
  const page = `src/app/ui/site/${findPageFile(path)}`
  return question ? [page, `src/practice/questions/${findQuestionFile(question.id)}`] : [page]
}

async function getRunSources(scenario: Scenario): Promise<string[]> {
  const figure = getFigureKind({ scenario, protocol: await loadProtocolFor(scenario) })
  const folder = `src/protocols/${getProtocolFolder(scenario.protocol)}`
  return [
    `${folder}/protocol.ts`,
    ...(figure ? [`src/visualizer/scene/figures/${figure}/figure.ts`] : []),
    ...(scenario.sandbox === undefined
      ? [`${folder}/teaching/scenarios/${getScenarioName(scenario.id)}.ts`]
      : ['src/visualizer/sandbox/ui/controls/route.ts', `${folder}/teaching/sandboxes/${scenario.sandbox}.ts`]),
  ]
}
