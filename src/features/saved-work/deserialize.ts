import { withDeletedServers } from '../../core/engine/deleted-servers.ts'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { LimitExceededError, formatChoices, ScenarioError } from '../../core/engine/errors.ts'
import { withoutStops } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { LinkError } from '../../runtime/share-link/error.ts'
import { openShareLink } from '../../runtime/share-link/share-run.ts'
import type { RunEntry, RunKind } from '../../runtime/player/run-list.ts'
import { getRunLetter } from '../../runtime/player/undo-history.ts'
import { createPlayer } from '../../runtime/player/player.ts'
import { simulateToStep } from '../../runtime/player/session.ts'
import { assertKnownCheckIds } from '../../runtime/verdicts.ts'
import { translate } from '../../lib/i18n.ts'
import { forEachWithProgress, createRun, recordRunWithProgress } from '../../ui/state/time-slicing.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { FileError } from './file-error.ts'
import {
  toFileError,
  parseWorkspaceOrScenario,
  type SavedOrigin,
  type SavedRun,
  type WorkspaceFile,
  getSavedAnswers,
  parseWorkspaceFile,
} from './workspace-file.ts'
import { markSaved } from './unsaved-changes.ts'
import { strings } from './strings.ts'
import { restoreStopDrafts } from '../stop-editor/store.ts'
import { parseAutosaveRecords, type NamedRecord, type AutosaveRecord } from './records.ts'
import { workspaceDb } from './database.ts'
import { defaultBudget, extendedBudget } from '../../core/engine/budget.ts'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { type LongTaskContext } from '../../ui/state/long-task.ts'
import { type Run } from '../../runtime/run.ts'

/** Opens the text of a saved workspace or scenario file. Throws `FileError` if any part of it is invalid. */
export async function openFileContent(content: string, file: string): Promise<Workspace> {
  const parsed = parseWorkspaceOrScenario(content, file)
  if ('faultline' in parsed) {
    const workspace = await restoreWorkspace(parsed, file)
    // The file already holds this state.
    markSaved(workspace)
    return { ...workspace, ...(parsed.name !== undefined && { saved: { name: parsed.name } }) }
  }
  return withFilePath(file, '', async () => {
    const protocol = await loadProtocolFor(parsed)
    assertKnownCheckIds(parsed, protocol)
    const run = createRun(parsed, protocol, withoutStops(parsed))
    await recordRunWithProgress(run)
    const player = createPlayer({ run, at: 0 })
    return { origin: parsed, isPreset: false, protocol, player }
  })
}

/**
 * Restores all runs, paused at the saved moment. Throws `FileError`, using `name` in the message.
 *
 * `isOwn` means that this browser stored the data. A run that exceeds its step budget is then opened partially.
 */
export async function restoreWorkspace(file: WorkspaceFile, name: string, isOwn = false): Promise<Workspace> {
  const { origin: savedOrigin, runs, shown, moment } = file
  const { origin, isPreset, protocol } = await withFilePath(name, 'origin', () => loadOrigin(savedOrigin))
  const entries: RunEntry[] = []
  let steps = 0
  await forEachWithProgress(runs, async (saved, index, task) => {
    const entry = await withFilePath(name, `runs[${index}]`, () => restoreRun(saved, index, protocol, task, isOwn))
    entries.push(entry)
    steps += entry.run.timeline.frontier.step
    if (isOwn || steps <= inputLimits.stepsInFile) return
    const found = `more than ${inputLimits.stepsInFile} steps in the first ${index + 1} runs`
    throw toFileError(name, new LimitExceededError('runs', found, 'fewer or shorter runs'))
  })
  const { run, variant } = entries[shown] as RunEntry
  const atUs = Math.min(moment.at, getReachableEnd(run))
  const answers = getSavedAnswers(file)
  const player = createPlayer({ run, variant, at: atUs, steps: moment.steps, runs: entries, answers })
  return { origin, isPreset, protocol, player }
}

async function loadOrigin(savedOrigin: SavedOrigin) {
  const isPreset = typeof savedOrigin === 'string'
  const origin = isPreset ? await loadScenario(savedOrigin) : savedOrigin
  const protocol = await loadProtocolFor(origin)
  if (!isPreset) assertKnownCheckIds(origin, protocol)
  return { origin: isPreset ? origin : withDeletedServers(origin, protocol), isPreset, protocol }
}

