import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import { getUserEditsUpTo } from '../../../core/engine/user-edits.ts'
import type { Micros } from '../../../core/engine/protocol.ts'
import type { Scenario, Stop } from '../../../core/engine/scenario.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import { findLastEditEffect, findEditEffect } from '../../../view-model/narration/counterfactual/find-difference.ts'
import type { Finding } from '../../../view-model/narration/counterfactual/claims.ts'
import { getRunPairForEdit } from '../../../view-model/narration/counterfactual/run-pair.ts'
import { Run } from '../../../runtime/run.ts'
import {
  getCounterfactualDiff,
  type CounterfactualDiff,
} from '../../../view-model/narration/counterfactual/diff-results.ts'
import { withoutAt, type Without } from './lane-diff.ts'
import { extendedBudget } from '../../../core/engine/budget.ts'

/** Plays the run that is shown once more, and the same run without the last act, so that the page need not. */
export const twin = {
  run: undefined as Run | undefined,

  async begin(scenario: Scenario, told: Scenario): Promise<void> {
    this.run = Run.create(scenario, await loadProtocolFor(scenario), told, extendedBudget)
  },

  /** Null: nobody has acted by then. */
  comparedAt(moment: Moment): Compared | null {
    return this.run ? comparedAt(this.run, moment) : null
  },

  /** What one of the acts up to then has changed by itself. */
  changeOf(nth: number, moment: Moment): Finding | undefined {
    const act = this.run && getUserEditsUpTo(this.run.plan, moment.at)[nth]
    return this.run && act && findEditEffect(getRunPairForEdit(this.run, act), moment)
  },

  withoutAt(at: Micros, open: readonly Stop[]): Without | undefined {
    this.run?.timeline.advanceTo(at)
    return this.run && withoutAt(this.run, at, open)
  },
}

/** What the last act has changed: as a sentence, and counted. */
export interface Compared {
  readonly finding: Finding
  readonly apart: CounterfactualDiff
}

/** Null: nobody has acted by then. */
function comparedAt(run: Run, moment: Moment): Compared | null {
  const finding = findLastEditEffect(run, moment)
  const apart = getCounterfactualDiff(run, moment)
  return finding && apart ? { finding, apart } : null
}
