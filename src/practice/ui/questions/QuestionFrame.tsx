/** The parts that the views of a checked question and of a written one share. */
import type { MouseEvent, ReactNode } from 'react'
import { Link } from 'wouter'
import type { PosedQuestion } from '#practice/assignments/question-sheets.ts'
import { Icon } from '#visualizer/base/ui/components/Icon.tsx'
import { PageHeading } from '#visualizer/base/ui/components/PageHeading.tsx'

export interface QuestionViewProps {
  readonly question: PosedQuestion
  readonly title: string
  /** The question's place in a set: "Question 2 of 7". */
  readonly position?: string
  /** The page that the link before the title opens. The default is Practice. */
  readonly parent?: { readonly href: string; readonly title: string } | undefined
  readonly nextLabel: string
  readonly onCheck?: () => void
  readonly onNext: () => void
  /** Controls that go next to the title. */
  readonly children?: ReactNode
}

const PRACTICE_PAGE = { href: '/practice/', title: 'Practice' }

/** The second click of a double click on Check would hit the control that replaces it, and skip the feedback. */
export function ignoreRepeatedClick(event: MouseEvent): void {
  if (event.detail < 2) return
  event.preventDefault()
  event.stopPropagation()
}

export const QuestionTitle = ({ title, position, parent = PRACTICE_PAGE, children }: QuestionViewProps) => (
  <div className="question-title">
    <Link href={parent.href} className="flex min-h-11 min-w-11 shrink-0 items-center gap-1 text-muted hover:text-ink">
      <Icon name="chevron" size={18} className="rotate-90" />
      <span className="max-tablet:sr-only">{parent.title}</span>
    </Link>
    <PageHeading title={title} description={position} />
    {children}
  </div>
)
