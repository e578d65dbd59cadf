import type { Config } from '../../../core/engine/protocol.ts'
import { translate } from '../../../lib/i18n.ts'
import { strings } from './strings.ts'
import { usePlayer, usePlayerState, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { change } from './change.ts'
import { isJsonEqual } from '../../../core/engine/user-edits.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { getKnobName } from '../../../view-model/scene/intervention-labels.ts'
import {
  withFixedConfig,
  knobUnderTest,
  ruleUnderTest,
  type SettingUnderTest,
} from '../../../runtime/fault-search/setting-under-test.ts'
import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { ConfigWarnings, ProtocolKnobs } from '../../../ui/components/knobs/ProtocolKnobs.tsx'

const FindAWay = lazyComponent(() => import('../../fault-search/FindViolation.tsx'), 'FindViolation')

/** Shows the settings and safety rules of the current run. */
export function KnobsPanel() {
  const player = usePlayer()
  const { at } = usePlayerState()
  const { plan } = player.run()
  const { protocol } = plan
  const config = usePlayerSelector(() => player.world().config)
  const servers = usePlayerSelector(() => player.world().nodes.filter(({ client }) => !client).length)
  const scenario = withFixedConfig(plan, config)
  // What was found is about one run: it goes with it.
  const run = JSON.stringify(scenario)
  const below = (name: string) => {
    const suspect = suspectOf(name, config, plan)
    return suspect && <FindAWay key={run} scenario={scenario} {...suspect} />
  }
  return (
    <>
      <p className="mb-4 text-14 text-muted">{at === 0 ? strings.atBeginning() : strings.later()}</p>
      <ProtocolKnobs
        protocol={protocol}
        config={config}
        onSet={(setting) => change(player, setting)}
        renderBelow={below}
      >
        <ConfigWarnings plan={plan} config={config} servers={servers} />
      </ProtocolKnobs>
      {protocol.rules.every(({ id }) => config.rules[id] !== false) && <FindAWay key={run} scenario={scenario} />}
    </>
  )
}

/** A rule that is off, or a knob that is not as the story has it. */
function suspectOf(
  name: string,
  config: Config,
  { protocol, authored: story }: Plan,
): { underTest: SettingUnderTest; name: string } | undefined {
  const rule = protocol.rules.find(({ id }) => id === name)
  if (rule)
    return config.rules[name] === false ? { underTest: ruleUnderTest(name), name: translate(rule.title) } : undefined
  const knob = protocol.knobs[name]
  const [value, before] = [config[name], story.knobs?.[name] ?? knob?.default]
  if (!knob || isJsonEqual(value, before)) return undefined
  return { underTest: knobUnderTest(name, value, before), name: getKnobName(knob) }
}
