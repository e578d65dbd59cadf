import { memo, useMemo, useRef, useState, type KeyboardEvent, type ReactNode } from 'react'
import type { NodeId } from '../../../core/engine/protocol.ts'
import type { Pseudocode } from '../../../core/engine/protocol/pseudocode.ts'
import { Icon } from '../../../ui/components/Icon.tsx'
import { usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import type { PseudocodeLineOutcome } from '../../../core/engine/protocol/pseudocode.ts'
import type { PseudocodeLine } from '../../../view-model/scene/pseudocode/parser.ts'
import type { PseudocodeHandler, OutlineSection } from '../../../view-model/scene/pseudocode/outline.ts'
import { createHighlightSelector, type HandlerExecution, type PseudocodeHighlight } from './highlight.ts'
import { useStableScroll } from './useStableScroll.ts'

interface PseudocodeListingProps {
  readonly pseudocode: Pseudocode
  readonly outline: readonly OutlineSection[]
  readonly node: NodeId | undefined
  /** Returns true for a line whose section must be open, even if it has not run. */
  readonly isProminent: (line: PseudocodeLine) => boolean
  readonly renderLine: (line: PseudocodeLine, outcome: PseudocodeLineOutcome | undefined) => ReactNode
  readonly followsHighlight: boolean
  readonly header: ReactNode
  readonly children: ReactNode
}

/** The scrolling pseudocode. During playback, it renders again only when another step is highlighted. */
export function PseudocodeListing({
  pseudocode,
  outline,
  node,
  followsHighlight,
  header,
  children,
  ...rest
}: PseudocodeListingProps) {
  const getHighlight = useMemo(() => createHighlightSelector(pseudocode, node), [pseudocode, node])
  const { highlight, isPlaying, hasStarted } = usePlayerSelector((player) => ({
    highlight: getHighlight(player),
    isPlaying: player.getState().status === 'playing',
    hasStarted: player.getState().at > 0,
  }))
  const box = useRef<HTMLElement>(null)
  // At the start, the system model and the first rules matter more than the servers' start-up.
  useStableScroll(box, hasStarted && followsHighlight ? highlight.step : undefined, isPlaying)
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- handles the keys of the lines in it
    <section ref={box} aria-label="Pseudocode" className="pseudocode" onKeyDown={moveFocusBetweenLines}>
      {header}
      {outline.map((section) => (
        <Section key={section.title} section={section} highlight={highlight} {...rest} />
      ))}
      {children}
    </section>
  )
}

/** Tab visits the handlers and the switches. The up and down arrows visit every line. */
function moveFocusBetweenLines(event: KeyboardEvent<HTMLElement>): void {
  const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  const lines = [...event.currentTarget.querySelectorAll<HTMLElement>('.pseudocode-text')]
  const index = lines.indexOf(event.target as HTMLElement)
  if (direction === undefined || index < 0) return
  event.preventDefault()
  event.stopPropagation()
  lines[index + direction]?.focus()
}

interface SectionProps extends Pick<PseudocodeListingProps, 'isProminent' | 'renderLine'> {
  readonly section: OutlineSection
  readonly highlight: PseudocodeHighlight
}

function Section({ section: { title, isExtension, handlers }, highlight, isProminent, renderLine }: SectionProps) {
  // Undefined until the section first runs or the user opens it. After that, only the user closes it.
  const [isExpanded, setExpanded] = useState<boolean>()
  const isNeeded = handlers.some(({ index, lines }) => index in highlight.runs || lines.some(isProminent))
  if (isExtension && isNeeded && isExpanded === undefined) setExpanded(true)
  const isOpen = !isExtension || isExpanded === true
  const isLit = (index: number) => index in highlight.runs && highlight.runs[index]?.step === highlight.step
  return (
    <>
      {title !== '' && (
        <h2
          className="pseudocode-heading"
          data-lit={(!isOpen && handlers.some(({ index }) => isLit(index))) || undefined}
        >
          {isExtension ? (
            <button type="button" aria-expanded={isOpen} onClick={() => setExpanded(!isOpen)}>
              {title}
              <Icon name="chevron" size={16} />
            </button>
          ) : (
            title
          )}
        </h2>
      )}
      {isOpen &&
        handlers.map((handler) => (
          <Handler
            key={handler.index}
            handler={handler}
            run={highlight.runs[handler.index]}
            isLit={isLit(handler.index)}
            renderLine={renderLine}
          />
        ))}
    </>
  )
}

interface HandlerProps extends Pick<PseudocodeListingProps, 'renderLine'> {
  readonly handler: PseudocodeHandler
  readonly run: HandlerExecution | undefined
  readonly isLit: boolean
}

const Handler = memo(function Handler({ handler: { number, lines }, run, isLit, renderLine }: HandlerProps) {
  const hasValues = Object.values(run?.outcomes ?? {}).some(({ values }) => values !== undefined)
  const shown = isLit || hasValues ? run : undefined
  return (
    <div
      className="pseudocode-handler"
      aria-current={isLit ? 'step' : undefined}
      data-lit={isLit || undefined}
      data-earlier={(hasValues && !isLit) || undefined}
      data-routine={shown?.isRoutine || undefined}
    >
      <span className="pseudocode-number">{number}</span>
      {shown && <span className="pseudocode-label">{isLit ? shown.label : `Earlier: ${shown.label}`}</span>}
      {lines.map((line) => (
        <Line key={line.index} line={line} renderLine={renderLine} {...shown?.outcomes[line.index]} />
      ))}
    </div>
  )
})

interface LineProps extends Pick<PseudocodeListingProps, 'renderLine'>, Partial<PseudocodeLineOutcome> {
  readonly line: PseudocodeLine
}

/** Most lines have the same outcome each time that their handler runs, and do not render again. */
const Line = memo(function Line({ line, renderLine, result, ...rest }: LineProps) {
  return renderLine(line, result && { result, ...rest })
})
