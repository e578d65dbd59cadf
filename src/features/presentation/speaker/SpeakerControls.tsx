import { formatTime } from '../../../view-model/scene/display-names.ts'
import { CompareButton } from '../../runs/compare/CompareButton.tsx'
import { StopButtons } from '../Stops.tsx'
import { toggleDark } from '../keys.ts'
import { useHall } from '../state.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Checkbox } from '../../../ui/components/Select.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { formatLoop } from '../../../ui/timeline/stepping/playback-loop.ts'
import { usePlayer, usePlayerState, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { playOrPause } from './keys.ts'
import { strings } from './strings.ts'

/** Everything that moves the run, here and in the audience's window. */
export function SpeakerControls({ turn }: { turn: (by: 1 | -1) => void }) {
  const player = usePlayer()
  const { status } = usePlayerState()
  const isDark = useHall((now) => now.isDark)
  const isPlaying = status === 'playing'
  return (
    <section aria-label={strings.steering()} dir="ltr" className="speaker-steering">
      <div className="flex items-center gap-2">
        <Button variant="outline" className="max-tablet:px-2.5!" onClick={() => turn(-1)}>
          <Icon name="back" />
          {strings.previousStop()}
        </Button>
        <button
          type="button"
          aria-label={isPlaying ? strings.pause() : strings.play()}
          disabled={status === 'ended'}
          onClick={() => playOrPause(player)}
          className="flex size-14 shrink-0 items-center justify-center rounded-pill bg-ink text-bg disabled:opacity-50"
        >
          <Icon name={isPlaying ? 'pause' : 'play'} size={28} />
        </button>
        <Button variant="outline" className="max-tablet:px-2.5!" onClick={() => turn(1)}>
          {strings.nextStop()}
          <Icon name="forward" />
        </Button>
      </div>
      <Now />
      <StopButtons />
      <CompareButton />
      <Looping />
      <Button
        variant="outline"
        aria-pressed={isDark}
        className="ms-auto aria-pressed:bg-ink aria-pressed:text-bg"
        onClick={toggleDark}
      >
        {strings.blackPage()}
      </Button>
    </section>
  )
}

function Now() {
  const player = usePlayer()
  const now = usePlayerSelector(() => formatTime(player.getState().at, player.run().plan))
  return <p className="min-w-20 text-end font-mono text-18 tabular-nums">{now}</p>
}

/** What is played again and again, and the end of that. */
function Looping() {
  const player = usePlayer()
  const { loop } = usePlayerState()
  if (!loop) return null
  return (
    <Button variant="outline" className="text-14" onClick={() => player.loop(null)}>
      <Icon name="loop" />
      {strings.loops({ stretch: formatLoop(player) })}
      <span className="sr-only">{strings.endLoop()}</span>
      <Icon name="close" size={16} />
    </Button>
  )
}

/** What the keys do, and whether single letters do anything (WCAG 2.1.4). */
export function AboutKeys() {
  const isOn = useUi((ui) => ui.letterKeys)
  const setLetterKeys = useUi((ui) => ui.setLetterKeys)
  return (
    <div className="mt-4 border-t border-line pt-3 text-14 text-muted">
      <p>{strings.keys()}</p>
      <Checkbox checked={isOn} onChange={setLetterKeys}>
        {strings.letters()}
      </Checkbox>
    </div>
  )
}
