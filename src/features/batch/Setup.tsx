import { useMemo, type ReactNode } from 'react'
import { hasFixedDelays } from '../../runtime/batch/jitter.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Checkbox } from '../../ui/components/Select.tsx'
import { usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { canHaveFix, dialsChosen, linesOfOneRun, planToTurn, startFrom } from './choose.ts'
import { ParameterPicker } from './ParameterPicker.tsx'
import { cancel, choose, useMany } from './store.ts'
import { turnsOf } from './sweep.ts'
import { strings } from './texts.ts'
import { counted } from './strings.ts'

/** How many, and of what. */
export function Setup({ isPlaying, children }: { isPlaying: boolean; children: ReactNode }) {
  const work = useWorkspace()
  usePlayerState()
  const choice = useMany((state) => state.choice)
  const { seeds, seedsEach, withFix, variesDelays } = choice
  const present = work.player.run().plan
  const plan = useMemo(() => planToTurn(present, variesDelays), [present, variesDelays])
  const turns = turnsOf(plan, dialsChosen(work, choice))
  const hasFix = canHaveFix(work, turns)
  const points = turns.reduce((count, { values }) => count * values.length, hasFix && withFix ? 2 : 1)
  const bound = linesOfOneRun(present.scenario)
  const fixTitle = work.origin.variants?.find(({ id }) => id === 'fixed')?.title
  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault()
        startFrom(work)
      }}
    >
      {children}
      <fieldset disabled={isPlaying} className="mb-3 min-w-0">
        <ParameterPicker plan={plan} turns={turns} onChoose={(chosen) => choose({ dials: { work, chosen } })} />
      </fieldset>
      {turns.length > 0 && (
        <p aria-hidden="true" className="mb-1 text-13 text-muted">
          {strings.seedsEach()}
        </p>
      )}
      <div className="flex flex-wrap items-center gap-2">
        {turns.length > 0 ? (
          <Sizes
            label={strings.seedsEach()}
            sizes={[50, 200, 1000]}
            chosen={seedsEach}
            isOff={isPlaying}
            onChoose={(size) => choose({ seedsEach: size })}
          />
        ) : (
          <Sizes
            label={strings.howManyTimes()}
            sizes={[100, 1000, 10_000]}
            chosen={seeds}
            isOff={isPlaying}
            onChoose={(size) => choose({ seeds: size })}
          />
        )}
        {isPlaying ? (
          <Button key="cancel" variant="outline" onClick={cancel}>
            {strings.cancel()}
          </Button>
        ) : (
          <Button key="start" type="submit" variant="filled">
            {strings.runIt(counted(turns.length > 0 ? points * seedsEach : seeds))}
          </Button>
        )}
      </div>
      <fieldset disabled={isPlaying} className="mt-2">
        <legend className="sr-only">{strings.ofWhat()}</legend>
        {hasFix && (
          <Checkbox checked={withFix} onChange={(isOn) => choose({ withFix: isOn })}>
            {strings.withFix()} <span className="text-muted">{translate(fixTitle ?? '')}</span>
          </Checkbox>
        )}
        {hasFixedDelays(present.scenario) && (
          <Checkbox checked={variesDelays} onChange={(isOn) => choose({ variesDelays: isOn })}>
            {strings.variesDelays()} <span className="text-muted">{strings.variesHow()}</span>
          </Checkbox>
        )}
      </fieldset>
      {bound > 0 && <p className="mt-1 text-13 text-muted">{strings.linesOfOneRun({ count: bound })}</p>}
    </form>
  )
}

interface SizesProps {
  readonly label: string
  readonly sizes: readonly number[]
  readonly chosen: number
  readonly isOff: boolean
  readonly onChoose: (size: number) => void
}

function Sizes({ label, sizes, chosen, isOff, onChoose }: SizesProps) {
  return (
    <fieldset className="many-sizes" disabled={isOff}>
      <legend className="sr-only">{label}</legend>
      {sizes.map((size) => (
        <label key={size} className="many-size">
          <input
            type="radio"
            name="seeds"
            className="sr-only"
            checked={chosen === size}
            onChange={() => onChoose(size)}
          />
          {formatNumber(size)}
        </label>
      ))}
    </fieldset>
  )
}
