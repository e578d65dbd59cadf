import { msToMicros, type Micros, type NodeId } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { getRoleChanges } from '../../../core/engine/role-history.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { StripSpec } from '../../../view-model/essay/figure.ts'
import { getStripLaneNodes, getNumberAtPath } from '../../../view-model/essay/figure-scenario.ts'
import { getFaultIntervals, getPartitionIntervals } from '../../../view-model/scene/fault-intervals.ts'
import { getMergedLog } from '../../../view-model/scene/logs/merged-log.ts'
import { getRoleAlias, formatRole, formatNodeStatus } from '../../../view-model/scene/node-model.ts'
import { getLaneSpans, type LaneSpan } from '../../../view-model/scene/spacetime/lane-spans.ts'
import type { Run } from '../../../runtime/run.ts'
import { callsOf, type Call } from '../lanes/calls.ts'
import type { Extent } from '../pane/axis.ts'
import { lengthText } from './units.ts'
import { strings } from './strings.ts'
import { jobsOf, queuesOf, type Job, type Waiting } from './work.ts'

/** A stretch of time in a lane. */
export interface Bar {
  readonly from: Micros
  readonly to: Micros
  /** Of a client: it waits for an OK, or in vain. Of a server: at work, leading, paused or down. versus: what the run is compared with. */
  readonly is: 'waits' | 'unanswered' | 'works' | 'leads' | 'off' | 'versus'
  /** Written on it where there is room. */
  readonly text: string
  /** Its text is the point of the lane: it stands beside a bar that is too short. */
  readonly isTold?: boolean
}

export interface StripLane {
  /** Undefined: it is no part of the run. */
  readonly node: NodeId | undefined
  readonly name: string
  readonly isClient: boolean
  readonly bars: readonly Bar[]
  /** When it answered a client. */
  readonly dots: readonly Micros[]
  /** How many waited there, where that is shown. */
  readonly queue?: readonly Waiting[] | undefined
}

/** A whole run as lanes along one axis; in two groups where clocks tell another story than the truth. */
export interface Strip {
  readonly extent: Extent
  readonly groups: readonly { readonly title: string; readonly lanes: readonly StripLane[] }[]
}

/** After the last answer, as a share of the strip. */
const AFTER = 0.06

/** Plays the run to its end. Throws a `ScenarioError` where it names a node or a number that the scenario has not. */
export function stripOf(run: Run, spec: StripSpec): Strip {
  const { timeline, plan } = run
  timeline.advanceTo(plan.endsAt)
  const end = timeline.momentAt(plan.endsAt)
  const shown = getStripLaneNodes(plan, spec)
  const world = timeline.worldAt(end)
  const refused = new Set(world.operations.flatMap(({ op, outcome }) => (outcome === 'failed' ? op.id : [])))
  const calls = callsOf(plan, world, { fates: new Map(), broken: [], isVeiled: true })
  const versus = versusOf(plan, spec)
  const ends = [...shown.flatMap(({ id }) => calls.get(id) ?? []), ...versus.flatMap(({ bars }) => bars)]
  const from = msToMicros(spec.fromMs ?? 0)
  const last = ends.reduce((latest, { to }) => Math.max(latest, Math.min(to, plan.endsAt)), from)
  const to = spec.toMs === undefined ? Math.round(last + (last - from) * AFTER) : msToMicros(spec.toMs)
  const extent: Extent = [from, to > from ? to : Math.max(plan.endsAt, from + 1)]
  const servers = new Set(shown.flatMap(({ id, client }) => (client ? [] : id)))
  const played: Extent = [from, Math.min(extent[1], plan.endsAt)]
  const jobs = spec.queues ? undefined : jobsOf(timeline, servers, played)
  const queues = spec.queues ? queuesOf(timeline, servers, played) : undefined
  const spans = getLaneSpans(getRoleChanges(timeline, end))
  const lanes = shown.map(({ id, name, client }): StripLane => {
    const bars = client
      ? waitsOf(calls.get(id) ?? [], refused, plan, spec)
      : doingsOf(spans.get(id) ?? [], jobs?.get(id) ?? [], plan, spec)
    return { node: id, name, isClient: client, bars, dots: [], queue: queues?.get(id) }
  })
  return {
    extent,
    groups: spec.clocks
      ? byClocks(run, lanes)
      : [{ title: spec.title ?? '', lanes: [...versus, ...cutsOf(run, end), ...lanes] }],
  }
}

function versusOf({ scenario }: Plan, spec: StripSpec): readonly StripLane[] {
  if (!spec.versus) return []
  const { name, fromMs, of, times } = spec.versus
  const [from, lasts] = [msToMicros(fromMs), msToMicros(getNumberAtPath(scenario, of) * times)]
  const bar: Bar = { from, to: from + lasts, is: 'versus', text: lengthText(lasts, spec), isTold: true }
  return [{ node: undefined, name, isClient: false, bars: [bar], dots: [] }]
}

