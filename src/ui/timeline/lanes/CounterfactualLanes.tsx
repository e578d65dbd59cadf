import type { Plan } from '../../../core/engine/plan.ts'
import { ViolationIcon } from '../../components/Icon.tsx'
import type { Without } from '../counterfactual/lane-diff.ts'
import { Answers, Bands } from './LaneBands.tsx'
import type { Lane } from './build-lanes.ts'
import type { Places, Sizes } from './geometry.ts'
import { strings } from './strings.ts'

interface HollowProps {
  readonly plan: Plan
  readonly without: Without
  readonly rowOf: (node: string) => number
  readonly x: (at: number) => number
  readonly places: Places
  readonly sizes: Sizes
  readonly width: number
  readonly height: number
}

const APART_PX = 12
/** Right of the playhead words need so much; else they stand left of it. */
const WORDS_PX = 190

/** Under each lane that the last act has changed: what would have been. */
export function CounterfactualLanes({ plan, without, rowOf, x, places, sizes, width, height }: HollowProps) {
  const { since, to, lanes, breaks, isMoved, isAsked } = without
  const apart = Math.min(APART_PX, places.pitch * 0.42)
  const yOf = (node: string) => places.yOf(rowOf(node)) + apart
  const end = x(to)
  const upTo = (at: number) => Math.min(x(at), end)
  const high = sizes.band * 0.72
  return (
    <>
      <svg className="lanes-marks" width={width} height={height}>
        {lanes.map((lane) => {
          const y = yOf(lane.node)
          return (
            <g key={lane.node}>
              <path className="hollow-from" d={`M${x(since)} ${y - apart}l${apart * 0.8} ${apart}H${end}`} />
              <Bands bands={lane.bands.filter(({ role }) => role !== 'up')} x={upTo} look="hollow" {...{ y, high }} />
              <Answers calls={lane.calls} {...{ x, y }} half={sizes.tick * 0.6} className="hollow-ticks" />
            </g>
          )
        })}
      </svg>
      {breaks.map(({ at, node }) => (
        <span key={`${node}${at}`} className="hollow-broken" data-at={at} style={{ left: x(at), top: yOf(node) }}>
          <ViolationIcon size={sizes.disc * 1.4} />
        </span>
      ))}
      {sizes.apart > 0 && (
        <div className={`hollow-words ${width - end < WORDS_PX ? 'hollow-late' : ''}`} style={{ left: end }}>
          {lanes.map(
            (lane) =>
              isFate(lane) && (
                <span key={lane.node} style={{ top: yOf(lane.node) }}>
                  {strings[isMoved ? 'unmoved' : 'without']({
                    what: isAsked ? strings.asked() : whatOf(lane, plan),
                  })}
                </span>
              ),
          )}
        </div>
      )}
    </>
  )
}

/** Its node would be something that can be said: what leads, stands, or is down. */
const isFate = ({ isClient, bands }: Lane): boolean => !isClient && bands.at(-1)?.role !== 'up'

function whatOf({ bands }: Lane, plan: Plan): string {
  const role = bands.at(-1)?.role ?? 'up'
  if (role === 'leads') return plan.protocol.leaderTitle ?? strings.leads()
  return role === 'up' ? '' : strings[role]()
}
