import { useState } from 'react'
import { formatTime } from '#visualizer/scene/text/format.ts'
import type { Player } from '#visualizer/player/player.ts'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { TitledSection } from '#visualizer/base/ui/components/TitledSection.tsx'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '#visualizer/player/ui/state/usePlayer.ts'
import { groupRequestsByOutcome, type RequestGroup } from './request-groups.ts'
import { getVisibleRequestRows } from './request-rows.ts'
import { countWithNoun } from '#engine/lib/format-text.ts'
import { durabilityLabels } from '#engine/lib/durability-status.ts'

const MAX_GROUPS = 6

export function ClientResponseList() {
  const [isExpanded, setExpanded] = useState(false)
  const { groups, total, clients } = usePlayerSelector((player) =>
    getVisibleGroups(player, isExpanded ? Infinity : MAX_GROUPS),
  )
  const [firstClient, ...others] = clients
  if (firstClient === undefined) return null
  const title = others.length === 0 ? `Responses to ${firstClient}` : 'Responses to clients'
  return (
    <TitledSection title={title}>
      <ul aria-label={title}>
        {groups.map((group) => (
          <Row key={group.id} group={group} showsClient={others.length > 0} />
        ))}
      </ul>
      {(isExpanded || groups.length < total) && (
        <Button variant="link" className="text-14" onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? 'Show fewer' : `Show all ${total}`}
        </Button>
      )}
    </TitledSection>
  )
}

/** Returns the latest `max` rows of client requests. Rows with lost or at-risk writes are kept first. */
function getVisibleGroups(player: Player, max: number) {
  const all = groupRequestsByOutcome(getVisibleRequestRows(player))
  const clients = [...new Set(all.map(({ clientName }) => clientName))]
  const flagged = all.filter(({ risk }) => risk !== undefined).slice(-max)
  const rest = max - flagged.length
  const recent = new Set([
    ...flagged,
    ...(rest > 0 ? all.filter((group) => !flagged.includes(group)).slice(-rest) : []),
  ])
  return { groups: all.filter((group) => recent.has(group)), total: all.length, clients }
}

const outcomeSymbols: Readonly<Record<RequestGroup['outcome'], string>> = {
  waiting: '… ',
  acknowledged: '✓ ',
  answered: '→ ',
  failed: '',
  unknown: '? ',
}

function Row({ group, showsClient }: { group: RequestGroup; showsClient: boolean }) {
  const { clientName, summary, kind, outcome, risk, outcomeText, detail, rows } = group
  const select = useUiStore((ui) => ui.select)
  const selectedId = useUiStore(({ selection }) => (selection?.kind === 'op' ? selection.id : undefined))
  const isSelected = rows.some(({ op }) => op === selectedId)
  const count = countWithNoun(rows.length, kind)
  const tone = risk ? 'text-lost' : outcome === 'acknowledged' ? 'text-committed' : 'text-ink'
  return (
    <li
      className={`border-t border-line ${risk ? 'rounded-card border-transparent bg-lost-soft' : ''} ${isSelected ? 'outline-2 -outline-offset-2 outline-ink' : ''}`}
    >
      <button
        type="button"
        aria-pressed={isSelected}
        onClick={() => select(isSelected ? null : { kind: 'op', id: rows.at(-1)?.op ?? '' })}
        className="flex min-h-11 w-full items-start justify-between gap-3 px-3 py-2 text-start outline-offset-[-3px]"
      >
        <span className="min-w-0">
          <span translate="no" className="block font-mono font-semibold break-words">
            {summary}
          </span>
          <span className="block text-14 text-muted">{showsClient ? `${clientName} · ${count}` : count}</span>
        </span>
        <span className="max-w-[55%] shrink-0">
          <span className={`font-bold ${isSelected ? 'block' : 'line-clamp-3'} ${tone}`}>
            {risk === undefined && <span aria-hidden="true">{outcomeSymbols[outcome]}</span>}
            {outcomeText}
          </span>
          {detail && <span className="block text-14 text-muted">{detail}</span>}
        </span>
      </button>
      {isSelected && <GroupDetails rows={rows} selectedId={selectedId} />}
    </li>
  )
}

/** Lists the requests of the selected group, with a link to the time at which the selected write was lost. */
function GroupDetails({ rows, selectedId }: { rows: RequestGroup['rows']; selectedId: string | undefined }) {
  const player = usePlayer()
  const select = useUiStore((ui) => ui.select)
  const selected = rows.find(({ op }) => op === selectedId)
  const time = selected?.lostAt === undefined ? undefined : formatTime(selected.lostAt, player.run().plan)
  return (
    <div className="px-3 pb-2">
      {rows.length > 1 && (
        <ul aria-label="Individual requests" className="flex max-h-40 flex-wrap gap-1 overflow-y-auto">
          {rows.map(({ op, request }) => (
            <li key={op}>
              <button
                type="button"
                aria-pressed={op === selectedId}
                onClick={() => select({ kind: 'op', id: op })}
                className="min-h-8 rounded-cell pointer-coarse:min-h-11 pointer-coarse:min-w-11 border border-border bg-bg px-1.5 font-mono text-14 aria-pressed:bg-ink aria-pressed:text-bg"
              >
                {request}
              </button>
            </li>
          ))}
        </ul>
      )}
      {selected?.lostAt !== undefined && time !== undefined && (
        <Button
          variant="link"
          className="text-14"
          aria-label={`Show how ${selected.request} was ${durabilityLabels.lost} at ${time}`}
          onClick={() => player.seek(selected.lostAt ?? 0)}
        >
          {`${durabilityLabels.lost} at ${time}`}
        </Button>
      )}
    </div>
  )
}
