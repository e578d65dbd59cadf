import { useRef, useState, type ReactNode } from 'react'
import { Button } from '../../components/Button.tsx'
import { Icon } from '../../components/Icon.tsx'
import { lazyComponent } from '../../components/lazy-component.tsx'
import { useDismiss } from '../../hooks/useDismiss.ts'
import { usePlayerState, usePlayer } from '../../state/usePlayer.ts'
import { strings } from './strings.ts'

const TimePanel = lazyComponent(() => import('../stepping/TimePanel.tsx'), 'TimePanel')

/**
 * How fast, how far a step goes, where to run to, a stretch to play again and again; whether there is one is seen on the button. On a
 * phone the panel comes from below. `children`: what there is to do with whole runs.
 */
export function TimeTools({ children }: { children?: ReactNode }) {
  const { loop, speed, beside } = usePlayerState()
  const [isOpen, setOpen] = useState(false)
  const isComparing = beside !== undefined
  const [wasComparing, setWasComparing] = useState(isComparing)
  // Whoever has just put two runs beside each other in it wants to see both.
  if (wasComparing !== isComparing) {
    setWasComparing(isComparing)
    setOpen(false)
  }
  const box = useRef<HTMLDivElement>(null)
  useDismiss(box, isOpen, () => setOpen(false))
  const isLooping = loop !== undefined
  const name = { speed: speedText(speed) }
  return (
    <div ref={box} className="timeline-tools">
      <Button
        variant="bare"
        className="gap-1 text-14 font-semibold"
        aria-expanded={isOpen}
        aria-label={isLooping ? strings.timeToolsLooping(name) : strings.timeTools(name)}
        onClick={() => setOpen(!isOpen)}
      >
        {speedText(speed)}
        <Icon name={isLooping ? 'loop' : 'chevron'} size={16} />
      </Button>
      {isOpen && (
        <fieldset aria-label={strings.timeToolsTitle()} className="flap z-30 border-border bg-bg p-4">
          <Speed />
          <TimePanel />
          <div className="mt-2 flex flex-wrap items-center gap-2 border-t border-line pt-3">{children}</div>
        </fieldset>
      )}
    </div>
  )
}

const steps = [0.01, 0.1, 0.5, 1, 2, 10]

/** The pace of the run. */
function Speed() {
  const player = usePlayer()
  const { speed } = usePlayerState()
  return (
    <fieldset aria-label={strings.speed()}>
      <input
        type="range"
        aria-label={strings.speed()}
        aria-valuetext={speedText(speed)}
        className="h-11 w-full accent-ink"
        min={0}
        max={sliderMax}
        value={placeOf(speed)}
        onChange={(event) => player.setSpeed(speedAt(Number(event.target.value)))}
      />
      <div className="flex justify-between">
        {steps.map((step) => (
          <Button
            key={step}
            className="px-1 text-14 aria-pressed:bg-ink aria-pressed:text-bg"
            aria-pressed={speed === step}
            onClick={() => player.setSpeed(step)}
          >
            {speedText(step)}
          </Button>
        ))}
      </div>
    </fieldset>
  )
}

/** The slider is logarithmic: 0 is 0.001×, 60 is 1×, 100 is 100×. */
const perDecade = 20

export const sliderMax = 5 * perDecade

export const speedAt = (place: number): number => {
  const speed = 10 ** (place / perDecade - 3)
  return Number(speed.toPrecision(2))
}

export const placeOf = (speed: number): number => Math.round((Math.log10(speed) + 3) * perDecade)

/** `1×`, `0.05×`, `20×`. */
export const speedText = (speed: number): string => `${Number(speed.toPrecision(2))}×`
