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

/**
 * Opens what people give the page: saved work, scenarios, chapters in Markdown and logs with vector clocks as what they are, anything else as histories to
 * check. Several files are several histories, or the logs of one run.
 */
export async function openFiles(files: readonly File[], opener: WorkspaceOpener): Promise<void> {
  const { openDrawer, setNotice: notify } = useUi.getState()
  // What is said of it stands on the page, which the library covers.
  openDrawer(null)
  const works = await Promise.all(files.map(workIn))
  const { isTraceFile: isTrace, openTraceFiles: takeTraces } = await import('../features/trace-viewer/open-trace.ts')
  const traces = await Promise.all(files.map(isTrace))
  const [first] = files
  const [work] = works
  if (!first) return undefined
  if (files.length === 1 && work !== undefined) {
    // It is the run that is to be seen then.
    closeHistories()
    closeTrace()
    return openWorkFile(work, first.name, opener)
  }
  if (files.length === 1 && isChapterFile(first)) return openChapter(first)
  if (works.every((each) => each !== undefined))
    return notify({ text: strings.mixedFileKinds({ count: files.length }), actions: [] })
  // Both viewers name the files that they skip.
  const logs = files.filter((_, i) => traces[i])
  const others = files.filter((_, i) => !traces[i])
  const hasHistory = (await Promise.all(others.map(mayBeHistory))).includes(true)
  if (logs.length === 0 || hasHistory) return openHistories(files, closeTrace)
  return takeTraces(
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

/** The text of saved work, a scenario or a lecture; undefined for whatever else it may be, as a history. */
async function workIn(file: File): Promise<string | undefined> {
  if (file.size > inputLimits.workFileBytes) return undefined
  // The history checker reports a file that cannot be read.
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
    const { openFileContent: openText } = await import('../features/saved-work/deserialize.ts')
    return openText(content, name)
  })
}

async function openLectureFile(content: string, name: string): Promise<void> {
  const { readLectureFile } = await import('../features/lecture/lecture-file.ts')
  const { importLecture: takeLecture } = await import('../features/lecture/editor/editor-store.ts')
  try {
    await takeLecture(await readLectureFile(content, name))
  } catch (error) {
    await showOpenError(error)
  }
}
