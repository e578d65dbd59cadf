import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { chapterCovers } from '../../view-model/essay/chapter-covers.ts'
import { hasOnlyKnownText } from '../../runtime/share-link/share-run.ts'
import { readInlinedAsset } from '../../ui/browser/inlined-asset.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { fromLab } from './addresses.ts'
import type { FigureData, ReadChapter } from './chapter.ts'

/**
 * A figure's link holds a whole scenario, as a stranger's may. Whether all that it says stands in the library or in the figures of this
 * chapter, which the link names; false where the chapter cannot be had.
 */
export async function isOfBook({ origin, player }: Workspace, chapter: string): Promise<boolean> {
  if (!scenarioIds.includes(origin.id)) return false
  const figures = await figuresOf(Number(chapter)).catch(() => undefined)
  if (!figures) return false
  const preset = await loadScenario(origin.id)
  return [origin, player.run().plan.scenario].every((scenario) => hasOnlyKnownText(scenario, [preset, figures]))
}

async function figuresOf(chapter: number): Promise<FigureData['figures'] | undefined> {
  const packed = await readInlinedAsset<readonly ReadChapter[]>('book')
  if (packed) return packed.find(({ number }) => number === chapter)?.essay.figures
  const cover = chapterCovers.find(({ number }) => number === chapter)
  const page = cover && (await (await fetch(fromLab().chapter(cover))).text())
  const cast = /id="cast">([^<]*)</.exec(page ?? '')?.[1]
  return cast === undefined ? undefined : (JSON.parse(cast) as FigureData).figures
}
