import { loadCode, withCode } from '#content/changeable-registry.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'
import { omit } from '#lib/omit.ts'
import { showRunWithNewSetup, switchShownRun } from '#runtime/player/edits.ts'
import { getRerunEndMs } from '#runtime/player/player.ts'
import { getShownRunEntry, replaceRunListEntry } from '#runtime/player/run-list.ts'
import { extendShownRunPastScript, seekToTime } from '#runtime/player/session.ts'
import { closeExplore, openExplore } from '#ui/state/actions/inspector.ts'
import { closeCodeEditor } from '#ui/state/code-editor.ts'
import { isAbortError } from '#ui/state/scheduling/long-task.ts'
import { createTimeSlicedRun } from '#ui/state/scheduling/time-sliced-run.ts'
import { simulateRunWithProgress } from '#ui/state/scheduling/time-slicing.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { getOpeningTime, type Workspace } from '#ui/state/workspace.ts'
import { findOwnRun } from '#features/simulator/explore/witness-runs.ts'
import { toCodeProblem } from './problem.ts'
import { approveCode, getCodeId } from './storage.ts'

/** The code has no switches, so it would ignore them. */
const withAllRulesOn = (scenario: Scenario): Scenario => ({
  ...omit(scenario, 'rulesOff'),
  script: scenario.script.filter((entry) => entry.do !== 'set' || entry.rule === undefined),
})

/**
 * Plays the user's run again with `text` as the algorithm's code, as one undo step, and explores a change. If the code or
 * the run fails, it rejects and leaves the run as it was.
 */
export async function applyCode({ player, origin }: Workspace, text: string): Promise<void> {
  // A counterexample on screen is about the previous code.
  const own = findOwnRun(player)
  const { plan } = own?.run ?? player.run()

  const scenario = await withCode({ ...withAllRulesOn(plan.scenario), endMs: getRerunEndMs(plan, plan.scenario) }, text)
  if (scenario.codeChange) approveCode(getCodeId(scenario.protocol, scenario.codeChange))

  const authored = await withCode(withAllRulesOn(plan.authored), text)
  const run = createTimeSlicedRun(scenario, await loadProtocolFor(scenario), authored, plan.budget)
  await simulateRunWithProgress(run)
  if (run.timeline.codeError) throw run.timeline.codeError

  const session = player.session()
  const ownSession = switchShownRun(
    session,
    session.runs.findIndex(({ id }) => id === own?.id),
  )
  const rerun = extendShownRunPastScript(showRunWithNewSetup(ownSession, run))

  // Links and saved work store a run as edits of a scenario with the same code.
  const source = { origin: authored, isPreset: false, variant: undefined }
  const entry = omit(getShownRunEntry(rerun), 'source')
  const hasOriginCode = isSameJsonValue(origin.codeChange, scenario.codeChange)
  const next = replaceRunListEntry(rerun, hasOriginCode ? entry : { ...entry, source, variant: undefined })

  closeExplore()
  player.setSession(seekToTime(next, getOpeningTime(scenario)), true)

  const hadRuleOff = Boolean(plan.scenario.rulesOff?.length) || scenario.script.length < plan.scenario.script.length
  if (hadRuleOff)
    useUiStore.getState().showToast({ text: 'All safety rules are on again, because the code has no switches.' })

  if (scenario.codeChange) openExplore()
}

/** Like `applyCode`, but shows a failure in a toast. Returns true if the code runs. */
export async function tryApplyCode(workspace: Workspace, text: string): Promise<boolean> {
  try {
    await applyCode(workspace, text)
    return true
  } catch (error) {
    const { plan } = workspace.player.run()
    if (!isAbortError(error)) useUiStore.getState().showToast({ text: toCodeProblem(error, plan).message })
    return false
  }
}

export async function restoreOriginal(workspace: Workspace): Promise<void> {
  const { player } = workspace
  const original = await loadCode({ protocol: player.run().plan.protocol.id })
  if (!(await tryApplyCode(workspace, original))) return

  closeCodeEditor()
  const editCount = player.session().past.length
  useUiStore.getState().showToast({ text: 'The original code is restored.', undo: true, hasExtraInfo: true, editCount })
}
