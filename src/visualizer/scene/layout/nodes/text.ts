import { memoizeWeak } from '#engine/lib/memoize.ts'
import type { NodeViewModel } from '../../nodes/node-model.ts'
import type { TextWidthMeasurer } from '../occupied-areas.ts'
import { doNamesFitInNodes, toLegiblePx, type StageElementSizes } from '../stage-sizes.ts'

/** A line of text in a server's circle. `y` is its baseline, relative to the center. */
export interface NodeTextLine {
  readonly text: string
  readonly px: number
  readonly y: number
}

type Part = 'name' | 'label' | 'detail'

type NodeTexts = Pick<NodeViewModel, Part> & Partial<Pick<NodeViewModel, 'isDetailEssential'>>

/** The lines that fit in a server's circle. */
export type NodeTextLayout = Readonly<Partial<Record<Part, NodeTextLine>>>

/** The height of capitals and digits above the baseline, and of descenders below it, in em. */
export const NODE_TEXT_EXTENT_EM = { above: 0.68, below: 0.12 }
/** The font scale and the space between lines (in em) to try, from the most generous. */
const DENSITIES = [
  { scale: 1, gap: 0.48 },
  { scale: 1, gap: 0.36 },
  { scale: 0.93, gap: 0.33 },
  { scale: 0.93, gap: 0.24 },
]
const OUTLINE_MARGIN_PX = 3
/** The role and the detail that are shown, from the best choice to the last resort. */
const CHOICES: readonly (readonly Part[])[] = [['label', 'detail'], ['label'], ['detail'], []]
/** An essential detail, such as a term, stays inside, and the role goes beside the circle. */
const ESSENTIAL_CHOICES: typeof CHOICES = [['label', 'detail'], ['detail'], ['label'], []]
/** A shorter role needs as much room as this one, so that a leader and its followers look alike. */
const TYPICAL_ROLE = 'follower'

export const nameFitsInNode = (
  name: string,
  { radius, small }: StageElementSizes,
  measure: TextWidthMeasurer,
): boolean => measure(name, small) <= 2 * Math.sqrt(Math.max(0, radius ** 2 - (small * 0.5) ** 2))

/** The smallest size of a server's number, relative to other small text. */
const NUMBER_SCALE = 0.8

/** Returns the forms of a name that may go inside the circle. In a large cluster, `S42` may become `42`. */
function getNameVariants(name: string, sizes: StageElementSizes): readonly string[] {
  if (!sizes.crowded) return [name]
  const short = /\d+$/.exec(name)?.[0] ?? `${name.slice(0, 2)}…`
  if (doNamesFitInNodes(sizes)) return [name, short]
  return sizes.abbreviatesNames && sizes.radius >= sizes.small * NUMBER_SCALE ? [short] : []
}

/** The latest layout of each server, by name. Nodes are redrawn for each message, but their text rarely changes. */
const getLatestLayouts = memoizeWeak(
  (_sizes: StageElementSizes) => new Map<string, { readonly key: string; readonly layout: NodeTextLayout }>(),
)

/** Lays out a server's name, role and detail inside its circle. Omits the lines that do not fit, the detail first. */
export function layOutNodeText(model: NodeTexts, sizes: StageElementSizes, measure: TextWidthMeasurer): NodeTextLayout {
  const layouts = getLatestLayouts(sizes)
  // The widths change when a font loads.
  const texts = [model.name, model.label, model.detail].map((text) => `${measure(text, 1)} ${text}`)
  const key = [...texts, model.isDetailEssential].join('\n')
  const latest = layouts.get(model.name)
  const layout = latest?.key === key ? latest.layout : fitNodeText(model, sizes, measure)
  layouts.set(model.name, { key, layout })
  return layout
}

function fitNodeText(model: NodeTexts, sizes: StageElementSizes, measure: TextWidthMeasurer): NodeTextLayout {
  const { name, fontSizes } = fitName(model.name, sizes, measure)
  const texts = { ...model, name }
  const isEssential = model.isDetailEssential === true && model.detail !== ''

  const fits = ([part, line]: PlacedLine): boolean => {
    const isShortRole = isEssential && part === 'label' && line.text.length < TYPICAL_ROLE.length
    const width = measure(isShortRole ? TYPICAL_ROLE : line.text, line.px)
    // Keep the role and the detail clear of the outline.
    return getCornerDistance(line, width) <= sizes.radius - (part === 'name' ? 0 : OUTLINE_MARGIN_PX)
  }

  for (const choice of isEssential ? ESSENTIAL_CHOICES : CHOICES) {
    const parts = (['name', ...choice] as const).filter((part) => texts[part] !== '')
    for (const namePx of fontSizes) {
      for (const { scale, gap } of DENSITIES) {
        const labelPx = toLegiblePx(sizes.label * scale, sizes)
        const lines = parts.map((part) => ({ part, text: texts[part], px: part === 'name' ? namePx : labelPx }))
        const placed = stackAroundCenter(lines, gap * sizes.label)
        if (placed.every(fits)) return Object.fromEntries(placed)
      }
    }
  }
  return {}
}

/** Returns the form of a name that fits into the circle, if any, and the font sizes to try for it, largest first. */
function fitName(fullName: string, sizes: StageElementSizes, measure: TextWidthMeasurer) {
  const isTiny = !doNamesFitInNodes(sizes)
  const small = toLegiblePx(sizes.small * (isTiny ? NUMBER_SCALE : 1), sizes)
  const name = getNameVariants(fullName, sizes).find((text) => nameFitsInNode(text, { ...sizes, small }, measure)) ?? ''

  const fillingPx = (sizes.radius * 1.6) / measure(name, 1)
  const large = Math.max(small, Math.min(isTiny ? sizes.small : sizes.name, fillingPx))
  return { name, fontSizes: [large, (large + small) / 2, small] }
}

type PlacedLine = readonly [Part, NodeTextLine]

function stackAroundCenter(lines: readonly { part: Part; text: string; px: number }[], gap: number): PlacedLine[] {
  let bottom = -gap
  const stacked = lines.map((line) => {
    bottom += gap + line.px * NODE_TEXT_EXTENT_EM.above
    return { ...line, y: bottom }
  })
  return stacked.map(({ part, text, px, y }) => [part, { text, px, y: y - bottom / 2 }])
}

/** Returns the distance from the circle's center to the farthest corner of a line. */
function getCornerDistance({ px, y }: NodeTextLine, width: number): number {
  const edge = Math.max(px * NODE_TEXT_EXTENT_EM.above - y, y + px * NODE_TEXT_EXTENT_EM.below)
  return Math.hypot(width / 2, edge)
}
