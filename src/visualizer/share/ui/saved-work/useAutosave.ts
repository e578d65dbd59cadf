import { useEffect, useLayoutEffect } from 'react'
import { isRecord } from '#engine/simulator/scenario/errors.ts'
import { isSameJsonValue } from '#engine/lib/json-equality.ts'
import { countWithNoun } from '#engine/lib/format-text.ts'
import { getUserPausePoints } from '#visualizer/player/pause-points.ts'
import { isLoadErrorShown } from '#visualizer/base/ui/browser/load-error.ts'
import { useStableCallback } from '#visualizer/base/ui/hooks/useStableCallback.ts'
import { isLectureWorkspace } from '#visualizer/player/ui/state/lecture-position.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import { useWorkspaceOpener } from '#visualizer/player/ui/state/workspace-context.ts'
import type { AutosaveRecord, WorkEntry } from './records.ts'
import { hasPausePointDrafts, getPausePointDrafts } from '#visualizer/lessons/ui/pause-points/store.ts'
import { getWorkspaceTitle } from '#visualizer/player/ui/state/shared-workspace.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { closedRunId, saveTabAutosaveSlot, unloadAutosave } from './reload-state.ts'
import type { serializeWorkspace } from './serializer.ts'
import { hasUserChanges, hasUnsavedChanges } from './unsaved-changes.ts'
import { hasAnswers, withLearnerAnswers } from './workspace-file.ts'
import { getSaveWarning, reportSave } from '#visualizer/player/ui/state/work-storage.ts'
import { dismissAutosaveOffer, offerAutosave } from './restore-offer.ts'
import { getWorkSignature, hasOwnText, hasOwnWork } from './own-work.ts'
import { createWorkSlot, getWorkSlot, loadWork, saveWork, useWorkStore } from './work-store.ts'
import type { ListedRun } from '#visualizer/player/ui/state/open-run-types.ts'
import { getOpenRun, updateOpenRun, subscribeToOpenRun } from '#visualizer/player/ui/state/open-run.ts'

/** Autosaves the open workspace, and offers to reopen it if a link or a file replaces it. */
export function useAutosave(): void {
  const workspace = useWorkspace()
  const opener = useWorkspaceOpener()

  // Dismiss the offer once the user plays, seeks, intervenes or edits the program.
  useEffect(() => {
    const { player, isRerun } = workspace
    const run = player.run()
    const { at } = player.getState()
    if (isRerun) dismissAutosaveOffer()
    return player.subscribe(() => {
      if (player.getState().at !== at || player.run() !== run) dismissAutosaveOffer()
    })
  }, [workspace])

  const offerReplaced = useStableCallback((record: AutosaveRecord, replaced: Workspace) => {
    // Going on to another page is silent, because Back returns to the run. A link or a file replaces it unasked.
    const isPlainPage = workspace.pristine !== undefined && workspace.sharedScript === undefined
    if (useUiStore.getState().isPresenting || isPlainPage) return

    const { listed } = getOpenRun(replaced.player)
    const load = async () => (await import('./deserializer.ts')).openAutosave(record, listed && { slot: listed.slot })
    if (!workspace.isRerun) offerAutosave(opener, `Your work on “${record.title}” was replaced.`, 'Reopen', load)
    else if (countUserRuns(replaced) > 1)
      offerAutosave(opener, 'Only the shown run was repeated with your new program.', 'Reopen the earlier runs', load)
  })
  // A layout effect, so that a reload at the first sight of the run already restores it.
  useLayoutEffect(
    // The faults of the introduction are not the user's work.
    () =>
      startAutosave(workspace, (record) => {
        if (!workspace.isWelcome) offerReplaced(record, workspace)
      }),
    [workspace, offerReplaced],
  )
}

/** A run that the app added, such as one from Explore, has a title. */
const countUserRuns = ({ player }: Workspace) => player.getState().runs.filter(({ title }) => !title).length

/** The autosave delay. Slightly longer than the URL update delay, so that both reflect the same moment. */
const SAVE_DELAY_MS = 500

/** The delay before the serializer is preloaded. Loading it later could fail after a new deployment. */
const PRELOAD_DELAY_MS = 2000

interface Serializer {
  readonly serializeWorkspace: typeof serializeWorkspace
}

/** The serializer, once it has loaded. Even a repeated `import()` waits for a task, which an unloading page never runs. */
let serializer: Serializer | undefined

const loadSerializer = async () =>
  (serializer ??= await import('./serializer.ts').catch(() => {
    throw new DOMException('The module that saves your work failed to load.', 'NetworkError')
  }))
const preloadSerializer = () => void loadSerializer().catch(() => undefined)

