import { memo } from 'react'
import type { Micros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import {
  getLeaderlessTime,
  getLeadershipIntervals,
  getRoleChanges,
  type LeadershipInterval,
} from '../../../core/engine/role-history.ts'
import { lossReasons } from '../../../core/engine/trace.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getAvailabilityUpTo } from '../../../view-model/scene/charts/chart-columns.ts'
import { getCallLatency, type TimeBins } from '../../../view-model/scene/charts/time-bins.ts'
import { joinWithCommas, formatList, formatTime } from '../../../view-model/scene/display-names.ts'
import { formatLossReason } from '../../../view-model/scene/undelivered-markers.ts'
import { formatDuration } from '../../../view-model/scene/format-duration.ts'
import { frontierOf } from '../frontier.ts'
import { chartsOf, readingsAt, percentText, type ChartId } from './present.ts'
import { strings } from './strings.ts'

interface ChartsTableProps {
  readonly player: Player
  readonly tally: TimeBins
  readonly hasLeaders: boolean
  /** The player's: it tells the present anew with each, and not while a run plays. */
  readonly version: number
}

/** Of a run that has lost its leader often, the last times. */
const MOST_TOLD = 8

const titles = {
  answered: strings.answeredRow,
  latency: strings.latencyRow,
  available: strings.availableRow,
  leaderless: strings.leaderlessRow,
  messages: strings.messagesRow,
} as const

/** The charts in words, for those who do not see them. */
export const ChartsTable = memo(function ChartsTable({ player, tally, hasLeaders }: ChartsTableProps) {
  const { timeline, plan } = player.run()
  const { at: now } = player.getState()
  const frontier = frontierOf(player)
  const reigns = getLeadershipIntervals(getRoleChanges(timeline, frontier))
  const readings = readingsAt(tally, reigns, now, frontier.at)
  const summaries = summariesOf(tally, plan, reigns, frontier.at)
  return (
    // Without the margin: where languages run from right to left, a pixel of it could be scrolled to.
    <div className="sr-only m-0">
      <table>
        <caption>{strings.table()}</caption>
        <thead>
          <tr>
            <th scope="col">{strings.chart()}</th>
            <th scope="col">{strings.now({ time: formatTime(now, plan) })}</th>
            <th scope="col">{strings.shown({ time: formatTime(frontier.at, plan) })}</th>
          </tr>
        </thead>
        <tbody>
          {chartsOf(plan, hasLeaders).map((id) => (
            <tr key={id}>
              <th scope="row">{titles[id]()}</th>
              <td>{readings[id].value}</td>
              <td>{summaries[id]}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
})

/** What became of it all, as far as the run was shown. */
function summariesOf(
  tally: TimeBins,
  plan: Plan,
  reigns: readonly LeadershipInterval[],
  knownAt: Micros,
): Readonly<Record<ChartId, string>> {
  const { total } = tally
  const latencies = tally.succeeded.map(getCallLatency).sort((a, b) => a - b)
  const time = (at: Micros) => formatTime(at, plan)
  const median = latencies[(latencies.length - 1) >> 1]
  const availability = getAvailabilityUpTo(tally, knownAt)
  const gaps = reigns.filter(({ leaders: who }) => who.length === 0)
  const stretches = gaps.map(({ from, to }) =>
    to === Infinity
      ? strings.leaderlessSince({ from: time(from) })
      : strings.leaderlessOnce({ from: time(from), to: time(to) }),
  )
  return {
    answered: strings.answeredSoFar({ ...total, open: tally.open.size }),
    latency:
      median === undefined
        ? strings.noAnswer()
        : strings.latencySoFar({ median: formatDuration(median), longest: formatDuration(tally.max.latency) }),
    available: availability === null ? strings.none() : percentText(availability),
    leaderless:
      stretches.length === 0
        ? strings.alwaysLed()
        : strings.leaderlessTotal({
            total: formatDuration(getLeaderlessTime(reigns, knownAt)),
            stretches: formatList(stretches.slice(-MOST_TOLD)),
          }),
    messages: joinWithCommas([
      strings.ofThem({ what: strings.keyDelivered(), number: total.delivered }),
      ...lossReasons.map((why) => strings.ofThem({ what: formatLossReason(why), number: total[why] })),
    ]),
  }
}
