import { memo, type CSSProperties } from 'react'
import {
  getArrowLabelLines,
  getTransitionLabel,
  wrapWords,
  type TransitionArrow,
} from '#view-model/scene/statechart/transition-arrows.ts'
import { toRoundedSvgPath } from '#view-model/scene/statechart/geometry.ts'
import {
  statechartPixelSizes,
  type PlacedTransitionArrow,
  type PlacedStatechartState,
  type StatechartLayout,
} from '#view-model/scene/statechart/layout.ts'
import type { StatechartStatus } from './status.ts'
import './statechart.css'
import type { Point } from '#view-model/scene/layout/geometry.ts'

interface StatechartDiagramProps extends Partial<Pick<StatechartStatus, 'kind' | 'up' | 'activeStates'>> {
  readonly label: string
  readonly layout: StatechartLayout
  /** Ids of the most recently taken transitions, which are highlighted. */
  readonly taken?: readonly number[]
}

export function StatechartDiagram(props: StatechartDiagramProps) {
  const { label, layout, kind, up, activeStates = [], taken = [] } = props
  const { width, height } = layout
  const arrows = layout.arrows.map((placed) => ({ placed, takenId: findLastTaken([placed.arrow], taken) }))
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
    <section aria-label={label} tabIndex={0} className="statechart-pane">
      <svg
        role="img"
        aria-label={label}
        viewBox={`0 0 ${width} ${height}`}
        style={{ '--chart-width': width } as CSSProperties}
        className="statechart"
        data-kind={kind}
      >
        <PseudoStates layout={layout} />
        {layout.states.map((placed) => (
          <State
            key={placed.state.id}
            placed={placed}
            status={activeStates.includes(placed.state.id) ? up : undefined}
            innermost={activeStates[0] === placed.state.id}
            taken={findLastTaken(placed.selfArrows, taken)}
          />
        ))}
        {arrows.map(({ placed, takenId }) => (
          <ArrowLine key={placed.arrow.id} placed={placed} taken={takenId} />
        ))}
        {/* Draw labels last, so that no line covers them. */}
        {arrows.map(({ placed, takenId }) => (
          <ArrowLabel key={placed.arrow.id} placed={placed} taken={takenId} maxChars={layout.maxChars} />
        ))}
      </svg>
    </section>
  )
}

const findLastTaken = (arrows: readonly TransitionArrow[], taken: readonly number[]): number | undefined =>
  taken.findLast((id) => arrows.some(({ transitions }) => transitions.some((transition) => transition.id === id)))

const PseudoStates = memo(function PseudoStates({ layout: { initialDots, anyStates } }: { layout: StatechartLayout }) {
  return (
    <>
      {initialDots.map(({ id, x, y, points }) => (
        <g key={id} className="statechart-initial">
          <circle cx={x} cy={y} r={statechartPixelSizes.dot / 2} />
          <path className="statechart-line" d={toRoundedSvgPath(points)} />
          <path className="statechart-arrowhead" d={arrowheadPath(points)} />
        </g>
      ))}
      {anyStates.map(({ id, x, y, width, height }) => (
        <g key={id} className="statechart-any-state">
          <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={height / 2} />
          <text x={x} y={y + 4}>
            any state
          </text>
        </g>
      ))}
    </>
  )
})

interface StateProps {
  readonly placed: PlacedStatechartState
  readonly status: StatechartStatus['up'] | undefined
  readonly innermost: boolean
  readonly taken: number | undefined
}

const statusLabels = { up: 'current', paused: 'current, paused', down: 'on restart' } as const

const State = memo(function State({ placed, status, innermost, taken }: StateProps) {
  const { state, selfArrows, x, y, width, height } = placed
  const left = x - width / 2
  const top = y - height / 2
  const isOuter = state.children.length > 0
  return (
    <g className="statechart-state" data-status={status} data-innermost={innermost} data-outer={isOuter}>
      <rect x={left} y={top} width={width} height={height} rx={10} />
      {status && innermost && (
        <rect className="statechart-inner" x={left + 4} y={top + 4} width={width - 8} height={height - 8} rx={7} />
      )}
      <text className="statechart-name" x={x} y={top + (status && innermost ? 20 : isOuter ? 20 : 28)}>
        {state.name}
      </text>
      {status && innermost && (
        <text className="statechart-now" x={x} y={top + 36}>
          {statusLabels[status]}
        </text>
      )}
      {selfArrows.flatMap(({ transitions }) =>
        transitions.map((transition, i) => (
          <text
            key={transition.id}
            className="statechart-label"
            data-taken={transition.id === taken}
            x={x}
            y={
              top +
              (isOuter ? statechartPixelSizes.titleHeight : statechartPixelSizes.stateHeight) +
              i * statechartPixelSizes.lineHeight +
              6
            }
          >
            ↻ {getTransitionLabel(transition)}
          </text>
        )),
      )}
    </g>
  )
})

interface ArrowProps {
  readonly placed: PlacedTransitionArrow
  readonly taken: number | undefined
}

const ArrowLine = memo(function ArrowLine({ placed: { points }, taken }: ArrowProps) {
  return (
    <g className="statechart-arrow" data-taken={taken !== undefined}>
      <path className="statechart-line" d={toRoundedSvgPath(points)} />
      <path className="statechart-arrowhead" d={arrowheadPath(points)} />
    </g>
  )
})

type ArrowLabelProps = ArrowProps & { readonly maxChars: number }

const ArrowLabel = memo(function ArrowLabel({ placed, taken, maxChars }: ArrowLabelProps) {
  const { arrow, label } = placed
  const transition = arrow.transitions.find(({ id }) => id === taken)
  const lines = transition ? wrapWords(getTransitionLabel(transition), maxChars) : getArrowLabelLines(arrow, maxChars)
  const top = label.y - (lines.length * statechartPixelSizes.lineHeight) / 2 + 11
  return (
    <text className="statechart-label statechart-edge-label" data-taken={transition !== undefined}>
      {lines.map((line, i) => (
        <tspan key={line} x={label.x} y={top + i * statechartPixelSizes.lineHeight}>
          {line}
        </tspan>
      ))}
    </text>
  )
})

const HEAD_PX = 8

function arrowheadPath(points: readonly Point[]): string {
  const tip = points.at(-1)
  const previous = points.at(-2)
  if (!tip || !previous) return ''
  const length = Math.hypot(tip.x - previous.x, tip.y - previous.y) || 1
  const delta = { x: ((tip.x - previous.x) / length) * HEAD_PX, y: ((tip.y - previous.y) / length) * HEAD_PX }
  const corner = (side: number) => `${tip.x - delta.x - (side * delta.y) / 2} ${tip.y - delta.y + (side * delta.x) / 2}`
  return `M${tip.x} ${tip.y}L${corner(1)}L${corner(-1)}Z`
}
