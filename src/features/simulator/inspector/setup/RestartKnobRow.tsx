import { useId, useState } from 'react'
import { scenarioWithSetting } from '../../../../core/engine/scenario/setting-change.ts'
import type { ProtocolKnob } from '../../../../core/engine/protocol/settings.ts'
import type { Scenario } from '../../../../core/engine/scenario/schema.ts'
import { KnobRow } from '../../../../ui/components/ProtocolKnobs.tsx'
import { FieldErrorMessage, textFieldClass } from '../../../../ui/components/TextArea.tsx'
import { navigate } from '../../../../ui/state/navigation.ts'
import { usePlayer } from '../../../../ui/state/usePlayer.ts'
import { findSandboxForSetting } from '../../../algorithms/sandbox/matching-sandbox.ts'
import { getEditableScenario, tryChangeRunSetup } from '../../setup/changes.ts'
import { toCustomScenario } from '../../setup/edits/new-scenario.ts'
import { describeSetupError } from '../../setup/setup-error.ts'
import { useRunSetup } from '../../setup/useRunSetup.ts'

/** Edits a knob that cannot change during a run. A new value restarts the run, or opens another algorithm's sandbox. */
export function RestartKnobRow({ name, knob }: { name: string; knob: ProtocolKnob }) {
  const player = usePlayer()
  const { plan, replace } = useRunSetup()
  const id = useId()
  const [draft, setDraft] = useState<string>()
  const [error, setError] = useState<string>()
  const current = plan.config[name]
  const withValue = (scenario: Scenario, value: unknown) =>
    scenarioWithSetting(scenario, { do: 'set', knob: name, value })
  const restartWith = (value: unknown) => {
    const problem = value === current ? undefined : tryChangeRunSetup(player, (scenario) => withValue(scenario, value))
    setError(problem && describeSetupError(problem, plan.protocol, name))
    if (!problem) setDraft(undefined)
  }
  const choose = async (value: unknown) => {
    const slug = await findSandboxForSetting(plan, name, value)
    if (slug === plan.scenario.sandbox) return restartWith(value)
    if (slug !== undefined) return navigate(`/algorithms/${slug}/`)
    const title = plan.protocol.title
    replace((workspace) => withValue({ ...toCustomScenario(getEditableScenario(workspace)), title }, value))
  }
  const notes = (
    <div id={`${id}-notes`} className="text-13 text-muted">
      <div role="alert">{error !== undefined && <FieldErrorMessage id={`${id}-error`} text={error} />}</div>
      Changing this setting restarts the run.
    </div>
  )
  if (knob.kind !== 'text') {
    return (
      <KnobRow knob={knob} value={current} onChange={(value) => void choose(value)}>
        {notes}
      </KnobRow>
    )
  }
  const commit = () => draft !== undefined && restartWith(draft.trim())
  return (
    <div className="border-b border-line py-2">
      <label htmlFor={id} className="mb-1 block text-14">
        {knob.label}
      </label>
      <textarea
        id={id}
        // Fallback for browsers without `field-sizing`.
        rows={2}
        spellCheck={false}
        placeholder={knob.example === undefined ? undefined : `Example: ${knob.example}`}
        aria-invalid={error !== undefined}
        aria-describedby={`${id}-notes`}
        className={`${textFieldClass} field-sizing-content min-h-11 resize-none py-2 font-mono`}
        value={draft ?? String(current)}
        onChange={(event) => setDraft(event.target.value)}
        onBlur={commit}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || event.shiftKey) return
          event.preventDefault()
          commit()
        }}
      />
      {knob.help && <p className="text-13 text-muted">{knob.help}</p>}
      {notes}
    </div>
  )
}
