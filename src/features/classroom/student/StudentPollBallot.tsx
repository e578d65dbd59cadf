import type { LessonStop } from '../../../core/engine/scenario-schema.ts'
import { sum } from '../../../lib/lists.ts'
import { PollResultsBarChart, formatCorrectVoteCount } from '../PollResultsBarChart.tsx'
import { useStudentPhoneStore } from './phone-store.ts'

interface BallotProps {
  readonly stop: LessonStop
  readonly choice: number | undefined
}

export const StudentPollBallot = ({ stop: { options }, choice }: BallotProps) => (
  <ol className="ballot">
    {options?.map(({ say }, index) => (
      // oxlint-disable-next-line react/no-array-index-key -- an option is identified by its index
      <li key={index}>
        <button
          type="button"
          aria-pressed={index === choice}
          onClick={() => useStudentPhoneStore.getState().client?.send({ type: 'choose', choice: index })}
        >
          <span aria-hidden="true" className="ballot-key">
            {index + 1}
          </span>
          {say}
        </button>
      </li>
    ))}
  </ol>
)

/** Shows the correct answer, the class's votes and the explanation after voting has closed. */
export function StudentPollResultView({ stop, votes, choice }: BallotProps & { readonly votes: readonly number[] }) {
  const { options = [], because } = stop
  const isGraded = choice !== undefined && options.some(({ right }) => right)
  const verdict = isGraded ? (options[choice]?.right ? 'Correct!' : 'Incorrect.') : 'Voting is closed.'
  return (
    <>
      <p role="alert" className="text-20 font-bold">
        {verdict}{' '}
        {sum(votes) > 0 && (
          <span className="inline-block font-normal text-muted">{formatCorrectVoteCount(options, votes)}</span>
        )}
      </p>
      <PollResultsBarChart options={options} counts={votes} ownAnswer={choice} />
      {because !== undefined && <p>{because}</p>}
    </>
  )
}
