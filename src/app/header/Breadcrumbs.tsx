import type { ReactNode } from 'react'
import { Link } from 'wouter'
import { Icon } from '../../ui/components/Icon.tsx'

export interface ParentPage {
  readonly href: string
  readonly title: string
}

interface TitleBarFrameProps {
  readonly title: string
  readonly subtitle: ReactNode
  readonly parent: ParentPage
  readonly grandparent?: ParentPage | undefined
  readonly children?: ReactNode
}

/** The title bar's back link and heading. Needs no open scenario, so the build can prerender it. */
export function Breadcrumbs({ title, subtitle, parent, grandparent, children }: TitleBarFrameProps) {
  return (
    <div className="title-bar flex min-h-0 flex-1 items-center gap-x-3 border-b border-line ps-1 pe-1 max-laptop:gap-x-1 laptop:px-6">
      {grandparent && (
        <Link
          href={grandparent.href}
          className="flex min-h-11 shrink-0 items-center gap-3 text-15 text-muted hover:text-ink max-laptop:hidden"
        >
          {grandparent.title} <span aria-hidden="true">/</span>
        </Link>
      )}
      <Link
        href={parent.href}
        className="flex min-h-11 min-w-11 shrink-0 items-center justify-center gap-3 text-15 text-muted hover:text-ink"
      >
        <Icon name="chevron" className="rotate-90 text-ink laptop:hidden" />
        <span className="max-laptop:sr-only">{parent.title}</span>
        <span aria-hidden="true" className="max-laptop:hidden">
          /
        </span>
      </Link>
      <hgroup className="min-w-0 items-baseline gap-x-3 laptop:flex">
        <h1 className="font-bold laptop:truncate laptop:text-20 max-laptop:line-clamp-2 max-laptop:text-15 max-laptop:leading-[1.1]">
          {title}
        </h1>
        {subtitle && (
          <p className="shrink-[10000] truncate text-13 leading-[1.15] text-muted laptop:text-18 laptop:leading-normal">
            {typeof subtitle === 'string' ? subtitle : subtitle}
          </p>
        )}
      </hgroup>
      {children}
    </div>
  )
}
