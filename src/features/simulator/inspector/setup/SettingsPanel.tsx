import type { Config } from '../../../../core/engine/protocol.ts'
import { usePlayer, usePlayerState, usePlayerSelector } from '../../../../ui/state/usePlayer.ts'
import { hasSameJsonText } from '../../../../core/engine/scenario/user-edits.ts'
import type { RunPlan } from '../../../../core/engine/plan.ts'
import { getKnobName } from '../../../../view-model/scene/text/intervention-labels.ts'
import {
  withFixedSettings,
  createKnobUnderTest,
  disabledRuleUnderTest,
  type SettingUnderTest,
} from '../../../../runtime/fault-search/setting-under-test.ts'
import { lazyComponent } from '../../../../ui/components/lazy-component.tsx'
import { ProtocolConfigWarnings, KnobRow, SafetyRuleRow } from '../../../../ui/components/ProtocolKnobs.tsx'
import { changeProtocolSetting } from '../../../../ui/state/actions/settings.ts'
import { getApplicableKnobs, getApplicableRules } from '../../../../core/engine/protocol/applicable-settings.ts'

const FaultSearchSection = lazyComponent(
  () => import('../../fault-search/FaultSearchSection.tsx'),
  'FaultSearchSection',
)

const RestartKnobRow = lazyComponent(() => import('./RestartKnobRow.tsx'), 'RestartKnobRow')

/** Edits the protocol's settings or its safety rules. A changed one offers a fault search. */
export function SettingsPanel({ part }: { part: 'settings' | 'rules' }) {
  const player = usePlayer()
  const { at } = usePlayerState()
  const { plan } = player.run()
  const config = usePlayerSelector(() => player.world().config)
  const servers = usePlayerSelector(() => player.world().nodes.filter(({ client }) => !client).length)
  const scenario = withFixedSettings(plan, config)
  // Used as a React key, so that search results are discarded when the run changes.
  const runKey = JSON.stringify(scenario)
  const renderSearch = (name: string) => {
    const changed = getChangedSetting(name, config, plan)
    return changed && <FaultSearchSection key={runKey} scenario={scenario} {...changed} />
  }
  const knobs = getApplicableKnobs(plan, config)
  const rules = getApplicableRules(plan, config)
  const hasLiveSettings = part === 'settings' ? knobs.some(([, { isFixed }]) => !isFixed) : rules.length > 0
  const hint =
    at === 0
      ? 'Changes made at the start of the run become part of the scenario.'
      : 'A change made now is recorded as an action at the current time. To change the scenario itself, go back to the start.'
  const emptyHint =
    part === 'rules'
      ? 'This algorithm has no safety rules that can be switched off.'
      : knobs.length === 0 && 'This algorithm has no settings.'
  return (
    <>
      <p className="mb-2 text-13 text-muted">{hasLiveSettings ? hint : emptyHint}</p>
      {part === 'settings' && <ProtocolConfigWarnings plan={plan} config={config} servers={servers} />}
      {part === 'settings'
        ? knobs.map(([name, knob]) => (
            <div key={name} data-knob={name}>
              {knob.isFixed ? (
                <RestartKnobRow name={name} knob={knob} />
              ) : (
                <KnobRow
                  key={JSON.stringify(config[name])}
                  knob={knob}
                  value={config[name]}
                  onChange={(value) => changeProtocolSetting(player, { do: 'set', knob: name, value })}
                >
                  {renderSearch(name)}
                </KnobRow>
              )}
            </div>
          ))
        : rules.map((rule) => (
            <SafetyRuleRow
              key={rule.id}
              rule={rule}
              isOn={config.rules[rule.id] !== false}
              onChange={(on) => changeProtocolSetting(player, { do: 'set', rule: rule.id, on })}
            >
              {renderSearch(rule.id)}
            </SafetyRuleRow>
          ))}
      {part === 'rules' && rules.every(({ id }) => config.rules[id] !== false) && (
        <FaultSearchSection key={runKey} scenario={scenario} />
      )}
    </>
  )
}

/** Describes how the user changed the setting or safety rule `name`. Returns `undefined` if it is unchanged. */
function getChangedSetting(
  name: string,
  config: Config,
  { protocol, authored }: RunPlan,
): { underTest: SettingUnderTest; name: string } | undefined {
  const rule = protocol.rules.find(({ id }) => id === name)
  if (rule)
    return config.rules[name] === false ? { underTest: disabledRuleUnderTest(name), name: rule.title } : undefined
  const knob = protocol.knobs[name]
  const [value, before] = [config[name], authored.knobs?.[name] ?? knob?.default]
  if (!knob || hasSameJsonText(value, before)) return undefined
  return { underTest: createKnobUnderTest(name, value, before), name: getKnobName(knob) }
}
