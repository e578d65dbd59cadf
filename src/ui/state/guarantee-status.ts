import type { Micros } from '../../core/engine/protocol.ts'
import type { Player } from '../../runtime/player/player.ts'
import { isAsking } from './is-asking.ts'
import { getRunStatus, type RunStatus, type DisplayVerdict } from '../../view-model/narration/run-status.ts'

/** How a promise stands: kept up to now, or not judged, and then it is not called kept. */
type Stands = keyof RunStatus

export interface GuaranteeStatus extends DisplayVerdict {
  readonly stands: Stands
  /** Why it stands so has to be known beside it once the run is over: it cannot be decided, only the end broke it, or it is at risk. */
  readonly isExplained: boolean
}

export interface Pledges {
  /** What the scenario is about, and whatever is broken. */
  readonly first: readonly GuaranteeStatus[]
  readonly rest: readonly GuaranteeStatus[]
  /** Left out before it begins, and beside a question. */
  readonly isJudged: boolean
  readonly isBegun: boolean
  readonly isOver: boolean
}

/** Of a scenario that names no promise, so many. */
const NAMED = 3

export function pledgesAt(player: Player): Pledges {
  const run = player.run()
  const { at, moment } = player.getState()
  const { endsAt } = run.plan
  const isOver = at >= endsAt
  const { violated: broken, holding, undecided, vacuous: untested } = getRunStatus(run, moment)
  const as = (stands: Stands, verdicts: readonly DisplayVerdict[]) =>
    verdicts.map((verdict): GuaranteeStatus => {
      const { since, violatedAt: brokeAt = since, evidence } = verdict
      const needsWhy = {
        broken: brokeAt === endsAt,
        holding: evidence.operations !== undefined,
        undecided: true,
        untested: false,
      }
      return { ...verdict, stands, isExplained: isOver && needsWhy[stands] }
    })
  const all = [
    ...as('broken', broken).toSorted((a, b) => timeOf(a) - timeOf(b)),
    ...as('holding', holding),
    ...as('undecided', undecided),
    ...as('untested', untested),
  ]
  const asked = new Set(run.plan.scenario.expect.flatMap((each) => ('check' in each ? [each.check] : [])))
  const isFirst = ({ check, stands }: GuaranteeStatus, place: number) =>
    (stands === 'broken' && !isAsking(player)) || (asked.size > 0 ? asked.has(check) : place < NAMED)
  return {
    first: all.filter(isFirst),
    rest: all.filter((pledge, place) => !isFirst(pledge, place)),
    isBegun: at > 0,
    isJudged: at > 0 && !isAsking(player),
    isOver,
  }
}

const timeOf = ({ since }: DisplayVerdict): Micros => since ?? Infinity
