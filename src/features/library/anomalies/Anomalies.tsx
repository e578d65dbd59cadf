import { Suspense, useEffect, useRef, use } from 'react'
import { Collapsible } from '../../../ui/components/Collapsible.tsx'
import { strings } from './strings.ts'
import { useOpener } from '../../../ui/state/usePlayer.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { anomalies, levels, levelText, type Anomaly, type Level, playAll, openAt } from './grid.ts'

/** At the end of the chapter: a line, and behind it all of its anomalies at all levels. Whoever left it open finds it again. */
export function Anomalies() {
  const place = useRef<HTMLDivElement>(null)
  useEffect(() => {
    // The library is open by then, and has taken the focus.
    const frame = requestAnimationFrame(() => {
      const summary = place.current?.querySelector<HTMLElement>('[open] > summary')
      if (summary) place.current?.scrollIntoView()
      summary?.focus({ preventScroll: true })
    })
    return () => cancelAnimationFrame(frame)
  }, [])
  return (
    <div ref={place} className="max-w-160 scroll-mt-14 pt-3 text-14">
      <Collapsible id="anomalies" title={strings.title()}>
        <Suspense fallback={<p className="text-muted">{strings.playing()}</p>}>
          <Grid />
        </Suspense>
      </Collapsible>
    </div>
  )
}

/** Which anomaly happens at which level. */
function Grid() {
  const happen = use(playAll())
  return (
    <>
      <div className="-mx-1 overflow-x-auto px-1">
        <table className="w-full table-fixed">
          <caption className="pb-3 text-start">{strings.question()}</caption>
          <thead>
            <tr>
              <th scope="col" className="w-[5.85em] pb-1 text-start align-bottom text-13 font-normal text-muted">
                {strings.anomaly()}
              </th>
              {levels.map((level) => (
                <th key={level.level} scope="col" className="pb-1 align-bottom text-13 leading-tight">
                  {/* Written upwards: so there is room for all on a phone. */}
                  <span className="inline-block rotate-180 text-start [writing-mode:vertical-rl]">
                    {level.name()}
                    <span className="block font-normal text-muted">{level.database()}</span>
                  </span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {anomalies.map((anomaly, row) => (
              <tr key={anomaly.id}>
                <th scope="row" className="pe-1 text-start leading-tight">
                  {anomaly.name()} <span className="font-normal text-muted">{anomaly.id}</span>
                </th>
                {levels.map((level, column) => (
                  <td key={level.level} className="p-0.5">
                    <Answer anomaly={anomaly} level={level} happens={happen[row]?.[column] === true} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <div className="my-4 space-y-2 text-muted">
        <p>{strings.aboutPhantom()}</p>
        <p>{strings.aboutLevels()}</p>
        <p>{strings.aboutAnswers()}</p>
      </div>
    </>
  )
}

interface AnswerProps {
  readonly anomaly: Anomaly
  readonly level: Level
  readonly happens: boolean
}

function Answer({ anomaly, level, happens }: AnswerProps) {
  const opener = useOpener()
  const openDrawer = useUi((ui) => ui.openDrawer)
  const answer = happens ? strings.yes() : strings.no()
  const name = strings.answer({ answer, anomaly: anomaly.name(), level: levelText(level) })
  return (
    <button
      type="button"
      aria-label={name}
      title={name}
      className={`min-h-11 w-full rounded-cell border-[1.5px] font-semibold ${
        happens ? 'border-lost bg-lost-soft text-lost' : 'border-line hover:border-ink'
      }`}
      onClick={() => {
        openDrawer(null)
        void opener.workspace(() => openAt(anomaly, level))
      }}
    >
      {answer}
    </button>
  )
}
