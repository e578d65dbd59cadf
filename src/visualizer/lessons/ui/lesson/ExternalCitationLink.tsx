import type { ReactNode } from 'react'
import { ExternalLinkHostname } from '#visualizer/base/ui/components/ExternalLinkHostname.tsx'

interface SourceLinkProps {
  readonly url: string
  /** The author and year, shown on a separate line. */
  readonly attribution?: string
  readonly children: ReactNode
}

/** An external link that opens in a new tab. Always shows the host, because the link text is untrusted. */
export function ExternalCitationLink({ url, attribution, children }: SourceLinkProps) {
  return (
    <>
      <a
        className={`underline underline-offset-4 ${attribution === undefined ? '' : 'inline-block py-3'}`}
        href={url}
        target="_blank"
        rel="noopener noreferrer"
      >
        {children}
      </a>{' '}
      <span className={`text-muted wrap-anywhere ${attribution === undefined ? '' : '-mt-2 block pb-1'}`}>
        <ExternalLinkHostname url={url} />
        {attribution !== undefined && ` · ${attribution}`}
      </span>
    </>
  )
}
