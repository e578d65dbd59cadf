import { useMemo, type ReactNode } from 'react'
import { hasConstantNetworkDelay } from '../../runtime/batch/network-delay-jitter.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Checkbox } from '../../ui/components/Select.tsx'
import { usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import {
  canIncludeFixInSweep,
  getChosenSweepParameters,
  countFaultsTiedToSendTime,
  getRunPlanForBatch,
  withOptionalSweepJitter,
  startBatchOfCurrentScenario,
} from './batch-from-current-scenario.ts'
import { usesManualDelivery } from '../../core/engine/manual-delivery-moves.ts'
import { SweepParameterPicker } from './SweepParameterPicker.tsx'
import { cancelBatch, setBatchFormOptions, useBatchStore } from './store.ts'
import { getSelectedSweepAxes } from './sweep-spec.ts'
import { strings } from './strings.ts'
import { pluralCountParams } from './format-batch-stats.ts'

export function BatchRunForm({ isRunning, children }: { isRunning: boolean; children: ReactNode }) {
  const workspace = useWorkspace()
  usePlayerState()
  const options = useBatchStore((state) => state.options)
  const { seedCount, seedsPerPoint, withFix, addJitter } = options
  const shownPlan = workspace.player.run().plan
  const currentPlan = useMemo(() => getRunPlanForBatch(shownPlan), [shownPlan])
  const plan = useMemo(() => withOptionalSweepJitter(currentPlan, addJitter), [currentPlan, addJitter])
  const axes = getSelectedSweepAxes(plan, getChosenSweepParameters(workspace, options))
  const hasFix = canIncludeFixInSweep(workspace, axes)
  const points = axes.reduce((count, { values }) => count * values.length, hasFix && withFix ? 2 : 1)
  const seedSpecificCount = countFaultsTiedToSendTime(currentPlan.scenario)
  const fixTitle = workspace.origin.variants?.find(({ id }) => id === 'fixed')?.title
  return (
    <form
      noValidate
      onSubmit={(event) => {
        event.preventDefault()
        startBatchOfCurrentScenario(workspace)
      }}
    >
      {children}
      {usesManualDelivery(shownPlan.scenario) && (
        <p className="mb-3 text-14">
          {currentPlan === shownPlan ? strings.sameSchedule() : strings.automaticDelivery()}
        </p>
      )}
      <fieldset disabled={isRunning} className="mb-3 min-w-0">
        <SweepParameterPicker
          plan={plan}
          axes={axes}
          onChoose={(chosen) => setBatchFormOptions({ parameters: { workspace, chosen } })}
        />
      </fieldset>
      {axes.length > 0 && (
        <p aria-hidden="true" className="mb-1 text-13 text-muted">
          {strings.runsPerPoint()}
        </p>
      )}
      <div className="flex flex-wrap items-center gap-2">
        {axes.length > 0 ? (
          <SizePicker
            label={strings.runsPerPoint()}
            sizes={[50, 200, 1000]}
            chosen={seedsPerPoint}
            disabled={isRunning}
            onChoose={(size) => setBatchFormOptions({ seedsPerPoint: size })}
          />
        ) : (
          <SizePicker
            label={strings.runCount()}
            sizes={[100, 1000, 10_000]}
            chosen={seedCount}
            disabled={isRunning}
            onChoose={(size) => setBatchFormOptions({ seedCount: size })}
          />
        )}
        {isRunning ? (
          <Button key="cancel" variant="outline" onClick={cancelBatch}>
            {strings.cancel()}
          </Button>
        ) : (
          <Button key="start" type="submit" variant="filled">
            {strings.startRuns(pluralCountParams(axes.length > 0 ? points * seedsPerPoint : seedCount))}
          </Button>
        )}
      </div>
      <fieldset disabled={isRunning} className="mt-2">
        <legend className="sr-only">{strings.scenarioOptions()}</legend>
        {hasFix && (
          <Checkbox checked={withFix} onChange={(isOn) => setBatchFormOptions({ withFix: isOn })}>
            {strings.compareWithFix()} <span className="text-muted">{translate(fixTitle ?? '')}</span>
          </Checkbox>
        )}
        {hasConstantNetworkDelay(currentPlan.scenario) && (
          <Checkbox checked={addJitter} onChange={(isOn) => setBatchFormOptions({ addJitter: isOn })}>
            {strings.varyDelays()} <span className="text-muted">{strings.varyDelaysHint()}</span>
          </Checkbox>
        )}
      </fieldset>
      {seedSpecificCount > 0 && (
        <p className="mt-1 text-13 text-muted">{strings.seedSpecificWarning({ count: seedSpecificCount })}</p>
      )}
    </form>
  )
}

interface SizePickerProps {
  readonly label: string
  readonly sizes: readonly number[]
  readonly chosen: number
  readonly disabled: boolean
  readonly onChoose: (size: number) => void
}

function SizePicker({ label, sizes, chosen, disabled, onChoose }: SizePickerProps) {
  return (
    <fieldset className="batch-sizes" disabled={disabled}>
      <legend className="sr-only">{label}</legend>
      {sizes.map((size) => (
        <label key={size} className="batch-size">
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
