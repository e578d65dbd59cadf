import { inputLimits } from '../../core/engine/input-limits.ts'
import { isShivizLog, type LogEvent } from '../../core/history-formats/read-shiviz.ts'
import { parseShivizPattern } from '../../core/history-formats/shiviz-pattern.ts'
import type { ClockConflict } from '../../core/history-formats/vector-clocks.ts'
import { isAbortError, runLongTask } from '../../ui/state/long-task.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { closeHistories } from '../history-checker/store.ts'
import { translate } from '../../lib/i18n.ts'
import { useTrace, type OpenTrace } from './store.ts'
import type { Given, TracedRun, Answer, Read } from './worker.ts'
import { strings } from './strings.ts'
import { createWorkerClient } from '../../ui/browser/worker-client.ts'

/** Some patterns try every way there is. */
const patternSeconds = 20

/** Whether it is a log with vector clocks that can be opened. */
export async function isTrace(file: File): Promise<boolean> {
  const head = await file
    .slice(0, 20_000)
    .text()
    .catch(() => '')
  return isShivizLog(head) && file.size <= inputLimits.logFileBytes
}

/** Opens logs with vector clocks as one: each process may have its own. What cannot be read of them is left out only if somebody says so. */
export async function takeTraces(files: readonly File[], skipped: readonly string[]): Promise<void> {
  const names = files.map((file) => file.name)
  const name = names.join(' + ')
  const texts = await Promise.all(files.map((file) => file.text()))
  const hasPattern = texts.some((text) => parseShivizPattern(text) !== undefined)
  const runs = await runsOf(texts, name, hasPattern ? 1000 * patternSeconds : undefined)
  const open = (run: TracedRun): OpenTrace => ({
    name: run.name === undefined ? name : `${name} · ${run.name}`,
    log: run.log,
    skipped,
    ...(names.length > 1 && { files: names }),
  })
  const [first, ...more] = runs
  if (!first) return
  if (more.length === 0) take(open(first), first.conflict)
  else {
    useUi.getState().setNotice({
      text: strings.whichRun({ file: name, count: runs.length }),
      actions: runs.map((run) => ({
        label: run.name ?? name,
        onClick: () => take(open(run), run.conflict),
      })),
    })
  }
}

/** A link that came to harm is told in words, and nothing else has happened. */
export async function takeTraceLink(link: string): Promise<void> {
  for (const { name = '', log, conflict } of await runsOf(link, strings.theLink()))
    take({ name, log, isSent: true }, conflict)
}

/** None where somebody stops it, or it cannot be shown: then that is said. */
async function runsOf(given: Given, name: string, msMost?: number): Promise<readonly TracedRun[]> {
  const refuse = (text: string) => {
    useUi.getState().setNotice({ text, actions: [] })
    return []
  }
  try {
    const { runs, counts, many } = await readApart(given, name, msMost)
    if (many !== undefined) return refuse(strings.manyRuns({ file: name, many, most: inputLimits.shortListItems }))
    return counts === undefined
      ? runs
      : refuse(strings.crowded({ file: name, counts, most: inputLimits.vectorClockEntries }))
  } catch (error) {
    if (isAbortError(error)) return []
    if (error instanceof Error && error.name === 'LinkError') return refuse(translate(error.message))
    const isLate = error instanceof DOMException && error.name === 'TimeoutError'
    return refuse(
      isLate ? strings.patternTooSlow({ file: name, seconds: patternSeconds }) : strings.brokeOff({ file: name }),
    )
  }
}

function describeConflict(conflict: ClockConflict, { name, files }: OpenTrace): string {
  const locate = ({ host, line, file }: LogEvent): string => {
    const own = files?.[file ?? -1]
    const place = own === undefined ? strings.line({ number: line }) : strings.lineOf({ file: own, number: line })
    return strings.eventAt({ host, place })
  }
  const events = { file: name, event: locate(conflict.event), cause: locate(conflict.cause) }
  return conflict.kind === 'cycle'
    ? strings.clockCycle(events)
    : strings.clockDecrease({ ...events, host: conflict.host })
}

function take(open: OpenTrace, conflict: ClockConflict | undefined): void {
  const { name, log, files = [] } = open
  const [first] = log.skipped
  const { setNotice: notify } = useUi.getState()
  if (log.events.length === 0) notify({ text: strings.nothingRead({ file: name }), actions: [] })
  else if (conflict) notify({ text: describeConflict(conflict, open), actions: [] })
  else if (first) {
    const count = log.skipped.length
    const file = files[first.file ?? 0] ?? name
    notify({
      text: strings.someUnread({ file, line: first.line, why: translate(first.why), count }),
      actions: [{ label: strings.skip({ count }), onClick: () => show(open) }],
    })
  } else show(open)
}

function show(open: OpenTrace): void {
  closeHistories()
  useUi.setState({ drawer: null, menu: null, notice: null })
  useTrace.setState({ open })
}

/**
 * Somebody else's log may bring a pattern that never comes to an end, and clocks by the million: it is read where the page stays free.
 * `name`: of the file. Throws an `AbortError` where somebody stops it, and a `TimeoutError` after `msMost`.
 */
const readApart = (given: Given, name: string, msMost?: number): Promise<Answer> =>
  runLongTask(strings.reading({ file: name }), async (signal) => {
    const {
      api: call,
      guard: hear,
      terminate: dismiss,
    } = createWorkerClient<Read>(new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' }))
    signal.addEventListener('abort', dismiss)
    let timer: ReturnType<typeof setTimeout> | undefined
    const late = new Promise<never>((_, reject) => {
      if (msMost === undefined) return
      timer = setTimeout(() => reject(new DOMException('It took too long', 'TimeoutError')), msMost)
    })
    try {
      return await Promise.race([hear(call(given)), late])
    } finally {
      clearTimeout(timer)
      dismiss()
    }
  })
