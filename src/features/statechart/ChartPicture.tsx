import { memo, type CSSProperties } from 'react'
import {
  getArrowLabelLines,
  getTransitionLabel,
  wrapWords,
  type TransitionArrow,
} from '../../view-model/scene/statechart/transition-arrows.ts'
import { toRoundedSvgPath, type ChartPoint } from '../../view-model/scene/statechart/geometry.ts'
import {
  statechartSizes,
  type PlacedArrow,
  type PlacedState,
  type StatechartLayout,
} from '../../view-model/scene/statechart/layout.ts'
import { strings as machineSays } from '../../view-model/scene/statechart/strings.ts'
import type { Look } from './look.ts'
import './statechart.css'
import { strings } from './texts.ts'

interface ChartPictureProps extends Partial<Pick<Look, 'kind' | 'up' | 'inside'>> {
  readonly label: string
  readonly drawing: StatechartLayout
  /** The ids of the transitions that were just taken. */
  readonly taken?: readonly number[]
}

/** What a list below tells in words. */
export function ChartPicture(props: ChartPictureProps) {
  const { label, drawing, kind, up, inside = [], taken = [] } = props
  const { width, height } = drawing
  const arrows = drawing.arrows.map((drawn) => ({ drawn, just: takenOf([drawn.arrow], taken) }))
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may have to be scrolled by keyboard
    <section aria-label={label} dir="ltr" tabIndex={0} className="statechart-pane">
      <svg
        role="img"
        aria-label={label}
        viewBox={`0 0 ${width} ${height}`}
        style={{ '--chart-width': width } as CSSProperties}
        className="statechart"
        data-kind={kind}
      >
        <Marks drawing={drawing} />
        {drawing.states.map((drawn) => (
          <State
            key={drawn.state.id}
            drawn={drawn}
            being={inside.includes(drawn.state.id) ? up : undefined}
            innermost={inside[0] === drawn.state.id}
            taken={takenOf(drawn.selfArrows, taken)}
          />
        ))}
        {arrows.map(({ drawn, just }) => (
          <ArrowLine key={drawn.arrow.id} drawn={drawn} taken={just} />
        ))}
        {/* Words lie above all lines. */}
        {arrows.map(({ drawn, just }) => (
          <ArrowWords key={drawn.arrow.id} drawn={drawn} taken={just} longest={drawing.maxChars} />
        ))}
      </svg>
    </section>
  )
}

/** The last of these transitions that was taken. */
const takenOf = (arrows: readonly TransitionArrow[], taken: readonly number[]): number | undefined =>
  taken.findLast((id) => arrows.some(({ transitions }) => transitions.some((one) => one.id === id)))

const Marks = memo(function Marks({
  drawing: { initialDots: dots, anyStates: anywhere },
}: {
  drawing: StatechartLayout
}) {
  return (
    <>
      {dots.map(({ id, x, y, points }) => (
        <g key={id} className="statechart-begin">
          <circle cx={x} cy={y} r={statechartSizes.dot / 2} />
          <path className="statechart-line" d={toRoundedSvgPath(points)} />
          <path className="statechart-head" d={headOf(points)} />
        </g>
      ))}
      {anywhere.map(({ id, x, y, width, height }) => (
        <g key={id} className="statechart-anywhere">
          <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={height / 2} />
          <text x={x} y={y + 4}>
            {machineSays.anyState()}
          </text>
        </g>
      ))}
    </>
  )
})

interface StateProps {
  readonly drawn: PlacedState
  readonly being: Look['up'] | undefined
  readonly innermost: boolean
  readonly taken: number | undefined
}

const nowText = { up: strings.now, paused: strings.nowPaused, down: strings.whenStarted } as const

const State = memo(function State({ drawn, being, innermost, taken }: StateProps) {
  const { state, selfArrows: again, x, y, width, height } = drawn
  const left = x - width / 2
  const top = y - height / 2
  const isOuter = state.children.length > 0
  return (
    <g className="statechart-state" data-being={being} data-innermost={innermost} data-outer={isOuter}>
      <rect x={left} y={top} width={width} height={height} rx={10} />
      {being && innermost && (
        <rect className="statechart-inner" x={left + 4} y={top + 4} width={width - 8} height={height - 8} rx={7} />
      )}
      <text className="statechart-name" x={x} y={top + (being && innermost ? 20 : isOuter ? 20 : 28)}>
        {state.name}
      </text>
      {being && innermost && (
        <text className="statechart-now" x={x} y={top + 36}>
          {nowText[being]()}
        </text>
      )}
      {again.flatMap(({ transitions }) =>
        transitions.map((transition, place) => (
          <text
            key={transition.id}
            className="statechart-words"
            data-taken={transition.id === taken}
            x={x}
            y={
              top +
              (isOuter ? statechartSizes.titleHeight : statechartSizes.stateHeight) +
              place * statechartSizes.lineHeight +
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
  readonly drawn: PlacedArrow
  readonly taken: number | undefined
}

const ArrowLine = memo(function ArrowLine({ drawn: { points }, taken }: ArrowProps) {
  return (
    <g className="statechart-arrow" data-taken={taken !== undefined}>
      <path className="statechart-line" d={toRoundedSvgPath(points)} />
      <path className="statechart-head" d={headOf(points)} />
    </g>
  )
})

type ArrowWordsProps = ArrowProps & { readonly longest: number }

const ArrowWords = memo(function ArrowWords({ drawn, taken, longest }: ArrowWordsProps) {
  const { arrow, label } = drawn
  const just = arrow.transitions.find(({ id }) => id === taken)
  const lines = just ? wrapWords(getTransitionLabel(just), longest) : getArrowLabelLines(arrow, longest)
  const top = label.y - (lines.length * statechartSizes.lineHeight) / 2 + 11
  return (
    <text className="statechart-words statechart-along" data-taken={just !== undefined}>
      {lines.map((line, place) => (
        <tspan key={line} x={label.x} y={top + place * statechartSizes.lineHeight}>
          {line}
        </tspan>
      ))}
    </text>
  )
})

const HEAD = 8

/** A triangle at the end of a line. */
function headOf(points: readonly ChartPoint[]): string {
  const tip = points.at(-1)
  const before = points.at(-2)
  if (!tip || !before) return ''
  const length = Math.hypot(tip.x - before.x, tip.y - before.y) || 1
  const along = { x: ((tip.x - before.x) / length) * HEAD, y: ((tip.y - before.y) / length) * HEAD }
  const corner = (side: number) => `${tip.x - along.x - (side * along.y) / 2} ${tip.y - along.y + (side * along.x) / 2}`
  return `M${tip.x} ${tip.y}L${corner(1)}L${corner(-1)}Z`
}
