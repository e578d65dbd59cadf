import { scenarioWithSetting, type SettingChange } from '../../../core/engine/scenario/setting-change.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { applyUserInterventions, tryEdit, warnIfEditInvalidatesLesson } from './interventions.ts'

/** Changes a protocol setting. At time 0 this starts a new run; later it schedules the change in this run. */
export function changeProtocolSetting(player: Player, setting: SettingChange): void {
  const before = player.run()
  const { scenario, authored } = before.plan
  if (player.getState().at > 0) return applyUserInterventions(player, setting)
  const addRun = () => player.addRun(before.derive(scenarioWithSetting(scenario, setting), authored))
  if (tryEdit(addRun)) warnIfEditInvalidatesLesson(player, before)
}
