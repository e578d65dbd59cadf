import { memo } from 'react'
import type { Call } from '../../../core/checkers/history.ts'
import type { LinearizabilityResult } from '../../../core/checkers/linearizability/result.ts'
import { Icon } from '../../components/Icon.tsx'
import type { drawn, DrawnBar, LateOf } from './chart.ts'
import { roleOf, type Point } from './points.ts'
import { spokenText } from './wording.ts'
import { strings } from './strings.ts'

interface CallRowProps {
  readonly who: string
  readonly top: number
  readonly drawn: ReturnType<typeof drawn>
  readonly textOf: (call: Call) => string
  readonly x: (place: number) => number
  readonly result: LinearizabilityResult | undefined
  readonly points: ReadonlyMap<string, Point>
  readonly accused: readonly string[]
  readonly waiting: readonly string[]
  readonly lateOf: LateOf | undefined
  readonly selected: string | undefined
  readonly stop: string | undefined
  readonly timeText: (when: number) => string
  readonly onPick: (call: Call) => void
}

/** The calls of one client, and where each seems to happen. */
export function CallRow({ who, top, drawn: { bars, crowds }, x, ...rest }: CallRowProps) {
  const { textOf, result, points, accused, waiting, lateOf, selected, stop, timeText, onPick } = rest
  return (
    <fieldset aria-label={who} className="contents">
      {crowds.map((crowd) => (
        <span key={crowd.x} className="crowd" style={{ left: crowd.x, top, width: crowd.width }} />
      ))}
      {bars.map(({ bar: { call }, ...place }) => {
        const role = roleOf(call.id, result)
        const isAccused = accused.includes(call.id)
        const isWaiting = waiting.includes(call.id)
        const text = textOf(call)
        const late = lateOf?.(call)?.text
        return (
          <CallBar
            key={call.id}
            call={call}
            text={text}
            told={call.outcome !== 'unknown' ? '' : isWaiting ? '…' : (late ?? strings.noAnswer())}
            name={spokenText(call, {
              who,
              text,
              timeText,
              role,
              isAccused,
              isWaiting,
              late,
              point: points.get(call.id),
            })}
            {...place}
            top={top}
            look={isAccused || role === 'culprit' ? 'broken' : role}
            isSelected={call.id === selected}
            isStop={call.id === stop}
            onPick={onPick}
          />
        )
      })}
      {bars.map((bar) => {
        const { id } = bar.bar.call
        const point = points.get(id)
        return point && <CallPoint key={id} drawn={bar} at={x(point.at)} nth={point.nth} top={top} />
      })}
    </fieldset>
  )
}

interface CallBarProps {
  readonly call: Call
  readonly text: string
  /** Where there is no answer: that it may still come, or that nobody knows. */
  readonly told: string
  readonly name: string
  /** In pixels: the bar's beginning and width, how far its words may reach, and the top of its row. */
  readonly x: number
  readonly width: number
  readonly room: number
  readonly top: number
  readonly look: 'plain' | 'part' | 'aside' | 'broken'
  readonly isSelected: boolean
  /** The one that Tab reaches. */
  readonly isStop: boolean
  readonly onPick: (call: Call) => void
}

/** Too little for a word. */
const WORDS_PX = 22
const FINGER_PX = 44

/** One call: its words, and beneath them a bar from its start to its answer. */
const CallBar = memo(function CallBar(props: CallBarProps) {
  const { call, text, told, name, x, width, room, top, look, isSelected, isStop, onPick } = props
  return (
    <button
      type="button"
      data-stop={call.id}
      aria-label={name}
      aria-pressed={isSelected}
      tabIndex={isStop ? 0 : -1}
      onClick={() => onPick(call)}
      className={`call call-${call.outcome} call-${look} ${isSelected ? 'call-stands' : ''}`}
      style={{ left: x, top, width: Math.max(width, Math.min(room, FINGER_PX)) }}
    >
      {(isSelected || room > WORDS_PX) && (
        <span className="call-words" style={isSelected ? undefined : { maxWidth: room - 3 }}>
          {look === 'broken' && <Icon name="octagon" size={13} />}
          <span className="call-what">{text}</span>
          {told && <span className="call-told">{told}</span>}
        </span>
      )}
      <span className="call-bar" style={{ width }} />
    </button>
  )
})

interface CallPointProps {
  readonly drawn: DrawnBar
  /** In pixels. */
  readonly at: number
  readonly nth: number
  readonly top: number
}

/** A number needs this much beside its bar, or in one that has no end. */
const NUMBER_PX = 16
/** In a narrower bar a dot would be all that is seen. */
const DOT_PX = 14

/** The instant at which a call seems to happen, and its number in the order. */
function CallPoint({ drawn: { bar, x, width, room }, at, nth, top }: CallPointProps) {
  // What nobody answered may happen after its client has gone on: beneath the bars that follow.
  const isLate = at > x + width
  const size = isLate ? 'dot-late' : width < DOT_PX ? 'dot-small' : ''
  const isTorn = bar.call.outcome === 'unknown'
  const number = !isTorn ? x + width : at - x < NUMBER_PX * 2 ? at : x
  const numberRoom = x + (isTorn ? width : room) - number
  return (
    <>
      <span className={`dot ${size}`} style={{ left: at, top }} />
      {numberRoom > NUMBER_PX && (
        <span aria-hidden="true" className="dot-number" style={{ left: number, top }}>
          {nth}
        </span>
      )}
    </>
  )
}
