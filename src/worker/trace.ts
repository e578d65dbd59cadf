import { untrustedInputLimits } from '../core/engine/input-limits.ts'
import {
  countVectorClockEntries,
  inferShivizMessages,
  mergeShivizLogs,
  splitShivizRuns,
  type ShivizLog,
} from '../core/history-formats/read-shiviz.ts'
import {
  findImpossibleVectorClocks,
  type ImpossibleVectorClockPair,
} from '../core/history-formats/shiviz-clock-analysis.ts'
import { decodeShivizLink } from '../runtime/share-link/trace-link.ts'

export interface ParsedShivizTrace {
  /** The name of the run. Absent if the files contain a single run. */
  readonly name?: string
  readonly log: ShivizLog
  /** Set if the vector clocks are inconsistent, in which case the log cannot be shown. */
  readonly conflict?: ImpossibleVectorClockPair | undefined
}

/** The contents of log files, or a link's fragment including `#`. */
export type TraceFileTextsOrLink = readonly string[] | string
export interface TraceParseResult {
  readonly runs: readonly ParsedShivizTrace[]
  /** Total number of vector clock entries. Set only if it exceeds the limit. */
  readonly clockEntries?: number
  /** Number of runs in one file. Set only if it exceeds the limit. */
  readonly runCount?: number
}

/** Parses ShiViz log files, or a link to a log. Throws `ShareLinkError` if the link is invalid. */
function parseTraces(source: TraceFileTextsOrLink): TraceParseResult {
  const runCount = typeof source === 'string' ? 1 : Math.max(...source.map((text) => splitShivizRuns(text).length))
  if (runCount > untrustedInputLimits.shortListItems) return { runs: [], runCount }
  const runs = typeof source === 'string' ? [parseLink(source)] : parseFiles(source)
  const clockEntries = runs.reduce((sum, { log }) => sum + countVectorClockEntries(log.events), 0)
  if (clockEntries > untrustedInputLimits.vectorClockEntries) return { runs: [], clockEntries }
  return { runs: runs.map((run) => ({ ...run, conflict: findImpossibleVectorClocks(run.log.events) })) }
}

function parseLink(link: string): ParsedShivizTrace {
  const { name, events } = decodeShivizLink(link)
  return { name, log: { ...inferShivizMessages(events), skipped: [] } }
}

/** Returns all runs in the files. Runs with the same name in different files are merged. */
function parseFiles(texts: readonly string[]): readonly ParsedShivizTrace[] {
  const runs = texts.map(splitShivizRuns)
  const names = [...new Set(runs.flatMap((fileRuns) => fileRuns.map(({ name }) => name)))]
  if (names.length < 2) return [{ log: mergeShivizLogs(texts) }]
  return names.map((name) => ({
    name,
    log: mergeShivizLogs(runs.map((fileRuns) => fileRuns.find((run) => run.name === name)?.text ?? '')),
  }))
}

export const api = { parseTraces }
