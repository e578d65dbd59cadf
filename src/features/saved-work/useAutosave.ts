import { useEffect, useRef } from 'react'
import { isLoadErrorShown } from '../../ui/browser/load-error.ts'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import { readLastVisitedScenario, useNavigation } from '../../ui/state/navigation.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { useWorkspaceOpener, useWorkspace } from '../../ui/state/usePlayer.ts'
import { formatTimeAgo } from './relative-time.ts'
import { parseAutosaveRecords, type AutosaveRecord } from './record-schemas.ts'
import { getOrphanedAutosaves, getLockedAutosaveSlots, pruneAutosaves, claimAutosaveSlot } from './autosave-slots.ts'
import { workspaceDb } from './database.ts'
import { hasLessonStopDrafts, getLessonStopDrafts } from '../stop-editor/stop-drafts-and-actions.ts'
import { getWorkspaceTitle } from '../../ui/state/workspace-title-and-demo-copy.ts'
import { computeRunChecksum } from '../../ui/state/time-slicing.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { saveTabAutosaveSlot } from './tab-reload-state.ts'
import { useSavedWork } from './saved-work-store.ts'
import { hasStorageFailed, reportStorageError } from './storage-errors.ts'
import { hasUserChanges, hasUnsavedChanges } from './unsaved-changes.ts'
import { hasAnsweredAnyQuestion, withLearnerAnswers } from './workspace-file.ts'

/** Autosaves the open workspace and offers to restore unsaved work from earlier sessions. */
export function useAutosave(): void {
  const workspace = useWorkspace()
  const opener = useWorkspaceOpener()
  const offered = useRef<Notice>(undefined)
  const offer = useStableCallback((text: string, label: string, slot: AutosaveRecord, hasMore: boolean) => {
    const open = async () => {
      const { openAutosave } = await import('./restore-workspace.ts')
      await opener.workspace(() => openAutosave(slot))
    }
    const seeAll = { label: 'See all', onClick: () => useUiStore.getState().openDrawer('saved') }
    offered.current = {
      text,
      actions: [{ label, onClick: () => void open() }, ...(hasMore ? [seeAll] : [])],
    }
    queueNotice(offered.current)
  })
  // Dismiss the offer once the user plays, seeks or intervenes. The autosave remains in the panel.
  useEffect(() => {
    const { player } = workspace
    const [run, { at }] = [player.run(), player.getState()]
    return player.subscribe(() => {
      const { notice, setNotice } = useUiStore.getState()
      const hasMovedOn = player.getState().at !== at || player.run() !== run
      if (notice && notice === offered.current && hasMovedOn) setNotice(null)
    })
  }, [workspace])
  useEffect(() => {
    const onAbandoned = (slot: AutosaveRecord) => {
      if (!isPresenting()) offer(`Your work on “${slot.title}” was autosaved.`, 'Reopen', slot, false)
    }
    return startAutosave(workspace, onAbandoned)
  }, [workspace, offer])
  const isFresh = useRef(workspace.saved === undefined)
  useEffect(() => {
    const offerLast = async () => {
      const [slot, ...others] = await loadOrphanedAutosaves()
      if (!slot || slot.isOffered) return
      await workspaceDb.put('slots', { ...slot, isOffered: true }).catch(ignoreError)
      const ago = formatTimeAgo(slot.savedAt, Date.now())
      const text = `You were working on “${slot.title}” ${ago}.`
      offer(text, 'Continue', slot, others.length > 0)
    }
    // The course page has its own offer to continue.
    const isOffered = useNavigation.getState().path.startsWith('/course/') && readLastVisitedScenario() !== undefined
    if (isFresh.current && !isPresenting() && !isOffered) void offerLast()
  }, [offer])
}

/** Returns true in projector mode, where no offer to restore an autosave is shown. */
const isPresenting = () => useUiStore.getState().theme === 'projector'

type Notice = NonNullable<ReturnType<typeof useUiStore.getState>['notice']>

function queueNotice(notice: Notice): void {
  if (!useUiStore.getState().notice) return useUiStore.getState().setNotice(notice)
  const unsubscribe = useUiStore.subscribe(({ notice: other }) => {
    if (other) return
    unsubscribe()
    // Let the dismissed notice's action run first, because it may show another notice.
    setTimeout(() => queueNotice(notice))
  })
}

async function loadOrphanedAutosaves(): Promise<readonly AutosaveRecord[]> {
  const [slots, active] = await Promise.all([workspaceDb.getAll('slots').catch(ignoreError), getLockedAutosaveSlots()])
  return getOrphanedAutosaves(parseAutosaveRecords(slots), active)
}

/** Treats a storage error as an empty result. Errors matter only once there is something to save. */
const ignoreError = () => []

/** The autosave delay. Slightly longer than the URL update delay, so that both reflect the same moment. */
const SAVE_DELAY_MS = 500