/** A lane for the network, if it was ever cut. */
function cutsOf({ timeline, plan }: Run, end: Moment): readonly StripLane[] {
  const bars = getPartitionIntervals(getFaultIntervals(timeline, timeline.traceCount(end))).map(
    ({ from, to }): Bar => ({
      from,
      to: Math.min(to, plan.endsAt),
      is: 'off',
      text: strings.cut(),
      isTold: true,
    }),
  )
  return bars.length > 0 ? [{ node: undefined, name: strings.line(), isClient: false, bars, dots: [] }] : []
}

/** Of so many answers nobody asks how long the longest took. */
const MANY = 12

/** The longest wait says how long it was; requests that fail one after the other are one bar. */
function waitsOf(
  calls: readonly Call[],
  refused: ReadonlySet<string>,
  { endsAt }: Plan,
  spec: StripSpec,
): readonly Bar[] {
  const answered = calls.filter(({ told }) => told === 'ok' || told === 'bad')
  const [longest] = answered.length > MANY ? [] : answered.toSorted((a, b) => b.to - b.from - (a.to - a.from))
  const bars: Bar[] = []
  for (const call of calls) {
    const { from, told } = call
    const to = Math.min(call.to, endsAt)
    const before = bars.at(-1)
    if (told === 'waits') bars.push({ from, to, is: 'unanswered', text: strings.waits(), isTold: true })
    else if (told !== 'none') {
      const isTold = call === longest
      bars.push({ from, to, is: 'waits', text: isTold ? lengthText(to - from, spec) : '', isTold })
    } else if (before?.is === 'unanswered') bars[bars.length - 1] = { ...before, to }
    else
      bars.push({
        from,
        to,
        is: 'unanswered',
        text: refused.has(call.op) ? strings.refused() : strings.noOk(),
        isTold: true,
      })
  }
  return bars
}

/** That a server leads is shown only where it has no work to show. */
function doingsOf(
  spans: readonly LaneSpan[],
  jobs: readonly Job[],
  { scenario, endsAt }: Plan,
  spec: StripSpec,
): readonly Bar[] {
  const isNamed = ({ state: look }: LaneSpan) => spec.while?.includes(look.label) ?? false
  const first = spans.find(isNamed)
  const called = (role: string): string => getRoleAlias(scenario.stage ?? {}, role)
  const roles = spans.flatMap((span): readonly Bar[] => {
    const { from, state: look } = span
    const to = Math.min(span.to, endsAt)
    if (isNamed(span)) return [{ from, to, is: 'works', text: lengthText(to - from, spec), isTold: span === first }]
    if (look.up !== 'up') return [{ from, to, is: 'off', text: called(formatNodeStatus(look.up)), isTold: true }]
    const leads = look.kind === 'leader' && jobs.length === 0
    return leads ? [{ from, to, is: 'leads', text: called(formatRole({ label: look.label, epoch: 0 })) }] : []
  })
  return [...roles, ...jobs.map((job): Bar => ({ ...job, is: 'works' }))]
}

/** The servers twice: as their logs have it, each by its own clock and silent about its own death; and as it was. */
function byClocks({ timeline, plan }: Run, lanes: readonly StripLane[]): Strip['groups'] {
  const { trace } = timeline
  const lines = getMergedLog(timeline).linesAt(timeline.momentAt(plan.endsAt), 'cause')
  const both = lanes
    .filter(({ isClient }) => !isClient)
    .map((lane) => {
      const own = lines.flatMap(({ id, node, wall }) => {
        const event = trace[id]
        return node === lane.node && event ? [{ at: event.at, wall, isAnswer: event.kind === 'send' }] : []
      })
      const answers = own.filter(({ isAnswer }) => isAnswer)
      const logged = lane.bars.flatMap((bar): readonly Bar[] => {
        const within = own.filter(({ at }) => bar.from <= at && at <= bar.to)
        const [first, last] = [within[0], within.at(-1)]
        if (bar.is === 'off' || !first || !last) return []
        const to = bar.to < plan.endsAt ? last.wall : bar.to + last.wall - last.at
        return [{ ...bar, from: bar.from + first.wall - first.at, to }]
      })
      return {
        logged: { ...lane, bars: logged, dots: answers.map(({ wall }) => wall) },
        true: { ...lane, dots: answers.map(({ at }) => at) },
      }
    })
  return [
    { title: strings.byClocks(), lanes: both.map((each) => each.logged) },
    { title: strings.asItWas(), lanes: both.map((each) => each.true) },
  ]
}
