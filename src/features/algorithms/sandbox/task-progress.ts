import type { AlgorithmSandbox } from '#content/sandbox-kit/definition.ts'
import type { SandboxTask } from '#content/sandbox-kit/tasks.ts'
import { resolveInitialConfig } from '#core/engine/plan.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import { isSameJsonValue } from '#lib/json-equality.ts'
import type { Player } from '#runtime/player/player.ts'
import { getPlacedFault, simulateToTime } from '#runtime/player/session.ts'
import type { TaskContext } from '#runtime/tasks/attempts.ts'
import { findTaskCompletion } from '#runtime/tasks/completion.ts'
import { hasInterference } from '#runtime/tasks/interference.ts'
import { countServers, getAllTasks, getTaskActions, isLimit, withTaskSettings } from '#runtime/tasks/steps.ts'
import { getTrafficLog } from '#runtime/traffic/log.ts'
import { webStorageItem } from '#ui/browser/web-storage.ts'
import { createStoredState } from '#ui/state/stored-state.ts'
import { fillNoteTemplate, humanizeIdsAndTimes } from '#view-model/scene/text/event-sentences.ts'
import type { isTaskSelected } from './task-selection.ts'

/** The answers of the tasks done during this visit, by `<sandbox key>/<index>`. A task without an answer has an empty one. */
export const useTaskAnswers = createStoredState<Readonly<Record<string, string>>>(
  webStorageItem('sessionStorage', 'faultline.tasks'),
  {},
)

export function getTaskContext(player: Player, sandbox: AlgorithmSandbox, task: SandboxTask): TaskContext {
  const { requests } = sandbox
  const tasks = getAllTasks(sandbox)
  const log = getTrafficLog(player)
  const laterTasks = tasks.slice(tasks.indexOf(task) + 1)
  return { task, requests, laterTasks, isTraffic: (request) => log.getOrigin(request) !== undefined }
}

/** Returns true if no setting or rule differs from what the sandbox and the task prescribe. */
function hasPrescribedSettings(player: Player, { sizes, setup }: AlgorithmSandbox, task: SandboxTask): boolean {
  const { plan } = player.run()
  const size = countServers(plan)
  if (!sizes.includes(size)) return false
  const prescribed = resolveInitialConfig(withTaskSettings(setup(size), task), plan.protocol)
  return isSameJsonValue(prescribed, player.world().config)
}

/**
 * Returns the task's answer if the user has done the task by now. It is empty if it may not be true of this run.
 * A task in the space-time diagram needs `isSelected`.
 */
export function findTaskAnswer(
  player: Player,
  sandbox: AlgorithmSandbox,
  task: SandboxTask,
  isSelected?: typeof isTaskSelected,
): string | undefined {
  const { answer = '', selection } = task
  if (selection) {
    if (!isSelected?.(player, selection)) return undefined
    return hasPrescribedSettings(player, sandbox, task) ? answer : ''
  }
  // The faults in a link are someone else's, and a drag only passes through its steps.
  if (player.session().isPreparedDemo || player.getState().isPreview) return undefined
  const { run, moment } = getJudgedRun(player, task)
  const context = getTaskContext(player, sandbox, task)
  const completion = findTaskCompletion(context, run, moment)
  if (!completion) return undefined
  if (!hasPrescribedSettings(player, sandbox, task)) return ''

  const { attempt, lastNote, measure } = completion
  // A limit's answer names the cause of a failure.
  if (isLimit(task) && hasInterference(context, attempt, run, moment)) return ''

  const text = answer.replace('{measure}', String(Math.round(Math.abs(measure ?? 0))))
  return lastNote ? humanizeIdsAndTimes(fillNoteTemplate(text, lastNote), run.plan) : text
}

/** A placed fault pauses the run where it has settled, so a task's `settleMs` passes without the user's pressing Play. */
function getJudgedRun(player: Player, { settleMs }: SandboxTask) {
  const { moment, at } = player.getState()
  if (settleMs === undefined || !getPlacedFault(player.session())) return { run: player.run(), moment }

  const settledAt = at + msToMicros(settleMs)
  const run = player.run().extendPast(settledAt)
  return { run, moment: simulateToTime(run.timeline, settledAt) }
}

/**
 * Returns the answer that a ticked task shows. While the user tries a fault at other places, the answer of a task about a
 * fault shows only if it is true of the run, which may now end in another way.
 */
export function getShownAnswer(player: Player, sandbox: AlgorithmSandbox, task: SandboxTask, stored: string): string {
  const isAboutFault = getTaskActions(task, player.run().plan).some((action) => action.do !== 'click')
  if (!isAboutFault || !player.session().placed) return stored
  return findTaskAnswer(player, sandbox, task) ?? ''
}
