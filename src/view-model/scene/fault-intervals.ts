import type { Micros, NodeId } from '../../core/engine/protocol.ts'
import {
  isToggleFault,
  getInterventionTraits,
  type Intervention,
  type InterventionKind,
} from '../../core/engine/interventions.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Moment, Timeline } from '../../core/engine/timeline.ts'
import { isSelfCrash, type TraceEvent } from '../../core/engine/trace.ts'
import { onBand } from './strings.ts'
import { listOf, nameOf } from './display-names.ts'
import { switches } from './fault-strings.ts'
import { describeIntervention } from './intervention-labels.ts'

/** Something went wrong for a while; Infinity: to the end. */
interface Band {
  readonly text: string
  readonly from: Micros
  readonly to: Micros
}

/** A fault that lasts, and of what: by that its end, or the same once more, is found. */
interface Kind {
  readonly kind: string
  readonly nodes: readonly NodeId[]
  /** Whoever heals the network, or all links of these nodes, ends it. */
  readonly isHealed?: boolean
}

/** What began, and what it is about. */
interface Begun extends Kind {
  readonly text: string
  /** Who cannot reach whom: of a link that is cut, one on each side. */
  readonly sides?: readonly (readonly NodeId[])[]
}

export interface Lasting extends Band, Begun {
  /** The line of the script that did it; undefined: nobody did. */
  readonly line: Intervention | undefined
  /** The trace ids of its beginning and of its end; Infinity while it lasts. */
  readonly event: number
  readonly endedBy: number
}

/** The plan and the trace of a run. */
interface Story {
  readonly plan: Plan
  readonly trace: readonly TraceEvent[]
}

/** All faults that last among the first `count` events of a run, in the order in which they began: the same object until there is news. */
export const lastingIn = ({ plan, trace }: Story, count: number): readonly Lasting[] =>
  lastingOf(faultEvents(trace, count), plan)

const lastingOf = memoizeWeak((events: readonly TraceEvent[], plan: Plan): readonly Lasting[] => {
  const all: Lasting[] = []
  for (const event of events) {
    const line = event.kind === 'script' && event.applied ? plan.script[event.line] : undefined
    const { ends, begins } = effectOf(event, line, plan)
    all.forEach((each, i) => {
      if (each.to === Infinity && ends(each)) all[i] = { ...each, to: event.at, endedBy: event.id }
    })
    if (begins) all.push({ ...begins, line, from: event.at, to: Infinity, event: event.id, endedBy: Infinity })
  }
  return all
})

/** What went wrong in a run up to a moment, and for how long. Faults of an instant are no bands. */
export function bandsOf({ timeline }: { readonly timeline: Timeline }, moment: Moment): readonly Band[] {
  const bands: Lasting[] = []
  for (const each of lastingIn(timeline, timeline.traceCount(moment))) {
    // What takes the place of the same goes on with it.
    const place = bands.findIndex(({ kind, text, to }) => to === each.from && kind === each.kind && text === each.text)
    bands.splice(place < 0 ? bands.length : place, 1, { ...each, from: bands[place]?.from ?? each.from })
  }
  return bands.filter((band) => !isVain(band, bands)).map(({ text, from, to }) => ({ text, from, to }))
}

// ---------------------------------------------------------------- servers that do nothing

/** Why a server does nothing. */
export type Rest = 'down' | 'paused'

const restOf = ({ kind }: Kind): Rest | undefined => (kind === 'down' || kind === 'paused' ? kind : undefined)

/** What such a line sets of a server does not show while it rests. */
export function isHidden(kind: InterventionKind | undefined, rest: Rest | undefined): boolean {
  const lasts = kind && getInterventionTraits(kind).lasting
  return rest !== undefined && !!lasts && 'hiddenWhile' in lasts && lasts.hiddenWhile.includes(rest)
}

/** A server that is down or paused all the while is not slow. */
const isVain = ({ line, nodes: [node], from, to }: Lasting, bands: readonly Lasting[]): boolean =>
  bands.some(
    (other) => isHidden(line?.do, restOf(other)) && other.nodes[0] === node && other.from <= from && to <= other.to,
  )

/** Whether it lasted when this event came. */
export const isOpenAt = ({ event, endedBy }: Lasting, id: number): boolean => event < id && id <= endedBy

/** Whether a server was down or paused when this event came. */
export function restAt(lasting: readonly Lasting[], node: NodeId | undefined, id: number): Rest | undefined {
  const rest = lasting.find((each) => restOf(each) && each.nodes[0] === node && isOpenAt(each, id))
  return rest && restOf(rest)
}

// ---------------------------------------------------------------- who cannot reach whom

/** A partition, or a cut between two nodes, while it lasts. */
export interface Split extends Lasting {
  readonly sides: readonly (readonly NodeId[])[]
  /** A single link, while the others stay. */
  readonly isCut: boolean
}

export const splitsIn = memoizeWeak((lasting: readonly Lasting[]): readonly Split[] =>
  lasting.flatMap((each) => (each.sides ? [{ ...each, sides: each.sides, isCut: each.kind !== 'partition' }] : [])),
)

/** When nobody whom these have parted is apart any more: a cut that another one takes over has not healed. */
export function togetherAt(
  some: readonly Split[],
  all: readonly Split[],
  at = Math.max(...some.map(({ to }) => to)),
): Micros {
  const over = all.find(({ from, to, sides }) => from <= at && at < to && some.some(isParted(sides)))
  return over ? togetherAt(some, all, over.to) : at
}

/** Somebody on one side of it is apart from somebody on another by these sides, too. */
const isParted =
  (others: Split['sides']) =>
  ({ sides }: Split): boolean => {
    const sideOf = new Map(others.flatMap((side, place) => side.map((node) => [node, place] as const)))
    const found = sides.map((side) => side.flatMap((node) => sideOf.get(node) ?? []))
    return found.filter((side) => side.length > 0).length > 1 && new Set(found.flat()).size > 1
  }

