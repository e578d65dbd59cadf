import { modelNames } from '../core/checkers/history.ts'
import { checkHistory } from '../core/checkers/check-history.ts'
import type { HistoryOptions } from '../core/history-formats/build-history.ts'
import { parseInitialValue } from '../core/history-formats/json-values.ts'
import type { ImportedHistory } from '../core/history-formats/raw-history.ts'
import { historiesInAll } from './check-file.ts'
import { evidenceOf, reportOf, type Judged } from './check-report.ts'
import { listingOf, rowOf, storyOf, type Row } from './check-words.ts'
import { complain, oneNamed, print, typedIn, UsageError, type ExitStatus } from './command.ts'

/** Maelstrom's names for workloads that have a general model. Each of them starts empty. */
const workloadAliases: Readonly<Record<string, HistoryOptions>> = {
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

  --model NAME     ${modelNames.slice(0, 8).join(', ')},
                   ${modelNames.slice(8).join(', ')},
                   ${Object.keys(workloadAliases).join(', ')}; by default it comes from the file or is inferred
  --initial VALUE  what every key holds at first, as EDN, JSON or text; any: nobody knows, and a nil read tells nothing
  --json           a line of JSON for each history
  --all            everything that was found, however much; as a rule long lists are summed up

Exit status: 0 all hold, 1 one is violated, 3 one is undecided and none violated, 2 bad input.
If one of several histories cannot be read, the status is 2 unless another is violated.`

export async function check(args: readonly string[]): Promise<ExitStatus> {
  const { values, positionals } = typedIn(usage, args, {
    model: { type: 'string' },
    initial: { type: 'string' },
    json: { type: 'boolean', default: false },
    all: { type: 'boolean', default: false },
  })
  if (values.help) {
    console.log(usage)
    return 0
  }
  if (positionals.length === 0) throw new UsageError(`Found no argument; expected a history file.\n\n${usage}`)
  const known = {
    ...(values.model !== undefined && knownOf(values.model)),
    ...(values.initial !== undefined && { initial: parseInitialValue(values.initial) }),
  }
  const rows: Row[] = []
  let only: Judged | undefined
  const { histories, skipped } = historiesInAll(positionals, known)
  for (const named of histories) {
    const judged = judge(named)
    const lines = values.json ? [JSON.stringify(reportOf(judged))] : rowOf(judged)
    rows.push({ holds: judged.verdict.holds, expected: named.expected, lines })
    only = rows.length === 1 ? judged : undefined
  }
  // Only now: where a file goes wrong later on, nothing is said of what comes before.
  if (!only) print(values.json ? rows.flatMap(({ lines }) => lines) : listingOf(rows, values.all))
  else print(values.json ? [JSON.stringify({ ...reportOf(only), ...evidenceOf(only) })] : storyOf(only, values.all))
  const skips = skipped.map(({ why }) => `Skipped: ${why}.`)
  // Standard output has exactly one line of JSON for each history.
  if (values.json) for (const line of skips) complain(line)
  else if (skips.length > 0) print(['', ...skips])
  const status = statusOf(rows)
  return status !== 1 && skipped.some(({ isHistory }) => isHistory) ? 2 : status
}

function knownOf(typed: string): HistoryOptions {
  const name = oneNamed('model', typed, [...modelNames, ...Object.keys(workloadAliases)])
  const model = modelNames.find((each) => each === name)
  return model ? { model } : (workloadAliases[name] ?? {})
}

function judge(named: ImportedHistory): Judged {
  const before = performance.now()
  const verdict = checkHistory(named.history, {
    isInitialAssumed: named.assumed.initial === true,
    isModelAssumed: named.assumed.model !== undefined,
  })
  return { named, verdict, ms: performance.now() - before }
}

function statusOf(heads: readonly Row[]): ExitStatus {
  if (heads.some(({ holds }) => holds === false)) return 1
  return heads.some(({ holds }) => holds === null) ? 3 : 0
}
