import { create } from 'zustand'
import type { LecturePart } from '../../../runtime/lecture/lecture-schema.ts'
import { openLessonStopForm, hasLessonStopDrafts } from '../../stop-editor/stop-drafts-and-actions.ts'
import { listLessonStopsInTimeOrder } from '../../stop-editor/stop-order-and-anchors.ts'
import { createWorkspaceLink } from '../../share/workspace-link.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { preloadLecturePartInfo, getLecturePartMinutes } from '../part-info.ts'
import { openLecturePart } from '../open-part.ts'
import { type LectureEditorListItem, updateLecturePart, useLectureEditor } from './editor-store.ts'
import { showFileOrLinkError } from '../../share/link-trust-and-errors.ts'

interface ExpandedPart {
  readonly key: string | null
  /** The simulation of the expanded lecture part, or `null` for a slide and while it is loading. */
  readonly workspace: Workspace | null
}

const collapsed: ExpandedPart = { key: null, workspace: null }

export const useExpandedLecturePart = create<ExpandedPart>()(() => collapsed)

/** Resolves once all edits to the expanded part's questions and pauses have been written to the lecture. */
let pendingSync = Promise.resolve()

/** Expands one of a lecture's scenarios for editing, after saving the one that was expanded before. */
export async function expandLecturePartInEditor(
  { key, part }: LectureEditorListItem,
  shouldEditQuestion: boolean,
): Promise<void> {
  const current = useExpandedLecturePart.getState()
  if (current.key !== key) {
    if (!(await commitLessonStopEdits())) return
    useExpandedLecturePart.setState({ key, workspace: null })
    if (part.slide) return
    try {
      const workspace = await openLecturePart({ ...part, from: 1 })
      if (useExpandedLecturePart.getState().key !== key) return
      syncPart(key, part, workspace)
      useExpandedLecturePart.setState({ workspace })
    } catch (error) {
      useExpandedLecturePart.setState(collapsed)
      void showFileOrLinkError(error)
      return
    }
  }
  const { workspace } = useExpandedLecturePart.getState()
  if (!shouldEditQuestion || !workspace) return
  const { player } = workspace
  const question = listLessonStopsInTimeOrder(player.run()).find(({ stop }) => stop.ask !== undefined)
  if (question) openLessonStopForm(player, question, 'ask')
}

export async function collapseLecturePart(): Promise<void> {
  if (await commitLessonStopEdits()) useExpandedLecturePart.setState(collapsed)
}

/** Saves the open forms for questions and pauses to the lecture. Returns false if a form is invalid. */
export async function commitLessonStopEdits(): Promise<boolean> {
  const { key, workspace } = useExpandedLecturePart.getState()
  if (useLectureEditor.getState().items.every((item) => item.key !== key)) {
    useExpandedLecturePart.setState(collapsed)
    return true
  }
  for (const form of document.querySelectorAll<HTMLFormElement>('[data-expanded-part] form')) form.requestSubmit()
  await pendingSync
  const unsavedText = document.querySelector<HTMLElement>('[data-slide-form] [aria-invalid=true]')
  unsavedText?.focus()
  if (unsavedText) return false
  return !workspace || !hasLessonStopDrafts(workspace.player)
}

/** Copies every edit of the run into its lecture part. Undoing all edits restores the original part. */
function syncPart(key: string, { scenario, variant, run: link }: LecturePart, workspace: Workspace): void {
  const { player } = workspace
  const first = player.run()
  const original: PartSource = {
    ...(scenario !== undefined && { scenario }),
    ...(variant !== undefined && { variant }),
    ...(link !== undefined && { run: link }),
  }
  let last = first
  const sync = async (previous: Promise<void>) => {
    await previous
    const isUnchanged = player.run() === first
    const source = isUnchanged ? original : await preloadLecturePartInfo({ run: await createWorkspaceLink(workspace) })
    updateLecturePart(key, (part) => withLecturePartSource(part, source))
  }
  player.subscribe(() => {
    if (player.run() === last) return
    last = player.run()
    pendingSync = sync(pendingSync)
  })
}

type PartSource = Pick<LecturePart, 'scenario' | 'variant' | 'run'>

/** Replaces the scenario or run that a lecture part plays, keeping its duration and other settings. */
export function withLecturePartSource(part: LecturePart, source: PartSource): LecturePart {
  const { scenario: _, variant: __, run: ___, ...rest } = part
  return { minutes: getLecturePartMinutes(part), ...rest, ...source }
}