/** The delay before the serializer is preloaded. Loading it later could fail after a new deployment. */
const PRELOAD_DELAY_MS = 2000
const loadSerializer = () =>
  import('./serialize.ts').catch(() => {
    throw new DOMException('The module that saves your work failed to load.', 'NetworkError')
  })

/** The root element has this attribute from a change until its autosave. */
const PENDING = 'data-autosave-pending'
const markPending = (value: boolean) => document.documentElement.toggleAttribute(PENDING, value)
const isPending = () => document.documentElement.hasAttribute(PENDING)

/**
 * Autosaves the workspace whenever playback is paused and when the page is hidden. The returned function stops
 * autosaving, and calls `onAbandoned` if there were unsaved changes.
 */
function startAutosave(workspace: Workspace, onAbandoned: (slot: AutosaveRecord) => void): () => void {
  const { player, saved } = workspace
  const slotLock = new AbortController()
  const listeners = new AbortController()
  let named = saved?.named ?? null
  let slot: string | undefined
  let isWritten = false
  let changeCount = 0
  let timer: ReturnType<typeof setTimeout> | undefined
  const slotPromise = claimAutosaveSlot(saved?.slot, slotLock.signal)
  void slotPromise.then((id) => (slot = id))
  useSavedWork.setState({ currentSave: named })

  const shouldSave = () => hasUserChanges(workspace) || hasAnsweredAnyQuestion(workspace) || hasLessonStopDrafts(player)
  async function write(id: string): Promise<AutosaveRecord | undefined> {
    if (!shouldSave()) {
      if (isWritten) await workspaceDb.update('slots', id, () => undefined)
      isWritten = false
      return undefined
    }
    const { serializeWorkspaceAsync } = await loadSerializer()
    const file = await serializeWorkspaceAsync(workspace)
    const record = {
      id,
      title: getWorkspaceTitle(workspace),
      runs: player.getState().runs.length,
      savedAt: Date.now(),
      isUnsaved: hasUnsavedChanges(workspace) || hasLessonStopDrafts(player),
      isOffered: false,
      drafts: [...getLessonStopDrafts(player)],
      hasSentWords: workspace.shareLinkHasCustomText ?? false,
      ...(named && { named }),
      work: withLearnerAnswers(file, workspace),
    }
    // Write first: if the page is unloading, later requests will not run.
    await workspaceDb.put('slots', record)
    if (!isWritten)
      await pruneAutosaves(
        workspaceDb,
        parseAutosaveRecords(await workspaceDb.getAll('slots')),
        await getLockedAutosaveSlots(),
      )
    isWritten = true
    return record
  }
  async function tryWrite(): Promise<AutosaveRecord | undefined> {
    clearTimeout(timer)
    try {
      const countBefore = changeCount
      const record = await write(slot ?? (await slotPromise))
      if (changeCount === countBefore && !listeners.signal.aborted) markPending(false)
      return record
    } catch (error) {
      // Losing only quiz answers is not worth a warning.
      if (hasUserChanges(workspace)) reportStorageError(error, false)
      return undefined
    }
  }
  function writeSoon(): void {
    changeCount++
    markPending(true)
    clearTimeout(timer)
    if (player.getState().status !== 'playing') timer = setTimeout(() => void writeWithChecksum(), SAVE_DELAY_MS)
  }
  /** Autosaves after computing the run's checksum in small steps, so that a long run does not block the page. */
  async function writeWithChecksum(): Promise<void> {
    // A run that exceeds its budget is saved without a checksum.
    if (shouldSave()) await computeRunChecksum(player.run().timeline).catch(() => undefined)
    await tryWrite()
  }

  const { signal } = listeners
  addEventListener(
    'pagehide',
    () => {
      saveTabAutosaveSlot(shouldSave() ? slot : undefined)
      void tryWrite()
    },
    { signal },
  )
  // Without an autosave, a reload would lose the work, so the browser asks first.
  const isAtRisk = () =>
    (hasStorageFailed() || isLoadErrorShown()) &&
    isPending() &&
    (hasUnsavedChanges(workspace) || hasLessonStopDrafts(player))
  addEventListener('beforeunload', (event) => void (isAtRisk() && event.preventDefault()), { signal })
  document.addEventListener('visibilitychange', () => document.hidden && void tryWrite(), { signal })
  const unsubscribers = [
    player.subscribe(writeSoon),
    useSavedWork.subscribe(({ currentSave }) => {
      if (currentSave === named) return
      named = currentSave
      writeSoon()
    }),
  ]
  if (hasUserChanges(workspace)) writeSoon()
  const preloadTimer = setTimeout(() => void loadSerializer().catch(() => undefined), PRELOAD_DELAY_MS)

  return () => {
    clearTimeout(preloadTimer)
    listeners.abort()
    markPending(false)
    unsubscribers.forEach((unsubscribe) => unsubscribe())
    const finish = async () => {
      const record = await tryWrite()
      slotLock.abort()
      if (record?.isUnsaved) onAbandoned(record)
    }
    void finish()
  }
}
