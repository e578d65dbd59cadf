import type { ReactNode } from 'react'
import { MAX_CONVENIENT_LINK_LENGTH } from '../../runtime/share-link/share-run.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { copyToClipboard } from '../../ui/browser/clipboard.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { LinkReachability } from './LinkReachability.tsx'
import { addressOf } from './site.ts'
import { strings } from './strings.ts'

interface LinkBoxProps {
  readonly link: string
  /** What it leads to. Left out where it need not lead anywhere: it is pasted, address or not. */
  readonly title?: string
}

/** A link as an address, who can open it, how long it is, and its way to the clipboard. */
export function LinkBox({ link, title }: LinkBoxProps) {
  return (
    <>
      <CopyBox label={strings.link()} text={addressOf(link)} says={strings}>
        <span className="text-13 text-muted">
          {strings[link.length > MAX_CONVENIENT_LINK_LENGTH ? 'tooLong' : 'length']({ count: link.length })}
        </span>
      </CopyBox>
      {title !== undefined && <LinkReachability title={title} make={() => ({ link })} />}
    </>
  )
}

interface CopyBoxProps {
  readonly label: string
  readonly text: string
  readonly says: Readonly<Record<'copy' | 'copied' | 'notCopied', () => string>>
  /** What is known of it. */
  readonly children: ReactNode
}

/** A text to take along. */
export function CopyBox({ label, text, says: { copy, copied, notCopied }, children }: CopyBoxProps) {
  const showToast = useUi((ui) => ui.showToast)
  const take = async () => showToast({ text: (await copyToClipboard(text)) ? copied() : notCopied() })
  return (
    <>
      <textarea
        readOnly
        aria-label={label}
        rows={5}
        dir="ltr"
        value={text}
        onFocus={({ target }) => target.select()}
        className="w-full resize-none rounded-cell border-[1.5px] border-border bg-panel p-3 font-mono text-13 break-all"
      />
      <div className="mt-1 flex flex-wrap items-center justify-between gap-2">
        {children}
        <Button variant="filled" onClick={() => void take()}>
          <Icon name="copy" size={18} /> {copy()}
        </Button>
      </div>
    </>
  )
}
