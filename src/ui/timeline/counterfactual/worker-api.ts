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
import { getLaneDiff, type LaneDiff } from './lane-diff.ts'
import { extendedBudget } from '../../../core/engine/budget.ts'

/** Worker API that replays the current run with and without a user edit, off the main thread. */
export const counterfactualApi = {
  run: undefined as Run | undefined,

  async load(scenario: Scenario, authored: Scenario): Promise<void> {
    this.run = Run.create(scenario, await loadProtocolFor(scenario), authored, extendedBudget)
  },

  /** Returns `null` if there is no user edit up to `moment`. */
  compareAt(moment: Moment): EditComparison | null {
    return this.run ? compareLastEdit(this.run, moment) : null
  },

  findEffect(index: number, moment: Moment): Finding | undefined {
    const edit = this.run && getUserEditsUpTo(this.run.plan, moment.at)[index]
    return this.run && edit && findEditEffect(getRunPairForEdit(this.run, edit), moment)
  },

  getLaneDiff(at: Micros, unanswered: readonly Stop[]): LaneDiff | undefined {
    this.run?.timeline.advanceTo(at)
    return this.run && getLaneDiff(this.run, at, unanswered)
  },
}

export interface EditComparison {
  readonly finding: Finding
  readonly diff: CounterfactualDiff
}

function compareLastEdit(run: Run, moment: Moment): EditComparison | null {
  const finding = findLastEditEffect(run, moment)
  const diff = getCounterfactualDiff(run, moment)
  return finding && diff ? { finding, diff } : null
}
