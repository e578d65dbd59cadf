import { useMemo, useState } from 'react'
import { groupAnomaliesByType, type Anomaly, type TxnDependency } from '../../core/checkers/isolation/anomalies.ts'
import type { IsolationResult } from '../../core/checkers/isolation/result.ts'
import { translate } from '../../lib/i18n.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { layOutStatechart } from '../../view-model/scene/statechart/layout.ts'
import { ChartPicture } from '../statechart/ChartPicture.tsx'
import { type Choosing, CallRows } from './Why.tsx'
import type { Case } from './store.ts'
import { strings } from './texts.ts'
import { anomalyName, edgeText } from './strings.ts'

interface Chosen extends Choosing {
  readonly shown: Case
}

/** A history of thousands of transactions may hold as many anomalies: of each kind one is told, and more when asked for. */
const more = 20

/** What went wrong between transactions, each with its evidence, and what that rules out. */
export function Anomalies({
  isolation: { anomalies, rulesOut },
  ...choosing
}: Chosen & { isolation: IsolationResult }) {
  return (
    <>
      {rulesOut.length > 0 && (
        <Section title={strings.ruledOut()}>
          <ul className="flex flex-wrap gap-1.5">
            {rulesOut.map((level) => (
              <li
                key={level}
                className="rounded-cell border-[1.5px] border-lost bg-lost-soft px-2 py-0.5 text-14 font-semibold"
              >
                {translate(level.replaceAll('-', ' '))}
              </li>
            ))}
          </ul>
        </Section>
      )}
      {groupAnomaliesByType(anomalies).map((alike) => (
        <Kind key={alike[0] && anomalyName(alike[0])} alike={alike} {...choosing} />
      ))}
    </>
  )
}

function Kind({ alike, ...choosing }: Chosen & { alike: readonly Anomaly[] }) {
  const [count, setCount] = useState(1)
  const hidden = alike.length - count
  return (
    <>
      {alike.slice(0, count).map((anomaly, i) => (
        // oxlint-disable-next-line react/no-array-index-key -- they never change, and have no names
        <OneAnomaly key={i} anomaly={anomaly} {...choosing} />
      ))}
      {hidden > 0 && (
        <Button variant="outline" className="-mt-4 mb-8 text-14" onClick={() => setCount(count + more)}>
          {strings.moreLikeIt({ count: hidden })}
        </Button>
      )}
    </>
  )
}

function OneAnomaly({ anomaly, ...choosing }: Chosen & { anomaly: Anomaly }) {
  const { transactions, why, cycle } = anomaly
  return (
    <section className="mb-8">
      <h3 className="text-18 font-bold">{anomalyName(anomaly)}</h3>
      <p className="mt-1 text-14">{translate(why)}</p>
      <div className="mt-3">
        <CallRows ids={transactions} {...choosing} />
      </div>
      {cycle && (
        <>
          <Cycle cycle={cycle} />
          <ol className="text-14">
            {cycle.map((edge) => (
              <li key={`${edge.from} ${edge.to}`} className="py-1">
                <span className="font-semibold whitespace-nowrap">
                  {edge.from} —{edgeText(edge)}→ {edge.to}
                </span>{' '}
                <span className="text-muted">{translate(edge.why)}</span>
              </li>
            ))}
          </ol>
        </>
      )}
    </section>
  )
}

/** More than this is a tangle: the list below tells the same. */
const mostNodes = 8

/** Transactions, and arrows that say who must come before whom. */
function Cycle({ cycle }: { cycle: readonly TxnDependency[] }) {
  const drawing = useMemo(
    () =>
      layOutStatechart({
        states: cycle.map(({ from }) => ({ id: from, name: from, parent: null, children: [] })),
        transitions: cycle.map((edge, id) => ({
          id,
          from: edge.from,
          to: edge.to,
          event: edgeText(edge),
          guard: null,
          otherwise: false,
        })),
        initials: [],
      }),
    [cycle],
  )
  return cycle.length <= mostNodes && <ChartPicture label={strings.cycle()} drawing={drawing} />
}
