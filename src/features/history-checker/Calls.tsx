import { useMemo, useState } from 'react'
import type { Call, History } from '../../core/checkers/history.ts'
import type { HistoryCheckResult } from '../../core/checkers/check-history.ts'
import { getHistoryExtent } from '../../ui/timeline/history/history-layout.ts'
import { HistoryChart } from '../../ui/timeline/history/HistoryChart.tsx'
import { Button } from '../../ui/components/Button.tsx'
import { rowsOf } from './rows.ts'
import type { Case } from './store.ts'
import { strings } from './texts.ts'
import { isIsolation, isLinearizability, whenWords } from './strings.ts'

interface CallsProps {
  readonly shown: Case
  readonly selected: string | undefined
  readonly onSelect: (id: string) => void
  /** Whose calls are drawn, where all are. */
  readonly drawnKey: string
  readonly onKey: (key: string) => void
}

/** Among more calls than these the part that fails is hard to find: it is shown by itself at first. */
const crowd = 400

/** The history as a chart: all of it, one key of it, or only the part that fails. */
export function Calls(props: CallsProps) {
  const { shown, selected, onSelect, drawnKey, onKey } = props
  const { history, judgement } = shown
  const result = isLinearizability(judgement) ? judgement : undefined
  const refuted = result?.holds === false ? result : undefined
  const keys = useMemo(() => [...new Set(history.calls.map((call) => call.key))], [history])
  const rowOf = useMemo(() => rowsOf(history.calls), [history])
  const timeText = useMemo(() => whenWords(shown), [shown])
  const [isPart, setPart] = useState(history.calls.length > crowd)
  const [sought, seek] = useState(0)
  const accused = useMemo(() => accomplicesOf(judgement, selected), [judgement, selected])
  const visible = useMemo(() => {
    const part = isPart && refuted ? new Set(refuted.part) : undefined
    const isVisible = (call: Call) => (part ? part.has(call.id) : call.key === drawnKey)
    return { ...history, calls: history.calls.filter(isVisible) }
  }, [history, drawnKey, isPart, refuted])
  const axis = useMemo(() => axisOf(visible), [visible])
  return (
    <section aria-label={strings.callsTitle()} className="flex min-h-40 flex-initial flex-col">
      <div className="flex flex-wrap items-center gap-x-2 gap-y-1 px-4 py-1.5 laptop:px-6">
        {refuted && (
          <Button
            variant="outline"
            className="text-14 aria-pressed:bg-ink aria-pressed:text-bg"
            aria-pressed={isPart}
            onClick={() => setPart(!isPart)}
          >
            {strings.onlyWhatFails()}
          </Button>
        )}
        {refuted && (
          <Button
            className="text-14"
            onClick={() => {
              onSelect(refuted.culprit)
              seek(sought + 1)
            }}
          >
            {strings.showTheCulprit()}
          </Button>
        )}
        {keys.length > 1 && (
          <KeyChoice
            keys={keys}
            chosen={drawnKey}
            onChoose={(chosen) => {
              onKey(chosen)
              setPart(false)
            }}
          />
        )}
      </div>
      <div className="flex min-h-0 flex-col max-laptop:max-h-[70dvh]">
        <HistoryChart
          // A new one begins at what is selected.
          key={`${isPart} ${drawnKey} ${sought}`}
          history={visible}
          label={strings.callsOfHistory()}
          result={result}
          selected={selected}
          violating={accused}
          onSelect={(call: Call) => onSelect(call.id)}
          getClientName={rowOf}
          formatAt={timeText}
          axis={axis}
        />
      </div>
    </section>
  )
}

/** Nothing is before the beginning. */
function axisOf(history: History) {
  const [from, to] = getHistoryExtent(history)
  return [Math.max(0, from), to] as const
}

/** The transactions of every anomaly that this one is part of. */
const accomplicesOf = (judgement: HistoryCheckResult, id: string | undefined): readonly string[] =>
  isIsolation(judgement) && id !== undefined
    ? judgement.anomalies
        .map(({ transactions }) => transactions)
        .filter((ids) => ids.includes(id))
        .flat()
    : 'rule' in judgement
      ? judgement.operations
      : []

interface KeyChoiceProps {
  readonly keys: readonly string[]
  readonly chosen: string
  readonly onChoose: (key: string) => void
}

function KeyChoice({ keys, chosen, onChoose }: KeyChoiceProps) {
  const at = keys.indexOf(chosen)
  return (
    <div className="flex items-center gap-1 text-14">
      <label className="flex items-center gap-2">
        <span className="text-muted">{strings.key()}</span>
        <select
          className="min-h-11 rounded-cell border-[1.5px] border-border bg-bg px-2"
          value={chosen}
          onChange={({ target }) => onChoose(target.value)}
        >
          {keys.map((key) => (
            <option key={key} value={key}>
              {key.replace(/^key /, '')}
            </option>
          ))}
        </select>
      </label>
      <Button className="text-14" onClick={() => onChoose(keys[(at + 1) % keys.length] ?? chosen)}>
        {strings.nextKey()}
      </Button>
    </div>
  )
}