const hasUnsavedWork = (workspace: Workspace): boolean =>
  hasUnsavedChanges(workspace) || hasPausePointDrafts(workspace.player)

const hasEditsOrAnswers = (workspace: Workspace): boolean =>
  hasUserChanges(workspace) || hasAnswers(workspace) || hasPausePointDrafts(workspace.player)

function createAutosave(workspace: Workspace, loaded: Serializer): AutosaveRecord {
  const file = loaded.serializeWorkspace(workspace, { hasChecksums: false })
  return {
    title: getWorkspaceTitle(workspace),
    isUnsaved: hasUnsavedWork(workspace),
    isUnedited: !hasEditsOrAnswers(workspace),
    drafts: [...getPausePointDrafts(workspace.player)],
    hasThirdPartyText: workspace.shareLinkHasCustomText ?? false,
    workspace: withLearnerAnswers(file, workspace),
  }
}

/** Returns the workspace's entry if it has to be written. It starts one when the workspace becomes the user's work. */
function findOutdatedEntry(workspace: Workspace, isPresenting: boolean): ListedRun | undefined {
  const { player } = workspace
  const { listed } = getOpenRun(player)
  if (listed?.signature === getWorkSignature(workspace)) return undefined

  const next = chooseEntry(workspace, listed, isPresenting)
  if (next) next.isImprovised = isPresenting
  updateOpenRun(player, { listed: next })
  return next
}

function chooseEntry(
  workspace: Workspace,
  listed: ListedRun | undefined,
  isPresenting: boolean,
): ListedRun | undefined {
  if (!listed || hasDiscardedWork(workspace, listed))
    return isNewWork(workspace, isPresenting) ? { slot: createWorkSlot() } : undefined

  // The next class should see the demo as it was prepared.
  const isPreparedDemo = isPresenting && listed.signature !== undefined && !listed.isImprovised
  return isPreparedDemo ? { slot: { ...createWorkSlot(), copyOf: getWorkspaceTitle(workspace) } } : listed
}

/** A user who starts over has not deleted the entry, so it stays as it is. */
const hasDiscardedWork = (workspace: Workspace, listed: ListedRun): boolean =>
  !hasOwnWork(workspace) || (listed.hasOwnText === true && !hasOwnText(workspace))

function isNewWork(workspace: Workspace, isPresenting: boolean): boolean {
  const isInLecture = isPresenting && isLectureWorkspace(workspace)
  const isMeantToStay = !isInLecture || hasPausePointDrafts(workspace.player)
  return isMeantToStay && hasUnsavedWork(workspace) && hasOwnWork(workspace)
}

/** Resolves to false if the browser refuses the write. The list then keeps the entry in memory, and tries again. */
function writeEntry(workspace: Workspace, listed: ListedRun, loaded: Serializer): Promise<boolean> {
  listed.signature = getWorkSignature(workspace)
  listed.hasOwnText = hasOwnText(workspace)

  const content = createAutosave(workspace, loaded)
  return saveWork(listed.slot, { kind: 'run', title: content.title, summary: summarizeRuns(workspace), content })
}

function summarizeRuns({ player }: Workspace): string {
  const { runs } = player.getState()
  if (runs.length > 1) return countWithNoun(runs.length, 'run')

  const pausePoints = getUserPausePoints(player.run().plan).length
  return pausePoints > 0 ? countWithNoun(pausePoints, 'pause point') : ''
}

/** Autosaves a recording before it is shown. No URL can hold a recording, so an early reload would lose it. */
export async function autosaveIfRecording(workspace: Workspace): Promise<Workspace> {
  if (!workspace.origin.recording) return workspace

  const earlier = (await loadWork()).find((entry) => isEntryOfRecording(entry, workspace))
  const listed = { slot: earlier ? getWorkSlot(earlier) : createWorkSlot() }
  updateOpenRun(workspace.player, { listed })

  // The regular autosave reports a failed download.
  const loaded = await loadSerializer().catch(() => undefined)
  const isStored = loaded && (await writeEntry(workspace, listed, loaded))
  saveTabAutosaveSlot(isStored ? listed.slot.id : undefined)
  return isStored ? { ...workspace, autosaveId: listed.slot.id } : workspace
}

function isEntryOfRecording({ content }: WorkEntry, { origin }: Workspace): boolean {
  const file = isRecord(content) && content['workspace']
  return isRecord(file) && isSameJsonValue(file['origin'], origin)
}

/** The root element has this attribute from a change until its autosave. */
const PENDING = 'data-autosave-pending'
const markPending = (value: boolean) => document.documentElement.toggleAttribute(PENDING, value)
const isPending = () => document.documentElement.hasAttribute(PENDING)

