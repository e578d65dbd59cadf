import { useMemo } from 'react'
import type { StateTableGraph, StateTableDefinition } from '../../../core/engine/protocol/state-tables.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getSpoilerHiddenNodes } from '../../../runtime/player/spoilers.ts'
import { usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import {
  buildStateGraphs,
  layOutStateGraph,
  TAG_HEIGHT_PX,
  VERTEX_HEIGHT_PX,
  type StateGraphModel,
} from './graph-model.ts'
import { StateTableLegend } from './StateTableView.tsx'
import './state-graph.css'

/** Returns a selector for `usePlayerSelector` that builds the graphs at most once per step. */
function createStateGraphSelector(definition: StateTableDefinition, selected: string | undefined) {
  let last: { world: object; spoilers: object; graphs: readonly StateGraphModel[] } | undefined
  return (player: Player) => {
    const world = player.world()
    const spoilers = getSpoilerHiddenNodes(player).nodes
    if (last?.world !== world || last.spoilers !== spoilers) {
      const graphs = buildStateGraphs({ definition, world, plan: player.run().plan, spoilers, selected })
      last = { world, spoilers, graphs }
    }
    return last.graphs
  }
}

/** Draws the protocol's graphs, such as a wait-for graph or a block tree, at the playhead. */
export function StateGraphsView(props: { definition: StateTableDefinition; selected: string | undefined }) {
  const { definition, selected } = props
  const graphs = usePlayerSelector(
    useMemo(() => createStateGraphSelector(definition, selected), [definition, selected]),
  )
  return (
    <>
      {graphs.map((graph) => (
        <StateGraphView key={graph.title} graph={graph} />
      ))}
    </>
  )
}

const describeEdge = ({ from, to, label, isInCycle }: StateTableGraph['edges'][number]): string =>
  `Edge from ${from} to ${to}${isInCycle ? ', in a cycle' : ''}. ${label ? `Label: ${label}.` : ''}`

function StateGraphView({ graph }: { graph: StateGraphModel }) {
  const { vertices, edges, top, width, height } = layOutStateGraph(graph)
  const descriptions =
    graph.layout === 'tree'
      ? vertices.map(({ text, description }) => description || `${text}.`)
      : edges.map(describeEdge)
  return (
    <div className="state-table state-graph">
      <h2>
        {graph.title} {edges.some(({ isInCycle }) => isInCycle) && <mark>cycle</mark>}
      </h2>
      <p className={vertices.length > 0 ? 'sr-only' : 'state-footnote'}>{descriptions.join(' ') || 'No edges.'}</p>
      <svg aria-hidden className={vertices.length > 0 ? undefined : 'hidden'} viewBox={`0 ${top} ${width} ${height}`}>
        {edges.map(({ key, label, isInCycle, path, arrow, labelAt }) => (
          <g key={key} data-cycle={isInCycle || undefined}>
            <path d={path} />
            <polygon points={arrow} />
            <text {...labelAt} className="state-graph-label">
              {label}
            </text>
          </g>
        ))}
        {vertices.map((vertex) => (
          <Vertex key={vertex.id} {...vertex} />
        ))}
      </svg>
      <StateTableLegend legend={graph.legend} />
      {graph.footnote && <p className="state-footnote">{graph.footnote}</p>}
    </div>
  )
}

function Vertex(props: ReturnType<typeof layOutStateGraph>['vertices'][number]) {
  const { text, detail, description, status, tags = [], x, y, width, isInCycle, isFaulty } = props
  const height = VERTEX_HEIGHT_PX
  return (
    <g
      data-cycle={isInCycle || undefined}
      data-status={status}
      data-faulty={isFaulty || undefined}
      transform={`translate(${x} ${y})`}
    >
      {description && <title>{description}</title>}
      <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={8} />
      <text>
        {text}
        {detail && <tspan className="state-graph-detail"> {detail}</tspan>}
      </text>
      {tags.map((tag, index) => (
        <text key={tag} y={height / 2 + TAG_HEIGHT_PX * (index + 0.6)} className="state-graph-detail">
          {tag}
        </text>
      ))}
    </g>
  )
}
