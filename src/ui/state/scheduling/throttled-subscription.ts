import { isCaptionWorthy } from '../../../core/engine/trace.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { isNarratedByEvents } from '../../../runtime/player/reading-time.ts'

/** Interval between updates during playback. Users cannot read faster than this. */
const POLL_INTERVAL_MS = 400
/** The text follows the picture sooner when there is a new caption, unless the cluster is too large to afford that. */
const NEW_CAPTION = { intervalMs: 100, maxNodes: 16 }
const FRAME_BUDGET_MS = 0.3

/** Checks for a change. Returns a function that renders it, or `undefined` if nothing changed. */
type Poll = () => (() => void) | undefined

/** Runs `render` and applies its updates synchronously, like React's `flushSync`. */
type Flush = (render: () => void) => void

/**
 * Calls `poll` immediately after a pause, seek or edit, and a few times per second during playback. During playback,
 * the work is spread over several frames to avoid dropped frames. Returns an unsubscribe function.
 */
export function subscribeThrottled(player: Player, poll: Poll, flush: Flush = (render) => render()): () => void {
  const polls = getPlaybackPolls(player)
  polls.set(poll, flush)
  const unsubscribe = player.subscribe(() => poll()?.())
  return () => {
    polls.delete(poll)
    unsubscribe()
  }
}

const getPlaybackPolls = memoizeWeak((player: Player): Map<Poll, Flush> => {
  const polls = new Map<Poll, Flush>()
  let tasks: (() => void)[] = []
  let polled = { atMs: -Infinity, eventCount: 0 }
  const countEvents = () => player.run().timeline.traceCount(player.getState().moment)
  const isDue = (elapsedMs: number): boolean => {
    if (elapsedMs >= POLL_INTERVAL_MS) return true
    const { plan, timeline } = player.run()
    if (elapsedMs < NEW_CAPTION.intervalMs || plan.nodes.length > NEW_CAPTION.maxNodes) return false
    return isNarratedByEvents(plan) && timeline.trace.slice(polled.eventCount, countEvents()).some(isCaptionWorthy)
  }
  const onFrame = (): void => {
    const startedAt = performance.now()
    // Playback stopped with a discrete change, which already ran every poll.
    if (player.getState().status !== 'playing') tasks = []
    else if (tasks.length === 0 && isDue(startedAt - polled.atMs)) {
      tasks = [...polls].map(([poll, flush]) => () => {
        const render = poll()
        if (render) tasks.push(() => flush(render))
      })
      polled = { atMs: startedAt, eventCount: countEvents() }
    }
    do tasks.shift()?.()
    while (tasks.length > 0 && performance.now() - startedAt < FRAME_BUDGET_MS)
  }
  // Run before paint, in the same frame as the stage; otherwise a slow machine shows two different moments at once.
  player.onFrame(() => queueMicrotask(onFrame))
  return polls
})
