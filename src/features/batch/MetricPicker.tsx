import { useMemo } from 'react'
import type { OutcomeColumns } from '../../runtime/batch/outcome.ts'
import {
  getBatchMetricId,
  getAvailableMetrics,
  getDefaultMetric,
  type AvailableMetrics,
} from '../../runtime/batch/metrics.ts'
import type { BatchMetric } from '../../runtime/batch/sample.ts'
import { getMetricLabel } from '../../view-model/narration/format-metrics.ts'
import { useMany, type Many } from './store.ts'
import { strings } from './texts.ts'
import { promiseText } from './strings.ts'

export interface Read {
  readonly reading: BatchMetric
  readonly offered: AvailableMetrics
}

/** What is read off the runs: what was chosen, where they have it. Undefined while they have nothing. Only a curve is drawn of checks. */
export function useReading({ work, series, sweep }: Many, names: OutcomeColumns): Read | undefined {
  const chosen = useMany((state) => state.reading)
  return useMemo(() => {
    const all = getAvailableMetrics(
      series.flatMap(({ outcomes }) => outcomes),
      names,
    )
    const offered = sweep ? all : { ...all, violated: [] }
    const { varying: vary, constant: same, violated: broke } = offered
    if (chosen && ('check' in chosen ? broke : [...vary, ...same]).includes(getBatchMetricId(chosen)))
      return { reading: chosen, offered }
    const measure = getDefaultMetric(offered, work.origin)
    return measure === undefined ? undefined : { reading: { measure }, offered }
  }, [work, series, sweep, names, chosen])
}

export function MetricPicker({
  reading,
  offered: { varying: vary, constant: same, violated: broke },
  names,
}: Read & { names: OutcomeColumns }) {
  const ofMeasure = (id: string) => [id, getMetricLabel(id, names.measures)] as const
  const groups = [
    [strings.varies(), vary.map(ofMeasure)],
    [strings.brokeSomewhere(), broke.map((id) => [id, promiseText(id, names)] as const)],
    [strings.same(), same.map(ofMeasure)],
  ] as const
  return (
    <select
      aria-label={strings.measure()}
      className="many-select mb-2"
      value={getBatchMetricId(reading)}
      onChange={({ target: { value } }) =>
        useMany.setState({ reading: broke.includes(value) ? { check: value } : { measure: value } })
      }
    >
      {groups.map(
        ([label, options]) =>
          options.length > 0 && (
            <optgroup key={label} label={label}>
              {options.map(([id, title]) => (
                <option key={id} value={id}>
                  {title}
                </option>
              ))}
            </optgroup>
          ),
      )}
    </select>
  )
}
