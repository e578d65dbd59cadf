import { formatTime } from '../../../view-model/scene/display-names.ts'
import { usePlayer, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { narrateEvent } from '../../../view-model/scene/narrate.ts'
import { getRecentNarratedEvents } from '../../../view-model/narration/caption.ts'
import { strings } from './strings.ts'

export interface Told {
  readonly key: string
  readonly at: number
  readonly words: string
  readonly isBroken?: boolean
}

/** What happened when; each leads back to its moment. */
export function Moments({ moments }: { moments: readonly Told[] }) {
  const player = usePlayer()
  const { plan } = player.run()
  return (
    <ol>
      {moments.map(({ key, at, words, isBroken }) => (
        <li key={key} className="border-t border-line">
          <button
            type="button"
            onClick={() => player.seek(at)}
            className={`flex min-h-11 w-full items-baseline gap-3 py-2.5 text-start outline-offset-[-3px] hover:bg-bg ${isBroken ? 'text-lost' : ''}`}
          >
            <span className={`w-17 shrink-0 font-mono text-14 ${isBroken ? '' : 'text-muted'}`}>
              {formatTime(at, plan)}
            </span>
            <span className={isBroken === undefined ? 'text-14' : 'font-semibold'}>{words}</span>
          </button>
        </li>
      ))}
    </ol>
  )
}

const MOST = 60

/** What has happened, newest first, in the captions' own words; each leads back to its moment. */
export function SoFar() {
  const player = usePlayer()
  const events = usePlayerSelector(() => {
    const run = player.run()
    const { plan, timeline } = run
    return getRecentNarratedEvents(run, player.getState().moment, MOST).map((event) => ({
      key: String(event.id),
      at: event.at,
      words: narrateEvent(event, { plan, trace: timeline.trace }),
    }))
  })
  return events.length === 0 ? (
    <p className="text-14 text-muted">{strings.nothingYet()}</p>
  ) : (
    <Moments moments={events} />
  )
}
