import type { Player } from '../../../runtime/player/player.ts'
import { isOutcomeHidden } from '../../../runtime/player/spoilers.ts'
import { downloadImage, type ImageFormat } from '../../../ui/browser/download.ts'
import { OffscreenStage } from './OffscreenStage.ts'
import { fileName, type Look, sizes } from './frames.ts'
import { getDiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getPlaybackFrontier } from '../../../ui/timeline/playback-frontier.ts'
import { renderDiagramSvg } from '../../../ui/timeline/spacetime/export-svg.ts'
import { getLegibleDiagramZoom, DEFAULT_DIAGRAM_SIZES } from '../../../ui/timeline/spacetime/diagram-sizes.ts'

/** The shown run at the playhead, as a file. */
export async function saveStage(player: Player, kind: ImageFormat, look: Look): Promise<void> {
  const run = player.run()
  const { at, moment } = player.getState()
  const stage = await OffscreenStage.open({ run, isVeiled: isOutcomeHidden(player) }, look)
  try {
    const svg = await stage.svgAt(at, moment, true)
    const { plan } = run
    await downloadImage(fileName(plan.scenario.id, [at], plan, kind), svg, kind)
  } finally {
    stage.close()
  }
}

/** A wider picture is more than canvases hold, twice as fine. */
const WIDEST_PX = 8000

/** The shown run in space and time, from its beginning as far as it was shown, as a file. */
export async function saveSpaceTime(player: Player, kind: ImageFormat, { size, theme }: Look): Promise<void> {
  const { timeline, plan } = player.run()
  const frontier = getPlaybackFrontier(player)
  const chronicle = getDiagramModel(timeline, frontier)
  // It learns as much at once as a frame has room for.
  while (!chronicle.advance(frontier));

  const { lanes } = chronicle
  const {
    labelWidth: names,
    spacingRange: [, pitch],
  } = DEFAULT_DIAGRAM_SIZES
  const seen = sizes[size].width - names
  const width = Math.min(
    WIDEST_PX,
    Math.max(seen, (seen * getLegibleDiagramZoom(plan, seen) * frontier.at) / plan.endsAt),
  )
  const scale = width / Math.max(1, frontier.at)
  const sheet = {
    scale,
    left: 0,
    right: width,
    repeatLabelX: 0,
    lanes,
    laneSpacing: pitch,
    firstLaneY: Math.round(pitch * 0.64),
  }
  const svg = await renderDiagramSvg(player, {
    model: chronicle,
    coords: sheet,
    cone: undefined,
    sizes: DEFAULT_DIAGRAM_SIZES,
    theme,
  })
  await downloadImage(fileName(`${plan.scenario.id}-space-time`, [frontier.at], plan, kind), svg, kind)
}
