import type { Call, InitialValue } from '../core/checkers/history.ts'
import { groupAnomaliesByType } from '../core/checkers/isolation/anomalies.ts'
import type { IsolationResult } from '../core/checkers/isolation/result.ts'
import type { HistoryCheckResult } from '../core/checkers/check-history.ts'
import type { LinearizabilityViolation } from '../core/checkers/linearizability/result.ts'
import { toDisplayCall } from '../core/checkers/history-labels.ts'
import { toJsonWithEdn } from '../core/checkers/edn-literals.ts'
import type { WorkloadResult } from '../core/checkers/maelstrom/result.ts'
import { microsToMs } from '../core/engine/protocol.ts'
import { formatHistoryOp } from '../view-model/scene/format-requests.ts'
import type { SkippedLines } from '../core/history-formats/jepsen-event.ts'
import type { ImportedHistory } from '../core/history-formats/raw-history.ts'
import type { Judged } from './check-report.ts'
import { formatNumber } from '../view-model/narration/format-metrics.ts'
import { mark, plural, section } from './table.ts'

/** What people read of judged histories where `--json` was not asked for. */

/** One history among many: what was found, and what is said of it. */
export interface Row {
  readonly holds: boolean | null
  readonly expected: ImportedHistory['expected']
  readonly lines: readonly string[]
}

/** One history among many. */
export function rowOf({ named: { id, history, expected, leftOut, notes }, verdict, ms }: Judged): Row['lines'] {
  const { holds } = verdict
  const facts = `${history.model}, ${plural(history.calls.length, 'operation')}, ${formatNumber(ms)} ms`
  const surprise = agrees({ holds, expected }) === false ? ` (expected: ${expected})` : ''
  const more = [
    ...(holds === true && !('rule' in verdict) ? [] : [reason(verdict)]),
    ...(leftOut ? [leftOutText(leftOut)] : []),
    ...noteLines(notes),
  ]
  return [`${mark(holds)} ${id}  ${facts}${surprise}`, ...more.map((line) => `    ${line}`)]
}

function totalOf(heads: readonly Row[]): string {
  const count = (wanted: boolean | null) => heads.filter(({ holds }) => holds === wanted).length
  const compared = heads.map(agrees).filter((each) => each !== undefined)
  const agreed = compared.filter(Boolean).length
  return [
    `${plural(heads.length, 'history', 'histories')}: ${plural(count(true), 'holds', 'hold')}, ${formatNumber(count(false))} violated, ${formatNumber(count(null))} undecided`,
    ...(compared.length > 0 ? [`${formatNumber(agreed)} of ${formatNumber(compared.length)} as expected`] : []),
  ].join('; ')
}

/** undefined: nobody knows what is right, or what is so. */
const agrees = ({ holds, expected }: Omit<Row, 'lines'>): boolean | undefined =>
  expected === undefined || expected === 'unknown' || holds === null ? undefined : holds === (expected === 'ok')

/** Of more than these only those that are not as they should be. */
const listedMost = 100
const worstMost = 20

/** Many histories: a row each, then how it went; of very many how it went, and the worst. */
export function listingOf(judged: readonly Row[], isAll: boolean): readonly string[] {
  const total = totalOf(judged)
  if (isAll || judged.length <= listedMost) return [...judged.flatMap(({ lines }) => lines), '', total]
  const isOdd = (row: Row): boolean => agrees(row) === false
  const wrong = judged.filter((row) => row.holds !== true || isOdd(row))
  const worst = wrong.toSorted((a, b) => Number(isOdd(b)) - Number(isOdd(a))).slice(0, worstMost)
  return [
    total,
    ...(worst.length > 0 ? ['', ...worst.flatMap(({ lines }) => lines)] : []),
    '',
    `--all lists all ${formatNumber(judged.length)} histories.`,
  ]
}

/** One history alone. `isAll`: however long that gets. */
export function storyOf({ named, verdict, ms }: Judged, isAll = false): readonly string[] {
  const { id, history } = named
  return [
    `${mark(verdict.holds)} ${id}: ${headline(verdict)}`,
    reason(verdict),
    `${history.model}, ${plural(history.calls.length, 'operation')}, ${formatNumber(ms)} ms`,
    ...('rule' in verdict ? [verdict.rule] : []),
    ...assumptions(named),
    ...noteLines(named.notes),
    ...(named.leftOut ? [leftOutText(named.leftOut)] : []),
    ...('part' in verdict ? refutation(verdict, named, isAll) : []),
    ...('rule' in verdict ? offenders(verdict, named, isAll) : []),
    ...('anomalies' in verdict ? anomalies(verdict, named, isAll) : []),
  ]
}

const noteLines = (notes: readonly string[] = []): readonly string[] => notes.map((note) => `Note: ${note}`)

/** With the flag that tells the checker what it could not know. */
function reason(verdict: HistoryCheckResult): string {
  const { holdsIf, holdsAs } = { holdsIf: undefined, holdsAs: undefined, ...verdict }
  const flag = holdsIf ? `--initial ${initialText(holdsIf)}` : holdsAs && `--model ${holdsAs}`
  return flag === undefined ? verdict.why : verdict.why.replace(/\.$/, ` (${flag}).`)
}

const initialText = (initial: InitialValue): string =>
  initial === 'any' ? 'any' : initial.value === null ? 'nil' : toJsonWithEdn(initial.value)

