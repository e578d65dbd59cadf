import { useCallback, useMemo } from 'react'
import { sessionOf } from '../../../core/checkers/operation-strings.ts'
import { recordsToCalls } from '../../../core/checkers/run-to-history.ts'
import type { Call } from '../../../core/checkers/history.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getNodeName, formatTime } from '../../../view-model/scene/display-names.ts'
import { formatLateResponse, formatOperationRecord } from '../../../view-model/scene/format-requests.ts'
import { linearizationAt } from '../../../runtime/verdicts.ts'
import { frontierOf } from '../frontier.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '../../state/usePlayer.ts'
import { showOperation } from '../../state/inspector-actions.ts'
import { getRunStatus } from '../../../view-model/narration/run-status.ts'
import { getFaultBands } from '../../../view-model/scene/fault-intervals.ts'
import { HistoryChart } from './HistoryChart.tsx'
import { strings } from './strings.ts'

/** What the clients of the shown run did, as far as it was shown. */
export function HistoryView({ isWhole }: { isWhole: boolean }) {
  const player = usePlayer()
  const run = player.run()
  const { plan } = run
  const seen = usePlayerSelector(seenOf)
  const { history, result } = useMemo(() => {
    const frontier = frontierOf(player)
    const { history: judged, result: found } = linearizationAt(run, frontier)
    // Nobody judges a page that came, and people look for it all the same.
    const calls = recordsToCalls(operationsOf(player), plan.protocol)
    return { history: { ...judged, calls, faults: getFaultBands(run, frontier) }, result: found }
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- only what has changed since makes another history
  }, [player, run, seen.calls, seen.answers, seen.faults])

  const { textOf, lateOf } = useMemo(() => {
    const records = new Map(operationsOf(player).map((record) => [record.op.id, record]))
    return {
      textOf: ({ id }: Call) => {
        const record = records.get(id)
        return record ? formatOperationRecord(record, plan) : id
      },
      lateOf: ({ id }: Call) => {
        const record = records.get(id)
        return record?.late && { at: record.late.at, text: formatLateResponse(record, record.late.at, plan) }
      },
    }
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- only what has changed since makes other words
  }, [player, plan, seen.calls, seen.answers])
  const nameOfClient = useCallback((process: string) => getNodeName(plan, sessionOf({ process })), [plan])
  const names = useMemo(() => plan.nodes.filter(({ client }) => client).map(({ name }) => name), [plan])
  const axis = useMemo(() => [0, plan.endsAt] as const, [plan])
  const selected = useUi(({ selection }) => (selection?.kind === 'op' ? selection.id : undefined))
  const onSelect = ({ id }: Call) => {
    const record = operationsOf(player).find(({ op }) => op.id === id)
    if (record) showOperation(player, record)
  }
  return (
    <HistoryChart
      history={history}
      label={strings.historyOf()}
      textOf={textOf}
      lateOf={lateOf}
      result={result}
      selected={selected}
      onSelect={onSelect}
      nameOf={nameOfClient}
      names={names}
      timeText={(at, apart) => formatTime(at, plan, apart)}
      axis={axis}
      isPlayed
      isWhole={isWhole}
      accused={seen.accused}
      waiting={seen.waiting}
    />
  )
}

const operationsOf = (player: Player) => player.run().timeline.worldAt(frontierOf(player)).operations

/** What makes a history another one: calls, answers, faults, and what broke. */
function seenOf(player: Player) {
  const run = player.run()
  const frontier = frontierOf(player)
  const operations = operationsOf(player)
  const waiting = operations.filter(({ outcome }) => outcome === 'open').map(({ op }) => op.id)
  const { violated: broken } = getRunStatus(run, frontier)
  return {
    calls: operations.length,
    answers: operations.filter(({ late }) => late).length + operations.length - waiting.length,
    // One that ends as another begins is news twice.
    faults: getFaultBands(run, frontier).reduce((news, { to }) => news + (to === Infinity ? 1 : 2), 0),
    waiting,
    accused: broken.flatMap(({ check, evidence }) => (check === 'linearizable' ? [] : (evidence.operations ?? []))),
  }
}
