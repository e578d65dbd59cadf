import { getNodeName, formatTime } from '../../../view-model/scene/display-names.ts'
import { getLaneY } from '../../../view-model/scene/spacetime/coordinates.ts'
import { translate } from '../../../lib/i18n.ts'
import { tickEvery, ticks, type Sizes } from '../pane/axis.ts'
import { textWidth } from '../../stage/draw/text-measure.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { AtRiskWritesCache } from '../../state/at-risk-writes.ts'
import { frontierOf } from '../frontier.ts'
import { paint } from './paint.ts'
import { segment } from './pen.ts'
import { paletteOf } from './palette.ts'
import { pictureOf, type Picture } from './picture.ts'
import { escapeHtml } from '../../browser/escape-html.ts'
import { getEmbeddedFontCss } from '../../browser/embedded-fonts.ts'
import { SvgPen } from './svgPen.ts'
import { strings } from './strings.ts'

interface Shown extends Pick<Picture, 'chronicle' | 'sheet' | 'cone'> {
  readonly sizes: Sizes
  readonly theme: 'light' | 'dark'
}

const AIR_PX = 12

/** Names and ruler, around what is painted within. */
function frame(pen: SvgPen, { sheet, palette, px, chronicle }: Picture, { names, axis }: Sizes, width: number) {
  const { plan } = chronicle
  for (const node of sheet.lanes) {
    const at = { x: AIR_PX, y: (getLaneY(sheet, node) ?? 0) + px * 0.35 }
    pen.text(getNodeName(plan, node), at, { px: px + 1, color: palette.ink, weight: 600 })
  }
  const y = sheet.lanes.length * sheet.laneSpacing
  pen.lines([segment(names, y, width, y)], { color: palette.line, widthPx: 1 })
  for (const at of ticks({ scale: sheet.scale, origin: 0, left: sheet.left, right: sheet.right })) {
    const x = names + at * sheet.scale - sheet.left
    pen.lines([segment(x, y, x, y + axis - 4)], { color: palette.border, widthPx: 1 })
    const words = formatTime(at, plan, tickEvery(sheet.scale))
    if (x + textWidth(words, px) + AIR_PX > width) continue
    pen.text(words, { x: x + 4, y: y + axis - 6 }, { px, color: palette.muted, weight: 400 })
  }
}

/** A picture for lecture notes, as an SVG file. */
export async function svgOf(player: Player, { sizes, theme, ...shown }: Shown): Promise<string> {
  const look = { ...shown, palette: paletteOf(theme), px: sizes.px }
  const picture = pictureOf(player, new AtRiskWritesCache(player, frontierOf), look)
  const { sheet, palette, chronicle } = picture
  const { names, axis } = sizes
  const width = Math.ceil(names + sheet.right - sheet.left + AIR_PX)
  const height = Math.ceil(sheet.lanes.length * sheet.laneSpacing + axis + AIR_PX)
  const [around, within] = [new SvgPen(), new SvgPen()]
  frame(around, picture, sizes, width)
  paint(within, picture)
  const { title } = chronicle.plan.scenario
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" width="${width}" height="${height}" font-family="'Atkinson Hyperlegible Next Variable', 'Atkinson Hyperlegible Next', system-ui, sans-serif" role="img">
<title>${escapeHtml(strings.savedTitle({ scenario: translate(title) }))}</title>
<style>${await getEmbeddedFontCss()}</style>
<rect width="${width}" height="${height}" fill="${palette.bg}"/>
${around.written}
<svg x="${names}" y="0" width="${width - names}" height="${height}" viewBox="${sheet.left} 0 ${width - names} ${height}">
${within.written}
</svg>
</svg>
`
}
