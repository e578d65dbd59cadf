import type { WorksheetAnswer, WorksheetAnswerSection } from '../../../practice/cases/case-kind.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { toUniqueKeys } from '../../../ui/components/react-keys.ts'
import { Prose } from '../../../ui/components/Prose.tsx'
import type { WorksheetSolveState } from './useWorksheetSolver.ts'

const statusMessages = {
  solving: 'Solving…',
  cancelled: 'You cancelled the search.',
  failed: 'The solver stopped because of an error.',
}

/** Says why there are no answers yet, or why some are undecided. */
export function WorksheetSolverNotice({
  solver: { status, solution, cancel, retry },
}: {
  solver: WorksheetSolveState
}) {
  const isSolving = status === 'solving'
  return (
    <output className="worksheet-status" data-solving={isSolving || undefined}>
      {solution?.hasGivenUp &&
        'A search reached its limit and gave up, so some answers are undecided. Try a smaller case.'}
      {status !== 'solved' && (
        <>
          {statusMessages[status]}
          <Button variant="outline" onClick={isSolving ? cancel : retry}>
            {isSolving ? 'Cancel' : 'Solve again'}
          </Button>
        </>
      )}
    </output>
  )
}

export function AnswerList({ sections }: { sections: readonly WorksheetAnswerSection[] }) {
  const keys = toUniqueKeys(sections.map(({ title }) => title))
  return (
    <div className="worksheet-sections">
      {sections.map(({ title, answers, table }, index) => {
        const answerKeys = toUniqueKeys(answers.map(({ statement }) => statement))
        return (
          <section key={keys[index]}>
            <h2 className="text-18 font-bold">{title}</h2>
            {answers.map((answer, i) => (
              <WorksheetAnswerView key={answerKeys[i]} {...answer} />
            ))}
            {table && <AnswerTable title={title} table={table} />}
          </section>
        )
      })}
    </div>
  )
}

const verdictStyles = {
  yes: ['check', 'text-committed'],
  no: ['close', 'text-lost'],
  undecided: ['slow', 'text-muted'],
} as const

export function WorksheetAnswerView({ statement, verdict, reason }: WorksheetAnswer) {
  const [icon, color = ''] = verdict ? verdictStyles[verdict] : []
  return (
    <p className="text-15 wrap-anywhere">
      <b className={`flex gap-1.5 font-semibold ${color}`}>
        {icon && <Icon name={icon} size={16} className="mt-0.5" />}
        <Prose text={statement} />
      </b>{' '}
      {reason && (
        <span className="block">
          <Prose text={reason} />
        </span>
      )}
    </p>
  )
}

function AnswerTable({ title, table }: { title: string; table: readonly (readonly string[])[] }) {
  const [header = [], ...rows] = table
  const [columnKeys, rowKeys] = [toUniqueKeys(header), toUniqueKeys(rows.map((row) => row.join()))]
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex, jsx-a11y/prefer-tag-over-role -- it must scroll by keyboard
    <div className="worksheet-table" role="group" aria-label={title} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {header.map((cell, column) => {
              const Cell = cell === '' ? 'td' : 'th'
              return (
                <Cell key={columnKeys[column]}>
                  <Prose text={cell} />
                </Cell>
              )
            })}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={rowKeys[index]}>
              {row.map((cell, column) => (
                <td key={columnKeys[column]}>
                  <Prose text={cell} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
