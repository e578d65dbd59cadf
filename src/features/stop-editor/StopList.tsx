import { useMemo } from 'react'
import { flushSync } from 'react-dom'
import { getCustomStops, getStopsForExport } from '../../runtime/player/stops.ts'
import { Button } from '../../ui/components/Button.tsx'
import { usePlayer, usePlayerState } from '../../ui/state/usePlayer.ts'
import { useDrafts, editStop, retellOrSay } from './store.ts'
import { StopForm } from './StopForm.tsx'
import { exchange, listStops, type Listed } from './stops.ts'
import { strings } from './strings.ts'
import { formatTime } from '../../view-model/scene/display-names.ts'
import { translate } from '../../lib/i18n.ts'
import { microsToMs } from '../../core/engine/protocol.ts'
import { goToStop } from './go-to-stop.ts'
import type { Draft } from './draft.ts'

interface StopListProps {
  /** Without the stage beside it: what needs one is not offered. */
  readonly isAlone?: boolean
}

/** What is new, and below it the stops that there are. */
export function StopList({ isAlone = false }: StopListProps) {
  const player = usePlayer()
  // Another run has other stops, and comes to them at other times.
  usePlayerState()
  const run = player.run()
  const stops = useMemo(() => listStops(run), [run])
  const drafts = useDrafts()

  /** Only what the run comes to has neighbours in time. */
  const exchangeWith = (listed: Listed, at: number, by: 1 | -1) => {
    const other = stops[at + by]
    if (!listed.moment || !other?.moment) return undefined
    const telling = { stops: exchange(getStopsForExport(run.timeline), listed.index, other.index) }
    const [one, two] = [at + 1, at + by + 1].toSorted((a, b) => a - b) as [number, number]
    return (button: HTMLElement) => {
      flushSync(() => retellOrSay(player, telling, strings.exchanged({ one, other: two })))
      // A row that is put elsewhere loses the focus; at either end there is nothing more to press.
      const row = button.closest('li')
      const next = button.matches(':disabled') ? row?.querySelector<HTMLElement>('button:enabled') : button
      next?.focus()
    }
  }
  return (
    <>
      {drafts
        .filter(({ of }) => stops.every(({ key }) => key !== of))
        .map((draft) => {
          const [there] = draft.places
          return (
            <section key={draft.of} className="mb-3 rounded-card border-[1.5px] border-ink bg-bg px-3">
              <h3 className="pt-2 text-16 font-semibold">{newTitle(there?.time)}</h3>
              <StopForm draft={draft} title={newTitle(there?.time)} done={strings.added()} />
            </section>
          )
        })}
      {stops.length === 0 && <NoStops />}
      <ol>
        {stops.map((listed, at) => (
          <StopRow
            key={listed.key}
            listed={listed}
            number={at + 1}
            isAlone={isAlone}
            draft={drafts.find(({ of }) => of === listed.key)}
            onEarlier={exchangeWith(listed, at, -1)}
            onLater={exchangeWith(listed, at, 1)}
          />
        ))}
      </ol>
    </>
  )
}

/** A fix is a run of its own, with none of the stops that somebody wrote before: they are where they were. */
function NoStops() {
  const player = usePlayer()
  const { runs } = usePlayerState()
  const other = runs.find(({ run, isHidden: isPruned }) => !isPruned && getCustomStops(run.plan).length > 0)
  if (!other) return <p className="text-14 text-muted">{strings.noStops()}</p>
  const copy = () => {
    const stops = getCustomStops(other.run.plan).map((stop) => ({ ...stop, mayBeUntrue: true }))
    retellOrSay(player, { stops }, strings.copied())
  }
  return (
    <p className="text-14">
      {strings.elsewhere({ id: other.id })}{' '}
      <Button variant="link" className="text-14" onClick={copy}>
        {strings.copy()}
      </Button>
    </p>
  )
}

const newTitle = (time: string | undefined): string =>
  time === undefined ? strings.anotherStop() : strings.newStop({ time })

interface StopRowProps {
  readonly listed: Listed
  /** From 1, in the order in which they come. */
  readonly number: number
  readonly isAlone: boolean
  /** What is being changed of it. */
  readonly draft: Draft | undefined
  /** Undefined: there is none on that side. */
  readonly onEarlier: ((button: HTMLElement) => void) | undefined
  readonly onLater: ((button: HTMLElement) => void) | undefined
}

/** A stop, and what can be done with it. */
function StopRow({ listed, number, isAlone, draft, onEarlier, onLater }: StopRowProps) {
  const player = usePlayer()
  const { stop: shown } = usePlayerState()
  const { plan } = player.run()
  const { index, stop, moment } = listed
  const facts = [
    moment ? strings.at({ time: formatTime(moment.at, plan) }) : strings.never(),
    ...(stop.ask === undefined ? [] : [strings.asks()]),
    ...(stop.note === undefined ? [] : [strings.hasNote()]),
    ...(typeof stop.when === 'number' ? [] : [strings.follows()]),
  ]
  const stops = () => getStopsForExport(player.run().timeline)
  const { mayBeUntrue = false, ...sure } = stop
  const move = () => {
    const { at } = player.getState()
    const moved = stops().with(index, { ...sure, when: microsToMs(at) })
    retellOrSay(player, { stops: moved }, strings.moved({ time: formatTime(at, plan) }))
  }
  const remove = () => retellOrSay(player, { stops: stops().toSpliced(index, 1) }, strings.deleted())
  const confirm = () => retellOrSay(player, { stops: stops().with(index, sure) }, strings.confirmed())
  const onStage = [
    {
      text: strings.goThere(),
      label: strings.goToStop({ number }),
      go: moment && (() => goToStop(player, number)),
    },
    { text: strings.moveHere(), label: strings.moveStop({ number }), go: move },
  ]
  const acts = [
    { text: strings.edit(), label: strings.editStop({ number }), go: () => editStop(player, listed) },
    ...(isAlone ? [] : onStage),
    { text: strings.earlier(), label: strings.sayEarlier({ number }), go: onEarlier },
    { text: strings.later(), label: strings.sayLater({ number }), go: onLater },
    { text: strings.delete(), label: strings.deleteStop({ number }), go: remove },
  ]
  return (
    <li
      aria-current={shown?.index === index ? 'step' : undefined}
      className="mb-2 rounded-card border-[1.5px] border-line bg-bg px-3 pt-2 pb-1 aria-[current=step]:border-ink"
    >
      <p className="flex flex-wrap gap-x-3 text-14 text-muted">
        <span className="font-semibold text-ink">{strings.stop({ number })}</span>
        {facts.map((fact) => (
          <span key={fact}>{fact}</span>
        ))}
      </p>
      <p className="line-clamp-2 text-16 wrap-anywhere">{translate(stop.say)}</p>
      {mayBeUntrue && (
        <p className="flex flex-wrap items-center gap-x-2 text-14">
          {strings.mayBeUntrue()}
          <Button variant="link" className="text-14" onClick={confirm}>
            {strings.isTrue()}
          </Button>
        </p>
      )}
      <div className="-ms-1 flex flex-wrap gap-x-3">
        {acts.map(({ text, label, go }) => (
          <Button
            key={text}
            variant="link"
            className="text-14 disabled:no-underline"
            aria-label={label}
            disabled={!go}
            onClick={({ currentTarget }) => go?.(currentTarget)}
          >
            {text}
          </Button>
        ))}
      </div>
      {draft && (
        <StopForm draft={draft} listed={listed} title={strings.editedStop({ number })} done={strings.saved()} />
      )}
    </li>
  )
}
