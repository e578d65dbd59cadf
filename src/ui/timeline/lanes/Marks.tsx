import type { Plan } from '../../../core/engine/plan.ts'
import { describeIntervention } from '../../../view-model/scene/intervention-labels.ts'
import { getReconnectTime } from '../../../view-model/scene/fault-intervals.ts'
import { Icon, ViolationIcon } from '../../components/Icon.tsx'
import type { RunInLanes } from './build-lanes.ts'
import { icons } from './icons.ts'
import { crackPath } from './paths.ts'
import type { Places, Sizes } from './geometry.ts'
import { strings } from './strings.ts'

interface MarksProps {
  readonly plan: Plan
  readonly seen: RunInLanes
  /** Which lane a node has. */
  readonly rowOf: (node: string | undefined) => number
  readonly x: (at: number) => number
  readonly places: Places
  readonly sizes: Sizes
  readonly width: number
  readonly height: number
}

/** What was done to the run, and what broke in it. */
export function Marks({ plan, seen, rowOf, x, places, sizes, width, height }: MarksProps) {
  const { cracks, deeds, breaks } = seen
  const { yOf, top, bottom } = places
  const hasWords = sizes.apart > 0
  return (
    <>
      <svg className="lanes-marks" width={width} height={height}>
        {cracks.map(({ startedBy: event, from, sides, isCut }) => {
          const ends = sides.flat().map((node) => yOf(rowOf(node)))
          const [first, last] = [Math.min(...ends), Math.max(...ends)]
          const path = isCut ? crackPath(x(from), first, last) : crackPath(x(from), top - 4, bottom + 4)
          return (
            <g key={event}>
              <path className="lanes-crack-ground" d={path} />
              <path className="lanes-crack" d={path} />
            </g>
          )
        })}
      </svg>
      {hasWords &&
        wordsOf(seen, plan.endsAt, (from, to) => x(to) - x(from) > sizes.apart * 0.45).map(({ at, text }) => (
          <span key={`${text}${at}`} className="lanes-word" data-at={at} style={{ right: width - x(at) + 8, top }}>
            {text}
          </span>
        ))}
      {deeds.map(({ at, line, isOwn, nodes }) => {
        const row = rowOf(nodes[0])
        return (
          <span
            key={`${line.do}${at}${nodes.join('')}`}
            className={`lanes-disc ${isOwn ? 'lanes-own' : ''}`}
            data-at={at}
            title={describeIntervention(line, plan)}
            style={{
              left: x(at),
              top: row < 0 ? (top + bottom) / 2 : yOf(row),
              width: sizes.disc * 2,
              height: sizes.disc * 2,
            }}
          >
            <Icon name={icons[line.do]} size={sizes.disc * 1.4} />
          </span>
        )
      })}
      {breaks.map(({ at, node }) => (
        <span
          key={`${node}${at}`}
          className="lanes-broken"
          data-at={at}
          style={{ left: x(at), top: yOf(Math.max(0, rowOf(node))) }}
        >
          <ViolationIcon size={sizes.disc * 2} />
        </span>
      ))}
    </>
  )
}

/** Where a cut begins and ends. Of words that would lie on each other the first stays. */
function wordsOf({ cracks }: RunInLanes, endsAt: number, areApart: (from: number, to: number) => boolean) {
  const all = cracks.flatMap((crack) => [
    { at: crack.from, text: strings.cut() },
    ...(crack.to <= endsAt && getReconnectTime([crack], cracks) === crack.to
      ? [{ at: crack.to, text: strings.healed() }]
      : []),
  ])
  const shown: typeof all = []
  for (const word of all.toSorted((one, other) => one.at - other.at)) {
    const last = shown.at(-1)
    if (!last || areApart(last.at, word.at)) shown.push(word)
  }
  return shown
}
