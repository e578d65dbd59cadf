import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { chapterCovers } from '../../view-model/essay/chapter-covers.ts'
import { hasOnlyKnownText } from '../../runtime/share-link/share-run.ts'
import { readInlinedAsset } from '../../ui/browser/inlined-asset.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { getUrlsFromLab } from './urls.ts'
import type { FigureData, ParsedChapter } from './chapter.ts'

/** Returns true if all text in the linked scenario comes from the library or from the figures of `chapter`. */
export async function isBookLink({ origin, player }: Workspace, chapter: string): Promise<boolean> {
  if (!scenarioIds.includes(origin.id)) return false
  const figures = await loadChapterFigures(Number(chapter)).catch(() => undefined)
  if (!figures) return false
  const preset = await loadScenario(origin.id)
  return [origin, player.run().plan.scenario].every((scenario) => hasOnlyKnownText(scenario, [preset, figures]))
}

async function loadChapterFigures(chapter: number): Promise<FigureData['figures'] | undefined> {
  const inlined = await readInlinedAsset<readonly ParsedChapter[]>('book')
  if (inlined) return inlined.find(({ number }) => number === chapter)?.essay.figures
  const cover = chapterCovers.find(({ number }) => number === chapter)
  const page = cover && (await (await fetch(getUrlsFromLab().chapter(cover))).text())
  const json = /id="cast">([^<]*)</.exec(page ?? '')?.[1]
  return json === undefined ? undefined : (JSON.parse(json) as FigureData).figures
}
