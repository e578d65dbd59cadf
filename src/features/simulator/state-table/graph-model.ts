import type { CollectionItemStatus } from '../../../core/engine/protocol/visuals.ts'
import type { StateTableGraph, StateTableGraphVertex } from '../../../core/engine/protocol/state-tables.ts'
import { groupBy } from '../../../lib/lists.ts'
import { getNodeName } from '../../../view-model/scene/text/format.ts'
import { replaceNodeIdsWithNames } from '../../../view-model/scene/protocol-view-cache.ts'
import { getNodesWithHiddenState } from '../../../view-model/scene/hidden-nodes.ts'
import type { StateTableModel, StateTableSource } from './table-model.ts'

export interface StateGraphModel extends Omit<StateTableGraph, 'vertices' | 'legend'>, Pick<StateTableModel, 'legend'> {
  readonly vertices: readonly StateTableGraphVertex[]
}

/** Returns the protocol's graphs, with node names. There are none while a node's state is hidden. */
export function buildStateGraphs({ definition, world, plan, spoilers, selected }: StateTableSource): StateGraphModel[] {
  const { nodes, config, at } = world
  const servers = nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : [state]))
  if (servers.length === 0 || (getNodesWithHiddenState(plan) ?? spoilers).size > 0) return []
  const names = new Map(nodes.map(({ state }) => [state.id, getNodeName(plan, state.id)]))
  const format = (text: string) => replaceNodeIdsWithNames(text, (id) => names.get(id) ?? id)
  return (definition?.graphs?.({ servers, nodes, config, at, selected } as never) ?? []).map((graph) => {
    const vertices = graph.vertices.map((vertex): StateTableGraphVertex =>
      typeof vertex === 'string' ? { id: vertex, text: vertex } : vertex,
    )
    return {
      ...graph,
      title: format(graph.title),
      vertices: vertices.map(({ text, detail = '', description = '', tags = [], ...rest }) => ({
        ...rest,
        text: format(text),
        detail: format(detail),
        description: format(description),
        tags: tags.map(format),
      })),
      edges: graph.edges.map((edge) => ({ ...edge, label: format(edge.label ?? '') })),
      legend: (Object.entries(graph.legend ?? {}) as [CollectionItemStatus, string][])
        .filter(([status]) => vertices.some((vertex) => vertex.status === status))
        .map(([status, meaning]) => [status, format(meaning)] as const),
      footnote: format(graph.footnote ?? ''),
    }
  })
}

const MIN_WIDTH = 340
export const VERTEX_HEIGHT_PX = 24
export const TAG_HEIGHT_PX = 13
const TREE_GAP = { x: 14, y: 4 }
const CHARACTER_WIDTH = 8
const SMALL_CHARACTER_WIDTH = 6.2
const ARROW_LENGTH = 9
const ARROW_HALF_WIDTH = 4.5
/** The distance of a curve's control point from the straight line. It separates the edges a → b and b → a. */
const BEND = 22

interface Point {
  readonly x: number
  readonly y: number
}

const move = (from: Point, by: Point, factor: number): Point => ({
  x: from.x + factor * by.x,
  y: from.y + factor * by.y,
})
const formatPoints = (...points: readonly Point[]) =>
  points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(' ')

function getDirection(from: Point, to: Point): Point {
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length }
}

/** Returns the point just outside a vertex's box in the given direction. */
const getBorderPoint = (vertex: Point & { readonly width: number }, direction: Point): Point =>
  move(
    vertex,
    direction,
    1 + Math.min(vertex.width / Math.abs(direction.x), VERTEX_HEIGHT_PX / Math.abs(direction.y)) / 2,
  )

type Graph = Pick<StateGraphModel, 'layout' | 'vertices' | 'edges'>

const getVertexWidth = ({ text, detail }: StateTableGraphVertex): number =>
  Math.max(30, 12 + CHARACTER_WIDTH * text.length + (detail ? 4 + SMALL_CHARACTER_WIDTH * detail.length : 0))

/** Places the vertices clockwise on an ellipse, so that they stay in place while the edges change. */
function placeOnEllipse({ vertices }: Graph): readonly (StateTableGraphVertex & Point)[] {
  const count = vertices.length
  const radius = { x: count <= 4 ? 90 : 135, y: count <= 2 ? 0 : Math.min(130, 18 + 9 * count) }
  const firstAngle = count === 2 ? Math.PI : count % 2 === 0 ? -Math.PI / 2 - Math.PI / count : -Math.PI / 2
  return vertices.map((vertex, index) => {
    const angle = firstAngle + (2 * Math.PI * index) / count
    return { ...vertex, x: MIN_WIDTH / 2 + radius.x * Math.cos(angle), y: radius.y * Math.sin(angle) }
  })
}

