import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import type { Stop } from '../../../core/engine/scenario.ts'
import { getRunPairAt } from '../../../view-model/narration/counterfactual/run-pair.ts'
import { locateStops } from '../../../runtime/player/stops.ts'
import type { Run } from '../../../runtime/run.ts'
import type { Break } from '../lanes/violations.ts'
import { lanesOf, type Lane } from '../lanes/build-lanes.ts'

/** The same run without its last act: the lanes that differ from then on. */
export interface Without {
  readonly since: Micros
  readonly to: Micros
  readonly lanes: readonly Lane[]
  readonly breaks: readonly Break[]
  /** The act was brought forward: there it comes when it did before. */
  readonly isMoved: boolean
  /** What comes next is what the story still asks. */
  readonly isAsked: boolean
}

/**
 * Up to a moment, but never beyond a question of the story that nobody has answered: what happened without the act would give the answer
 * away. Undefined: nobody has acted by then, or nothing differs.
 */
export function withoutAt(run: Run, at: Micros, open: readonly Stop[]): Without | undefined {
  const twins = getRunPairAt(run, at)
  if (!twins) return undefined
  const { timeline } = twins.without
  const since = msToMicros(twins.edit.intervention.atMs)
  timeline.advanceTo(at)
  const question = locateStops(open, timeline)[0]?.moment
  const to = Math.min(at, question?.at ?? Infinity)
  if (to <= since) return undefined
  // What is red in one run only because the other may not say so is no difference.
  const isVeiled = open.length > 0
  const here = lanesOf(run, run.timeline.momentAt(to), isVeiled)
  const there = lanesOf(twins.without, timeline.momentAt(to), isVeiled)
  const lanes = there.lanes.filter((lane) => {
    const mine = here.lanes.find(({ node }) => node === lane.node)
    return mine && storyOf(mine, since) !== storyOf(lane, since)
  })
  if (lanes.length === 0) return undefined
  const isShown = ({ at: when, node }: Break) => when >= since && lanes.some((lane) => lane.node === node)
  return {
    since,
    to,
    lanes: lanes.map((lane) => later(lane, since)),
    breaks: there.breaks.filter(isShown),
    isMoved: twins.edit.replaced !== undefined,
    isAsked: to < at,
  }
}

/** What was what, one after the other; a moment earlier or later makes no other story. */
function storyOf({ bands, calls }: Lane, since: Micros): string {
  return [
    ...bands.filter(({ to }) => to > since).map(({ role }) => role),
    ...calls.filter(({ to, told }) => to > since && told !== 'waits').map(({ op, told }) => `${op} ${told}`),
  ].join()
}

const later = (lane: Lane, since: Micros): Lane => ({
  ...lane,
  bands: lane.bands.flatMap((band) => (band.to > since ? [{ ...band, from: Math.max(band.from, since) }] : [])),
  calls: lane.calls.filter(({ to }) => to > since),
})
