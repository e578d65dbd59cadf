import { useState, type CSSProperties, type KeyboardEvent, type MouseEvent } from 'react'
import { isCensored } from '../../runtime/batch/sample.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import './curve.css'
import { drawingOf, neighboursOf, NOT_YET, toleratedOf } from './drawing.ts'
import type { Drawing, Line, Spot, Tick } from './drawing.ts'
import { strings } from './texts.ts'

interface CurveProps {
  /** What differs from point to point, and what is read off them; each with its unit. */
  readonly across: string
  readonly upright: string
  /** Ascending by `x`. */
  readonly ticks: readonly Tick[]
  readonly lines: readonly Line[]
  readonly chosen?: Spot | undefined
  /** Said below it while no dot is looked at. */
  readonly hint?: string | undefined
  /** A click on a dot or near it, or Enter. */
  readonly onChoose: (spot: Spot) => void
}

/**
 * Curves with their spread, and published values beside them. One stop of Tab: left and right lead along a curve, up and down to the
 * others. Of several curves, only the one that is looked at has its spread filled in.
 */
export function Curve({ across, upright, ticks, lines, chosen, hint, onChoose }: CurveProps) {
  const [looked, setLooked] = useState<Spot>()
  const drawing = drawingOf(ticks, lines)
  const spot = looked ?? chosen
  const front = Math.min(spot?.line ?? 0, lines.length - 1)
  return (
    <figure className="curve">
      <figcaption className="text-13 text-muted">
        {drawing.upright.isLogarithmic ? strings.logarithmic({ axis: upright }) : upright}
        <span className="sr-only"> {lines.length > 1 ? strings.keysOfCurves() : strings.keysOfCurve()}</span>
      </figcaption>
      <div className="curve-frame" dir="ltr">
        <Levels drawing={drawing} />
        <div className="curve-plot">
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            <Grid drawing={drawing} />
            <Bands drawing={drawing} lines={lines} line={front} />
            {lines.map(({ title }, line) => (
              <Strokes key={title} drawing={drawing} lines={lines} line={line} />
            ))}
          </svg>
          {lines.map(({ title }, line) => (
            <Dots key={title} drawing={drawing} lines={lines} line={line} marked={spot} />
          ))}
          <Columns
            drawing={drawing}
            lines={lines}
            spot={{ line: front, step: Math.min(spot?.step ?? 0, ticks.length - 1) }}
            onLook={setLooked}
            onChoose={onChoose}
          />
        </div>
        <Labels ticks={ticks} columns={drawing.columns} />
      </div>
      <p className="text-center text-13 text-muted">{across}</p>
      <Legend lines={lines} />
      <p aria-hidden="true" className="mt-1 min-h-10 text-13">
        {spot ? lines[spot.line]?.dots[spot.step]?.says : hint}
      </p>
    </figure>
  )
}

const at = (left: number, top: number): CSSProperties => ({ left: `${left}%`, top: `${top}%` })

function Levels({ drawing: { upright, hasNotYet, top } }: { drawing: Drawing }) {
  const levels = [
    ...upright.ticks.map((value) => [formatNumber(value), top(value)] as const),
    ...(hasNotYet ? [[strings.notYet(), NOT_YET.middle] as const] : []),
  ]
  return (
    <div className="curve-levels" aria-hidden="true">
      {levels.map(([text, place]) => (
        <span key={place}>
          <span style={{ top: `${place}%` }}>{text}</span>
        </span>
      ))}
    </div>
  )
}

function Grid({ drawing: { upright, hasNotYet, top } }: { drawing: Drawing }) {
  return (
    <>
      <path className="curve-level" d={upright.ticks.map((value) => `M0,${top(value)}H100`).join('')} />
      {hasNotYet && <path className="curve-lane" d={`M0,${2 * NOT_YET.middle}H100`} />}
    </>
  )
}

interface LineProps {
  readonly drawing: Drawing
  readonly lines: readonly Line[]
  readonly line: number
}

/** Five looks, each with a colour, a stroke and a shape of its own. */
const lookOf = (line: number) => `curve-look-${line % 5}`

function Bands({ drawing: { left, top }, lines, line }: LineProps) {
  const dots = lines[line]?.dots ?? []
  const count = Math.max(0, ...dots.map(({ bands = [] }) => bands.length))
  const outline = (band: number) => {
    // Where even its lower end is no number, there is no band to lead up to.
    const edges = dots.map(({ bands }, step) =>
      typeof bands?.[band]?.[0] === 'number'
        ? bands[band].map((end) => `${left({ line, step })},${top(end)}`)
        : undefined,
    )
    return neighboursOf(edges)
      .map(([a, b]) => `M${a[0]}L${b[0]}L${b[1]}L${a[1]}Z`)
      .join('')
  }
  return Array.from({ length: count }, (_, band) => (
    <path key={band} className={`curve-band ${lookOf(line)}`} d={outline(band)} />
  ))
}