/** The entries of the workspaces that this tab has left. Back opens such a run from its link, as a new workspace. */
const leftRuns = new Set<ListedRun>()

function continueLeftEntry({ player, isReceived }: Workspace, signature: string): void {
  const left = [...leftRuns].find((listed) => listed.signature === signature)
  if (left && isReceived === false && !getOpenRun(player).listed) updateOpenRun(player, { listed: left })
}

/** The id of an autosave that has no entry, and so exists only in `unloadAutosave`. */
const UNLISTED = 'unlisted'

/**
 * Writes the workspace's entry after each edit, and keeps any changed workspace for a reload. The returned function
 * stops autosaving, and calls `onAbandoned` if there were unsaved changes.
 */
function startAutosave(workspace: Workspace, onAbandoned: (record: AutosaveRecord) => void): () => void {
  const { player } = workspace
  const listeners = new AbortController()
  const openedSignature = getWorkSignature(workspace)
  continueLeftEntry(workspace, openedSignature)

  let wasEdited = workspace.autosaveId !== undefined
  let changeCount = 0
  let timer: ReturnType<typeof setTimeout> | undefined

  // An undone edit or a moved node is in the URL too, but a reload may open the URL from before it.
  const isNeededForReload = () => wasEdited || hasEditsOrAnswers(workspace)

  async function write({ isPresenting } = useUiStore.getState()): Promise<void> {
    clearTimeout(timer)
    const countBefore = changeCount
    try {
      const loaded = serializer ?? (isNeededForReload() && (await loadSerializer()))
      reportSave('runs', 'serializer')

      const listed = findOutdatedEntry(workspace, isPresenting)
      if (listed && loaded) await writeEntry(workspace, listed, loaded)
    } catch (error) {
      // Quiz answers alone are also stored as progress, which has its own warning.
      if (hasUserChanges(workspace) || hasPausePointDrafts(player)) reportSave('runs', 'serializer', error)
      return
    }
    if (changeCount === countBefore && !listeners.signal.aborted) markPending(false)
  }
  function writeSoon(): void {
    changeCount++
    markPending(true)
    wasEdited ||= getWorkSignature(workspace) !== openedSignature
    if (isNeededForReload()) preloadSerializer()
    clearTimeout(timer)
    timer = setTimeout(() => void write(), SAVE_DELAY_MS)
  }
  function writeOnUnload(): void {
    void write()
    const slot = getOpenRun(player).listed?.slot
    const id = slot?.id ?? UNLISTED
    if (slot && hasUnsavedWork(workspace)) closedRunId.write(id)

    saveTabAutosaveSlot(slot || isNeededForReload() ? id : undefined, hasEditsOrAnswers(workspace))
    if (!serializer || !isNeededForReload()) return

    const isStored = useWorkStore.getState().pendingWrites === 0 && getSaveWarning('runs') === undefined
    const copy = { ...createAutosave(workspace, serializer), id, revisions: slot?.revisions, isStored }
    if (unloadAutosave.write(JSON.stringify(copy))) unloadAutosave.write(undefined)
  }
  function confirmUnload(event: Event): void {
    // The latest change has not been tried yet, but its write would fail.
    const cannotSave = !serializer || isLoadErrorShown()
    const isRefused = useWorkStore.getState().loadError !== undefined && hasOwnWork(workspace)
    if ((cannotSave || isRefused) && isPending() && hasUnsavedWork(workspace)) event.preventDefault()
  }
  function onChange(): void {
    // After a crash, the entry is more recent than the copy from an earlier reload.
    if (!isPending()) unloadAutosave.write(undefined)
    writeSoon()
  }

  const { signal } = listeners
  addEventListener('beforeunload', confirmUnload, { signal })
  addEventListener('pagehide', writeOnUnload, { signal })
  document.addEventListener('visibilitychange', () => document.hidden && void write(), { signal })
  const subscriptions = [
    player.subscribe(onChange),
    subscribeToOpenRun(player, ['drafts'], onChange),
    // A pending change belongs to the mode in which it was made.
    useUiStore.subscribe((now, before) => now.isPresenting !== before.isPresenting && void write(before)),
  ]
  if (hasUserChanges(workspace)) writeSoon()
  const preloadTimer = setTimeout(preloadSerializer, PRELOAD_DELAY_MS)

  return () => {
    clearTimeout(preloadTimer)
    listeners.abort()
    markPending(false)
    for (const unsubscribe of subscriptions) unsubscribe()
    const finish = async () => {
      await write()
      const { listed } = getOpenRun(player)
      if (listed) leftRuns.add(listed)
      if (serializer && hasUnsavedWork(workspace)) onAbandoned(createAutosave(workspace, serializer))
    }
    void finish()
  }
}
