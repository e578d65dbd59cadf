import { historyModelNames } from '../core/checkers/history.ts'
import { checkHistory } from '../core/checkers/check-history.ts'
import type { HistoryImportOptions } from '../core/history-formats/build-history.ts'
import { parseInitialValue } from '../core/history-formats/json-values.ts'
import type { ImportedHistory } from '../core/history-formats/raw-history.ts'
import { readHistoriesFromPaths } from './read-history-files.ts'
import { buildCheckEvidenceJson, buildHistoryCheckJson, type CheckedHistory } from './check-json-output.ts'
import {
  formatHistoryCheckList,
  formatHistoryCheckSummary,
  formatHistoryCheckDetails,
  type HistoryCheckSummary,
} from './check-text-output.ts'
import {
  printError,
  parseCliEnumOption,
  printEscapedLines,
  parseCliArgs,
  CliUsageError,
  type ExitStatus,
} from './args-and-output.ts'

/** Maelstrom's names for workloads that have a general model. Each of them starts empty. */
const workloadAliases: Readonly<Record<string, HistoryImportOptions>> = {
  'lin-kv': { model: 'cas-register', initial: { value: null } },
  'txn-list-append': { model: 'list-append', initial: { value: [] } },
  'txn-rw-register': { model: 'rw-register', initial: { value: null } },
}

const usage = `Judges histories of clients' operations: is there an order that explains every answer (linearizable)?
Of transactions: which anomalies show, and which isolation levels do they rule out?

  npm run -s check -- <history file> … [options]
  npm run -s check -- <directory> [options]

  A file holds Jepsen's log lines, EDN (Jepsen, Knossos, Elle, Porcupine), or the same as JSON; Porcupine's operations or events as Go
  writes them, etcd's robustness reports among them; or JSON with whole histories. Maelstrom's workloads, except kafka, are checked by
  Maelstrom's rules. Among several files, one that is not a history is skipped and named.

  --model NAME     ${historyModelNames.slice(0, 8).join(', ')},
                   ${historyModelNames.slice(8).join(', ')},
                   ${Object.keys(workloadAliases).join(', ')}; by default it comes from the file or is inferred
  --initial VALUE  what every key holds at first, as EDN, JSON or text; any: nobody knows, and a nil read tells nothing
  --json           a line of JSON for each history
  --all            everything that was found, however much; as a rule long lists are summed up

Exit status: 0 all hold, 1 one is violated, 3 one is undecided and none violated, 2 bad input.
If one of several histories cannot be read, the status is 2 unless another is violated.`

export async function runCheckHistoryCommand(args: readonly string[]): Promise<ExitStatus> {
  const { values, positionals } = parseCliArgs(usage, args, {
    model: { type: 'string' },
    initial: { type: 'string' },
    json: { type: 'boolean', default: false },
    all: { type: 'boolean', default: false },
  })
  if (values.help) {
    console.log(usage)
    return 0
  }
  if (positionals.length === 0) throw new CliUsageError(`Found no argument; expected a history file.\n\n${usage}`)
  const hints = {
    ...(values.model !== undefined && parseModelOption(values.model)),
    ...(values.initial !== undefined && { initial: parseInitialValue(values.initial) }),
  }
  const rows: HistoryCheckSummary[] = []
  let only: CheckedHistory | undefined
  const { histories, skipped } = readHistoriesFromPaths(positionals, hints)
  for (const imported of histories) {
    const checked = checkAndTime(imported)
    const lines = values.json ? [JSON.stringify(buildHistoryCheckJson(checked))] : formatHistoryCheckSummary(checked)
    rows.push({ holds: checked.verdict.holds, expected: imported.expected, lines })
    only = rows.length === 1 ? checked : undefined
  }
  // Print only at the end, so that a parse error later in a file produces no partial output.
  if (!only)
    printEscapedLines(values.json ? rows.flatMap(({ lines }) => lines) : formatHistoryCheckList(rows, values.all))
  else
    printEscapedLines(
      values.json
        ? [JSON.stringify({ ...buildHistoryCheckJson(only), ...buildCheckEvidenceJson(only) })]
        : formatHistoryCheckDetails(only, values.all),
    )
  const skips = skipped.map(({ why }) => `Skipped: ${why}.`)
  // Use stderr, because stdout must have exactly one JSON line per history.
  if (values.json) for (const line of skips) printError(line)
  else if (skips.length > 0) printEscapedLines(['', ...skips])
  const status = getExitStatus(rows)
  return status !== 1 && skipped.some(({ isHistory }) => isHistory) ? 2 : status
}

function parseModelOption(input: string): HistoryImportOptions {
  const name = parseCliEnumOption('model', input, [...historyModelNames, ...Object.keys(workloadAliases)])
  const model = historyModelNames.find((candidate) => candidate === name)
  return model ? { model } : (workloadAliases[name] ?? {})
}

function checkAndTime(imported: ImportedHistory): CheckedHistory {
  const startMs = performance.now()
  const verdict = checkHistory(imported.history, {
    isInitialAssumed: imported.assumed.initial === true,
    isModelAssumed: imported.assumed.model !== undefined,
  })
  return { imported, verdict, ms: performance.now() - startMs }
}

function getExitStatus(rows: readonly HistoryCheckSummary[]): ExitStatus {
  if (rows.some(({ holds }) => holds === false)) return 1
  return rows.some(({ holds }) => holds === null) ? 3 : 0
}
