import { loadResultRules } from '#content/protocol-displays.ts'
import { isRepair } from '#core/engine/faults/interventions.ts'
import { usesManualDelivery } from '#core/engine/network/scheduler-moves.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import { microsToMs } from '#core/engine/protocol.ts'
import { ProtocolError } from '#core/engine/protocol/error.ts'
import { extendedRunBudget } from '#core/engine/run/budget.ts'
import { ScenarioError } from '#core/engine/scenario/errors.ts'
import { getEditInterventions, getUserScriptEdits, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import { Run } from '#runtime/run.ts'
import type { HeadlessRunResult } from '#runtime/verdicts.ts'
import { findAnswer } from '#view-model/results/answer.ts'
import { findExplainedEdit } from '#view-model/results/explained-edit.ts'
import { isBlamable } from '#view-model/results/blame.ts'
import { joinRemarks, type FaultAnswer } from '#view-model/results/result.ts'
import { describeInterventionGroup } from '#view-model/scene/text/intervention-labels.ts'
import type { LoadedScenario } from '../shared/input.ts'
import { isWorthRerunning, toFaultJson } from './blame.ts'

export type ResultJson = NonNullable<ReturnType<typeof toResultJson>>

/**
 * Returns the last result that the page shows for a link's last edit, or else for the scenario's last fault or repair.
 * Returns `undefined` if there is none, or if the run cannot be compared with another one.
 */
export async function findLastResult(input: LoadedScenario, headless: HeadlessRunResult) {
  if (!isWorthRerunning(headless) || usesManualDelivery(input.scenario)) return undefined
  const rules = input.hasOwnProtocol ? undefined : await loadResultRules(input.scenario.protocol)

  try {
    const run = createExplainedRun(input)
    const explained = findExplainedEdit(run, run.plan.endsAt)
    const edit = explained && getUserScriptEdits(run.plan)[explained.index]
    const answer = explained && findAnswer(run, explained, rules)
    return edit && answer && toResultJson(answer, edit, run.plan)
  } catch (error) {
    // The compared runs are longer and have fewer faults. An error in them is no error of the run that was asked for.
    if (error instanceof ScenarioError || error instanceof ProtocolError) return undefined
    throw error
  }
}

/** Returns the run with a link's edits. If it has none, its own faults and repairs count as edits. */
function createExplainedRun({ scenario, protocol, authored }: LoadedScenario): Run {
  const run = Run.create(scenario, protocol, authored, extendedRunBudget)
  if (getUserScriptEdits(run.plan).length > 0) return run

  const script = scenario.script.filter((entry) => !isBlamable(entry) && !isRepair(entry))
  return run.derive(scenario, { ...scenario, script })
}

function toResultJson({ results, until, isCutShort }: FaultAnswer, edit: UserScriptEdit, plan: RunPlan) {
  const result = results.at(-1)
  if (!result) return undefined

  const { kind, at, subject, check, faults, isAnyway, text, remarks } = result
  const change = edit.isRemoved ? 'removed' : edit.replaced ? 'changed' : 'added'
  return {
    edit: {
      atMs: edit.intervention.atMs,
      intervention: describeInterventionGroup(getEditInterventions(edit), plan),
      change,
    } as const,
    kind,
    atMs: microsToMs(at),
    nodes: subject.nodes,
    request: subject.request ?? null,
    check: check ?? null,
    faults: faults.map((fault) => toFaultJson(fault, plan)),
    isAnyway,
    text,
    detail: joinRemarks(remarks),
    observedUntilMs: microsToMs(until),
    isCutShort,
  }
}
