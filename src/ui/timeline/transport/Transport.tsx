import { useRef, type ReactNode } from 'react'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import { Button } from '../../components/Button.tsx'
import { Icon } from '../../components/Icon.tsx'
import { lazyComponent } from '../../components/lazy-component.tsx'
import { useMediaQuery } from '../../hooks/useMediaQuery.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import { stepSignificant } from '../stepping/violation.ts'
import { usePlayheadEffect } from '../usePlayheadEffect.ts'
import { ViewSwitch } from '../views/ViewSwitch.tsx'
import { Scrubber } from './Scrubber.tsx'
import { TimeTools } from './TimeTools.tsx'
import { strings } from './strings.ts'
import './transport.css'

const ViewInPlace = lazyComponent(() => import('../views/OpenView.tsx'), 'ViewInPlace')
const ViewInFull = lazyComponent(() => import('../views/OpenView.tsx'), 'ViewInFull')

/** Below that the lanes have no room for anything else. */
const ROOMY = '(min-width: 1000px)'

/** What moves the run, and the run as lanes. `children`: which run is shown, and what else there is to do with runs;
 *  `title`: whose time it is, where two are in sight. */
export function Transport({ children, title }: { children?: ReactNode; title?: ReactNode }) {
  const player = usePlayer()
  const { status } = usePlayerState()
  const isPlaying = status === 'playing'
  const view = useUi((ui) => ui.timeView)
  const isLarge = useUi((ui) => ui.isTimeViewExpanded)
  const isInPlace = useMediaQuery(ROOMY) && !isLarge && view !== 'lanes'
  return (
    <section
      aria-label={strings.transport()}
      // As on any player: time goes from left to right.
      dir="ltr"
      className="page-timeline timeline"
    >
      {title}
      <div className="timeline-controls">
        <div className="timeline-play">
          <Button
            variant="bare"
            className="timeline-step"
            aria-label={strings.previousEvent()}
            onClick={() => stepSignificant(player, -1)}
          >
            <Icon name="back" size={22} />
          </Button>
          <button
            type="button"
            aria-label={isPlaying ? strings.pause() : strings.play()}
            onClick={() => player.toggle()}
            className="timeline-toggle"
          >
            <Icon name={isPlaying ? 'pause' : 'play'} size={28} />
          </button>
          <Button
            variant="bare"
            className="timeline-step"
            aria-label={strings.nextEvent()}
            onClick={() => stepSignificant(player, 1)}
          >
            <Icon name="forward" size={22} />
          </Button>
          <TimeTools>{children}</TimeTools>
        </div>
        <Now />
        <ViewSwitch />
      </div>
      {isInPlace && <ViewInPlace view={view} />}
      <Scrubber isBare={isInPlace} />
      {view !== 'lanes' && !isInPlace && <ViewInFull view={view} />}
    </section>
  )
}

/** What has no room beside the lanes of a phone or a tablet. */
export function MoreControls({ children }: { children: ReactNode }) {
  const player = usePlayer()
  const view = useUi((ui) => ui.timeView)
  return (
    <section aria-label={strings.moreControls()} dir="ltr" className="flex flex-1 items-center gap-1 laptop:hidden">
      <Button aria-label={strings.previousEvent()} onClick={() => stepSignificant(player, -1)}>
        <Icon name="back" size={22} />
      </Button>
      <Button aria-label={strings.nextEvent()} onClick={() => stepSignificant(player, 1)}>
        <Icon name="forward" size={22} />
      </Button>
      {/* It closes when another view was chosen in it, which it would cover. */}
      <TimeTools key={view}>
        <ViewSwitch />
        {children}
      </TimeTools>
    </section>
  )
}

/** Written straight into the page, since it changes every frame. */
function Now() {
  const player = usePlayer()
  const text = useRef<HTMLSpanElement>(null)
  usePlayheadEffect(() => {
    const line = text.current?.firstChild
    const now = formatTime(player.getState().at, player.run().plan)
    if (line && line.nodeValue !== now) line.nodeValue = now
  })
  return (
    <div className="timeline-now">
      <span ref={text} title={strings.observerTime()}>
        {formatTime(0, player.run().plan)}
      </span>
    </div>
  )
}
