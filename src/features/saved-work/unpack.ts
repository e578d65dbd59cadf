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
import { FileError } from './error.ts'
import { asFileError, readText, type Origin, type SavedRun, type WorkFile, answersIn, readWork } from './file.ts'
import { markKept } from './unsaved.ts'
import { strings } from './strings.ts'
import { goOnWriting } from '../stop-editor/store.ts'
import { slotsIn, type Named, type Slot } from './records.ts'
import { workspaceDb as shelf } from './database.ts'
import { defaultBudget, extendedBudget } from '../../core/engine/budget.ts'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { type LongTaskContext } from '../../ui/state/long-task.ts'
import { type Run } from '../../runtime/run.ts'

/** A work or a scenario file. All or nothing: throws a `FileError` that names the place and what to do. */
export async function openText(content: string, file: string): Promise<Workspace> {
  const read = readText(content, file)
  if ('faultline' in read) {
    const work = await openWork(read, file)
    // It has a file of its own.
    markKept(work)
    return { ...work, ...(read.name !== undefined && { saved: { name: read.name } }) }
  }
  return at(file, '', async () => {
    const protocol = await loadProtocolFor(read)
    assertKnownCheckIds(read, protocol)
    const run = createRun(read, protocol, withoutStops(read))
    await recordRunWithProgress(run)
    const player = createPlayer({ run, at: 0 })
    return { origin: read, isPreset: false, protocol, player }
  })
}

/**
 * Paused where it was left, with all its runs. `name`: what it is called in what is said of it; Throws a `FileError`.
 * `isOwn`: this browser has stored the work, so a run that exceeds its budget is opened as far as it goes.
 */
export async function openWork(file: WorkFile, name: string, isOwn = false): Promise<Workspace> {
  const { origin: from, runs, shown, moment } = file
  const { origin, isPreset, protocol } = await at(name, 'origin', () => originOf(from))
  const entries: RunEntry[] = []
  let steps = 0
  await forEachWithProgress(runs, async (saved, place, task) => {
    const entry = await at(name, `runs[${place}]`, () => entryOf(saved, place, protocol, task, isOwn))
    entries.push(entry)
    steps += entry.run.timeline.frontier.step
    if (isOwn || steps <= inputLimits.stepsInFile) return
    const found = `more than ${inputLimits.stepsInFile} steps in the first ${place + 1} runs`
    throw asFileError(name, new LimitExceededError('runs', found, 'fewer or shorter runs'))
  })
  const { run, variant } = entries[shown] as RunEntry
  const within = Math.min(moment.at, getReachableEnd(run))
  const answers = answersIn(file)
  const player = createPlayer({ run, variant, at: within, steps: moment.steps, runs: entries, answers })
  return { origin, isPreset, protocol, player }
}

async function originOf(from: Origin) {
  const isPreset = typeof from === 'string'
  const origin = isPreset ? await loadScenario(from) : from
  const protocol = await loadProtocolFor(origin)
  if (!isPreset) assertKnownCheckIds(origin, protocol)
  return { origin: isPreset ? origin : withDeletedServers(origin, protocol), isPreset, protocol }
}

/** Files from before a run's kind was saved tell it by its title. */
const kindsBefore: Readonly<Record<string, RunKind>> = {
  'your turn': 'attempt',
  'a solution': 'solution',
  'with the fix': 'fix',
}

/** `own`: the protocol of what it was made of, unless it says that it has another source. */
async function entryOf(
  saved: SavedRun,
  place: number,
  own: Protocol,
  task: LongTaskContext,
  isOwn: boolean,
): Promise<RunEntry> {
  const {
    variant,
    source,
    title,
    kind = kindsBefore[title ?? ''],
    name = '',
    parent,
    forkedAt,
    isPruned = false,
    seen,
  } = saved
  const { scenario, authored: words } = await scenarioOf(saved)
  const from = source === undefined ? undefined : await originOf(source)
  const { id } = from?.protocol ?? own
  const protocol = await loadProtocolFor(scenario)
  if (protocol.id !== id) throw new ScenarioError('plays.protocol', `"${protocol.id}"`, formatChoices([id]))
  const run = createRun(scenario, protocol, words, isOwn ? extendedBudget : defaultBudget)
  await recordRunWithProgress(run, task).catch((error: unknown) => {
    if (!isOwn || !(error instanceof LimitExceededError)) throw error
  })
  return {
    id: getRunLetter(place),
    run,
    variant,
    ...(from && { source: { origin: from.origin, isPreset: from.isPreset, variant } }),
    ...(kind && { kind }),
    ...(title !== undefined && { title }),
    name,
    ...(parent !== undefined && { parent: getRunLetter(parent) }),
    ...(forkedAt !== undefined && { forkedAt }),
    isHidden: isPruned,
    frontier: simulateToStep(run.timeline, Math.min(seen.at, getReachableEnd(run)), seen.steps),
  }
}

/** Returns the end of a recorded run, or its last complete instant if it has exceeded its budget. */
const getReachableEnd = ({ timeline, plan }: Run): number =>
  timeline.hasChecksum ? plan.endsAt : Math.max(0, timeline.frontier.at - 1)

const catalog = { ids: scenarioIds, loadScenario, loadProtocolFor }

async function scenarioOf({ plays }: SavedRun): Promise<{ scenario: Scenario; authored: Scenario }> {
  if (typeof plays === 'string') return openShareLink(plays, catalog)
  const scenario = withDeletedServers(plays, await loadProtocolFor(plays))
  return { scenario, authored: withoutStops(scenario) }
}

/** What cannot be opened is told with its place in the file. */
async function at<Result>(file: string, place: string, open: () => Promise<Result>): Promise<Result> {
  try {
    return await open()
  } catch (error) {
    if (error instanceof LinkError) {
      throw new FileError(strings.wrongLink({ file, place: `${place}.plays`, problem: translate(error.message) }))
    }
    throw asFileError(file, error, place)
  }
}

/** Throws a `FileError`. */
export async function openNamed({ id, name, savedAt, work: json }: Named): Promise<Workspace> {
  const work = await openWork(readWork(json, name), name, true)
  markKept(work)
  return { ...work, saved: { named: { id, name, savedAt } } }
}

/** Goes on in the same slot. Throws a `FileError`. */
export async function openSlot(slot: Slot): Promise<Workspace> {
  const { id, title, named, isUnsaved, drafts, hasSentWords, work: json } = slot
  const name = named?.name ?? translate(title)
  const work = await openWork(readWork(json, name), name, true)
  if (isUnsaved) markKept(work, [])
  else markKept(work)
  goOnWriting(work.player, drafts)
  return { ...work, hasCustomText: hasSentWords, saved: { slot: id, ...(named && { named }) } }
}

/** What this tab showed before it was reloaded; undefined where nothing of it is to be had. Throws a `FileError`. */
export async function reopen(slot: string): Promise<Workspace | undefined> {
  const records = await shelf.all('slots').catch(() => [])
  const record = slotsIn(records).find(({ id }) => id === slot)
  return record && openSlot(record)
}
