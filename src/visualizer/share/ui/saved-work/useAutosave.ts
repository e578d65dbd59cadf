import { useEffect, useLayoutEffect } from 'react'
import { isLoadErrorShown } from '#visualizer/base/ui/browser/load-error.ts'
import { useStableCallback } from '#visualizer/base/ui/hooks/useStableCallback.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import { useWorkspaceOpener } from '#visualizer/player/ui/state/workspace-context.ts'
import { generateId, type AutosaveRecord } from './records.ts'
import { getLockedSlots, pruneAutosaves, claimAutosaveSlot } from './autosave-slots.ts'
import { workspaceDb } from './database.ts'
import {
  hasPausePointDrafts,
  getPausePointDrafts,
  subscribeToPausePointDrafts,
} from '#visualizer/lessons/ui/pause-points/store.ts'
import { getWorkspaceTitle } from '#visualizer/player/ui/state/shared-workspace.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import { saveTabAutosaveSlot, unloadAutosave } from './reload-state.ts'
import type { serializeWorkspace } from './serializer.ts'
import { hasUserChanges, hasUnsavedChanges } from './unsaved-changes.ts'
import { hasAnswers, withLearnerAnswers } from './workspace-file.ts'
import { getSaveWarning, reportSave } from '#visualizer/player/ui/state/work-storage.ts'
import { dismissAutosaveOffer, offerAutosave } from './restore-offer.ts'
import { hasOwnWork } from './own-work.ts'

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

  const offerReplaced = useStableCallback((slot: AutosaveRecord, replaced: Workspace) => {
    // Going on to another page is silent, because Back returns to the run. A link or a file replaces it unasked.
    const isPlainPage = workspace.pristine !== undefined && workspace.sharedScript === undefined
    if (useUiStore.getState().isPresenting || isPlainPage) return
    if (!workspace.isRerun) offerAutosave(opener, `Your work on “${slot.title}” was replaced.`, 'Reopen', slot)
    else if (countUserRuns(replaced) > 1)
      offerAutosave(opener, 'Only the shown run was repeated with your new program.', 'Reopen the earlier runs', slot)
  })
  // A layout effect, so that a reload at the first sight of the run already restores it.
  useLayoutEffect(
    // The faults of the introduction are not the user's work.
    () =>
      startAutosave(workspace, (slot) => {
        if (!workspace.isWelcome) offerReplaced(slot, workspace)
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

function createAutosave(id: string, workspace: Workspace, loaded: Serializer): AutosaveRecord {
  const { player } = workspace
  const file = loaded.serializeWorkspace(workspace, { hasChecksums: false })
  return {
    id,
    title: getWorkspaceTitle(workspace),
    savedAt: Date.now(),
    isUnsaved: hasUnsavedChanges(workspace) || hasPausePointDrafts(player),
    isOffered: !hasOwnWork(workspace),
    drafts: [...getPausePointDrafts(player)],
    hasThirdPartyText: workspace.shareLinkHasCustomText ?? false,
    workspace: withLearnerAnswers(file, workspace),
  }
}

async function writeAutosave(id: string, workspace: Workspace): Promise<AutosaveRecord> {
  const record = createAutosave(id, workspace, await loadSerializer())
  await workspaceDb.put('autosaves', record)
  reportSave('runs', 'autosave')
  return record
}

/** Autosaves a recording before it is shown. No URL can hold a recording, so an early reload would lose it. */
export async function autosaveIfRecording(workspace: Workspace): Promise<Workspace> {
  if (!workspace.origin.recording) return workspace
  // The regular autosave tries again, and reports a failure.
  const record = await writeAutosave(generateId(), workspace).catch(() => undefined)
  saveTabAutosaveSlot(record?.id)
  return record ? { ...workspace, autosaveId: record.id } : workspace
}

/** The root element has this attribute from a change until its autosave. */
const PENDING = 'data-autosave-pending'
const markPending = (value: boolean) => document.documentElement.toggleAttribute(PENDING, value)
const isPending = () => document.documentElement.hasAttribute(PENDING)

/** The autosave of this tab's previous workspace. It is kept until the open workspace has an autosave of its own. */
let replacedId: string | undefined

async function deleteOldAutosaves(): Promise<void> {
  const active = await getLockedSlots()
  if (replacedId !== undefined && !active.has(replacedId)) await workspaceDb.delete('autosaves', replacedId)
  await pruneAutosaves(workspaceDb, active)
}

/**
 * Autosaves the workspace after each change and when the page is hidden. The returned function stops
 * autosaving, and calls `onAbandoned` if there were unsaved changes.
 */
function startAutosave(workspace: Workspace, onAbandoned: (slot: AutosaveRecord) => void): () => void {
  const { player, autosaveId } = workspace
  const slotLock = new AbortController()
  const listeners = new AbortController()
  let slot: string | undefined
  let isWritten = false
  let changeCount = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  const slotPromise = claimAutosaveSlot(autosaveId, slotLock.signal)
  void slotPromise.then((id) => (slot = id))

  const shouldSave = () => hasUserChanges(workspace) || hasAnswers(workspace) || hasPausePointDrafts(player)
  async function write(id: string): Promise<AutosaveRecord | undefined> {
    if (!shouldSave()) {
      if (isWritten) await workspaceDb.delete('autosaves', id)
      isWritten = false
      return undefined
    }
    // Write first: if the page is unloading, later requests will not run.
    const record = await writeAutosave(id, workspace)
    if (!isWritten) await deleteOldAutosaves()
    isWritten = true
    return record
  }
  async function tryWrite(): Promise<AutosaveRecord | undefined> {
    clearTimeout(timer)
    try {
      const countBefore = changeCount
      const record = await write(slot ?? (await slotPromise))
      if (changeCount !== countBefore || listeners.signal.aborted) return record

      markPending(false)
      if (record) unloadAutosave.write(undefined)
      return record
    } catch (error) {
      // Quiz answers alone are also stored as progress, which has its own warning.
      if (hasUserChanges(workspace) || hasPausePointDrafts(player)) reportSave('runs', 'autosave', error)
      return undefined
    }
  }
  function writeSoon(): void {
    changeCount++
    markPending(true)
    if (shouldSave()) preloadSerializer()
    clearTimeout(timer)
    timer = setTimeout(() => void tryWrite(), SAVE_DELAY_MS)
  }
  function writeOnUnload(): void {
    // An undone edit or a moved node needs no autosave, except until the URL has it.
    const { future, movedNodes } = player.session()
    const isUrlOutdated = isPending() && (future.length > 0 || movedNodes.length > 0)
    const id = shouldSave() || isUrlOutdated ? (slot ?? autosaveId ?? generateId()) : undefined

    saveTabAutosaveSlot(id, shouldSave())
    if (id && serializer) unloadAutosave.write(JSON.stringify(createAutosave(id, workspace, serializer)))
    void tryWrite()
  }
  function confirmUnload(event: Event): void {
    // Without an autosave, a reload would lose the work, so the browser asks first.
    const cannotSave = !serializer || getSaveWarning('runs') !== undefined || isLoadErrorShown()
    const hasWork = hasUnsavedChanges(workspace) || hasPausePointDrafts(player)
    if (cannotSave && isPending() && hasWork) event.preventDefault()
  }

  const { signal } = listeners
  addEventListener('beforeunload', confirmUnload, { signal })
  addEventListener('pagehide', writeOnUnload, { signal })
  document.addEventListener('visibilitychange', () => document.hidden && void tryWrite(), { signal })
  const subscriptions = [player.subscribe(writeSoon), subscribeToPausePointDrafts(player, writeSoon)]
  if (hasUserChanges(workspace)) writeSoon()
  const preloadTimer = setTimeout(preloadSerializer, PRELOAD_DELAY_MS)

  return () => {
    clearTimeout(preloadTimer)
    listeners.abort()
    markPending(false)
    for (const unsubscribe of subscriptions) unsubscribe()
    const finish = async () => {
      const record = await tryWrite()
      slotLock.abort()
      if (record) replacedId = record.id
      if (record?.isUnsaved) onAbandoned(record)
    }
    void finish()
  }
}
