import { useEffect, useState } from 'react'
import type { LoopInterval } from '../../../runtime/player/session.ts'
import { isOutcomeHidden } from '../../../runtime/player/spoilers.ts'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import { narrateEvent } from '../../../view-model/scene/narrate.ts'
import { getRecentNarratedEvents } from '../../../view-model/narration/caption.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Select } from '../../../ui/components/Select.tsx'
import { formatLoop } from '../../../ui/timeline/stepping/playback-loop.ts'
import { usePlayer, usePlayerState } from '../../../ui/state/usePlayer.ts'
import { gif, webmFor, type Format } from './formats.ts'
import { isTooLong, lastStretch, sizes, type Look } from './frames.ts'
import { strings } from './strings.ts'
import { cancel, shoot, useFilming } from './record.ts'

/** So many events to begin at. */
const BEGINNINGS = 8

/** The loop, or what led here, as a file that moves. */
export function Animation({ look }: { look: Look }) {
  const player = usePlayer()
  const { loop, at, moment } = usePlayerState()
  const filming = useFilming((state) => state.filming)
  const formats = useFormats()
  const run = player.run()
  const { plan, timeline } = run
  const events = getRecentNarratedEvents(run, moment, BEGINNINGS).filter((event) => event.at < at)
  const [from, setFrom] = useState<number>()
  const begin = events.find(({ id }) => id === from)
  const stretch: LoopInterval = loop ?? (begin ? { from: begin.at, to: at } : lastStretch(at, plan.pace))
  const isEmpty = stretch.from >= stretch.to
  const longest = formats.find(({ mostMs }) => isTooLong(stretch, plan.pace, mostMs))
  return (
    <>
      <div className="flex items-center justify-between gap-3 py-1 text-14">
        <span>
          <span className="font-semibold">{strings.animation()}</span>{' '}
          <span className="text-muted">
            {loop
              ? strings.theLoop({ stretch: formatLoop(player) })
              : strings.untilNow({
                  from: formatTime(stretch.from, plan),
                  to: formatTime(stretch.to, plan),
                })}
          </span>
        </span>
        <span className="flex">
          {formats.map((format) => {
            const name = nameOf(format)
            return (
              <Button
                key={name}
                variant="link"
                className="text-14"
                disabled={isEmpty || filming !== null}
                aria-label={strings.saveAnimation({ format: name })}
                onClick={() => void shoot({ run, isVeiled: isOutcomeHidden(player), stretch, look, format })}
              >
                {name}
              </Button>
            )
          })}
        </span>
      </div>
      {!loop && events.length > 0 && (
        <Select
          label={strings.begins()}
          options={[
            { id: '', title: strings.lately() },
            ...events.map((event) => ({
              id: String(event.id),
              title: strings.at({
                time: formatTime(event.at, plan),
                event: narrateEvent(event, { plan, trace: timeline.trace }),
              }),
            })),
          ]}
          value={String(begin?.id ?? '')}
          onChange={(chosen) => setFrom(chosen === '' ? undefined : Number(chosen))}
        />
      )}
      {isEmpty && <p className="text-13 text-muted">{strings.nothingYet()}</p>}
      {longest && (
        <p className="mt-1 text-13 text-muted">
          {strings.cutOff({ format: nameOf(longest), seconds: longest.mostMs / 1000 })}
        </p>
      )}
      {filming && <Progress {...filming} />}
    </>
  )
}

const nameOf = ({ ending }: Format): string => (ending === 'webm' ? 'WebM' : 'GIF')

/** What this browser makes; a GIF it always does. */
function useFormats(): readonly Format[] {
  const [webm, setWebm] = useState<Format>()
  useEffect(() => void webmFor(sizes.wide).then(setWebm), [])
  return webm ? [webm, gif] : [gif]
}

function Progress({ done, all }: { done: number; all: number }) {
  return (
    <div className="mt-2 flex items-center gap-3 text-14">
      <div className="min-w-0 flex-1">
        <progress aria-label={strings.progress()} value={done} max={all} />
        <p className="text-13 text-muted tabular-nums">
          {done === all ? strings.writing() : strings.shooting({ done, all })}
        </p>
      </div>
      <Button variant="outline" onClick={cancel}>
        {strings.cancel()}
      </Button>
    </div>
  )
}
