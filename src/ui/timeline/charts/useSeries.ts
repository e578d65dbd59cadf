import { useMemo } from 'react'
import type { Micros } from '../../../core/engine/protocol.ts'
import { getLeadershipIntervals, getRoleChanges, getTermIntervals } from '../../../core/engine/role-history.ts'
import { getFaultBands } from '../../../view-model/scene/fault-intervals.ts'
import {
  getSuccessfulCallsBetween,
  getChartColumns,
  getLatencySpreads,
} from '../../../view-model/scene/charts/chart-columns.ts'
import { getTimeBins } from '../../../view-model/scene/charts/time-bins.ts'
import { frontierOf } from '../frontier.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayer, usePlayerState, usePlayerSelector } from '../../state/usePlayer.ts'

/** More answers than this in a bin, on average, have no dot of their own. */
const MOST_DOTS = 2

/** All that the charts draw of a stretch of time, in bins of `width`, of the shown run as far as it was shown. */
export function useSeries(width: Micros, from: Micros, to: Micros) {
  const player = usePlayer()
  const { version } = usePlayerState()
  const run = player.run()
  const { timeline } = run
  const { now, at, step } = usePlayerSelector(() => ({ now: player.getState().at, ...frontierOf(player) }))
  const known = useMemo(() => ({ at, step }), [at, step])

  const tally = getTimeBins(timeline, known, width)
  const { eventCount: seen } = tally
  const whole = Math.floor(at / width)
  const drawn = useMemo(() => {
    const columns = getChartColumns(tally, from, to, known.at)
    const answers = getSuccessfulCallsBetween(tally, from, to)
    const isCrowded = answers.length > columns.length * MOST_DOTS
    return { columns, answers, spreads: isCrowded ? getLatencySpreads(tally, answers) : undefined }
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- only events, and bins that are over, make others
  }, [tally, seen, whole, from, to])
  const led = useMemo(() => {
    const roles = getRoleChanges(timeline, known)
    return { reigns: getLeadershipIntervals(roles), terms: getTermIntervals(roles) }
  }, [timeline, known])
  const faults = useMemo(() => getFaultBands(run, known), [run, known])

  const selected = useUi(({ selection }) => (selection?.kind === 'op' ? selection.id : undefined))
  const chosen = useMemo(
    () => tally.succeeded.find(({ op }) => op.id === selected),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- an answer may have come since
    [tally, seen, selected],
  )
  return { player, version, now, knownAt: at, tally, ...drawn, ...led, faults, selected, chosen }
}
