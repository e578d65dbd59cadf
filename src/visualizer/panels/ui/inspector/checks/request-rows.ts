import { msToMicros, type Micros } from '#engine/simulator/protocol.ts'
import type { Player } from '#visualizer/player/player.ts'
import { getRequestOutcomeKey } from './request-groups.ts'
import { getOperationTableRows, type OperationTableRow } from '#visualizer/captions/operation-rows.ts'
import { isPausedAtQuestion } from '#visualizer/player/ui/state/selectors/open-question.ts'

/** How long a new request stays hidden, in playback time rather than simulated time. */
const DEBOUNCE_SECONDS = 0.25

/**
 * Returns true if playback is running and a request is so new that showing it in a list could flicker. A request that
 * was already made when playback began never counts as new.
 */
export function isRequestTooNewToShow(calledAt: Micros, player: Player): boolean {
  const { status, at: now } = player.getState()
  const isNew =
    calledAt > player.playback().start.at && now - calledAt < msToMicros(player.run().plan.pace * DEBOUNCE_SECONDS)
  return status === 'playing' && isNew
}

export function getVisibleRequestRows(player: Player): readonly OperationTableRow[] {
  const rows: OperationTableRow[] = []
  for (const row of getOperationTableRows(player.run(), player.getState().moment)) {
    const previous = rows.findLast(({ clientName }) => clientName === row.clientName)
    const hasSameOutcome = previous !== undefined && getRequestOutcomeKey(previous) === getRequestOutcomeKey(row)
    if (hasSameOutcome || !isRequestTooNewToShow(row.calledAt, player)) rows.push(row)
  }
  if (!isPausedAtQuestion(player)) return rows
  return rows.map(({ risk, ...row }) => {
    if (risk !== 'atRisk') return { ...row, ...(risk && { risk }) }
    return { ...row, outcomeText: 'OK', detail: '' }
  })
}
