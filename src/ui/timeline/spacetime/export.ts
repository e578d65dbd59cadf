import type { Player } from '../../../runtime/player/player.ts'
import { getColumnX, getLaneY } from '../../../view-model/scene/spacetime/coordinates.ts'
import type { SpaceTimeDiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getNodeName } from '../../../view-model/scene/text/format.ts'
import { downloadText, toSafeFileName } from '../../browser/download.ts'
import { textWidth } from '../../stage/draw/svg/text-width.ts'
import { getDrawnMoment } from '../furthest-moment.ts'
import type { DiagramView } from './DiagramLayers.tsx'
import { rectToPolygon } from './paint/drawing-backend.ts'
import { paintSpaceTimeDiagram } from './paint/painter.ts'
import { getThemePalette } from './paint/palette.ts'
import { SvgBackend, TikzBackend } from './paint/text-backends.ts'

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
  const coords = { ...view.coords, left, right }
  const palette = getThemePalette('light')
  const pen = format === 'svg' ? new SvgBackend() : new TikzBackend()
  const now = getDrawnMoment(player, columns !== undefined).at
  const input = { model, coords, palette, fontSize, now, dirtyX: left, isDense: false, isExport: true }
  paintSpaceTimeDiagram(pen, { ...input, cone: undefined, writeRisks: new Map() })

  // The names cover whatever reaches beyond the left edge.
  const names = coords.lanes.map((node) => ({ text: getNodeName(model.plan, node), y: getLaneY(coords, node) ?? 0 }))
  const start = left - Math.max(...names.map(({ text }) => textWidth(text, fontSize))) - fontSize
  pen.polygons([rectToPolygon({ left: start, right: left, top: 0, bottom: height })], palette.bg)
  for (const { text, y } of names)
    pen.text(text, { x: start + 4, y: y + fontSize * 0.3 }, { fontSize, color: palette.ink, weight: 700 })

  const name = toSafeFileName(model.plan.scenario.title, format === 'svg' ? 'svg' : 'tex')
  const text = pen.toText({ left: start, right, top: 0, bottom: height })
  downloadText(name, text, format === 'svg' ? 'image/svg+xml' : 'text/x-tex')
}
