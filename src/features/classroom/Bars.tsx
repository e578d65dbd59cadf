import type { Stop } from '../../core/engine/scenario.ts'
import type { RecordedVotes } from '../../runtime/lecture/lecture.ts'
import { translate } from '../../lib/i18n.ts'
import { formatEpochDay } from '../../ui/locale/calendar-day.ts'
import { strings } from './strings.ts'
import './room.css'

type Options = NonNullable<Stop['options']>

interface BarsProps {
  readonly options: Options
  readonly counts: readonly number[]
  /** What another hall answered. */
  readonly before?: RecordedVotes | undefined
  /** The place of the answer that this phone gave. */
  readonly own?: number | undefined
}

export const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0)

/** How many were right; where no answer is marked as the right one, how many answered. */
export function scoreText(options: Options, counts: readonly number[]): string {
  const count = sumOf(counts)
  if (!options.some(({ right }) => right)) return strings.votes({ count })
  return strings.hadIt({ right: sumOf(counts.filter((_, place) => options[place]?.right)), count })
}

const sharesOf = (counts: readonly number[]) => counts.map((count) => count / Math.max(sumOf(counts), 1))

/** What a hall has answered, one bar for each option; another year's share is a line across it. */
export function Bars({ options, counts, before, own }: BarsProps) {
  const [shares, earlier] = [sharesOf(counts), sharesOf(before?.counts ?? [])]
  const longest = Math.max(...shares, ...earlier, Number.MIN_VALUE)
  const lengthOf = (share = 0) => `${(100 * share) / longest}%`
  return (
    <ol aria-label={strings.results()} className="bars">
      {options.map(({ say, right }, place) => (
        // oxlint-disable-next-line react/no-array-index-key -- two answers may read the same
        <li key={place} data-right={right || undefined}>
          <span aria-hidden="true" className="bar-key">
            {right ? '✓' : place + 1}
          </span>
          <span className="bar-say">
            {right && <span className="sr-only">{strings.isRight()} </span>}
            {translate(say)}
            {place === own && <span className="bar-own">{strings.yours()}</span>}
          </span>
          <span className="bar-track">
            <span className="bar" style={{ width: lengthOf(shares[place]) }} />
            {before && <span className="bar-before" style={{ insetInlineStart: lengthOf(earlier[place]) }} />}
          </span>
          <span className="bar-count">
            <span aria-hidden="true">{counts[place] ?? 0}</span>
            <span className="sr-only">
              {strings.votes({ count: counts[place] ?? 0 })}
              {before &&
                `; ${strings.before({ share: Math.round(100 * (earlier[place] ?? 0)), day: formatEpochDay(before.day) })}`}
            </span>
          </span>
        </li>
      ))}
    </ol>
  )
}
