/** Moves the playhead along the steps from an action or a request to its result. */
import type { Micros } from '#engine/simulator/protocol.ts'
import type { Player } from './player.ts'

/** Returns the times at which the sentences on the way to a result begin, with that of the action and of the result. */
export function listStepTimes(player: Player): readonly Micros[] {
  const told = player.steps().filter(({ resultAt, text }) => resultAt !== undefined && text !== '')
  const times = told.flatMap(({ at, resultAt = at }) => [Math.min(at, resultAt), resultAt])
  return [...new Set(times)].toSorted((a, b) => a - b)
}

/** Pauses at the next or previous step. Returns false if the playhead is not among the steps. */
export function goToAdjacentStep(player: Player, direction: 1 | -1): boolean {
  const { at } = player.getState()
  const times = listStepTimes(player)
  const target = direction === 1 ? times.find((time) => time > at) : times.findLast((time) => time < at)
  if (target === undefined || (!player.currentStep() && !times.includes(at))) return false

  player.jumpTo(target)
  return true
}

/** Returns the time of the result that the current step leads to. */
export function findResultAhead(player: Player): Micros | undefined {
  const resultAt = player.currentStep()?.resultAt
  return resultAt !== undefined && resultAt > player.getState().at ? resultAt : undefined
}

export function skipToResult(player: Player): void {
  const resultAt = findResultAhead(player)
  if (resultAt !== undefined) player.jumpTo(resultAt, player.getState().status === 'playing')
}

/** Returns the time of the user's action, if its steps have led to a later result and are over. */
export function findReplayTime(player: Player): Micros | undefined {
  const action = player.steps().find(({ followsAction }) => followsAction)
  const { at = 0, resultAt = 0 } = action ?? {}
  return at < resultAt && resultAt <= player.getState().at ? at : undefined
}
