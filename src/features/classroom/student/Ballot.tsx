import type { Stop } from '../../../core/engine/scenario.ts'
import { translate } from '../../../lib/i18n.ts'
import { Bars, scoreText, sumOf } from '../Bars.tsx'
import { usePhone } from './store.ts'
import { strings } from './strings.ts'

interface BallotProps {
  readonly stop: Stop
  readonly choice: number | undefined
}

/** The answers to an open question; another tap changes the vote. */
export const Ballot = ({ stop: { options }, choice }: BallotProps) => (
  <ol className="ballot">
    {options?.map(({ say }, place) => (
      // oxlint-disable-next-line react/no-array-index-key -- an answer is known by its place
      <li key={place}>
        <button
          type="button"
          aria-pressed={place === choice}
          onClick={() => usePhone.getState().attending?.send({ type: 'choose', choice: place })}
        >
          <span aria-hidden="true" className="ballot-key">
            {place + 1}
          </span>
          {translate(say)}
        </button>
      </li>
    ))}
  </ol>
)

/** Once the vote is closed: the answer, what the hall believed, and why it is so. */
export function Outcome({ stop, votes, choice }: BallotProps & { readonly votes: readonly number[] }) {
  const { options = [], because } = stop
  const isJudged = choice !== undefined && options.some(({ right }) => right)
  const verdict = isJudged ? (options[choice]?.right ? strings.right() : strings.wrong()) : strings.closed()
  return (
    <>
      <p role="alert" className="text-20 font-bold">
        {verdict}{' '}
        {sumOf(votes) > 0 && <span className="inline-block font-normal text-muted">{scoreText(options, votes)}</span>}
      </p>
      <Bars options={options} counts={votes} own={choice} />
      {because !== undefined && <p>{translate(because)}</p>}
    </>
  )
}
