import { scenarioWithSetting, type SettingChange } from '#engine/simulator/scenario/setting-change.ts'
import type { Player } from '#visualizer/player/player.ts'
import { applyUserInterventions, tryEdit, warnIfEditInvalidatesLesson } from './interventions.ts'
import { deferForSameAlgorithm } from './replacement.ts'

/**
 * Changes a protocol setting. At time 0, for a goal, or if nodes read the setting at their start, this adds a run that
 * has it from the start. Otherwise it schedules the change in this run.
 */
export function changeProtocolSetting(player: Player, setting: SettingChange): void {
  if (deferForSameAlgorithm(player, (next) => changeProtocolSetting(next, setting))) return

  const before = player.run()
  const { scenario, authored, protocol } = before.plan
  const isReadAtStart = protocol.knobs[setting.knob ?? '']?.isReadAtStart
  const forGoal = player.editRules()?.set?.(scenario, setting)
  if (player.getState().at > 0 && !isReadAtStart && !forGoal) return applyUserInterventions(player, setting)

  const addRun = () => player.addRun(before.derive(forGoal ?? scenarioWithSetting(scenario, setting), authored))
  if (tryEdit(addRun)) warnIfEditInvalidatesLesson(player, before)
}
