import type { ReactNode } from 'react'
import { Button } from '../../ui/components/Button.tsx'
import type { DrawerId } from '../../ui/state/ui-store.ts'
import { addressOf, site } from '../share/site.ts'
import type { Made } from '../share/useLink.ts'
import { addressBytesMax, bytesOf, codeOf, isForPhones } from './code.ts'
import { QrCode } from './QrCode.tsx'
import { leaveCode } from '../share/qr-state.ts'
import { strings } from './strings.ts'

interface PosterProps {
  readonly title: string
  readonly made: Made | null
  /** What the code is of. */
  readonly about: string
  /** What else is known of it. */
  readonly facts: ReactNode
  /** What else there is to show. */
  readonly children: ReactNode
  /** What to leave out, where it is too long. */
  readonly ways: ReactNode
  /** Where it goes as a link or a file instead. */
  readonly other: DrawerId
}

/** A link as a code that the last row can read, or how much is too much for one. */
export function Poster({ title, facts, made, about, children, ways, other }: PosterProps) {
  const address = made && 'link' in made ? addressOf(made.link) : ''
  const code = address === '' || !isForPhones ? undefined : codeOf(address)
  return (
    <>
      <div className="qr-words">
        <p className="text-28 leading-tight font-bold">{title}</p>
        {facts}
        {code && (
          <p className="text-18 text-muted">
            {about} {site.reach === 'network' && strings.sameNetwork()}
            {site.reach === 'frame' && strings.tryFirst()}
          </p>
        )}
        {children}
      </div>
      {code && <QrCode label={strings.code()} modules={code} />}
      {code && (
        <p className="qr-address text-16" dir="ltr">
          {address}
        </p>
      )}
      {made && !code && (
        <NoCode why={whyNot(made, address)} other={other}>
          {isForPhones && ways}
        </NoCode>
      )}
    </>
  )
}

function whyNot(made: Made, address: string): string {
  if ('problem' in made) return made.problem
  if (!isForPhones) return strings.notForPhones()
  return strings.tooLong({ over: bytesOf(address) - addressBytesMax, most: addressBytesMax })
}

interface NoCodeProps {
  readonly why: string
  readonly other: DrawerId
  readonly children: ReactNode
}

function NoCode({ why, other, children }: NoCodeProps) {
  return (
    <div role="alert" className="qr-code flex flex-col justify-center text-20">
      <div className="mx-auto flex max-h-full w-full max-w-160 flex-col items-start gap-4">
        <p>{why}</p>
        {children}
        <Button variant="outline" onClick={() => leaveCode(other)}>
          {strings.otherWays()}
        </Button>
      </div>
    </div>
  )
}
