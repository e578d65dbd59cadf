import { memoizeWeak } from '#lib/memoize.ts'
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
  const { radius, label } = sizes
  const isTiny = !doNamesFitInNodes(sizes)
  const small = toLegiblePx(sizes.small * (isTiny ? NUMBER_SCALE : 1), sizes)
  const name =
    getNameVariants(model.name, sizes).find((text) => nameFitsInNode(text, { ...sizes, small }, measure)) ?? ''
  const largestNamePx = Math.max(small, Math.min(isTiny ? sizes.small : sizes.name, (radius * 1.6) / measure(name, 1)))
  const texts = { ...model, name }
  const isEssential = model.isDetailEssential === true && model.detail !== ''
  const widen = (part: Part, line: NodeTextLine): NodeTextLine =>
    isEssential && part === 'label' && line.text.length < TYPICAL_ROLE.length ? { ...line, text: TYPICAL_ROLE } : line
  const fits = ({ text, px, y }: NodeTextLine, margin: number): boolean => {
    const edge = Math.max(px * NODE_TEXT_EXTENT_EM.above - y, y + px * NODE_TEXT_EXTENT_EM.below)
    return Math.hypot(measure(text, px) / 2, edge) <= radius - margin
  }
  for (const choice of isEssential ? ESSENTIAL_CHOICES : CHOICES) {
    const parts = (['name', ...choice] as const).filter((part) => texts[part] !== '')
    for (const namePx of [largestNamePx, (largestNamePx + small) / 2, small]) {
      for (const { scale, gap } of DENSITIES) {
        let bottom = -gap * label
        const lines = parts.map((part): [Part, NodeTextLine] => {
          const px = part === 'name' ? namePx : toLegiblePx(label * scale, sizes)
          bottom += gap * label + px * NODE_TEXT_EXTENT_EM.above
          return [part, { text: texts[part], px, y: bottom }]
        })
        const centered = lines.map(([part, line]) => [part, { ...line, y: line.y - bottom / 2 }] as const)
        // Keep the role and the detail clear of the outline.
        if (centered.every(([part, line]) => fits(widen(part, line), part === 'name' ? 0 : OUTLINE_MARGIN_PX)))
          return Object.fromEntries(centered)
      }
    }
  }
  return {}
}