/** The trace tells who was met, side by side in the order of the line: `@leader` is somebody there. */
function sidesOf(nodes: readonly NodeId[], sides: readonly (readonly string[])[]): Split['sides'] {
  let taken = 0
  return sides.map((side) => nodes.slice(taken, (taken += side.length)))
}

// ---------------------------------------------------------------- what begins and ends them

interface Effect {
  readonly ends: (lasting: Kind) => boolean
  readonly begins?: Begun
}

const nothing: Effect = { ends: () => false }

function effectOf(event: TraceEvent, line: Intervention | undefined, plan: Plan): Effect {
  if (event.kind === 'start') return { ends: isAbsence(event.node) }
  if (event.kind === 'note') return goesDown(event.node, plan)
  return line && event.kind === 'script' ? effectOfLine(line, event.nodes, plan) : nothing
}

function effectOfLine(line: Intervention, nodes: readonly NodeId[], plan: Plan): Effect {
  const [node = ''] = nodes
  switch (line.do) {
    case 'partition': {
      const sides = sidesOf(nodes, line.sides)
      const there = sides.filter(({ length }) => length > 0)
      return {
        ends: ({ kind }) => kind === 'partition',
        ...(there.length > 1 && {
          begins: { kind: 'partition', nodes, text: splitText(there, plan), sides },
        }),
      }
    }
    case 'heal':
      return {
        ends: ({ kind, nodes: ends, isHealed }) =>
          (isHealed && !line.partitionOnly && nodes.every((id) => ends.includes(id))) ||
          (kind === 'partition' && nodes.length === 0) ||
          (kind === 'paused' && line.all === true),
      }
    case 'crash':
      return goesDown(node, plan)
    case 'pause':
      return {
        ends: isOf('paused', nodes),
        begins: { kind: 'paused', nodes, text: onBand.paused({ node: nameOf(plan, node) }) },
      }
    case 'resume':
      return { ends: isOf('paused', nodes) }
    case 'remove':
      return {
        ends: isAbsence(node),
        begins: { kind: 'down', nodes, text: onBand.removed({ node: nameOf(plan, node) }) },
      }
    case 'add':
      return { ends: isAbsence(node) }
    default:
      return setBy(line, nodes, plan)
  }
}

/** Once more takes the place of what was. */
function setBy(line: Intervention, nodes: readonly NodeId[], plan: Plan): Effect {
  const { lasting: lasts, target: to } = getInterventionTraits(line.do)
  if (!lasts) return nothing
  const kind = kindOf(line)
  return {
    ends: isOf(kind, nodes),
    ...(lasts.isActive(line) && {
      begins: {
        kind,
        nodes,
        text: isToggleFault(line)
          ? onBand.switched({ node: nameOf(plan, nodes[0] ?? ''), state: switches[line.do].state() })
          : describeIntervention(line, plan),
        isHealed: to === 'link',
        ...(line.do === 'cut' && line.type === undefined && { sides: nodes.map((id) => [id]) }),
      },
    }),
  }
}

/** What is set of a link is set of one kind of message, and of one way, by itself. */
const kindOf = (line: Intervention): string =>
  [line.do, 'type' in line ? line.type : '', 'oneWay' in line && line.oneWay === true].join(' ')

const isOf = (kind: string, nodes: readonly NodeId[]) => (lasting: Kind) =>
  lasting.kind === kind && String(lasting.nodes) === String(nodes)

const isAbsence = (node: NodeId) => (lasting: Kind) => restOf(lasting) !== undefined && lasting.nodes[0] === node

const goesDown = (node: NodeId, plan: Plan): Effect => ({
  ends: isAbsence(node),
  begins: { kind: 'down', nodes: [node], text: onBand.down({ node: nameOf(plan, node) }) },
})

/** `S1 cut off` where it is alone, or with clients only, and no server reaches both sides; else the sides, by their servers if they have any. */
function splitText(sides: readonly (readonly string[])[], plan: Plan): string {
  const clients = new Set(plan.nodes.filter(({ client }) => client).map(({ id }) => id))
  const servers = sides.map((side) => {
    const own = side.filter((id) => !clients.has(id))
    return (own.length > 0 ? own : side).map((id) => nameOf(plan, id))
  })
  const alone = servers.filter((side) => side.length === 1)
  const [only] = alone
  const named = sides.flat().filter((id) => !clients.has(id))
  const isWhole = named.length === plan.nodes.length - clients.size
  if (isWhole && servers.length === 2 && alone.length === 1 && only?.[0] !== undefined)
    return onBand.cutOff({ node: only[0] })
  return servers.map((side) => listOf(side)).join(' | ')
}

/** Events that may begin or end a fault; those that were found need not be looked for again. */
interface Found {
  seen: number
  readonly events: TraceEvent[]
  /** Those that were asked for last. */
  last: readonly TraceEvent[]
}
const foundIn = memoizeWeak((_trace: readonly TraceEvent[]): Found => ({ seen: 0, events: [], last: [] }))

/** Among the first `count`; the same object as long as there are no others. */
export function faultEvents(trace: readonly TraceEvent[], count: number): readonly TraceEvent[] {
  const found = foundIn(trace)
  for (; found.seen < Math.min(count, trace.length); found.seen++) {
    const event = trace[found.seen]
    if (!event) continue
    const isFault = event.kind === 'script' || (event.kind === 'start' && event.again) || isSelfCrash(event)
    if (isFault) found.events.push(event)
  }
  const events = found.events.filter(({ id }) => id < count)
  if (events.length !== found.last.length) found.last = events
  return found.last
}
