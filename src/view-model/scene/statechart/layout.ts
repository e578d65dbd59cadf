import { Graph, layout, type EdgeLabel, type GraphLabel, type NodeLabel } from '@dagrejs/dagre'
import {
  buildTransitionArrows,
  getArrowLabelLines,
  getTransitionLabel,
  wrapWords,
  type TransitionArrow,
} from './transition-arrows.ts'
import type { StatechartState, DrawableStatechart } from './model.ts'
import { translatePoint, type StatechartBox } from './geometry.ts'
import type { Point } from '../layout/geometry.ts'

/** Statechart dimensions in pixels, for 14 px state names and 12 px labels. */
export const statechartPixelSizes = {
  lineHeight: 15,
  /** Average character width in an arrow's label, and in a state's name. */
  charWidth: 5.9,
  nameCharWidth: 7.4,
  minWidth: 88,
  padding: 14,
  /** Height of a state: its name, with space below it for the word `now`. */
  stateHeight: 48,
  titleHeight: 30,
  anyStateHeight: 24,
  dot: 10,
} as const

export interface PlacedStatechartState extends StatechartBox {
  readonly state: StatechartState
  readonly selfArrows: readonly TransitionArrow[]
}

export interface PlacedTransitionArrow {
  readonly arrow: TransitionArrow
  readonly points: readonly Point[]
  /** The label's box, large enough for the text of any one of the arrow's transitions. */
  readonly label: StatechartBox
}

interface PseudoState extends StatechartBox {
  readonly id: string
}

/** The positions of all elements of a statechart, in pixels from its top left corner. */
export interface StatechartLayout {
  readonly width: number
  readonly height: number
  /** Maximum characters per line of an arrow's label. */
  readonly maxChars: number
  /** The states with their positions, parents before their children. */
  readonly states: readonly PlacedStatechartState[]
  readonly arrows: readonly PlacedTransitionArrow[]
  /** The initial-state dot and its arrow, for the root and each compound state. */
  readonly initialDots: readonly (PseudoState & { readonly points: readonly Point[] })[]
  /** The "any state" boxes, for the root or a compound state. */
  readonly anyStates: readonly PseudoState[]
}

/** The preferred maximum width in pixels, which fits a phone. */
const TARGET_WIDTH = 386
const lineLengths = [24, 20, 16, 12]

/**
 * Lays out a statechart, wrapping its labels until it fits a phone. If that is not enough, it lays out the innermost states from
 * left to right, which suits a state with many successors. If nothing fits, it uses the narrowest layout.
 */
export function layOutStatechart(chart: DrawableStatechart): StatechartLayout {
  const arrows = buildTransitionArrows(chart)
  let narrowest: StatechartLayout | undefined
  for (const rankdir of ['TB', 'LR'] as const) {
    for (const maxChars of lineLengths) {
      const candidate = layOutScope(chart, arrows, null, maxChars, rankdir)
      if (candidate.width <= TARGET_WIDTH) return candidate
      if (!narrowest || candidate.width <= narrowest.width) narrowest = candidate
    }
  }
  return narrowest as StatechartLayout
}

/**
 * Lays out the children of `scope` recursively, so that a compound state becomes a box like any other. Uses dagre's
 * layered layout (Gansner et al., "A Technique for Drawing Directed Graphs", 1993).
 */
