import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { getBatchPredictions, isPredictionMet, type BatchPrediction } from '../../runtime/batch/predictions.ts'
import type { OutcomeColumns } from '../../runtime/batch/outcome.ts'
import { translate } from '../../lib/i18n.ts'
import { Section } from '../../ui/components/Section.tsx'
import type { Series } from './store.ts'
import { strings } from './texts.ts'
import { expectedText, percentText } from './strings.ts'

/** What is published, or follows from a formula, beside what came. */
export function Predictions({ series, names }: { series: readonly Series[]; names: OutcomeColumns }) {
  const rows = series.flatMap((each) =>
    getBatchPredictions(each.expect, names, each.outcomes).map((forecast) => ({
      series: each.within,
      forecast,
      isEnough: each.outcomes.length >= (forecast.expectation.over?.seeds ?? 0),
    })),
  )
  if (rows.length === 0) return null
  return (
    <Section title={strings.expectedAndCame()}>
      <table className="w-full text-14">
        <thead className="sr-only">
          <tr>
            <th scope="col">{strings.what()}</th>
            <th scope="col">{strings.expected()}</th>
            <th scope="col">{strings.came()}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ series: name, forecast, isEnough }) => {
            const { expectation, statistic: of, actual: came } = forecast
            const text = expectedText(expectation, of, names)
            return (
              <tr key={`${name}/${text}`} className="border-b border-line">
                <th scope="row" className="py-1.5 pe-2 text-start font-normal">
                  {text} {series.length > 1 && <span className="text-muted">({name})</span>}
                  {forecast.published && (
                    <span className="block text-13 text-muted">
                      {strings.published({
                        value: valueText(of, forecast.published.value),
                        source: translate(forecast.published.says),
                      })}
                    </span>
                  )}
                </th>
                <td className="py-1.5 pe-3 text-end whitespace-nowrap text-muted">{wantedText(forecast)}</td>
                <td className="py-1.5 text-end font-semibold whitespace-nowrap">
                  {came === null ? '–' : valueText(of, came)} {isEnough && <Sign isMet={isPredictionMet(forecast)} />}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
    </Section>
  )
}

/** Only where as many runs are in as the author spoke of. */
function Sign({ isMet }: { isMet: boolean }) {
  return (
    <span className={isMet ? 'text-committed' : 'text-lost'}>
      <span aria-hidden="true">{isMet ? '✓' : '≠'}</span>
      <span className="sr-only">{isMet ? strings.asExpected() : strings.notAsExpected()}</span>
    </span>
  )
}

const valueText = (of: BatchPrediction['statistic'], value: number) =>
  of === 'share' ? percentText(value) : formatNumber(value)

/** `94.5 % ± 1.5 %` */
function wantedText({ statistic: of, expected: [least, most] }: BatchPrediction): string {
  if (least === most) return valueText(of, least)
  return `${valueText(of, (least + most) / 2)} ± ${valueText(of, (most - least) / 2)}`
}
