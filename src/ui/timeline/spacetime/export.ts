import type { Player } from '#runtime/player/player.ts'
import { getColumnX } from '#view-model/scene/spacetime/coordinates.ts'
import type { SpaceTimeDiagramModel } from '#view-model/scene/spacetime/diagram-model.ts'
import { getNodeName } from '#view-model/scene/text/format.ts'
import { downloadText, toSafeFileName } from '#ui/browser/download.ts'
import { textWidth } from '#ui/stage/draw/svg/text-width.ts'
import { getDrawnMoment } from '../furthest-moment.ts'
import type { DiagramView } from './DiagramLayers.tsx'
import { getThemePalette } from './paint/palette.ts'
import { SvgBackend } from './paint/svg-backend.ts'
import { TikzBackend } from './paint/tikz-backend.ts'
import { paintWithNames } from './svg-diagram.ts'

/** A diagram with at most this many columns is exported whole. Of any other, the export has the visible part. */
const MAX_WHOLE_COLUMNS = 14

export function downloadDiagram(
  player: Player,
  model: SpaceTimeDiagramModel,
  view: DiagramView,
  format: 'svg' | 'tikz',
) {
  const { fontSize } = view
  const { repeatLabelX, labelRight = view.coords.right, columns, height } = view.coords
  const count = columns?.columns.length ?? Infinity
  const [left, right] = count <= MAX_WHOLE_COLUMNS ? [0, getColumnX(view.coords, count)] : [repeatLabelX, labelRight]
  const coords = { ...view.coords, left, right, repeatLabelX: left, labelRight: right }
  const palette = getThemePalette('light')
  const pen = format === 'svg' ? new SvgBackend() : new TikzBackend()
  const now = getDrawnMoment(player, coords.isFigure).at
  const input = { model, coords, palette, fontSize, now, dirtyX: left, isDense: false, isStill: true }
  const namesWidth =
    Math.max(...coords.lanes.map((node) => textWidth(getNodeName(model.plan, node), fontSize))) + fontSize
  paintWithNames(pen, { ...input, cone: undefined, writeRisks: new Map() }, namesWidth)

  const name = toSafeFileName(model.plan.scenario.title, format === 'svg' ? 'svg' : 'tex')
  const text = pen.toText({ left: left - namesWidth, right, top: 0, bottom: height })
  downloadText(name, text, format === 'svg' ? 'image/svg+xml' : 'text/x-tex')
}
