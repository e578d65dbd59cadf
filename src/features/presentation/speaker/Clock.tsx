import { useEffect, useState } from 'react'
import { Button } from '../../../ui/components/Button.tsx'
import { getPartMinutes } from '../../lecture/part-info.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { keepTalk, keptTalk, behindMs, clockText, elapsedMs, leftMs, targetMinutesMax } from './talk-timer.ts'
import { strings } from './strings.ts'

/** How long the talk has been going, and how long it may still go; it outlives this window. */
export function Clock({ lecture }: { lecture: string }) {
  const [talk, setTalk] = useState(() => keptTalk(lecture))
  const [nowMs, setNowMs] = useState(Date.now)
  useEffect(() => keepTalk(talk), [talk])
  useEffect(() => {
    const timer = setInterval(() => setNowMs(Date.now()), 250)
    return () => clearInterval(timer)
  }, [])
  const { lecture: going, part } = useLecturePosition()
  const planned = going?.parts.map(getPartMinutes)
  // A lecture is as long as its parts.
  const wholeMinutes = planned?.reduce((sum, minutes) => sum + minutes, 0) ?? talk.targetMinutes
  const left = leftMs({ ...talk, targetMinutes: wholeMinutes }, nowMs)
  const isOver = left < 0
  return (
    <section aria-label={strings.clock()} className="flex flex-wrap items-center gap-x-4">
      <p
        role="timer"
        aria-label={strings.elapsed()}
        className={`font-mono text-28 font-bold tabular-nums ${isOver ? 'text-lost' : ''}`}
      >
        {clockText(elapsedMs(talk, nowMs))}
      </p>
      <p className={`min-w-24 text-14 tabular-nums ${isOver ? 'font-bold text-lost' : 'text-muted'}`}>
        {isOver ? strings.over({ time: clockText(-left) }) : strings.left({ time: clockText(left) })}
      </p>
      {planned ? (
        <Pace behind={behindMs(planned, part, elapsedMs(talk, nowMs))} />
      ) : (
        <label className="flex items-center gap-2 text-14">
          {strings.minutes()}
          <input
            type="number"
            min={1}
            max={targetMinutesMax}
            value={talk.targetMinutes}
            onChange={({ target }) => {
              const targetMinutes = target.valueAsNumber
              if (target.validity.valid && Number.isInteger(targetMinutes)) setTalk({ ...talk, targetMinutes })
            }}
            className="h-11 w-18 rounded-card border-[1.5px] border-border bg-bg px-2 text-end font-mono"
          />
        </label>
      )}
      <Button
        variant="link"
        className="text-14"
        onClick={() => {
          setNowMs(Date.now())
          setTalk({ ...talk, beganAtMs: Date.now() })
        }}
      >
        {strings.beginAnew()}
      </Button>
    </section>
  )
}

function Pace({ behind }: { behind: number }) {
  const time = clockText(Math.abs(behind))
  return (
    <p className={`text-14 tabular-nums ${behind > 0 ? 'font-bold text-lost' : 'text-muted'}`}>
      {behind > 0 ? strings.behind({ time }) : behind < 0 ? strings.ahead({ time }) : strings.onTime()}
    </p>
  )
}