/** What the file does not say, so that it was chosen, and how to choose otherwise. */
function assumptions({ history: { model, initial }, assumed }: ImportedHistory): readonly string[] {
  const unknown = model === 'rw-register' ? 'a value that no transaction writes' : 'whatever was read first'
  const first = initial === 'any' ? unknown : initialText(initial)
  const parts = [
    ...(assumed.model === undefined ? [] : [`${model}, since ${assumed.model} (else --model NAME)`]),
    ...(assumed.initial === undefined || ['mutex', 'echo', 'unique-ids'].includes(model)
      ? []
      : [`at first ${first} (else --initial VALUE)`]),
  ]
  return parts.length === 0 ? [] : [`Assumed: ${parts.join('; ')}.`]
}

/** What the file holds beside operations: one of them may have been meant to be one. */
const leftOutText = ({ count, line, text }: SkippedLines): string =>
  `Left out, as nothing is judged by it: ${count === 1 ? '' : `${formatNumber(count)} lines, the first `}line ${line}: ${text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text}`

const LONGEST = 80

function headline(verdict: HistoryCheckResult): string {
  if (verdict.holds === null) return 'undecided'
  if ('rule' in verdict) return verdict.holds ? "valid by Maelstrom's rule" : "invalid by Maelstrom's rule"
  if ('anomalies' in verdict) return countText(verdict.anomalies.length)
  return verdict.holds ? 'linearizable' : 'not linearizable'
}

const countText = (count: number): string =>
  count === 0 ? 'no anomaly' : count === 1 ? 'an anomaly' : `${formatNumber(count)} anomalies`

/** Of a long order only the end matters. */
const rowsMax = 20

function refutation(
  { culprit, part, order, places }: LinearizabilityViolation,
  named: ImportedHistory,
  isAll: boolean,
): readonly string[] {
  const most = isAll ? Infinity : rowsMax
  const calls = new Map(named.history.calls.map((call) => [call.id, call]))
  const rows = (ids: readonly string[]) =>
    ids
      .slice(-most)
      .map((id) => calls.get(id))
      .filter((call) => call !== undefined)
      .map((call) => [call.id === culprit ? '→' : ' ', ...cellsOf(call, named)])
  const nameOf = (id: string | null) => {
    const call = id === null ? undefined : calls.get(id)
    return call ? `after ${textOf(call)} of ${spanOf(call, named)}` : 'before all'
  }
  const endOnly = ({ length }: readonly string[]) =>
    length > most ? `: the last ${most} of ${formatNumber(length)} (--all lists them)` : ''
  return [
    ...section(`The smallest part that has no order by itself${endOnly(part)}`, rows(part)),
    ...section(`The longest order without the call marked →${endOnly(order)}`, rows(order)),
    ...section(
      'The places tried for it',
      places.map(({ after, why }) => [nameOf(after), why]),
    ),
  ]
}

function offenders({ operations }: WorkloadResult, named: ImportedHistory, isAll: boolean): readonly string[] {
  const listed = new Set(isAll ? operations : operations.slice(0, rowsMax))
  const calls = named.history.calls.filter(({ id }) => listed.has(id))
  const part =
    listed.size < operations.length ? `: ${listed.size} of ${formatNumber(operations.length)} (--all lists them)` : ''
  return section(
    `The operations involved${part}`,
    calls.map((call) => cellsOf(call, named)),
  )
}

/** Of each kind the first, and how many there are. */
function anomalies({ anomalies: found }: IsolationResult, named: ImportedHistory, isAll: boolean): readonly string[] {
  const kinds = isAll ? found.map((each) => [each]) : groupAnomaliesByType(found)
  const shown = kinds.flatMap(([first]) => first ?? [])
  const concerned = new Set(shown.flatMap(({ transactions }) => transactions))
  const calls = named.history.calls.filter(({ id }) => concerned.has(id))
  const listed = isAll ? calls : calls.slice(0, rowsMax)
  const isLess = shown.length < found.length || listed.length < calls.length
  return [
    ...section(
      'Anomalies',
      kinds.flatMap(([first, ...more]) => {
        if (!first) return []
        const { type, called, why } = first
        const name = called === undefined ? type : `${type} (${called})`
        return [[more.length === 0 ? name : `${name} × ${formatNumber(more.length + 1)}`, why]]
      }),
    ),
    ...section(
      'Their transactions',
      listed.map((call) => [call.id, ...cellsOf(call, named)]),
    ),
    ...(isLess ? ['', '--all lists every one of them, with all its transactions.'] : []),
  ]
}

const cellsOf = (call: Call, named: ImportedHistory) => [spanOf(call, named), `process ${call.process}`, textOf(call)]

/** When a call was open: in lines of its file, else in ms, else in events of its history. */
function spanOf({ id, when, location = when }: Call, { lines }: ImportedHistory): string {
  const [asked, answered] = lines?.get(id) ?? []
  if (asked !== undefined) return `line ${asked} – ${answered ?? '?'}`
  const { unit, start, end } = location
  if (unit !== 'us') return `${unit} ${start} – ${end ?? '?'}`
  return `${microsToMs(start)} – ${end === undefined ? '?' : microsToMs(end)} ms`
}

/** `read x → 3`, `x = 4`, `append 2 to x (unknown)`. */
const textOf = (call: Call): string =>
  `${formatHistoryOp(toDisplayCall(call))}${call.outcome === 'ok' ? '' : ` (${call.outcome})`}`
