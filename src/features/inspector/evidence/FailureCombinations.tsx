import { msToMicros } from '../../../core/engine/protocol.ts'
import { formatList, getNodeName } from '../../../view-model/scene/display-names.ts'
import { isOutcomeHidden } from '../../../runtime/player/spoilers.ts'
import { spellCount } from '../../../view-model/narration/counterfactual/phrases.ts'
import {
  buildCrashScript,
  getFailureCombinations,
  type FailureCombination,
} from '../../../view-model/narration/failure-combinations.ts'
import { Section } from '../../../ui/components/Section.tsx'
import { usePlayer, usePlayerState, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { strings } from './strings.ts'

/** Of watching: all are seen to be up before some of them crash. */
const BEFORE_MS = 300

/** Where a question is about all ways in which some servers can fail: all of them, as small pictures to play. */
export function FailureCombinations() {
  const player = usePlayer()
  usePlayerState()
  // Red would give the answer away.
  const isHidden = usePlayerSelector(isOutcomeHidden)
  const run = player.run()
  const all = getFailureCombinations(run)
  if (!all || isHidden) return null
  const { servers, combinations: ways, crashes: lines } = all
  const title = strings.allWays({
    count: ways.length,
    dead: spellCount(lines.length),
    of: spellCount(servers.length),
  })
  const labelOf = ({ crashed: dead, isFatal }: FailureCombination) =>
    strings[isFatal ? 'fatalWay' : 'harmlessWay']({ servers: formatList(dead.map((id) => getNodeName(run.plan, id))) })
  const play = (way: FailureCombination) => {
    player.editScript(buildCrashScript(all, way))
    player.seek(msToMicros(lines[0]?.atMs ?? 0) - run.plan.pace * BEFORE_MS)
    player.play()
  }
  return (
    <Section title={title}>
      <p className="mb-2 text-14">{strings.fatalWays({ count: ways.filter(({ isFatal }) => isFatal).length })}</p>
      <div role="radiogroup" aria-label={title} className="grid grid-cols-[repeat(auto-fill,minmax(2.75rem,1fr))]">
        {ways.map((way) => (
          <label
            key={way.crashed.join()}
            title={labelOf(way)}
            className="relative cursor-pointer rounded-cell -outline-offset-2 outline-ink hover:bg-line has-checked:outline-2 has-focus-visible:outline-4"
          >
            <input
              type="radio"
              name="way"
              className="absolute inset-0 size-full cursor-pointer opacity-0"
              aria-label={labelOf(way)}
              checked={way.isCurrent}
              onChange={() => play(way)}
            />
            <Trio way={way} servers={servers} />
          </label>
        ))}
      </div>
    </Section>
  )
}

/** The servers on a circle, clockwise from the top, and the dead ones joined. */
function Trio({ way: { crashed: dead, isFatal }, servers }: { way: FailureCombination; servers: readonly string[] }) {
  const placeOf = (id: string) => {
    const turn = (2 * Math.PI * servers.indexOf(id)) / servers.length
    return `${(16 * Math.sin(turn)).toFixed(1)},${(-16 * Math.cos(turn)).toFixed(1)}`
  }
  const dots = (ids: readonly string[]) => ids.map((id) => `M${placeOf(id)}h0`).join('')
  return (
    <svg
      viewBox="-22 -22 44 44"
      aria-hidden="true"
      strokeLinecap="round"
      strokeLinejoin="round"
      className={isFatal ? 'text-lost' : 'text-muted'}
    >
      <path d={dots(servers)} className="stroke-border" strokeWidth={2.5} />
      <polygon
        points={dead.map(placeOf).join(' ')}
        className="fill-current stroke-current"
        strokeWidth={isFatal ? 3 : 0}
        opacity={isFatal ? 1 : 0.2}
      />
      <path d={dots(dead)} className="stroke-current" strokeWidth={isFatal ? 7 : 5} />
    </svg>
  )
}
