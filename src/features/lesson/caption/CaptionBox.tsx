import { useRef, type ReactNode, useLayoutEffect, type RefObject, useEffect } from 'react'
import { Icon, ViolationIcon, type IconName } from '../../../ui/components/Icon.tsx'
import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { withNonBreakingOperators } from '../../../ui/browser/non-breaking-spaces.ts'
import type { Caption } from '../../../view-model/narration/caption.ts'
import { strings } from '../../../ui/strings.ts'
import './caption.css'

const Explained = lazyComponent(() => import('../glossary/GlossaryText.tsx'), 'GlossaryText')

interface SaidBandProps {
  readonly label?: string
  readonly tone: Caption['tone']
  /** It has just come: red follows what is drawn on the stage. */
  readonly isNew?: boolean
  /** What was done, in a run that somebody has acted upon. */
  readonly act?: IconName | undefined
  /** In small letters, before the sentence. */
  readonly over?: ReactNode
  readonly text: string
  readonly children?: ReactNode
  /** At the far end. */
  readonly action?: ReactNode
}

/** One sentence, large, and quietly beneath it what belongs to it. A broken promise comes on red, with the octagon; an act of one's own in ink. */
export function CaptionBox({
  label = strings.whatIsHappening(),
  tone,
  isNew = false,
  act,
  over,
  text,
  children,
  action,
}: SaidBandProps) {
  const band = useRef<HTMLElement>(null)
  useFitted(band)
  return (
    <section
      ref={band}
      aria-label={label}
      className="page-caption said-band"
      data-tone={act ? 'act' : tone}
      data-new={isNew}
    >
      {tone === 'broken' ? (
        <ViolationIcon size={48} />
      ) : (
        act && (
          <span className="said-act">
            <Icon name={act} size={30} />
          </span>
        )
      )}
      <div className="said">
        {over && <p className="said-over">{over}</p>}
        <p className="said-text">
          <Explained text={text} fallback={withNonBreakingOperators(text)} />
        </p>
        {children}
      </div>
      {action && <div className="said-action">{action}</div>}
    </section>
  )
}

/** Of the sentence's type, as shares of what it is liked best in. */
const SIZES = [1, 0.88, 0.76, 0.64, 0.54]
const AIR_PX = 8

/** The band never grows: what is too long for it is written smaller. */
function useFitted(band: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const { current } = band
    if (!current) return undefined
    // An observer looks once at the beginning too: when the frame has been laid out, and before it is painted.
    const watch = new ResizeObserver(() => void SIZES.some((size) => fits(current, size)))
    watch.observe(current)
    return () => watch.disconnect()
  })
}

function fits(band: HTMLElement, size: number): boolean {
  band.style.setProperty('--fit', String(size))
  const said = band.querySelector<HTMLElement>('.said')
  return (said?.offsetHeight ?? 0) <= band.clientHeight - AIR_PX && band.scrollHeight <= band.clientHeight
}

/** Where the page scrolls: what an answer is awaited to is brought into view; what comes in its place is read from its beginning. */
export function useInView(awaiting: object | undefined): void {
  useEffect(() => {
    const band = document.querySelector('.page-caption')
    if (band && (awaiting || isBegun(band))) band.scrollIntoView({ block: 'nearest' })
  }, [awaiting])
}

/** Its end is in sight, its beginning is not. */
function isBegun(band: Element): boolean {
  const edge = Math.max(0, band.parentElement?.getBoundingClientRect().top ?? 0)
  const { top, bottom } = band.getBoundingClientRect()
  return top < edge && bottom > edge
}
