import { useLayoutEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { subscribeThrottled } from '../../../ui/state/throttled-subscribe.ts'
import { useStableCallback } from '../../../ui/hooks/useStableCallback.ts'
import { usePlayer, usePlayerState } from '../../../ui/state/usePlayer.ts'

/** Nobody reads a sentence in less. */
export const LEAST_MS = 1500

/**
 * While the run plays, what is said stays as long as it takes to be read. It is plain data. `isNew`: it has come by itself, and not
 * because somebody went there. `isSo`: whether what was said is so still; else it leaves at once. `under`: what the stage shows at once, as
 * who leads; what was said under something else does not stay beside it. `isNews`: else it takes the place only of what is not so any more.
 */
export function useSteady<Said extends { readonly text: string }>(
  now: Said,
  isSo: (said: Said) => boolean = () => true,
  under?: string,
  isNews = true,
): Said & { readonly isNew: boolean } {
  const player = usePlayer()
  const isPlaying = usePlayerState().status === 'playing'
  const [shown, show] = useState({ ...now, isNew: false })
  const shownSince = useRef(-Infinity)
  const json = JSON.stringify(now)
  const said = useRef({ json, under, now })
  const isStillSo = useStableCallback(() => isSo(said.current.now))
  // With all else that changes in that frame: a sentence by itself would be another.
  useLayoutEffect(() => {
    const next = () => {
      const text = JSON.parse(json) as Said
      if (json !== said.current.json) said.current = { json, under, now: text }
      shownSince.current = performance.now()
      show((before) => ({ ...text, isNew: isPlaying && before.text !== text.text }))
    }
    const isOver = () => said.current.under !== under || performance.now() >= shownSince.current + LEAST_MS
    const isRead = () => !isPlaying || !isStillSo() || (isNews && isOver())
    if (isRead()) {
      next()
      return undefined
    }
    // What waits for its frame may be out of date by then.
    let isLatest = true
    const stop = subscribeThrottled(player, () => (isRead() ? () => isLatest && next() : undefined), flushSync)
    return () => {
      isLatest = false
      stop()
    }
  }, [player, json, isPlaying, under, isNews, isStillSo])
  return isPlaying ? shown : { ...now, isNew: false }
}
