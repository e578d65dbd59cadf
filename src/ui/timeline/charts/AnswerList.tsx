import { memo } from 'react'
import type { Micros } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import {
  countCallsUpTo,
  getCallLatency,
  type CompletedCall,
  type TimeBins,
} from '../../../view-model/scene/charts/time-bins.ts'
import { getNodeName, formatTime } from '../../../view-model/scene/display-names.ts'
import { formatRequest } from '../../../view-model/scene/format-requests.ts'
import { formatDuration } from '../../../view-model/scene/format-duration.ts'
import { useRovingFocus } from '../pane/useRovingFocus.ts'
import { strings } from './strings.ts'

interface AnswerListProps {
  readonly player: Player
  readonly tally: TimeBins
  /** The player's: with it the present moves on. */
  readonly version: number
  /** An operation's id. */
  readonly selected: string | undefined
  readonly scale: number
  /** Of the chart. */
  readonly top: number
  readonly yOf: (latency: Micros) => number
  readonly onPick: (answer: CompletedCall) => void
  /** Scrolls to a moment. */
  readonly bring: (at: Micros) => void
}

/** On either side of where one is: the list stays short, however long the run. */
const AROUND = 24

/** The answers around one moment as buttons over their dots: one stop of Tab, from there by arrows. It stays as it is while a run plays. */
export const AnswerList = memo(function AnswerList(props: AnswerListProps) {
  const { player, tally, selected, scale, top, yOf, onPick, bring } = props
  const { plan } = player.run()
  const { succeeded: answers } = tally
  const { box, active, activate, onKeyDown, onBlur } = useRovingFocus<HTMLUListElement>(
    () => [answers.map(({ op, at }) => ({ id: op.id, at }))],
    (stop) => bring(stop.at),
  )
  const chosen = answers.findIndex(({ op }) => op.id === (active ?? selected))
  const stop = chosen >= 0 ? chosen : Math.max(0, countCallsUpTo(answers, player.getState().at) - 1)
  const first = Math.max(0, stop - AROUND)
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- arrows lead from one of its buttons to the next
    <ul
      ref={box}
      className="charts-answers"
      style={{ top }}
      aria-label={strings.answers()}
      onKeyDown={onKeyDown}
      onBlur={onBlur}
    >
      {answers.slice(first, stop + AROUND + 1).map((answer, i) => {
        const { op, client, at } = answer
        return (
          <li key={op.id}>
            <button
              type="button"
              data-stop={op.id}
              tabIndex={first + i === stop ? 0 : -1}
              aria-pressed={op.id === selected}
              aria-label={strings.answer({
                client: getNodeName(plan, client),
                call: formatRequest(op, plan),
                time: formatTime(at, plan),
                latency: formatDuration(getCallLatency(answer)),
              })}
              style={{ left: at * scale, top: yOf(getCallLatency(answer)) }}
              onClick={() => {
                activate(op.id)
                onPick(answer)
              }}
            />
          </li>
        )
      })}
    </ul>
  )
})
