import { ShareLinkError } from '../runtime/share-link/error.ts'
import { getLectureUrlHash } from '../features/lecture/lecture-url.ts'
import { useLecturePosition } from '../ui/state/lecture-position.ts'
import { useSavedWork } from '../features/saved-work/saved-work-store.ts'
import { isEventInEditor } from '../ui/browser/is-event-in-editor.ts'
import type { WorkspaceOpener, Workspace } from '../ui/state/workspace.ts'
import { useTraceViewerStore } from '../features/trace-viewer/trace-store.ts'
import { createLinkWithoutChecksum, createWorkspaceLink } from '../features/share/workspace-link.ts'
import { markHistoryStateAsOwnLink } from '../features/share/open-link.ts'

const DEBOUNCE_MS = 400

/** Returns a `history.state` value. It distinguishes the app's history entries from URLs that the user enters. */
const createEntryId = (index: number) => `faultline ${index}`

/** `history.state` of the entry for the shown workspace. `null` until a link has been written to the URL. */
let currentEntry: unknown = null

const urlWithoutHash = (): string => `${location.pathname}${location.search}`

function replaceHash(link: string): void {
  currentEntry ??= createEntryId(history.length)
  history.replaceState(currentEntry, '', link || urlWithoutHash())
}

/** The last hash written for the current workspace. Empty until something changes. */
let currentHash = location.hash

/** Returns the workspace's URL hash, or `undefined` if it is too large (the share panel then offers a file). */
async function getHash(workspace: Workspace, createLink = createWorkspaceLink): Promise<string | undefined> {
  try {
    return (await getLectureUrlHash(workspace)) ?? (await createLink(workspace))
  } catch (error) {
    if (error instanceof ShareLinkError) return undefined
    throw error
  }
}

/** Keeps the URL in sync with the workspace while playback is stopped. Returns a cleanup function. */
export function syncUrlWithWorkspace(workspace: Workspace): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let isStopped = false
  currentEntry = history.state
  const write = async () => {
    // An open trace may have been loaded from the current URL, so leave the URL alone.
    if (useTraceViewerStore.getState().open) return
    const link = await getHash(workspace)
    // After Back, the URL already names the workspace that is about to open.
    if (link === undefined || isStopped || history.state !== currentEntry) return
    currentHash = link
    // Mark the entry, so that the user's own program is still trusted after a reload.
    const isOwnProgram = workspace.origin.program && !workspace.hasCustomText && !useLecturePosition.getState().lecture
    if (isOwnProgram) currentEntry = markHistoryStateAsOwnLink(currentEntry ?? createEntryId(history.length))
    replaceHash(link)
  }
  const scheduleWrite = () => {
    clearTimeout(timer)
    timer = setTimeout(() => void write(), DEBOUNCE_MS)
  }
  // An existing hash may name the previous workspace, so update it even during playback.
  if (location.hash !== '') scheduleWrite()
  const onChange = () => {
    if (workspace.player.getState().status !== 'playing') scheduleWrite()
  }
  const unsubscribes = [
    workspace.player.subscribe(onChange),
    useTraceViewerStore.subscribe(onChange),
    // After the user leaves a lecture, a reload must not reopen it.
    useLecturePosition.subscribe(({ lecture }, previous) => {
      if (lecture !== previous.lecture) onChange()
    }),
  ]
  return () => {
    isStopped = true
    clearTimeout(timer)
    unsubscribes.forEach((unsubscribe) => unsubscribe())
  }
}

/** Saves `current` in the browser history, so that Back returns to it, and pushes an entry for `next`. */
export async function pushHistoryEntry(current: Workspace, next: Workspace): Promise<void> {
  const link = await getHash(current)
  // If it is too large for a link, Back opens the entry's previous URL.
  if (link !== undefined) {
    if (!current.hasCustomText || useSavedWork.getState().currentSave)
      currentEntry = markHistoryStateAsOwnLink(currentEntry ?? createEntryId(history.length))
    replaceHash(link)
  }
  currentHash = (await getHash(next, createLinkWithoutChecksum)) ?? ''
  currentEntry = createEntryId(history.length + 1)
  history.pushState(currentEntry, '', currentHash || urlWithoutHash())
}

const linkPattern = /(?:#|%23)[A-Z][\w-]{8,}/

/** Opens links that are entered in the address bar or pasted into the page. Returns a cleanup function. */
export function listenForShareLinks(opener: WorkspaceOpener): () => void {
  const controller = new AbortController()
  const { signal } = controller
  const isAppEntry = () => typeof history.state === 'string'
  addEventListener(
    'popstate',
    () => {
      if (isAppEntry() && location.hash.length > 1) void opener.link(location.hash, 'popstate')
    },
    { signal },
  )
  addEventListener(
    'hashchange',
    () => {
      if (isAppEntry()) return
      const text = location.hash
      // Restore the current hash until the new link has opened.
      replaceHash(currentHash)
      if (text.length > 1) void opener.link(text)
    },
    { signal },
  )
  document.addEventListener(
    'paste',
    (event) => {
      const text = event.clipboardData?.getData('text') ?? ''
      const isInField = event.target instanceof Element && event.target.closest('input, textarea') !== null
      if (isInField || isEventInEditor(event) || !linkPattern.test(text)) return
      void opener.link(text)
    },
    { signal },
  )
  return () => controller.abort()
}
