import { useState } from 'react'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Section } from '../../../ui/components/Section.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { groupsOf, type Group } from './groups.ts'
import { ledgerAt } from './settled.ts'
import { strings } from './strings.ts'

const MOST = 6

/** What the clients were told, and what has become of it: one row for all that have the same end. */
export function ClientResults() {
  const [isWhole, setWhole] = useState(false)
  const { groups, total, clients } = usePlayerSelector((player) => toldAt(player, isWhole ? Infinity : MOST))
  const [one, ...others] = clients
  if (one === undefined) return null
  const title = others.length === 0 ? strings.oneTold({ client: one }) : strings.clientsTold()
  return (
    <Section title={title}>
      <ul aria-label={title}>
        {groups.map((group) => (
          <Row key={group.id} group={group} isNamed={others.length > 0} />
        ))}
      </ul>
      {(isWhole || groups.length < total) && (
        <Button variant="link" className="text-14" onClick={() => setWhole(!isWhole)}>
          {isWhole ? strings.showLast() : strings.showAll({ count: total })}
        </Button>
      )}
    </Section>
  )
}

/** The last ones, and before them those whose promise is in danger. */
function toldAt(player: Player, most: number) {
  const all = groupsOf(ledgerAt(player))
  const clients = [...new Set(all.map(({ who }) => who))]
  const grave = all.filter(({ fate }) => fate !== undefined).slice(-most)
  const rest = most - grave.length
  const recent = new Set([...grave, ...(rest > 0 ? all.filter((group) => !grave.includes(group)).slice(-rest) : [])])
  return { groups: all.filter((group) => recent.has(group)), total: all.length, clients }
}

const counts = {
  write: strings.writes,
  read: strings.reads,
  request: strings.requests,
  transaction: strings.transactions,
} as const
const signs: Readonly<Record<Group['told'], string>> = {
  waiting: '… ',
  acknowledged: '✓ ',
  answered: '→ ',
  failed: '',
  unknown: '? ',
}

function Row({ group, isNamed }: { group: Group; isNamed: boolean }) {
  const { who, what, kind, told, fate, words, where, rows } = group
  const select = useUi((ui) => ui.select)
  const chosen = useUi(({ selection }) => (selection?.kind === 'op' ? selection.id : undefined))
  const isSelected = rows.some(({ op }) => op === chosen)
  const count = counts[kind]({ count: rows.length })
  const tone = fate ? 'text-lost' : told === 'acknowledged' ? 'text-committed' : 'text-ink'
  return (
    <li
      className={`border-t border-line ${fate ? 'rounded-card border-transparent bg-lost-soft' : ''} ${isSelected ? 'outline-2 -outline-offset-2 outline-ink' : ''}`}
    >
      <button
        type="button"
        aria-pressed={isSelected}
        onClick={() => select(isSelected ? null : { kind: 'op', id: rows.at(-1)?.op ?? '' })}
        className="flex min-h-11 w-full items-start justify-between gap-3 px-3 py-2 text-start outline-offset-[-3px]"
      >
        <span className="min-w-0">
          <span className="block font-mono font-semibold break-words">{what}</span>
          <span className="block text-14 text-muted">
            {isNamed ? strings.whose({ client: who, what: count }) : count}
          </span>
        </span>
        <span className="max-w-[55%] shrink-0">
          <span className={`block font-bold ${tone}`}>
            {fate === undefined && <span aria-hidden="true">{signs[told]}</span>}
            {words}
          </span>
          {where && <span className="block text-14 text-muted">{where}</span>}
        </span>
      </button>
      {isSelected && <Each rows={rows} chosen={chosen} />}
    </li>
  )
}

/** Every single one of a selected group, and when each that is lost was let go of. */
function Each({ rows, chosen }: { rows: Group['rows']; chosen: string | undefined }) {
  const player = usePlayer()
  const select = useUi((ui) => ui.select)
  const one = rows.find(({ op }) => op === chosen)
  const time = one?.lostAt === undefined ? undefined : formatTime(one.lostAt, player.run().plan)
  return (
    <div className="px-3 pb-2">
      {rows.length > 1 && (
        <ul aria-label={strings.each()} className="flex max-h-40 flex-wrap gap-1 overflow-y-auto">
          {rows.map(({ op, request: what }) => (
            <li key={op}>
              <button
                type="button"
                aria-pressed={op === chosen}
                onClick={() => select({ kind: 'op', id: op })}
                className="min-h-8 rounded-cell pointer-coarse:min-h-11 pointer-coarse:min-w-11 border border-border bg-bg px-1.5 font-mono text-14 aria-pressed:bg-ink aria-pressed:text-bg"
              >
                {what}
              </button>
            </li>
          ))}
        </ul>
      )}
      {one?.lostAt !== undefined && time !== undefined && (
        <Button
          variant="link"
          className="text-14"
          aria-label={strings.showLoss({ write: one.request, time })}
          onClick={() => player.seek(one.lostAt ?? 0)}
        >
          {strings.lostAt({ time })}
        </Button>
      )}
    </div>
  )
}
