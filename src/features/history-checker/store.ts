import { proxy } from 'comlink'
import { create } from 'zustand'
import type { Call, History } from '../../core/checkers/history.ts'
import type { HistoryCheckResult } from '../../core/checkers/check-history.ts'
import { inputLimits } from '../../core/engine/input-limits.ts'
import type { TextFile, SkippedFile } from '../../core/history-formats/read-history.ts'
import { translate } from '../../lib/i18n.ts'
import { runLongTask, isAbortError } from '../../ui/state/long-task.ts'
import { createWorkerClient, type WorkerClient } from '../../ui/browser/worker-client.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import type { As, Entry, Examination, Excerpt, Mark } from './examine.ts'
import { strings } from './texts.ts'

/** One history, judged. */
export interface Case {
  /** Tells it from whatever was shown before. */
  readonly turn: number
  readonly index: number
  readonly as: As
  readonly history: History
  readonly judgement: HistoryCheckResult
  /** Sentences on what the reader converted, ignored or guessed. */
  readonly notes: readonly string[]
  /** Where the culprit was answered, if the file has a line for each event. */
  readonly sinceLine?: number
}

/** Files that could be read, as a rule one. */
export interface Opened {
  readonly files: readonly TextFile[]
  readonly entries: readonly Entry[]
  readonly skipped: readonly Pick<SkippedFile, 'name' | 'why'>[]
  /** Of the first histories, as the file says to judge them: the others are not judged yet. */
  readonly marks: readonly Mark[]
  /** Whether the rest is still being judged. */
  readonly isMarking: boolean
  /** Undefined: the first is still being judged. */
  readonly shown?: Case
}

/** What the page knows of the history file that it was given. */
export const useCheck = create<{ readonly opened: Opened | null }>()(() => ({ opened: null }))

const change = (what: Partial<Opened>): void =>
  useCheck.setState(({ opened }) => ({ opened: opened && { ...opened, ...what } }))

/** What the page calls them. */
export const nameOf = (files: readonly { readonly name: string }[]): string => files.map(({ name }) => name).join(' + ')

const MiB = 1024 * 1024

const hireExaminer = (): WorkerClient<Examination> =>
  createWorkerClient<Examination>(new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }))

/** Has read the files that are open; null once somebody has stopped it. */
let examiner: WorkerClient<Examination> | null = null
/** Of what is to be shown: only the last counts. */
let turn = 0

/** Reads the files and shows their first history. The current view stays open until reading succeeds; then `onRead` is called. */
export async function openHistories(given: readonly File[], onRead: () => void): Promise<void> {
  const file = nameOf(given)
  const size = given.reduce((sum, each) => sum + each.size, 0)
  const most = inputLimits.logFileBytes
  if (size > most) return complain(strings.tooLarge({ file, size: Math.ceil(size / MiB), most: most / MiB }))
  useUi.setState({ drawer: null, menu: null, notice: null })
  const next = hireExaminer()
  try {
    const { files, entries, skipped } = await runLongTask(strings.reading({ file }), async () => {
      // Not in the worker: that of a page that was opened as a file gets nothing out of one in WebKit.
      const results = await Promise.allSettled(
        given.map(async (each) => ({ name: each.name, text: await each.text() })),
      )
      const texts = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []))
      if (texts.length === 0) throw new DOMException('No file can be read', 'NotReadableError')
      const unreadable = given
        .filter((_, i) => results[i]?.status === 'rejected')
        .map(({ name }) => ({ name, why: strings.unreadable({ file: name }) }))
      return {
        files: texts,
        entries: await next.guard(next.api.read(texts)),
        skipped: [...(await next.guard(next.api.skipped())), ...unreadable],
      }
    })
    examiner?.terminate()
    examiner = next
    onRead()
    const isMarking = entries.length > 1
    useCheck.setState({ opened: { files, entries, skipped, marks: [], isMarking } })
    void show(0)
    if (isMarking) {
      await markAll(next, entries.length).catch((error: unknown) => {
        letGo()
        tell(error, file)
      })
    }
  } catch (error) {
    next.terminate()
    tell(error, file)
  }
}

async function markAll({ guard: hear, api: call }: WorkerClient<Examination>, count: number): Promise<void> {
  for (let marks: readonly Mark[] = []; marks.length < count;) {
    marks = [...marks, ...(await hear(call.marks(marks.length)))]
    change({ marks, isMarking: marks.length < count })
  }
}

/** Judges one of the histories and shows it. */
export async function show(index: number, as: As = {}): Promise<void> {
  const { opened } = useCheck.getState()
  const entry = opened?.entries[index]
  if (!opened || !entry) return
  turn += 1
  const mine = turn
  const text = strings.judging({ count: entry.calls, model: as.model ?? entry.model })
  try {
    const shown = await runLongTask(text, async (_, tellShare) => {
      const { guard: hear, api: call } = present(opened)
      const { history, ...rest } = await hear(call.judge(index, as, proxy(tellShare)))
      const calls: Call[] = []
      let piece: readonly Call[]
      do {
        piece = await hear(call.calls(calls.length))
        calls.push(...piece)
      } while (piece.length > 0)
      return { ...rest, turn: mine, index, as, history: { ...history, calls } }
    })
    change({ shown })
  } catch (error) {
    // Another one is to be shown instead.
    if (mine !== turn) return
    if (!isOfHistory(error)) letGo()
    tell(error, nameOf(opened.files))
  }
}

/** The lines of the file that tell of a call; undefined where it has none of its own. */
export async function excerptOf(index: number, id: string): Promise<Excerpt | undefined> {
  const { opened } = useCheck.getState()
  if (!opened) return undefined
  const { guard: hear, api: call } = present(opened)
  return hear(call.excerpt(index, id))
}

function present({ files }: Opened): WorkerClient<Examination> {
  if (!examiner) {
    examiner = hireExaminer()
    void examiner.api.read(files)
  }
  return examiner
}

/** What has been found out so far stays; where nothing can be seen yet, there is nothing to stay for. */
function letGo(): void {
  examiner?.terminate()
  examiner = null
  useCheck.setState(({ opened }) => ({
    opened: opened && (opened.shown || opened.entries.length > 1) ? { ...opened, isMarking: false } : null,
  }))
}

export function stop(): void {
  letGo()
  useUi.getState().longTask?.cancel()
}

export function close(): void {
  stop()
  useCheck.setState({ opened: null })
}

/** A history that cannot be read or judged, and why. */
const isOfHistory = (error: unknown): error is Error => error instanceof Error && error.name === 'HistoryError'

function tell(error: unknown, file: string): void {
  if (isAbortError(error)) return
  if (isOfHistory(error)) complain(translate(error.message))
  else if (error instanceof DOMException) complain(strings.unreadable({ file }))
  else complain(strings.brokeOff({ file }))
}

const complain = (text: string): void => useUi.getState().setNotice({ text, actions: [] })
