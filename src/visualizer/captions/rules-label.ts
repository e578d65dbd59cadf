import { offers } from '#engine/simulator/capabilities.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import { getApplicableRules } from '#engine/simulator/protocol/applicable-settings.ts'
import type { Player } from '#visualizer/player/player.ts'
import { getUnnamedRules } from '#visualizer/player/spoilers.ts'

/** Returns a figure's label for the safety rules that are off, or '' if all are on. It only counts the `unnamed` rules. */
export function getRulesLabel(plan: RunPlan, config: RunPlan['config'], unnamed: readonly string[] = []): string {
  if (offers(plan.protocol, 'original')) return 'The algorithm’s code is changed.'

  const off = getApplicableRules(plan, config).filter(({ id }) => !config.rules[id])
  if (off.length === 0) return ''

  const lead = off.length === 1 ? 'A safety rule is off' : `${off.length} safety rules are off`
  const titles = off.filter(({ id }) => !unnamed.includes(id)).map(({ title }) => `“${title}”`)
  if (titles.length === 0) return `${lead}.`
  return `${lead}${titles.length < off.length ? ', including' : ':'} ${titles.join(', ')}.`
}

/** Returns the label at the playhead. It gives away no question or goal. */
export const getShownRulesLabel = (player: Player): string =>
  getRulesLabel(player.run().plan, player.world().config, getUnnamedRules(player))
