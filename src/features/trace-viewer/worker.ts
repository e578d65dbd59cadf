import { expose } from 'comlink'
import { inputLimits } from '../../core/engine/input-limits.ts'
import {
  countClockEntries,
  linkLogEvents,
  mergeShivizLogs,
  splitShivizRuns,
  type ShivizLog,
} from '../../core/history-formats/read-shiviz.ts'
import { findClockConflict, type ClockConflict } from '../../core/history-formats/vector-clocks.ts'
import { decodeTraceLink } from '../../runtime/share-link/trace-link.ts'

export interface TracedRun {
  /** Missing where the files are one run. */
  readonly name?: string
  readonly log: ShivizLog
  /** The log cannot be shown, because its clocks are impossible. */
  readonly conflict?: ClockConflict | undefined
}

/** The texts of files, or a link from # on. */
export type Given = readonly string[] | string
export interface Answer {
  readonly runs: readonly TracedRun[]
  /** In all clocks, where that is more than the page holds. */
  readonly counts?: number
  /** Of runs in one file, where that is more than anybody chooses from. */
  readonly many?: number
}

/** Throws a `LinkError` for what is no link to a trace. */
function read(given: Given): Answer {
  const many = typeof given === 'string' ? 1 : Math.max(...given.map((text) => splitShivizRuns(text).length))
  if (many > inputLimits.shortListItems) return { runs: [], many }
  const runs = typeof given === 'string' ? [runIn(given)] : runsOf(given)
  const counts = runs.reduce((sum, { log }) => sum + countClockEntries(log.events), 0)
  if (counts > inputLimits.vectorClockEntries) return { runs: [], counts }
  return { runs: runs.map((run) => ({ ...run, conflict: findClockConflict(run.log.events) })) }
}

function runIn(link: string): TracedRun {
  const { name, events } = decodeTraceLink(link)
  return { name, log: { ...linkLogEvents(events), skipped: [] } }
}

/** All runs of the files; of several files those of one name are one. */
function runsOf(texts: readonly string[]): readonly TracedRun[] {
  const runs = texts.map(splitShivizRuns)
  const names = [...new Set(runs.flatMap((all) => all.map(({ name }) => name)))]
  if (names.length < 2) return [{ log: mergeShivizLogs(texts) }]
  return names.map((name) => ({
    name,
    log: mergeShivizLogs(runs.map((all) => all.find((run) => run.name === name)?.text ?? '')),
  }))
}

export type Read = typeof read

expose(read)
