import { useEffect } from 'react'
import { Link } from 'wouter'
import { Icon } from '#ui/components/Icon.tsx'
import { actionLabels, findStep, getNextStep, type Step } from './steps.ts'
import { readStoredPath, savePosition } from './storage.ts'

interface ContinueLinkProps {
  /** The path of the step that the link ends. */
  readonly from: string
  /** Default: the next required step. */
  readonly to?: Step | undefined
  /** `quiet` is for a step that is under way. `bar` is quiet too, and fits in the title bar. */
  readonly variant?: keyof typeof styles
  readonly className?: string
}

const styles = {
  filled: { link: 'border-ink bg-ink px-5 py-2 text-bg', label: 'text-20', name: 'text-15' },
  quiet: { link: 'border-border px-5 py-2 hover:border-ink', label: 'text-20', name: 'text-15 text-muted' },
  bar: {
    link: 'border-transparent bg-panel px-1.5 hover:border-ink laptop:ps-3 max-laptop:[&>svg]:hidden',
    label: 'text-14',
    name: 'max-w-24 truncate text-13 text-muted tablet:max-w-36 min-[1280px]:max-w-52',
  },
}

/** Ends a step with the next one. It is a plain link, so it works on a static page, which also calls `trackReading`. */
export function ContinueLink({ from, to = getNextStep(from), variant = 'filled', className = '' }: ContinueLinkProps) {
  useEffect(() => recordVisit(from), [from])
  const { link, label, name } = styles[variant]
  const isInBar = variant === 'bar'
  const destination = `${actionLabels[to.action]} · ${to.title}`
  const shortTitle = to.topic && to.topic === findStep(from)?.topic ? to.label : to.title
  return (
    <Link
      href={to.path}
      title={isInBar ? destination : undefined}
      aria-label={isInBar ? `Continue ${destination}` : undefined}
      className={`continue-link flex min-h-11 items-center justify-between gap-3 rounded-card border-[1.5px] leading-tight no-underline! in-data-embed:hidden print:hidden ${link} ${className}`}
    >
      <span className="grid">
        <b className={label}>Continue</b>{' '}
        <span className={name}>
          {isInBar && <span className="max-[1280px]:hidden">{`${actionLabels[to.action]} · `}</span>}
          {isInBar ? shortTitle : destination}
        </span>
      </span>
      <Icon name="chevron" size={18} className="shrink-0 -rotate-90" />
    </Link>
  )
}

/** Moves the student's position. A look at a distant chapter's sandbox, questions or challenge does not count. */
function recordVisit(path: string): void {
  const step = findStep(path)
  if (!step || step.isOptional) return
  const isInCourseSection = step.action === 'read' || step.action === 'watch'
  if (isInCourseSection || step.chapter === findStep(readStoredPath().position)?.chapter) savePosition(path)
}
