import { LinkError } from '../runtime/share-link/error.ts'
import { getLectureHash } from '../features/lecture/lecture-url.ts'
import { useLecturePosition } from '../ui/state/lecture-position.ts'
import { useSavedWork } from '../features/saved-work/saved-work-store.ts'
import { isEventInEditor } from '../ui/browser/is-event-in-editor.ts'
import type { WorkspaceOpener, Workspace } from '../ui/state/workspace.ts'
import { useOpenTrace } from '../features/trace-viewer/trace-store.ts'
import { createUncheckedLink, createWorkspaceLink } from '../features/share/workspace-link.ts'
import { markOwnHistoryState } from '../features/share/open-link.ts'

const AFTER_MS = 400

/** Marks a place that Back and Forward lead to, apart from links that are typed. */
const markOf = (index: number) => `faultline ${index}`

/** The place that names what is shown; null as long as the address is clean. */
let place: unknown = null

const cleanAddress = (): string => `${location.pathname}${location.search}`

function replaceHash(link: string): void {
  place ??= markOf(history.length)
  history.replaceState(place, '', link || cleanAddress())
}

/** What the address holds of the present work; empty while it is as it was opened. */
let written = location.hash

/** Undefined: too large for an address; the share panel says so, and offers a file. */
async function nameOf(work: Workspace, linkOf = createWorkspaceLink): Promise<string | undefined> {
  try {
    return (await getLectureHash(work)) ?? (await linkOf(work))
  } catch (error) {
    if (error instanceof LinkError) return undefined
    throw error
  }
}

/** Keeps the address a link to what is shown, whenever the run stands still. */
export function syncUrl(work: Workspace): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let isStopped = false
  place = history.state
  const write = async () => {
    // A trace over the run may have come by this address.
    if (useOpenTrace.getState().open) return
    const link = await nameOf(work)
    // After Back the address names what is about to be opened.
    if (link === undefined || isStopped || history.state !== place) return
    written = link
    // After a reload one's own program is not to be called a stranger's.
    const isOwnProgram = work.origin.program && !work.hasCustomText && !useLecturePosition.getState().lecture
    if (isOwnProgram) place = markOwnHistoryState(place ?? markOf(history.length))
    replaceHash(link)
  }
  const writeSoon = () => {
    clearTimeout(timer)
    timer = setTimeout(() => void write(), AFTER_MS)
  }
  // It may still name what was open before, also while this plays. A clean address stays clean until something happens.
  if (location.hash !== '') writeSoon()
  const onChange = () => {
    if (work.player.getState().status !== 'playing') writeSoon()
  }
  const stops = [
    work.player.subscribe(onChange),
    useOpenTrace.subscribe(onChange),
    // Whoever leaves a lecture is not to come back to it by a reload.
    useLecturePosition.subscribe(({ lecture }, before) => {
      if (lecture !== before.lecture) onChange()
    }),
  ]
  return () => {
    isStopped = true
    clearTimeout(timer)
    stops.forEach((stop) => stop())
  }
}

/** Before `next` takes its place: Back then leads to it, and the address never names what is no longer shown. */
export async function leaveInHistory(present: Workspace, next: Workspace): Promise<void> {
  const link = await nameOf(present)
  // Else Back leads to what was there before.
  if (link !== undefined) {
    if (!present.hasCustomText || useSavedWork.getState().currentSave)
      place = markOwnHistoryState(place ?? markOf(history.length))
    replaceHash(link)
  }
  written = (await nameOf(next, createUncheckedLink)) ?? ''
  place = markOf(history.length + 1)
  history.pushState(place, '', written || cleanAddress())
}

const linkPattern = /(?:#|%23)[A-Z][\w-]{8,}/

/** A link that is typed or pasted into the address, or pasted anywhere into the page, is opened. */
export function listenForLinks(opener: WorkspaceOpener): () => void {
  const controller = new AbortController()
  const { signal } = controller
  const isOurs = () => typeof history.state === 'string'
  addEventListener(
    'popstate',
    () => {
      if (isOurs() && location.hash.length > 1) void opener.link(location.hash, 'by Back')
    },
    { signal },
  )
  addEventListener(
    'hashchange',
    () => {
      if (isOurs()) return
      const text = location.hash
      // Until it is opened, the address goes on naming what is shown.
      replaceHash(written)
      if (text.length > 1) void opener.link(text)
    },
    { signal },
  )
  document.addEventListener(
    'paste',
    (event) => {
      const text = event.clipboardData?.getData('text') ?? ''
      const isIntoField = event.target instanceof Element && event.target.closest('input, textarea') !== null
      if (isIntoField || isEventInEditor(event) || !linkPattern.test(text)) return
      void opener.link(text)
    },
    { signal },
  )
  return () => controller.abort()
}
