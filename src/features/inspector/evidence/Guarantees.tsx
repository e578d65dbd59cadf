import { useState, type ReactNode } from 'react'
import { formatViolationTime, getNodeName } from '../../../view-model/scene/display-names.ts'
import { Section } from '../../../ui/components/Section.tsx'
import { showEvidence, inspectNode, showOperation } from '../../../ui/state/inspector-actions.ts'
import { usePlayer, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { Collapsible } from '../../../ui/components/Collapsible.tsx'
import { getGuaranteeList, type GuaranteeStatus } from '../../../ui/state/guarantee-status.ts'
import { strings } from './strings.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { linearizationAt } from '../../../runtime/verdicts.ts'
import { humanizeText } from '../../../view-model/scene/narrate.ts'
import { formatHistoryOp, formatRequest } from '../../../view-model/scene/format-requests.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'

/** What is promised here, and whether it was kept up to now. */
export function Guarantees() {
  const {
    primary: first,
    rest,
    hasStarted: isBegun,
    showsStatus: isJudged,
    hasEnded: isOver,
  } = usePlayerSelector(getGuaranteeList)
  if (first.length + rest.length === 0) return null
  return (
    <Section title={isJudged || first.length === 0 ? strings.promises() : strings.atStake({ count: first.length })}>
      <List pledges={first} isJudged={isJudged} isOver={isOver} />
      {!isBegun && <p className="border-t border-line pt-4 text-muted">{strings.begin()}</p>}
      {isJudged && rest.length > 0 && (
        <Collapsible id="promises" title={strings.morePromises({ count: rest.length })}>
          <List pledges={rest} isJudged isOver={isOver} />
        </Collapsible>
      )}
    </Section>
  )
}

interface ListProps {
  readonly pledges: readonly GuaranteeStatus[]
  readonly isJudged: boolean
  readonly isOver: boolean
}

function List({ pledges, isJudged, isOver }: ListProps) {
  const player = usePlayer()
  const [open, setOpen] = useState<string>()
  return (
    <ul>
      {pledges.map((pledge) => {
        const { check, title, why, needsExplanation: isExplained } = pledge
        const isOpen = open === check && isJudged
        return (
          <li key={check} className="border-t border-line">
            <button
              type="button"
              aria-expanded={isOpen}
              onClick={() => {
                setOpen(isOpen ? undefined : check)
                if (pledge.status === 'broken' && !isOpen) showEvidence(player, pledge)
              }}
              className="flex min-h-11 w-full items-baseline justify-between gap-4 py-2 text-start outline-offset-[-3px]"
            >
              <span className="font-semibold">{title}</span>
              {isJudged && <Standing pledge={pledge} isOver={isOver} />}
            </button>
            {isOpen ? (
              <Shown pledge={pledge} />
            ) : (
              isJudged && isExplained && <p className="pb-3 text-14 text-muted">{why}</p>
            )}
          </li>
        )
      })}
    </ul>
  )
}

function Standing({ pledge, isOver }: { pledge: GuaranteeStatus; isOver: boolean }) {
  const { plan } = usePlayer().run()
  const look = 'shrink-0 text-end text-14'
  switch (pledge.status) {
    case 'broken':
      return (
        <span className={`${look} font-bold text-lost`}>
          <span aria-hidden="true">✕ </span>
          {strings.brokenAt({ time: formatViolationTime(pledge, plan) })}
        </span>
      )
    case 'holding':
      return (
        <span className={`${look} font-bold text-committed`}>
          <span aria-hidden="true">✓ </span>
          {isOver ? strings.kept() : strings.soFar()}
        </span>
      )
    case 'undecided':
      return <span className={`${look} text-muted`}>{isOver ? strings.neverDecided() : strings.undecided()}</span>
    case 'untested':
      return <span className={`${look} text-muted`}>{strings.notJudged()}</span>
  }
}

const OrderWithPlaces = lazyComponent(async () => {
  const { PartialLinearization: Part } = await import('../../history-checker/LinearizabilityEvidence.tsx')
  return { Part }
}, 'Part')

/** More than these are not read. */
const MOST = 8

/** Why a promise stands as it does, and everything that shows it, to be looked at. */
function Shown({ pledge }: { pledge: GuaranteeStatus }) {
  const player = usePlayer()
  const { plan } = player.run()
  const selection = useUi((ui) => ui.selection)
  const { check, status: stands, why, evidence } = pledge
  const { operations = [], nodes = [] } = evidence
  const records = player.world().operations.filter(({ op }) => operations.includes(op.id))
  return (
    <div className="pb-3 text-14">
      <p>{why}</p>
      {records.length + nodes.length > 0 && (
        <ul aria-label={strings.whatShowsIt()} className="mt-2 flex flex-wrap gap-2">
          {records.slice(0, MOST).map((record) => (
            <Evidence
              key={record.op.id}
              isPressed={selection?.kind === 'op' && selection.id === record.op.id}
              onPick={() => showOperation(player, record)}
            >
              {getNodeName(plan, record.client)}: {formatRequest(record.op, plan)}
            </Evidence>
          ))}
          {nodes.map((id) => (
            <Evidence key={id} onPick={() => inspectNode(id)}>
              {getNodeName(plan, id)}
            </Evidence>
          ))}
        </ul>
      )}
      {stands === 'broken' && check === 'linearizable' && <NoOrder />}
    </div>
  )
}

function Evidence(props: { isPressed?: boolean; onPick: () => void; children: ReactNode }) {
  const { isPressed, onPick, children } = props
  return (
    <li>
      <Button
        variant="outline"
        className="bg-bg text-14 aria-pressed:border-ink aria-pressed:outline-2 aria-pressed:outline-ink"
        aria-pressed={isPressed}
        onClick={onPick}
      >
        {children}
      </Button>
    </li>
  )
}

/** The longest order that the calls have, and why the one that is left over fits nowhere in it. */
function NoOrder() {
  const found = usePlayerSelector(noOrderAt)
  const select = useUi((ui) => ui.select)
  const selected = useUi(({ selection }) => (selection?.kind === 'op' ? selection.id : undefined))
  const culprit = found?.calls.find(({ id }) => id === found.culprit)
  if (!found || !culprit) return null
  const { order, places } = found
  const calls = new Map(found.calls.map((call) => [call.id, call]))
  return (
    <>
      <p className="my-2 font-semibold">{strings.longestOrder({ call: formatHistoryOp(culprit) })}</p>
      <OrderWithPlaces {...{ order, places, calls, selected }} onSelect={(id) => select({ kind: 'op', id })} />
    </>
  )
}

function noOrderAt(player: Player) {
  const run = player.run()
  const { history, result } = linearizationAt(run, player.getState().moment)
  if (result.holds !== false) return undefined
  const places = result.places.map(({ after, why }) => ({ after, why: humanizeText(why, run.plan) }))
  return { ...result, places, calls: history.calls }
}
