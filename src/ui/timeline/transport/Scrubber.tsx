import { useEffect, useRef, type PointerEvent } from 'react'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import { lazyComponent } from '../../components/lazy-component.tsx'
import { subscribeThrottled } from '../../state/throttled-subscribe.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import { strings } from './strings.ts'

const Lanes = lazyComponent(() => import('../lanes/Lanes.tsx'), 'Lanes')
const Track = lazyComponent(() => import('../lanes/Track.tsx'), 'Track')

/** A finger that presses moves so much. */
const STILL_PX = 3
/** Of many, several may share a lane: `6 clients` is as wide as so many letters of most names. */
const MANY = { nodes: 6, letters: 7 }

/**
 * The time of the run, with its lanes on it and a line for now. What nobody has seen yet is not there. `isBare`: only a thin track, under
 * another view of that time.
 */
export function Scrubber({ isBare }: { isBare: boolean }) {
  const player = usePlayer()
  usePlayerState()
  const track = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const place = (): undefined => {
      const slider = track.current
      if (!slider) return
      const { at } = player.getState()
      const { plan } = player.run()
      // The lanes begin where the longest name ends.
      const shared = plan.nodes.length < MANY.nodes ? 0 : MANY.letters
      const longest = Math.max(shared, ...plan.nodes.map(({ name }) => name.length))
      slider.style.setProperty('--letters', String(longest))
      slider.setAttribute('aria-valuenow', String(Math.round(at / 1000)))
      slider.setAttribute('aria-valuetext', formatTime(at, plan))
    }
    place()
    return subscribeThrottled(player, place)
  }, [player])

  const beganAt = useRef(0)
  const seekTo = (event: PointerEvent<HTMLDivElement>) => {
    const { left, width } = event.currentTarget.getBoundingClientRect()
    const share = Math.min(1, Math.max(0, (event.clientX - left) / width))
    const { endsAt } = player.run().plan
    // No finer than can be pointed at: what is done there has a time that people would write.
    const finest = 10 ** Math.max(0, Math.floor(Math.log10(endsAt / Math.max(1, width))))
    player.seek(Math.min(endsAt, Math.round((share * endsAt) / finest) * finest))
  }
  return (
    <div
      ref={track}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- an input cannot carry the lanes of a run
      role="slider"
      tabIndex={0}
      aria-label={strings.observerTime()}
      aria-valuemin={0}
      aria-valuemax={Math.round(player.run().plan.endsAt / 1000)}
      aria-valuenow={0}
      className={`timeline-time ${isBare ? 'timeline-bare' : ''}`}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        beganAt.current = event.clientX
        const mark = event.target instanceof Element && event.target.closest<HTMLElement>('[data-at]')
        if (mark) player.seek(Number(mark.dataset['at']))
        else seekTo(event)
      }}
      onPointerMove={(event) => {
        const isDrag = Math.abs(event.clientX - beganAt.current) > STILL_PX
        if (isDrag && event.currentTarget.hasPointerCapture(event.pointerId)) seekTo(event)
      }}
    >
      {isBare ? <Track /> : <Lanes />}
    </div>
  )
}
