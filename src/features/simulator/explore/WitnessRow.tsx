import { useEffect, useId, useMemo, useRef, type ReactNode } from 'react'
import type { RunPlan } from '#core/engine/plan.ts'
import type { Counterexample } from '#runtime/explore/report/guarantee-report.ts'
import type { WitnessStep } from '#runtime/explore/report/witness.ts'
import { Icon } from '#ui/components/Icon.tsx'
import { Prose } from '#ui/components/Prose.tsx'
import { usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import { CYCLE_HEADING, describeLength } from '#view-model/explore/answer.ts'
import { describeOpening } from '#view-model/explore/opening.ts'
import { omitDisclaimer } from '#view-model/narration/verdict-summary.ts'
import { humanizeIdsAndTimes, withNodeDisplayNames } from '#view-model/scene/text/event-sentences.ts'
import { useExploration, type Case } from './store.ts'
import { findShownStepMs, playWitness } from './witness-runs.ts'

interface WitnessRowProps {
  readonly title: string
  readonly remark?: string | undefined
  /** The colour of the outcome's band. */
  readonly color?: string | undefined
  readonly onPlay?: (() => void) | undefined
  readonly isAlwaysOpen?: boolean | undefined
  /** The details. Only the row that was selected last shows them. */
  readonly children?: ReactNode
}

/** A list item for something that can happen. Selecting it plays it, and shows its details. */
export function WitnessRow({ title, remark, color, onPlay, isAlwaysOpen = false, children }: WitnessRowProps) {
  const id = useId()
  const row = useRef<HTMLLIElement>(null)
  const isSelected = useExploration((state) => state.selectedRow === id)
  useEffect(() => {
    if (isSelected) row.current?.scrollIntoView({ block: 'nearest' })
  }, [isSelected])
  const select = () => {
    useExploration.setState({ selectedRow: isSelected && !onPlay ? undefined : id })
    onPlay?.()
  }
  const isOpen = isSelected || isAlwaysOpen
  return (
    <li ref={row} className="explore-row">
      <button
        type="button"
        className="explore-title"
        aria-label={onPlay && `Play: ${title}${remark ? `, ${remark}` : ''}`}
        aria-expanded={children ? isOpen : undefined}
        disabled={!onPlay && !children}
        onClick={select}
      >
        {onPlay && (
          <b className="order-last">
            <Icon name="play" size={14} />
            Play
          </b>
        )}{' '}
        {color && <i style={{ background: color }} />}
        <span>
          <Prose text={title} /> {remark && <small>{remark}</small>}
        </span>
        {!onPlay && children && <Icon name="chevron" size={16} className={isOpen ? 'rotate-180' : ''} />}
      </button>
      {isOpen && children && <div className="explore-row-details">{children}</div>}
    </li>
  )
}

interface CounterexampleRowProps extends Pick<WitnessRowProps, 'remark' | 'isAlwaysOpen' | 'children'> {
  /** By default, the name of the violated property. */
  readonly title?: string
  readonly explored: Case
  readonly counterexample: Counterexample
}

/** A row that unfolds to the steps of a counterexample. `children` follow them. With a `remark`, it is no failure. */
export function CounterexampleRow(props: CounterexampleRowProps) {
  const { title, explored, counterexample, remark, isAlwaysOpen, children } = props
  const player = usePlayer()
  const { plan } = explored
  const { steps, cycleStart = steps.length, verdict } = counterexample
  const shownMs = usePlayerSelector(() => findShownStepMs(player, counterexample))
  const isFromMoment = useExploration(({ question }) => question?.moment !== undefined)
  return (
    <WitnessRow
      title={title ?? verdict.title}
      remark={remark}
      isAlwaysOpen={isAlwaysOpen}
      onPlay={() => playWitness(player, counterexample, explored)}
    >
      <p className={`font-semibold ${remark ? '' : 'text-lost'}`}>
        <Prose text={humanizeIdsAndTimes(omitDisclaimer(verdict), plan)} />
      </p>
      {!isFromMoment && !counterexample.source && <Opening {...explored} />}
      <StepList plan={plan} shownMs={shownMs} steps={steps.slice(0, cycleStart)} />
      {cycleStart < steps.length && (
        <div className="explore-cycle">
          <p>{CYCLE_HEADING}</p>
          <StepList plan={plan} shownMs={shownMs} steps={steps.slice(cycleStart)} />
        </div>
      )}
      <p className="explore-note">
        {title !== undefined && `That violates “${verdict.title}”. `}
        {describeLength(counterexample)} {children}
      </p>
    </WitnessRow>
  )
}

function Opening({ problem }: Case) {
  const text = useMemo(() => describeOpening(problem), [problem])
  return (
    text && (
      <p className="mt-1">
        <Prose text={text} />
      </p>
    )
  )
}

interface StepListProps {
  readonly plan: RunPlan
  readonly steps: readonly WitnessStep[]
  /** The time of the step that the figure shows. */
  readonly shownMs: number | undefined
}

function StepList({ plan, steps, shownMs }: StepListProps) {
  if (steps.length === 0) return null
  return (
    <ol className="explore-steps">
      {steps.map(({ atMs, kind, from, node, text }) => (
        <li key={atMs} aria-current={atMs === shownMs ? 'step' : undefined}>
          <span translate="no">{withNodeDisplayNames(from ? `${from} → ${node}` : node, plan)}</span>
          <span translate="no">
            {withNodeDisplayNames(kind === 'request' && text !== 'request' ? `requests: ${text}` : text, plan)}
          </span>
        </li>
      ))}
    </ol>
  )
}
