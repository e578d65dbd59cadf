import { loadProtocolFor } from '#content/protocol-registry.ts'
import { getUserEditsUpTo } from '#core/engine/scenario/user-edits.ts'
import type { Micros } from '#core/engine/protocol.ts'
import type { Scenario, PausePoint } from '#core/engine/scenario/schema.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import {
  endsBeforeHarmShows,
  findLastEditEffect,
  findEditEffect,
} from '#view-model/narration/counterfactual/edit-effect.ts'
import type { CounterfactualFinding } from '#view-model/narration/counterfactual/claims.ts'
import { getRunPairForEdit } from '#view-model/narration/counterfactual/run-pair.ts'
import { Run } from '#runtime/run.ts'
import { getCounterfactualDiff, type CounterfactualDiff } from '#view-model/narration/counterfactual/result-diff.ts'
import { getLaneDiff, type LaneDiff } from '#view-model/lanes/lane-diff.ts'
import { extendedRunBudget } from '#core/engine/run/budget.ts'

/** Worker API that replays the current run with and without a user edit, off the main thread. */
export const api = {
  run: undefined as Run | undefined,

  async load(scenario: Scenario, authored: Scenario): Promise<void> {
    this.run = Run.create(scenario, await loadProtocolFor(scenario), authored, extendedRunBudget)
  },

  /** Compares the run at `moment` with the same run without the last user edit. `null` if there is no edit yet. */
  compareAt(moment: RunMoment, placedAt?: Micros): CounterfactualComparison | null {
    const { run } = this
    const finding = run && findLastEditEffect(run, moment, placedAt)
    const diff = run && getCounterfactualDiff(run, moment, placedAt)
    if (!finding || !diff) return null

    const { effect, without } = finding
    const seemsHarmless = effect === 'prevented' || effect === 'less' || (effect === 'nothing' && without.length === 0)
    return { finding, diff, isCutShort: seemsHarmless && endsBeforeHarmShows(run, moment) }
  },

  findEffect(index: number, moment: RunMoment): CounterfactualFinding | undefined {
    const edit = this.run && getUserEditsUpTo(this.run.plan, moment.at)[index]
    const pair = this.run && edit && getRunPairForEdit(this.run, edit)
    return pair && findEditEffect(pair, moment)
  },

  getLaneDiff(at: Micros, unanswered: readonly PausePoint[], placedAt?: Micros): LaneDiff | undefined {
    this.run?.timeline.advanceTo(at)
    return this.run && getLaneDiff(this.run, at, unanswered, placedAt)
  },
}

export interface CounterfactualComparison {
  readonly finding: CounterfactualFinding
  readonly diff: CounterfactualDiff
  /** True if the edit has done no harm by the end of the run, but harm follows after the end. */
  readonly isCutShort: boolean
}
