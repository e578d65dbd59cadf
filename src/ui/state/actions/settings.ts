import { scenarioWithSetting, type SettingChange } from '#core/engine/scenario/setting-change.ts'
import type { Player } from '#runtime/player/player.ts'
import { applyUserInterventions, tryEdit, warnIfEditInvalidatesLesson } from './interventions.ts'
import { getEditRules } from '#runtime/player/edit-rules.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'

/**
 * Changes a protocol setting. At time 0, for a goal, or if nodes read the setting at their start, this adds a run that
 * has it from the start. Otherwise it schedules the change in this run.
 */
export function changeProtocolSetting(player: Player, setting: SettingChange): void {
  const before = player.run()
  const { scenario, authored, protocol } = before.plan
  const isReadAtStart = protocol.knobs[setting.knob ?? '']?.isReadAtStart
  const forGoal = getEditRules(player)?.set?.(scenario, setting)
  if (player.getState().at > 0 && !isReadAtStart && !forGoal) return applyUserInterventions(player, setting)

  const addRun = () => player.addRun(before.derive(forGoal ?? scenarioWithSetting(scenario, setting), authored))
  if (tryEdit(addRun)) warnIfEditInvalidatesLesson(player, before)
}

/**
 * Notes the settings of a run that is about to be replaced. The user can still change them while the new run loads, so
 * the returned function repeats those changes in the new run. A fixed setting waits for that run instead (`queueRestart`).
 */
export function trackSettingChanges(player: Player): (next: Player) => void {
  const before = player.world().config

  return (next) => {
    const now = player.world().config
    const { knobs, rules } = next.run().plan.protocol

    for (const [knob, { isFixed }] of Object.entries(knobs)) {
      const isChanged = !isFixed && !isSameJsonValue(now[knob], before[knob])
      if (isChanged) changeProtocolSetting(next, { do: 'set', knob, value: now[knob] })
    }

    for (const { id } of rules) {
      const on = now.rules[id] !== false
      if (now.rules[id] !== before.rules[id]) changeProtocolSetting(next, { do: 'set', rule: id, on })
    }
  }
}
