import { useRef, type ComponentProps, type ReactNode } from 'react'
import { formatTime } from '../../../view-model/scene/text/format.ts'
import { Button } from '../../components/Button.tsx'
import { Icon } from '../../components/Icon.tsx'
import { lazyComponent } from '../../components/lazy-component.tsx'
import { useMediaQuery } from '../../hooks/useMediaQuery.ts'
import { useUiStore } from '../../state/ui-store.ts'
import { openInspector } from '../../state/actions/inspector.ts'
import { useExerciseKind } from '../../state/selectors/useExerciseKind.ts'
import { useIsPanelBelowStage } from '../../state/selectors/layout.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import { stepToSignificantEvent } from '../stepping/next-violation.ts'
import { usePlayheadEffect } from '../usePlayheadEffect.ts'
import { TimelineViewSwitch } from '../views/TimelineViewSwitch.tsx'
import { Scrubber } from './Scrubber.tsx'
import { PlaybackOptions } from './PlaybackOptions.tsx'
import './transport.css'

const InlineTimelineView = lazyComponent(() => import('../views/TimelineViewContainers.tsx'), 'InlineTimelineView')
const ExpandedTimelineView = lazyComponent(() => import('../views/TimelineViewContainers.tsx'), 'ExpandedTimelineView')

/** On narrower screens, timeline views open over the stage instead of inline. */
const WIDE_QUERY = '(min-width: 1000px)'
/** In an exercise, these screens have no room for the timeline's lanes. `exercise-layout.css` has the same query. */
const SMALL_QUERY = '(max-width: 999px) and (max-height: 799px)'

/** Playback controls and the timeline. `children` go into the options popover; `title` names the run in a comparison. */
export function PlaybackBar({ children, title }: { children?: ReactNode; title?: ReactNode }) {
  const player = usePlayer()
  const { status, beside } = usePlayerState()
  const isPlaying = status === 'playing'
  const view = useUiStore((ui) => ui.timeView)
  const isExpanded = useUiStore((ui) => ui.isTimeViewExpanded)
  const isDocked = useIsPanelBelowStage()
  const isSmall = useMediaQuery(SMALL_QUERY)
  const isSmallExercise = useExerciseKind() === 'goal' && isSmall && !beside
  // A fault tool needs the graph.
  const hasTool = useUiStore((ui) => ui.tool !== null)
  const isInline = useMediaQuery(WIDE_QUERY) && !isExpanded && view !== 'lanes'
  return (
    <section aria-label="Playback controls" className="page-timeline timeline">
      {title}
      <div className="timeline-controls">
        <div className="timeline-play">
          <StepButton direction={-1} variant="bare" />
          <button
            type="button"
            aria-label={isPlaying ? 'Pause' : 'Play'}
            onClick={() => player.toggle()}
            className="timeline-toggle"
          >
            <Icon name={isPlaying ? 'pause' : 'play'} size={28} />
          </button>
          <StepButton direction={1} variant="bare" />
          <PlaybackOptions>{children}</PlaybackOptions>
        </div>
        <CurrentTime />
        <TimelineViewSwitch />
      </div>
      {isInline && <InlineTimelineView view={view} />}
      <Scrubber isCompact={isInline || isDocked || isSmallExercise} />
      {view !== 'lanes' && !isInline && !hasTool && <ExpandedTimelineView view={view} />}
    </section>
  )
}

export function MobilePlaybackControls({ children }: { children: ReactNode }) {
  const view = useUiStore((ui) => ui.timeView)
  const isExercise = useExerciseKind() === 'goal'
  return (
    <section aria-label="More controls" className="flex flex-1 items-center gap-1 laptop:hidden">
      <StepButton direction={-1} />
      <StepButton direction={1} />
      {/* The key closes the popover when the view changes, so that it does not cover the new view. */}
      <PlaybackOptions key={view}>
        <TimelineViewSwitch />
        {children}
      </PlaybackOptions>
      {isExercise && (
        <Button variant="outline" className="ms-auto text-14" onClick={() => openInspector('script')}>
          Setup
        </Button>
      )}
    </section>
  )
}

function StepButton({ direction, ...props }: { direction: 1 | -1 } & ComponentProps<typeof Button>) {
  const player = usePlayer()
  const label = direction === 1 ? 'Next significant event' : 'Previous significant event'
  return (
    <Button {...props} aria-label={label} onClick={() => stepToSignificantEvent(player, direction)}>
      <Icon name={direction === 1 ? 'forward' : 'back'} size={22} />
    </Button>
  )
}

/** Shows the playhead's time. Updates the DOM directly, because the time changes on every frame. */
function CurrentTime() {
  const player = usePlayer()
  const text = useRef<HTMLSpanElement>(null)
  const textNode = useRef<Node | null>(undefined)
  usePlayheadEffect(() => {
    textNode.current ??= text.current?.firstChild
    const now = formatTime(player.getState().at, player.run().plan)
    if (textNode.current && textNode.current.nodeValue !== now) textNode.current.nodeValue = now
  })
  return (
    <div className="timeline-now">
      <span ref={text} translate="no" title="Real time (not visible to any node)">
        {formatTime(0, player.run().plan)}
      </span>
    </div>
  )
}
