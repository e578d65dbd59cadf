import { getUserEdits, getEditInterventions } from '../../../core/engine/user-edits.ts'
import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Intervention, InterventionKind } from '../../../core/engine/interventions.ts'
import { getRoleChanges } from '../../../core/engine/role-history.ts'
import type { Moment, Timeline } from '../../../core/engine/timeline.ts'
import type { Run } from '../../../runtime/run.ts'
import {
  getFaultEvents,
  isFaultMasked,
  getFaultIntervals,
  getInactiveStateAt,
  getPartitionIntervals,
  type PartitionInterval,
} from '../../../view-model/scene/fault-intervals.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { getRunStatus } from '../../../view-model/narration/run-status.ts'
import type { HiddenNodes } from '../../../runtime/player/spoilers.ts'
import { breaksOf, type Break } from './violations.ts'
import { callsOf, type Call } from './calls.ts'
import { bandsOf, type Band } from './bands.ts'

/** The time of one client or server. */
export interface Lane {
  readonly node: NodeId
  /** One, unless there are so many that equal ones share a lane. */
  readonly nodes: readonly NodeId[]
  readonly name: string
  readonly isClient: boolean
  /** Of a server. */
  readonly bands: readonly Band[]
  /** Of a client. */
  readonly calls: readonly Call[]
}

/** A run as its lanes, as far as it was shown: nothing of it is from later. */
export interface RunInLanes {
  readonly lanes: readonly Lane[]
  readonly cracks: readonly PartitionInterval[]
  readonly deeds: readonly Deed[]
  readonly breaks: readonly Break[]
}

/** Something that was done to the run: by its script, or by whoever watches. */
interface Deed {
  readonly at: Micros
  readonly line: Intervention
  readonly isOwn: boolean
  /** Where it shows; empty: it concerns all. */
  readonly nodes: readonly NodeId[]
}

/** Of the script's own lines these break nothing, or the cracks say it. */
const quiet: ReadonlySet<InterventionKind> = new Set([
  ...(['op', 'timeout', 'set', 'add', 'release', 'hold'] as const),
  ...(['partition', 'cut', 'heal'] as const),
])

function deedsIn({ plan, trace }: Timeline, count: number): readonly Deed[] {
  const own = new Set(getUserEdits(plan).flatMap(getEditInterventions))
  const lasting = getFaultIntervals({ plan, trace }, count)
  return getFaultEvents(trace, count).flatMap((event): readonly Deed[] => {
    if (event.kind !== 'script' || !event.applied) return []
    const { at, nodes } = event
    const line = plan.script[event.line]
    if (!line) return []
    const isOwn = own.has(line)
    const isVain = isFaultMasked(line.do, getInactiveStateAt(lasting, nodes[0], event.id))
    return isOwn || !(isVain || quiet.has(line.do)) ? [{ at, line, isOwn, nodes }] : []
  })
}

/** `isVeiled`: nothing is red yet. `hidden`: of whom nothing is told yet, since when. */
export function lanesOf(run: Run, moment: Moment, isVeiled: boolean, hidden?: HiddenNodes): RunInLanes {
  const { timeline, plan } = run
  const count = timeline.traceCount(moment)
  const bands = bandsOf(getRoleChanges(timeline, moment), plan.protocol)
  const world = timeline.worldAt(moment)
  const fates = run.writeStatusesAt(moment)
  const broken = isVeiled ? [] : getRunStatus(run, moment).violated
  const calls = callsOf(plan, world, { fates, broken, isVeiled })
  const lanes = world.nodes
    .map(({ state: { id }, client }): Lane => {
      const known = bands.get(id) ?? []
      const shown = hidden?.nodes.has(id) ? bandsUntil(hidden.since, known) : known
      const own = client ? { bands: [], calls: calls.get(id) ?? [] } : { bands: shown, calls: [] }
      return { node: id, nodes: [id], name: getNodeName(plan, id), isClient: client, ...own }
    })
    .toSorted((a, b) => Number(b.isClient) - Number(a.isClient))
  const isTold = (at: number, nodes: readonly NodeId[]) =>
    !hidden || at < hidden.since || !nodes.some((id) => hidden.nodes.has(id))
  return {
    lanes,
    cracks: getPartitionIntervals(getFaultIntervals(timeline, count)).filter(({ from, sides }) =>
      isTold(from, sides.flat()),
    ),
    deeds: deedsIn(timeline, count).filter(({ at, nodes }) => isTold(at, nodes)),
    breaks: isVeiled ? [] : breaksOf({ broken, trace: timeline.trace, world, fates, bands }),
  }
}

const bandsUntil = (end: number, bands: readonly Band[]): readonly Band[] =>
  bands.flatMap((band) => (band.from < end ? { ...band, to: Math.min(band.to, end) } : []))
