import { useState, type ReactNode } from 'react'
import type { Verdict } from '../../../core/checkers/verdict.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import { metricsAt, verdictsAt } from '../../../runtime/verdicts.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { usePlayer, usePlayerSelector, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { getMetricLabel, formatNumber } from '../../../view-model/narration/format-metrics.ts'
import { runText, sidesOf } from './pair.ts'
import { usePrice } from './fix-cost.ts'
import { isFixedVersion } from '../../../ui/state/variant-runs.ts'
import { strings } from './strings.ts'

/** What both runs promised and whether they kept it, and what was measured of each. */
function standingOf(player: Player) {
  const [a, b] = sidesOf(player).map(({ run, moment }) => ({
    verdicts: verdictsAt(run, moment),
    measures: metricsAt(run, moment),
  }))
  if (!a || !b) return { kept: [], measured: [] }
  const titles = new Map([...a.verdicts, ...b.verdicts].map(({ check, title }) => [check, title]))
  const names = new Set([...Object.keys(a.measures), ...Object.keys(b.measures)])
  const of = ({ verdicts }: typeof a, check: string) => verdicts.find((one) => one.check === check)
  return {
    kept: [...titles].map(([check, title]) => ({ check, title, a: of(a, check), b: of(b, check) })),
    measured: [...names].map((name) => ({
      name,
      a: a.measures[name] ?? null,
      b: b.measures[name] ?? null,
    })),
  }
}

/** Of both, what is not the same, or broken; or all. */
export function Guarantees({ pair: [a, b] }: { pair: readonly [RunEntry, RunEntry] }) {
  const player = usePlayer()
  const [isWhole, setWhole] = useState(false)
  const { kept, measured } = usePlayerSelector(() => standingOf(player))
  const worth = kept.filter((one) => one.a?.holds !== one.b?.holds || one.a?.holds === false)
  const price = usePrice(isFixedVersion(a.run, b.run, useWorkspace()) ? [a, b] : undefined)?.measured
  const differing = measured.filter((one) => one.a !== one.b || one.name === price?.name)
  const heads = [runText(a), runText(b)] as const
  const measuredIn = ({ name, ...one }: (typeof measured)[number]) => {
    const isPrice = name === price?.name
    const [first = null, second = null] = isPrice ? price.numbers : [one.a, one.b]
    const text = (value: number | null) => (
      <span className={`font-mono ${one.a === one.b ? '' : 'font-bold'}`}>{formatNumber(value)}</span>
    )
    const what = (
      <>
        {getMetricLabel(name, a.run.plan.protocol.metrics)}
        {isPrice && <span className="block text-13 text-muted">{strings.priceOverall()}</span>}
      </>
    )
    return { id: name, label: what, a: text(first), b: text(second) }
  }
  return (
    <>
      <Section title={strings.promises()}>
        <Table
          caption={strings.promises()}
          heads={heads}
          rows={(isWhole || worth.length === 0 ? kept : worth).map((one) => ({
            id: one.check,
            label: translate(one.title),
            a: <Standing verdict={one.a} plan={a.run.plan} />,
            b: <Standing verdict={one.b} plan={b.run.plan} />,
          }))}
        />
      </Section>
      <Section title={strings.measures()}>
        <Table caption={strings.measures()} heads={heads} rows={(isWhole ? measured : differing).map(measuredIn)} />
        <Button variant="link" className="text-14" onClick={() => setWhole(!isWhole)}>
          {isWhole ? strings.fewerMeasures() : strings.allMeasures()}
        </Button>
      </Section>
    </>
  )
}

function Standing({ verdict, plan }: { verdict: Verdict | undefined; plan: Plan }) {
  if (!verdict) return strings.unknown()
  const { holds, at = Infinity, violatedAt: brokeAt = at, isVacuous: isUntested } = verdict
  if (isUntested) return <span className="text-muted">{strings.untested()}</span>
  if (holds === null) return <span className="text-muted">… {strings.undecided()}</span>
  if (holds) {
    return (
      <>
        <span aria-hidden="true" className="font-bold text-committed">
          ✓{' '}
        </span>
        {strings.holds()}
      </>
    )
  }
  return (
    <span className="inline-flex items-center gap-1.5 font-bold text-lost">
      <Icon name="octagon" size={14} />
      {brokeAt >= plan.endsAt ? strings.broken() : strings.brokenSince({ time: formatTime(brokeAt, plan) })}
    </span>
  )
}

interface TableProps {
  readonly caption: string
  /** What the two runs are called. */
  readonly heads: readonly [string, string]
  readonly rows: readonly {
    readonly id: string
    readonly label: ReactNode
    readonly a: ReactNode
    readonly b: ReactNode
  }[]
}

/** A column for each of two runs. */
export function Table({ caption, heads, rows }: TableProps) {
  return (
    <table className="w-full table-fixed text-14">
      <caption className="sr-only">{caption}</caption>
      <thead>
        <tr className="text-13 text-muted">
          <th scope="col" className="w-[38%] text-start font-normal">
            <span className="sr-only">{strings.what()}</span>
          </th>
          {heads.map((head) => (
            <th key={head} scope="col" className="text-start font-normal">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ id, label: what, a, b }) => (
          <tr key={id} className="border-t border-line align-top">
            <th scope="row" className="py-1.5 pe-3 text-start font-normal">
              {what}
            </th>
            <td className="py-1.5 pe-3 break-words">{a}</td>
            <td className="py-1.5 break-words">{b}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
