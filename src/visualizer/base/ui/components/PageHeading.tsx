import { useEffect, useRef, type ReactNode } from 'react'

interface PageHeadingProps {
  readonly title: string
  readonly description?: ReactNode
  readonly prefix?: string
  readonly tabTitle?: string | undefined
}

/** A page's heading. Sets the tab title, and takes the focus after a navigation, so that screen readers announce it. */
export function PageHeading({ title, description, prefix, tabTitle = title }: PageHeadingProps) {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    document.title = `${tabTitle} · Faultline`
    const isNavigation = document.documentElement.hasAttribute('data-navigated')
    if (isNavigation && !document.activeElement?.closest('input, dialog'))
      heading.current?.focus({ preventScroll: true })
  }, [tabTitle])
  return (
    <div className="pb-4">
      <h1 ref={heading} tabIndex={-1} className="text-28 leading-tight font-bold outline-none laptop:text-34">
        {prefix} {title}
      </h1>
      {description && <p className="pt-1 text-muted laptop:text-18">{description}</p>}
    </div>
  )
}
