import { inputLimits } from '../core/engine/input-limits.ts'
import { useUi } from '../ui/state/ui-store.ts'
import type { WorkspaceOpener } from '../ui/state/workspace.ts'
import { closeHistories, openHistories } from '../features/history-checker/store.ts'
import { strings } from '../features/history-checker/strings.ts'
import { getUrlsFromLab } from '../features/book/urls.ts'
import { isChapterFile, openChapterFile } from '../features/book/custom/storage.ts'
import { showOpenError } from '../features/share/open-link.ts'
import { closeTrace } from '../features/trace-viewer/trace-store.ts'
import { isLectureFile, isWorkspaceOrScenario } from '../features/saved-work/workspace-file.ts'

/** Opens files by type: saved work, scenario, lecture, Markdown chapter, vector-clock log or else history. */
export async function openFiles(files: readonly File[], opener: WorkspaceOpener): Promise<void> {
  const { openDrawer, setNotice } = useUi.getState()
  // Close the library, which would cover any notice.
  openDrawer(null)
  const contents = await Promise.all(files.map(readWorkFile))
  const { isTraceFile, openTraceFiles } = await import('../features/trace-viewer/open-trace.ts')
  const traces = await Promise.all(files.map(isTraceFile))
  const [first] = files
  const [content] = contents
  if (!first) return undefined
  if (files.length === 1 && content !== undefined) {
    // Close the viewers that would cover the run.
    closeHistories()
    closeTrace()
    return openWorkFile(content, first.name, opener)
  }
  if (files.length === 1 && isChapterFile(first)) return openChapter(first)
  if (contents.every((text) => text !== undefined))
    return setNotice({ text: strings.mixedFileKinds({ count: files.length }), actions: [] })
  // Both viewers list the files that they skip.
  const logs = files.filter((_, i) => traces[i])
  const others = files.filter((_, i) => !traces[i])
  const hasHistory = (await Promise.all(others.map(mayBeHistory))).includes(true)
  if (logs.length === 0 || hasHistory) return openHistories(files, closeTrace)
  return openTraceFiles(
    logs,
    others.map(({ name }) => name),
  )
}

async function mayBeHistory(file: File): Promise<boolean> {
  const head = await file
    .slice(0, 20_000)
    .text()
    .catch(() => '')
  return /[:"](?:invoke|ok)\b|"(?:ops|call|Call|Kind)"/.test(head)
}

/** Returns the content of a saved work, scenario or lecture file, or `undefined` for any other file. */
async function readWorkFile(file: File): Promise<string | undefined> {
  if (file.size > inputLimits.workFileBytes) return undefined
  // The history checker reports unreadable files.
  const content = await file.text().catch(() => '')
  return isWorkspaceOrScenario(content) || isLectureFile(content) ? content : undefined
}

async function openChapter(file: File): Promise<void> {
  const problem = await openChapterFile(file, getUrlsFromLab().lab)
  if (problem !== undefined) useUi.getState().setNotice({ text: problem, actions: [] })
}

async function openWorkFile(content: string, name: string, opener: WorkspaceOpener): Promise<void> {
  useUi.setState({ drawer: null, menu: null, notice: null })
  if (isLectureFile(content)) return openLectureFile(content, name)
  await opener.workspace(async () => {
    const { openFileContent } = await import('../features/saved-work/deserialize.ts')
    return openFileContent(content, name)
  })
}

async function openLectureFile(content: string, name: string): Promise<void> {
  const { readLectureFile } = await import('../features/lecture/lecture-file.ts')
  const { importLecture } = await import('../features/lecture/editor/editor-store.ts')
  try {
    await importLecture(await readLectureFile(content, name))
  } catch (error) {
    await showOpenError(error)
  }
}
