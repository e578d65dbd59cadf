import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { Icon, Logo } from '#ui/components/Icon.tsx'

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
      <hgroup className="min-w-0 items-center gap-x-4 laptop:flex">
        <h1 className="font-bold laptop:truncate laptop:text-20 max-laptop:line-clamp-2 max-laptop:text-15 max-laptop:leading-[1.1] max-[560px]:line-clamp-3">
          {title}
        </h1>
        {subtitle && (
          <p className="title-subtitle line-clamp-1 shrink-[10000] text-13 leading-[1.15] text-muted laptop:line-clamp-2 laptop:text-14">
            {subtitle}
          </p>
        )}
      </hgroup>
      {children}
    </div>
  )
}
