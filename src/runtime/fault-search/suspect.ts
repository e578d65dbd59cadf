import { isJsonEqual } from '../../core/engine/user-edits.ts'
import type { Config } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { Setting } from '../../core/engine/setting.ts'

/** A rule that is off or a knob that was turned, and the same as it was before. */
export interface Suspect {
  readonly now: Setting
  readonly before: Setting
}

export const withoutRule = (rule: string): Suspect => ({
  now: { do: 'set', rule, on: false },
  before: { do: 'set', rule, on: true },
})

export const turned = (knob: string, value: unknown, before: unknown): Suspect => ({
  now: { do: 'set', knob, value },
  before: { do: 'set', knob, value: before },
})

/** The run with these settings and rules from its beginning to its end: what the learner sees ticked is what is searched. */
export function setThroughout({ scenario, protocol }: Plan, { rules, ...values }: Config): Scenario {
  const isTurned = ([name, value]: [string, unknown]) => !isJsonEqual(value, protocol.knobs[name]?.default)
  return {
    ...scenario,
    knobs: Object.fromEntries(Object.entries(values).filter(isTurned)),
    rulesOff: protocol.rules.map(({ id }) => id).filter((id) => rules[id] === false),
    script: scenario.script.filter((line) => line.do !== 'set'),
  }
}
