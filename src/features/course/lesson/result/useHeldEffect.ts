import { useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { subscribeThrottled } from '#ui/state/scheduling/throttled-subscription.ts'
import { useStableCallback } from '#ui/hooks/useStableCallback.ts'
import { usePlayer, usePlayerState } from '#ui/state/usePlayer.ts'

export const MIN_CAPTION_MS = 1500

/**
 * Keeps the description of an edit's effect on screen long enough to be read, while it is still true. `caption` must be
 * JSON-serializable. The result's `isNew` is true if it appeared during playback, not after a seek.
 * - `isValid`: if it returns false for the displayed caption, that caption is replaced immediately.
 * - `contextKey`: a value, such as the leader's id, whose change ends the wait.
 * - `isImportant`: if false, `caption` replaces only a caption that is no longer valid.
 */
export function useHeldEffect<T extends { readonly text: string }>(
  caption: T,
  isValid: (current: T) => boolean,
  contextKey: string | undefined,
  isImportant: boolean,
): T & { readonly isNew: boolean } {
  const player = usePlayer()
  const isPlaying = usePlayerState().status === 'playing'
  const [shown, setShown] = useState({ ...caption, isNew: false })
  const shownSince = useRef(-Infinity)
  const json = JSON.stringify(caption)
  const displayed = useRef({ json, contextKey, caption })
  const isStillValid = useStableCallback(() => isValid(displayed.current.caption))
  // A layout effect, so that the caption changes in the same frame as everything else.
  useLayoutEffect(() => {
    const update = () => {
      const parsed = JSON.parse(json) as T
      if (json !== displayed.current.json) displayed.current = { json, contextKey, caption: parsed }
      shownSince.current = performance.now()
      setShown((previous) => ({ ...parsed, isNew: isPlaying && previous.text !== parsed.text }))
    }
    const hasExpired = () =>
      displayed.current.contextKey !== contextKey || performance.now() >= shownSince.current + MIN_CAPTION_MS
    const canReplace = () => !isPlaying || !isStillValid() || (isImportant && hasExpired())
    if (canReplace()) {
      update()
      return undefined
    }
    // A throttled callback may be stale by the time it runs.
    let isLatest = true
    const unsubscribe = subscribeThrottled(
      player,
      () => (canReplace() ? () => isLatest && update() : undefined),
      flushSync,
    )
    return () => {
      isLatest = false
      unsubscribe()
    }
  }, [player, json, isPlaying, contextKey, isImportant, isStillValid])
  return isPlaying ? shown : { ...caption, isNew: false }
}