function layOutScope(
  chart: DrawableStatechart,
  arrows: readonly TransitionArrow[],
  scope: string | null,
  maxChars: number,
  innermostRankdir: 'TB' | 'LR',
): StatechartLayout {
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>({ multigraph: true })
  const isInnermost = chart.states.every(({ parent, children }) => parent !== scope || children.length === 0)
  graph.setGraph({
    rankdir: isInnermost ? innermostRankdir : 'TB',
    nodesep: 8,
    edgesep: 4,
    ranksep: 16,
    marginx: 2,
    marginy: 6,
  })
  const any = `any state of ${scope ?? 'the machine'}`
  const dot = `initial state of ${scope ?? 'the machine'}`
  const children = chart.states
    .filter(({ parent }) => parent === scope)
    .map((state) => {
      const selfArrows = arrows.filter(({ from, to }) => from === state.id && to === state.id)
      const inner =
        state.children.length > 0 ? layOutScope(chart, arrows, state.id, maxChars, innermostRankdir) : undefined
      graph.setNode(state.id, getStateSize(state, selfArrows, inner))
      return { state, selfArrows, inner }
    })
  const own = arrows.filter((arrow) => arrow.scope === scope && arrow.from !== arrow.to)
  if (own.some(({ from }) => from === null)) {
    graph.setNode(any, {
      width: 'any state'.length * statechartPixelSizes.charWidth + 2 * statechartPixelSizes.padding,
      height: statechartPixelSizes.anyStateHeight,
    })
  }
  for (const arrow of own) graph.setEdge(arrow.from ?? any, arrow.to, getLabelSize(arrow, maxChars), arrow.id)
  const initial = chart.initials.find(({ parent }) => parent === scope)
  if (initial) {
    graph.setNode(dot, { width: statechartPixelSizes.dot, height: statechartPixelSizes.dot })
    graph.setEdge(dot, initial.target, { width: 0, height: 0 })
  }
  layout(graph)

  const boxOf = (id: string): StatechartBox => {
    const { x = 0, y = 0, width, height } = graph.node(id)
    return { x, y, width, height }
  }
  const { width = 0, height = 0 } = graph.graph()
  const scopeLayout: StatechartLayout = {
    width,
    height,
    maxChars,
    states: children.map(({ state, selfArrows }) => ({ state, selfArrows, ...boxOf(state.id) })),
    arrows: own.map((arrow) => {
      const edge = graph.edge(arrow.from ?? any, arrow.to, arrow.id)
      const { x = 0, y = 0, width: labelWidth = 0, height: labelHeight = 0, points = [] } = edge
      return { arrow, points, label: { x, y, width: labelWidth, height: labelHeight } }
    }),
    initialDots: initial ? [{ id: dot, ...boxOf(dot), points: graph.edge(dot, initial.target).points ?? [] }] : [],
    anyStates: graph.hasNode(any) ? [{ id: any, ...boxOf(any) }] : [],
  }
  return children.reduce((result, { state, inner, selfArrows }) => {
    if (!inner) return result
    const box = boxOf(state.id)
    const corner = {
      x: box.x - inner.width / 2,
      y:
        box.y - box.height / 2 + statechartPixelSizes.titleHeight + selfArrows.length * statechartPixelSizes.lineHeight,
    }
    return mergeLayouts(result, inner, corner)
  }, scopeLayout)
}

function getStateSize(
  state: StatechartState,
  selfArrows: readonly TransitionArrow[],
  inner: StatechartLayout | undefined,
): NodeLabel {
  const { charWidth, nameCharWidth, padding, lineHeight, titleHeight, stateHeight, minWidth } = statechartPixelSizes
  const labels = selfArrows.flatMap(({ transitions }) => transitions.map((edge) => `↻ ${getTransitionLabel(edge)}`))
  const textWidth = Math.max(state.name.length * nameCharWidth, ...labels.map((label) => label.length * charWidth))
  const width = Math.max(textWidth + 2 * padding, inner?.width ?? minWidth)
  return { width, height: (inner ? inner.height + titleHeight : stateHeight) + selfArrows.length * lineHeight }
}

/** Returns a label size that fits every text the arrow can show. */
function getLabelSize(arrow: TransitionArrow, maxChars: number): EdgeLabel {
  const texts = [
    getArrowLabelLines(arrow, maxChars),
    ...arrow.transitions.map((transition) => wrapWords(getTransitionLabel(transition), maxChars)),
  ]
  return {
    width: Math.max(...texts.flat().map((line) => line.length)) * statechartPixelSizes.charWidth + 8,
    height: Math.max(...texts.map((lines) => lines.length)) * statechartPixelSizes.lineHeight + 2,
    labelpos: 'c',
  }
}

function mergeLayouts(outer: StatechartLayout, inner: StatechartLayout, corner: Point): StatechartLayout {
  const move = <P extends Point>(point: P): P => translatePoint(point, corner)
  const arrows = inner.arrows.map((drawn) => ({ ...drawn, points: drawn.points.map(move), label: move(drawn.label) }))
  const dots = inner.initialDots.map((dot) => ({ ...move(dot), points: dot.points.map(move) }))
  return {
    ...outer,
    states: [...outer.states, ...inner.states.map(move)],
    arrows: [...outer.arrows, ...arrows],
    initialDots: [...outer.initialDots, ...dots],
    anyStates: [...outer.anyStates, ...inner.anyStates.map(move)],
  }
}
