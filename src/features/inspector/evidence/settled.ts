import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { endOf } from './groups.ts'
import { getOperationRows, type OperationRow } from '../../../view-model/narration/operation-rows.ts'
import { strings } from '../../../view-model/narration/strings.ts'
import { isAskingQuestion } from '../../../ui/state/is-asking-question.ts'

/** Of watching. */
const FRESH_SECONDS = 0.25

/** Where the run last stood still. */
const stood = new WeakMap<Player, Micros>()

/**
 * While the run plays, what was asked just now may come, change and go in one blink: it waits until it is like what came before it. What
 * was there when the run stood has been seen, and stays.
 */
export function isFresh(calledAt: Micros, player: Player): boolean {
  const { status, at: now } = player.getState()
  if (status !== 'playing') stood.set(player, now)
  const isNew =
    calledAt > (stood.get(player) ?? 0) && now - calledAt < msToMicros(player.run().plan.pace * FRESH_SECONDS)
  return status === 'playing' && isNew
}

export function ledgerAt(player: Player): readonly OperationRow[] {
  const rows: OperationRow[] = []
  for (const row of getOperationRows(player.run(), player.getState().moment)) {
    const before = rows.findLast(({ clientName: who }) => who === row.clientName)
    const isAlike = before !== undefined && endOf(before) === endOf(row)
    if (isAlike || !isFresh(row.calledAt, player)) rows.push(row)
  }
  if (!isAskingQuestion(player)) return rows
  return rows.map(({ risk: fate, ...row }) => {
    if (fate !== 'atRisk') return { ...row, ...(fate && { risk: fate }) }
    return { ...row, outcomeText: strings.ok(), detail: '' }
  })
}
