import type { StateTableGraph } from '#engine/simulator/protocol/state-tables.ts'
import type { Figure } from '#visualizer/scene/figures/figure.ts'
import { describeDigraph, drawVerticesAndEdges } from '#visualizer/scene/figures/schedule/digraph.ts'
import { describeTree, drawTree } from '#visualizer/scene/figures/tree/figure.ts'
import { getNodesWithHiddenState } from '#visualizer/scene/hidden-nodes.ts'
import type { StageViewport } from '#visualizer/scene/layout/stage-sizes.ts'
import { replaceNodeIdsWithNames } from '#visualizer/scene/protocol-view-cache.ts'
import { getNodeName } from '#visualizer/scene/text/format.ts'
import type { StateTableSource } from './table-model.ts'

// The sizes are in the units of the view box, which is scaled to the panel's width.
const FONT_SIZE = 13
const WIDTH = 340
const DIGRAPH_HEIGHT = { base: 110, perVertex: 16 }
const TREE_CELL = { width: 112, height: 29 }

/** Returns the protocol's graphs, with node names. There are none while a node's state is hidden. */
export function buildStateGraphs({ definition, world, plan, spoilers, selected }: StateTableSource): StateTableGraph[] {
  const { nodes, config, at } = world
  const servers = nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : [state]))
  if (servers.length === 0 || (getNodesWithHiddenState(plan) ?? spoilers).size > 0) return []
  const names = new Map(nodes.map(({ state }) => [state.id, getNodeName(plan, state.id)]))
  const format = (text: string) => replaceNodeIdsWithNames(text, (id) => names.get(id) ?? id)
  return (definition?.graphs?.({ servers, nodes, config, at, selected } as never) ?? []).map((graph) => {
    const texts = { title: format(graph.title), footnote: format(graph.footnote) }
    if (!('edges' in graph)) {
      const vertices = graph.vertices.map((one) => ({
        ...one,
        text: format(one.text),
        description: format(one.description),
      }))
      return { ...texts, vertices }
    }
    const vertices = graph.vertices.map((vertex) => ({ ...vertex, text: format(vertex.text) }))
    return { ...texts, vertices, edges: graph.edges.map((edge) => ({ ...edge, label: edge.label.map(format) })) }
  })
}

function getSize(graph: StateTableGraph): { readonly width: number; readonly height: number } {
  if ('edges' in graph)
    return { width: WIDTH, height: DIGRAPH_HEIGHT.base + DIGRAPH_HEIGHT.perVertex * graph.vertices.length }
  const { vertices } = graph
  const leaves = vertices.filter(({ id }) => vertices.every(({ parent }) => parent !== id))
  const depths = new Set(vertices.map(({ depth }) => depth))
  return {
    width: Math.max(WIDTH, TREE_CELL.width * depths.size),
    height: TREE_CELL.height * Math.max(2, leaves.length),
  }
}

/** Returns a graph as a figure, and the box that it needs. */
export function toFigure(graph: StateTableGraph): { readonly figure: Figure; readonly box: StageViewport } {
  const { width, height } = getSize(graph)
  const area = { left: 0, top: 0, right: width, bottom: height }
  const figure: Figure =
    'edges' in graph
      ? { description: describeDigraph(graph), draw: (canvas) => drawVerticesAndEdges(graph, area, FONT_SIZE, canvas) }
      : { description: describeTree(graph), draw: (canvas) => drawTree(graph, area, FONT_SIZE, canvas) }
  return { figure, box: { width, height, scale: 1 } }
}
