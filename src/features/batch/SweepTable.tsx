import { joinWithCommas } from '../../view-model/scene/display-names.ts'
import { formatCensored } from '../../view-model/narration/parameter-labels.ts'
import { brokenText, lackText, type SweptPoint } from './points.ts'
import type { Sweep } from './store.ts'
import { strings } from './texts.ts'
import { withoutNumber } from './strings.ts'

interface SweptTableProps {
  readonly sweep: Sweep
  readonly points: readonly (readonly SweptPoint[])[]
  /** What is read. */
  readonly caption: string
  readonly isShare: boolean
}

const figures = ['p5', 'median', 'p95', 'mean'] as const

/** The numbers of the curves, a table for each. */
export function SweepTable({ sweep, points, caption, isShare }: SweptTableProps) {
  const heads = isShare
    ? [strings.runsColumn()]
    : [strings.p5(), strings.drawnMedian(), strings.p95(), strings.drawnMean()]
  return (
    <details className="text-14">
      <summary className="flex min-h-11 cursor-pointer items-center underline decoration-1 underline-offset-4">
        {strings.asTable()}
      </summary>
      {sweep.lines.map(({ title, within }, line) => (
        <table key={title} className="many-table">
          <caption>{sweep.lines.length > 1 ? joinWithCommas([caption, within]) : caption}</caption>
          <thead>
            <tr>
              {[sweep.across, ...heads].map((head) => (
                <th key={head} scope="col">
                  {head}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {points[line]?.map((point) => (
              <Row
                key={point.title}
                label={sweep.ticks[point.spot.step]?.label ?? ''}
                point={point}
                isShare={isShare}
              />
            ))}
          </tbody>
        </table>
      ))}
    </details>
  )
}

function Row({ label, point, isShare }: { label: string; point: SweptPoint; isShare: boolean }) {
  const { summary } = point
  return (
    <tr>
      <th scope="row">
        {label}
        {summary && !isShare && (
          <span className="block font-normal text-muted">{joinWithCommas(withoutNumber(summary))}</span>
        )}
      </th>
      {summary && !isShare ? (
        figures.map((figure) => (
          <td key={figure} className="whitespace-nowrap">
            {formatCensored(summary[figure])}
          </td>
        ))
      ) : (
        <td colSpan={isShare ? 1 : figures.length}>{summary ? brokenText(summary) : lackText(point)}</td>
      )}
    </tr>
  )
}
