import { createContext, useContext, type ReactNode } from 'react'

/** True inside a drawer, where section headings are one level below the drawer's title. */
export const IsInDrawerContext = createContext(false)

export function TitledSection({ title, children }: { title: string; children: ReactNode }) {
  const isInDrawer = useContext(IsInDrawerContext)
  const headingClass = 'mb-2 text-14 font-semibold text-muted'
  return (
    <section className="mb-8">
      {isInDrawer ? <h3 className={headingClass}>{title}</h3> : <h2 className={headingClass}>{title}</h2>}
      {children}
    </section>
  )
}
