import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { Icon, Logo } from '#visualizer/base/ui/components/Icon.tsx'

export interface ParentPage {
  readonly href: string
  readonly title: string
}

interface TitleBarFrameProps {
  readonly title: ReactNode
  readonly subtitle: ReactNode
  readonly parent: ParentPage
  readonly children?: ReactNode
}

/** The header of a run: the link to its parent page, and its heading. Needs no open scenario, so the build can prerender it. */
export function Breadcrumbs({ title, subtitle, parent, children }: TitleBarFrameProps) {
  return (
    <div className="title-bar flex min-h-0 flex-1 items-center gap-x-3 border-b border-line ps-1 pe-1 max-laptop:gap-x-1 laptop:ps-6 laptop:pe-3">
      <Link
        href={parent.href}
        className="flex min-h-11 min-w-11 shrink-0 items-center justify-center gap-3 text-15 text-muted hover:text-ink"
      >
        <Icon name="chevron" className="rotate-90 text-ink laptop:hidden" />
        <span className="title-logo max-laptop:hidden">
          <Logo />
        </span>
        <span className="max-laptop:sr-only">{parent.title}</span>
        <span aria-hidden="true" className="max-laptop:hidden">
          /
        </span>
      </Link>
      {/* A subtitle without room wraps to a second row, which is hidden. */}
      <hgroup className="min-w-0 flex-wrap items-center gap-x-4 laptop:flex laptop:h-12 laptop:overflow-clip">
        <h1 className="flex items-center text-15 leading-[1.1] font-bold wrap-anywhere laptop:h-full laptop:text-20">
          <span className="line-clamp-2 max-[560px]:line-clamp-3">{title}</span>
        </h1>
        {subtitle && (
          <p className="title-subtitle line-clamp-1 max-w-max grow basis-72 laptop:line-clamp-3 text-13 leading-[1.15] text-muted laptop:text-14">
            {subtitle}
          </p>
        )}
      </hgroup>
      {children}
    </div>
  )
}
