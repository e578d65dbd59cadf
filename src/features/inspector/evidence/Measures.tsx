import { metricsAt } from '../../../runtime/verdicts.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState, usePlayerSelector, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { usePrice } from '../../runs/compare/fix-cost.ts'
import { getFixedRun, findFixPair } from '../../../ui/state/variant-runs.ts'
import { getMetricLabel, formatNumber } from '../../../view-model/narration/format-metrics.ts'
import { strings } from './strings.ts'

/** What can be measured of the run up to now, what the fix costs, and the way to many runs. */
export function Measures() {
  const openDrawer = useUi((ui) => ui.openDrawer)
  const { protocol } = useWorkspace()
  const measures = usePlayerSelector((player) => Object.entries(metricsAt(player.run(), player.getState().moment)))
  return (
    <>
      <table className="w-full text-14">
        <caption className="sr-only">{strings.measured()}</caption>
        <tbody>
          {measures.map(([name, value]) => (
            <tr key={name} className="border-b border-line">
              <th scope="row" className="py-1.5 text-start font-normal">
                {getMetricLabel(name, protocol.metrics)}
              </th>
              <td className="py-1.5 text-end font-mono">{formatNumber(value)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <PriceOfTheFix />
      <Button variant="outline" className="mt-3 text-14" onClick={() => openDrawer('many')}>
        {strings.runOften()}
      </Button>
    </>
  )
}

function PriceOfTheFix() {
  const work = useWorkspace()
  const { runs, shown } = usePlayerState()
  const fix = work.origin.variants?.find(({ id }) => id === 'fixed')
  const pair = fix?.price && findFixPair(runs, shown, work)
  const price = usePrice(pair)
  const isUntried = fix?.price && !pair && getFixedRun(work.player.run(), work) !== undefined
  if (!fix?.price || !(price || isUntried)) return null
  const text = price?.text ?? ('words' in fix.price ? translate(fix.price.words) : strings.untried())
  return (
    <p className="mt-3 text-14">
      {strings.price()}, <span className="font-semibold">{translate(fix.title)}</span>: {text}
    </p>
  )
}