/** Run kinds by title, for older files that have no `kind` field. */
const legacyKinds: Readonly<Record<string, RunKind>> = {
  'your turn': 'attempt',
  'a solution': 'solution',
  'with the fix': 'fix',
}

/** Restores one saved run. It must use `originProtocol`, unless it has its own `source`. */
async function restoreRun(
  saved: SavedRun,
  index: number,
  originProtocol: Protocol,
  task: LongTaskContext,
  isOwn: boolean,
): Promise<RunEntry> {
  const {
    variant,
    source,
    title,
    kind = legacyKinds[title ?? ''],
    name = '',
    parent,
    forkedAt,
    isPruned: isHidden = false,
    seen,
  } = saved
  const { scenario, authored } = await loadSavedScenario(saved)
  const loaded = source === undefined ? undefined : await loadOrigin(source)
  const { id } = loaded?.protocol ?? originProtocol
  const protocol = await loadProtocolFor(scenario)
  if (protocol.id !== id) throw new ScenarioError('plays.protocol', `"${protocol.id}"`, formatChoices([id]))
  const run = createRun(scenario, protocol, authored, isOwn ? extendedBudget : defaultBudget)
  await recordRunWithProgress(run, task).catch((error: unknown) => {
    if (!isOwn || !(error instanceof LimitExceededError)) throw error
  })
  return {
    id: getRunLetter(index),
    run,
    variant,
    ...(loaded && { source: { origin: loaded.origin, isPreset: loaded.isPreset, variant } }),
    ...(kind && { kind }),
    ...(title !== undefined && { title }),
    name,
    ...(parent !== undefined && { parent: getRunLetter(parent) }),
    ...(forkedAt !== undefined && { forkedAt }),
    isHidden,
    frontier: simulateToStep(run.timeline, Math.min(seen.at, getReachableEnd(run)), seen.steps),
  }
}

/** Returns the end of a recorded run, or its last complete instant if it has exceeded its budget. */
const getReachableEnd = ({ timeline, plan }: Run): number =>
  timeline.hasChecksum ? plan.endsAt : Math.max(0, timeline.frontier.at - 1)

const registry = { ids: scenarioIds, loadScenario, loadProtocolFor }

async function loadSavedScenario({ plays }: SavedRun): Promise<{ scenario: Scenario; authored: Scenario }> {
  if (typeof plays === 'string') return openShareLink(plays, registry)
  const scenario = withDeletedServers(plays, await loadProtocolFor(plays))
  return { scenario, authored: withoutStops(scenario) }
}

/** Runs `open`, converting its errors to a `FileError` that names the JSON `path`. */
async function withFilePath<Result>(file: string, path: string, open: () => Promise<Result>): Promise<Result> {
  try {
    return await open()
  } catch (error) {
    if (error instanceof LinkError) {
      throw new FileError(strings.invalidLink({ file, place: `${path}.plays`, problem: translate(error.message) }))
    }
    throw toFileError(file, error, path)
  }
}

export async function openNamedRecord({ id, name, savedAt, work: json }: NamedRecord): Promise<Workspace> {
  const workspace = await restoreWorkspace(parseWorkspaceFile(json, name), name, true)
  markSaved(workspace)
  return { ...workspace, saved: { named: { id, name, savedAt } } }
}

/** Restores an autosave and continues to use its slot. Throws `FileError`. */
export async function openAutosave(slot: AutosaveRecord): Promise<Workspace> {
  const { id, title, named, isUnsaved, drafts, hasSentWords: hasCustomText, work: json } = slot
  const name = named?.name ?? translate(title)
  const workspace = await restoreWorkspace(parseWorkspaceFile(json, name), name, true)
  if (isUnsaved) markSaved(workspace, [])
  else markSaved(workspace)
  restoreStopDrafts(workspace.player, drafts)
  return { ...workspace, hasCustomText, saved: { slot: id, ...(named && { named }) } }
}

/** Restores this tab's workspace after a reload. Returns `undefined` if there is none; throws `FileError`. */
export async function reopenAutosave(slot: string): Promise<Workspace | undefined> {
  const records = await workspaceDb.getAll('slots').catch(() => [])
  const record = parseAutosaveRecords(records).find(({ id }) => id === slot)
  return record && openAutosave(record)
}
