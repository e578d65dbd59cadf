import { untrustedInputLimits } from '../../core/engine/input-limits.ts'
import { isShivizLog, type ShivizEvent } from '../../core/history-formats/read-shiviz.ts'
import { parseShivizPattern } from '../../core/history-formats/shiviz-pattern.ts'
import type { ImpossibleVectorClockPair } from '../../core/history-formats/shiviz-clock-analysis.ts'
import { isAbortError, runLongTask } from '../../ui/state/long-task.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { plural } from '../../lib/format-text.ts'
import { useTraceViewerStore, type OpenedShivizTrace } from './trace-store.ts'
import type { TraceFileTextsOrLink, ParsedShivizTrace, TraceParseResult } from '../../worker/trace.ts'
import { strings } from './strings.ts'
import { runInWorker, withTimeout } from '../../ui/browser/workers.ts'

/** Time limit for parsing with a file's own regular expression, which may backtrack catastrophically. */
const PATTERN_TIMEOUT_SECONDS = 20

export async function isShivizLogFile(file: File): Promise<boolean> {
  const head = await file
    .slice(0, 20_000)
    .text()
    .catch(() => '')
  return isShivizLog(head) && file.size <= untrustedInputLimits.logFileBytes
}

/** Merges ShiViz log files, such as one per process, and opens them. Asks before skipping unreadable lines. */
export async function openShivizLogFiles(files: readonly File[], skipped: readonly string[]): Promise<void> {
  const names = files.map((file) => file.name)
  const name = names.join(' + ')
  const texts = await Promise.all(files.map((file) => file.text()))
  const hasPattern = texts.some((text) => parseShivizPattern(text) !== undefined)
  const runs = await loadRuns(texts, name, hasPattern ? 1000 * PATTERN_TIMEOUT_SECONDS : undefined)
  const toTrace = (run: ParsedShivizTrace): OpenedShivizTrace => ({
    name: run.name === undefined ? name : `${name} · ${run.name}`,
    log: run.log,
    skipped,
    ...(names.length > 1 && { files: names }),
  })
  const [first, ...rest] = runs
  if (!first) return
  if (rest.length === 0) validateAndShow(toTrace(first), first.conflict)
  else {
    useUiStore.getState().setNotice({
      text: `${name} contains ${runs.length} runs. Which one do you want to open?`,
      actions: runs.map((run) => ({
        label: run.name ?? name,
        onClick: () => validateAndShow(toTrace(run), run.conflict),
      })),
    })
  }
}

/** Opens a trace from a link. If the link is damaged, only shows a notice. */
export async function openTraceLink(link: string): Promise<void> {
  for (const { name = '', log, conflict } of await loadRuns(link, 'the link'))
    validateAndShow({ name, log, isFromLink: true }, conflict)
}

/** Parses ShiViz logs or a link to one. Returns `[]` if the user cancels, or after showing an error. */
async function loadRuns(
  source: TraceFileTextsOrLink,
  name: string,
  timeoutMs?: number,
): Promise<readonly ParsedShivizTrace[]> {
  const fail = (text: string) => {
    useUiStore.getState().setNotice({ text, actions: [] })
    return []
  }
  try {
    const { runs, clockEntries, runCount } = await parseInWorker(source, name, timeoutMs)
    if (runCount !== undefined)
      return fail(
        `${name} contains ${runCount} runs, but the limit is ${untrustedInputLimits.shortListItems}. Put the run you want to view in a separate file.`,
      )
    return clockEntries === undefined
      ? runs
      : fail(
          `${name} has ${clockEntries} vector clock entries, but the limit is ${untrustedInputLimits.vectorClockEntries}. Reduce the number of hosts or events.`,
        )
  } catch (error) {
    if (isAbortError(error)) return []
    if (error instanceof Error && error.name === 'LinkError') return fail(error.message)
    const isTimeout = error instanceof DOMException && error.name === 'TimeoutError'
    return fail(
      isTimeout
        ? `The regular expression on the first line of ${name} timed out after ${PATTERN_TIMEOUT_SECONDS} seconds. Try a simpler one.`
        : `${name} could not be read. The browser may have run out of memory.`,
    )
  }
}

function describeConflict(conflict: ImpossibleVectorClockPair, { name, files }: OpenedShivizTrace): string {
  const locate = ({ host, line, file }: ShivizEvent): string => {
    const fileName = files?.[file ?? -1]
    const position = fileName === undefined ? `line ${line}` : `${fileName}, line ${line}`
    return `the event on ${host} (${position})`
  }
  const events = { file: name, event: locate(conflict.event), cause: locate(conflict.cause) }
  return conflict.kind === 'cycle'
    ? strings.clockCycle(events)
    : strings.clockDecrease({ ...events, host: conflict.host })
}

function validateAndShow(trace: OpenedShivizTrace, conflict: ImpossibleVectorClockPair | undefined): void {
  const { name, log, files = [] } = trace
  const [first] = log.skipped
  const { setNotice } = useUiStore.getState()
  if (log.events.length === 0) setNotice({ text: `${name} has no lines with a readable vector clock.`, actions: [] })
  else if (conflict) setNotice({ text: describeConflict(conflict, trace), actions: [] })
  else if (first) {
    const count = log.skipped.length
    const file = files[first.file ?? 0] ?? name
    setNotice({
      text: plural(
        count,
        `${file}, line ${first.line}: ${first.why}. You can skip this line and view the rest.`,
        `${count} lines cannot be read, starting with ${file}, line ${first.line}: ${first.why}. You can skip these lines and view the rest.`,
      ),
      actions: [{ label: plural(count, 'Skip this line', 'Skip these lines'), onClick: () => show(trace) }],
    })
  } else show(trace)
}

function show(trace: OpenedShivizTrace): void {
  useUiStore.setState({ drawer: null, menu: null, notice: null })
  useTraceViewerStore.setState({ open: trace })
}

/**
 * Parses in a worker, because an untrusted log may have a runaway pattern or millions of clock entries. Throws
 * `AbortError` if the user cancels, and `TimeoutError` after `timeoutMs`.
 */
const parseInWorker = (source: TraceFileTextsOrLink, name: string, timeoutMs?: number): Promise<TraceParseResult> =>
  runLongTask(`Reading ${name}…`, (signal) =>
    runInWorker(
      'trace',
      (api) => {
        const parsing = api.parseTraces(source)
        return timeoutMs === undefined ? parsing : withTimeout(parsing, timeoutMs)
      },
      signal,
    ),
  )