/** From number to number; and upright at each dot, as far as its widest band goes. */
function Strokes({ drawing: { left, top }, lines, line }: LineProps) {
  const dots = lines[line]?.dots ?? []
  const places = dots.map(({ amount }, step) =>
    typeof amount === 'number' ? `${left({ line, step })},${top(amount)}` : undefined,
  )
  const whiskers = dots.map(({ bands: [widest] = [] }, step) =>
    widest ? `M${left({ line, step })},${top(widest[0])}V${top(widest[1])}` : '',
  )
  const tolerances = dots.map(({ published }, step) => {
    const [from, to] = published ? toleratedOf(published).map(top) : []
    return published ? `M${left({ line, step })},${from}V${to}` : ''
  })
  return (
    <g className={lookOf(line)}>
      <path className="curve-tolerance" d={tolerances.join('')} />
      <path className="curve-whisker" d={whiskers.join('')} />
      <path
        className="curve-stroke"
        d={neighboursOf(places)
          .map(([a, b]) => `M${a}L${b}`)
          .join('')}
      />
    </g>
  )
}

function Dots({ drawing: { left, top }, lines, line, marked }: LineProps & { marked: Spot | undefined }) {
  return (
    <div aria-hidden="true" className={lookOf(line)}>
      {Array.from(lines[line]?.dots.entries() ?? [], ([step, { amount, published, isRefused }]) => {
        const x = left({ line, step })
        return (
          <span key={step}>
            {published && <span className="curve-published" style={at(x, top(published.value))} />}
            {isRefused && (
              <span className="curve-refused" style={at(x, 100)}>
                ×
              </span>
            )}
            {amount !== null && (
              <span
                className="curve-dot"
                style={at(x, top(amount))}
                data-open={isCensored(amount)}
                data-marked={marked?.line === line && marked.step === step}
              />
            )}
          </span>
        )
      })}
    </div>
  )
}

interface ColumnsProps extends Pick<CurveProps, 'lines' | 'onChoose'> {
  readonly drawing: Drawing
  /** The one that the keys are at. */
  readonly spot: Spot
  readonly onLook: (spot: Spot | undefined) => void
}

/** A button as high as the plot for each tick; a pointer means the dot in it that is nearest. */
function Columns({ drawing: { columns, left, top }, lines, spot, onLook, onChoose }: ColumnsProps) {
  const pointedAt = ({ currentTarget, clientX, clientY }: MouseEvent, step: number): Spot => {
    const box = currentTarget.closest('.curve-plot')?.getBoundingClientRect() ?? new DOMRect()
    const distances = lines.map(({ dots }, line) => {
      const amount = dots[step]?.amount ?? null
      return Math.hypot(
        box.left + (box.width * left({ line, step })) / 100 - clientX,
        box.top + (box.height * (amount === null ? 50 : top(amount))) / 100 - clientY,
      )
    })
    return { line: distances.indexOf(Math.min(...distances)), step }
  }
  const onKeyDown = (event: KeyboardEvent, step: number) => {
    const along = { ArrowRight: step + 1, ArrowLeft: step - 1, Home: 0, End: columns.length - 1 }[event.key]
    const other = { ArrowDown: 1, ArrowUp: lines.length - 1 }[event.key]
    if (along === undefined && other === undefined) return
    event.preventDefault()
    event.stopPropagation()
    if (other !== undefined) onLook({ line: (spot.line + other) % lines.length, step })
    else event.currentTarget.parentElement?.querySelectorAll('button')[along ?? step]?.focus()
  }
  const edge = (step: number) =>
    ((columns[step - 1] ?? -(columns[0] ?? 0)) + (columns[step] ?? 200 - (columns.at(-1) ?? 0))) / 2
  return (
    <div className="curve-columns" onPointerLeave={() => onLook(undefined)}>
      {columns.map((column, step) => (
        <button
          key={column}
          type="button"
          style={{ width: `${edge(step + 1) - edge(step)}%` }}
          tabIndex={step === spot.step ? 0 : -1}
          aria-label={lines[spot.line]?.dots[step]?.says}
          onPointerMove={(event) => onLook(pointedAt(event, step))}
          onFocus={() => onLook({ line: spot.line, step })}
          onBlur={() => onLook(undefined)}
          onKeyDown={(event) => onKeyDown(event, step)}
          // A key presses it without a place.
          onClick={(event) => onChoose(event.detail === 0 ? { line: spot.line, step } : pointedAt(event, step))}
        />
      ))}
    </div>
  )
}

/** About so many characters stand side by side below the narrowest plot. */
const ROOM = 36

/** Where they have no room side by side, they stand in two rows; and then only some of them do. */
function Labels({ ticks, columns }: { ticks: readonly Tick[]; columns: readonly number[] }) {
  const crowding = Math.ceil((ticks.length * (Math.max(...ticks.map(({ label }) => label.length)) + 1)) / ROOM)
  const every = Math.ceil(crowding / 2)
  return (
    <div className="curve-labels" aria-hidden="true" data-rows={Math.min(crowding, 2)}>
      {ticks.map(
        ({ label }, step) =>
          step % every === 0 && (
            <span key={columns[step]} style={{ left: `${columns[step]}%` }}>
              {label}
            </span>
          ),
      )}
    </div>
  )
}

function Legend({ lines }: { lines: readonly Line[] }) {
  const hasPublished = lines.some(({ dots }) => dots.some(({ published }) => published))
  return (
    <ul className="curve-legend">
      {lines.length > 1 &&
        lines.map(({ title }, line) => (
          <li key={title} className={lookOf(line)}>
            <span className="curve-dot" /> {title}
          </li>
        ))}
      {hasPublished && (
        <li>
          <span className="curve-published" /> {strings.publishedMark()}
        </li>
      )}
    </ul>
  )
}
