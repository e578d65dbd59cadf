import { isEndlessRun } from '#core/engine/run/extension.ts'
import type { Player } from '#runtime/player/player.ts'
import { EMBED_API_VERSION, type EmbedEvent } from './api.ts'

/** Steps to the adjacent pause point. Returns false if the run has none left in that direction. */
export function stepToPausePoint(player: Player, direction: 1 | -1): boolean {
  // A sandbox has no end, so it would keep the clicker forever.
  if (isEndlessRun(player.run().plan)) return false
  const describePosition = () => {
    const state = player.getState()
    return JSON.stringify([state.at, state.stop?.at === state.at && [state.stop.index, state.stop.answer]])
  }
  const { at, stop } = player.getState()
  if (direction === -1 && at === 0 && stop?.answer === undefined) return false
  const before = describePosition()
  player.stepStop(direction)
  return describePosition() !== before
}

/** Gives the keyboard focus to the parent page, and asks it to go to its next or previous slide. */
export function forwardClicker(origin: string, direction: 1 | -1): void {
  // `focus` is one of the few methods that may be called on a window of another origin.
  parent.focus()
  const event: EmbedEvent = { type: 'leave', direction: direction === 1 ? 'next' : 'previous' }
  parent.postMessage({ faultline: EMBED_API_VERSION, ...event }, origin)
  // reveal.js runs this command by default. See https://revealjs.com/postmessage/.
  parent.postMessage(JSON.stringify({ method: direction === 1 ? 'next' : 'prev', args: [] }), origin)
}