/** Gives each depth a column and each leaf a row. A vertex shares its first child's row, so a chain is straight. */
function placeAsTree({ vertices, edges }: Graph): readonly (StateTableGraphVertex & Point)[] {
  const parents = new Map(edges.map(({ from, to }) => [to, from]))
  const ids = new Set(vertices.map(({ id }) => id))
  const children = groupBy(vertices, ({ id }) => (ids.has(parents.get(id) ?? '') ? parents.get(id) : undefined))
  const cells: { vertex: StateTableGraphVertex; column: number; row: number }[] = []
  const visit = (parent: string | undefined, depth: number, firstRow: number): number =>
    (children.get(parent) ?? []).reduce((row, vertex) => {
      const { column = depth } = vertex
      cells.push({ vertex, column, row })
      return Math.max(row + 1, visit(vertex.id, column + 1, row))
    }, firstRow)
  visit(undefined, 0, 0)
  const [widths, heights]: [number[], number[]] = [[], []]
  for (const { vertex, column, row } of cells) {
    const tags = vertex.tags ?? []
    const tagWidths = tags.map((tag) => SMALL_CHARACTER_WIDTH * tag.length - TREE_GAP.x / 2)
    widths[column] = Math.max(widths[column] ?? 0, getVertexWidth(vertex), ...tagWidths)
    heights[row] = Math.max(heights[row] ?? 0, VERTEX_HEIGHT_PX + TAG_HEIGHT_PX * tags.length)
  }
  const getOffset = (sizes: readonly number[], count: number, gap: number) =>
    sizes.slice(0, count).reduce((sum, size) => sum + size + gap, 0)
  return cells.map(({ vertex, column, row }) => ({
    ...vertex,
    x: getOffset(widths, column, TREE_GAP.x) + (widths[column] ?? 0) / 2,
    y: getOffset(heights, row, TREE_GAP.y),
  }))
}

/** Returns the positions of a graph's vertices, the paths of its edges, and the box around them. */
export function layOutStateGraph(graph: Graph) {
  const isTree = graph.layout === 'tree'
  const vertices = (isTree ? placeAsTree : placeOnEllipse)(graph).map((vertex) => ({
    ...vertex,
    width: getVertexWidth(vertex),
    isInCycle: graph.edges.some(({ from, isInCycle }) => isInCycle && from === vertex.id),
  }))
  const edges = graph.edges.flatMap((edge) => {
    const [from, to] = [edge.from, edge.to].map((id) => vertices.find((vertex) => vertex.id === id))
    if (!from || !to || from === to) return []
    const described = { ...edge, from: from.text, to: to.text, key: `${edge.from} ${edge.to} ${edge.label}` }
    if (isTree) {
      const siblings = vertices.filter(({ x }) => x === to.x)
      const bendX = to.x - Math.max(...siblings.map(({ width }) => width)) / 2 - TREE_GAP.x / 2
      const path = `M${formatPoints(from)} H${bendX} V${to.y} H${to.x}`
      return { ...described, path, arrow: '', labelAt: { x: bendX, y: to.y } }
    }
    const along = getDirection(from, to)
    const left = { x: along.y, y: -along.x }
    const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }
    const bend = graph.edges.some((other) => other.from === edge.to && other.to === edge.from) ? BEND : 0
    const control = move(middle, left, bend)
    const back = getDirection(to, control)
    const tip = getBorderPoint(to, back)
    const base = move(tip, back, ARROW_LENGTH)
    const across = { x: back.y, y: -back.x }
    return {
      ...described,
      path: `M${formatPoints(getBorderPoint(from, getDirection(from, control)))} Q${formatPoints(control, base)}`,
      arrow: formatPoints(tip, move(base, across, ARROW_HALF_WIDTH), move(base, across, -ARROW_HALF_WIDTH)),
      labelAt: move(middle, left, 0.6 * bend),
    }
  })
  const margin = isTree ? VERTEX_HEIGHT_PX / 2 + 2 : VERTEX_HEIGHT_PX
  const top = Math.min(0, ...vertices.map(({ y }) => y)) - margin
  const bottom = Math.max(0, ...vertices.map(({ y, tags = [] }) => y + TAG_HEIGHT_PX * tags.length)) + margin
  const width = Math.max(MIN_WIDTH, ...vertices.map((vertex) => vertex.x + vertex.width / 2))
  return { vertices, edges, top, width, height: bottom - top }
}
