import { getEditInterventions, type UserEdit } from '../../../core/engine/user-edits.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import { getInterventionTraits, type Intervention } from '../../../core/engine/interventions.ts'
import type { TraceEvent, TraceEventOf } from '../../../core/engine/trace.ts'
import type { World } from '../../../core/engine/world.ts'
import type { Run } from '../../../runtime/run.ts'
import type { ObservableState } from './observable-state.ts'
import type { Claim, Idle } from './claims.ts'

/** The act never came to anything: it did not apply, waits for its message, set a clock that nobody reads, or found all as it is. */
export function undoneOf({ world, run }: ObservableState, act: UserEdit): Claim | undefined {
  if (act.isRemoved) return undefined
  const states = getEditInterventions(act).map((line) => world.script[run.plan.script.indexOf(line)])
  const [state] = states
  if (state?.state === 'unfit' && states.every((each) => each?.state === 'unfit'))
    return { is: 'unfit', reason: state.reason }
  if (state?.state === 'armed') return { is: 'unfit' }
  if (
    getInterventionTraits(act.intervention.do).setsState &&
    getEditInterventions(act).every((line) => wasSoBefore(run, line))
  )
    return { is: 'already' }
  return act.intervention.do === 'skew' && !asksForTheTime(run) ? { is: 'noClock' } : undefined
}

/** Of one instant, too, only what came before it counts. */
function wasSoBefore({ timeline, plan }: Run, line: Intervention): boolean {
  const done = timeline.trace.find((event) => event.kind === 'script' && plan.script[event.line] === line)
  if (!done) return false
  const [before, after] = [done.step - 1, done.step].map((step) =>
    settingsIn(timeline.worldAt(timeline.momentOfStep(step))),
  )
  return before === after
}

/** All that an act can set. */
const settingsIn = ({ nodes, links, sides, config }: World): string =>
  JSON.stringify([
    nodes.map(
      ({ state: now, clock, timers: _timers, disk: _disk, deferredCount: _waiting, inbox: _inbox, ...set }) => ({
        ...set,
        up: now.up,
        clock: [clock.offset, clock.driftPpm],
      }),
    ),
    links.map((link) => ({ ...link, since: 0 })),
    sides,
    config,
  ])

/** Why an act on a node does not show, by what has to happen there first. */
const missing = {
  persist: 'nothingToStore',
  timer: 'noTimer',
  anything: 'nothingToDo',
  start: 'notCrashed',
} as const satisfies Partial<Record<TraceEvent['kind'] | 'anything', Idle['is']>>

/** Why nobody has lived through anything else since an act that was carried out; undefined where that is not plain to see. */
export function idleReason(here: ObservableState, without: ObservableState, act: UserEdit): Idle | undefined {
  const { intervention: line, isRemoved: isTakenAway } = act
  if (isTakenAway) return undefined
  const { target: to, lasting: lasts } = getInterventionTraits(line.do)
  if ('node' in line && line.node !== undefined) {
    // These reasons are about a single node.
    if (act.grouped) return undefined
    const { node } = line
    const isDown = here.world.nodes.some(({ state: now }) => now.id === node && now.up === 'down')
    // Who was killed is down: that is no reason.
    if (isDown && line.do !== 'crash') return { is: 'stillDown', node }
    const awaited = lasts && 'takesEffectOn' in lasts ? lasts.takesEffectOn : null
    const isSuch = (event: TraceEvent) =>
      'node' in event && event.node === node && isLived(event) && (awaited === 'anything' || event.kind === awaited)
    return awaited && !since(here).some(isSuch) ? { is: missing[awaited], node } : undefined
  }
  if (to !== 'link') return undefined
  const links = getEditInterventions(act).flatMap((each) =>
    'from' in each && each.from !== undefined && each.to !== undefined ? [[each.from, each.to] as const] : [],
  )
  const isThere = ({ birth }: { readonly birth: { readonly from: NodeId; readonly to: NodeId } }) =>
    links.some((link) => link.includes(birth.from) && link.includes(birth.to))
  // None that was due, and none that was sent there and did not arrive, for whatever reason.
  const isQuiet =
    !since(without).some((event) => event.kind === 'deliver' && isThere(event)) &&
    !since(here).some((event) => event.kind === 'gone' && isThere(event))
  const [link] = links
  return isQuiet && link ? { is: 'quiet', node: link[0], to: link[1] } : undefined
}

const isLived = ({ kind }: TraceEvent): boolean => !['script', 'send', 'gone'].includes(kind)

const since = ({ run: { timeline }, moment, since: at }: ObservableState): readonly TraceEvent[] =>
  timeline.trace.slice(timeline.traceCount(timeline.momentAt(at - 1)), timeline.traceCount(moment))

/** What the act took is followed by the next message of its kind. */
export function heardAgain(account: ObservableState, { intervention: line }: UserEdit): Claim | undefined {
  if (line.do !== 'drop') return undefined
  const { trace, plan } = account.run.timeline
  const lived = since(account)
  const lost = lived.find((event): event is TraceEventOf<'gone'> => {
    const cause = event.kind === 'gone' ? trace[event.cause] : undefined
    return cause?.kind === 'script' && plan.script[cause.line] === line
  })
  const sent = trace[lost?.send ?? -1]
  if (!lost || sent?.kind !== 'send') return undefined
  const { from, to, type, sentAt } = lost.birth
  const next = lived.find(
    ({ kind, ...event }) =>
      kind === 'deliver' &&
      'birth' in event &&
      event.birth.from === from &&
      event.birth.to === to &&
      event.birth.type === type &&
      event.birth.sentAt > sentAt,
  )
  const after = (next?.at ?? 0) - sent.arrivesAt
  return after > 0 ? { is: 'heardAgain', from, to, after } : undefined
}

/** Something is asked in this run that makes a rule read the time of day; or people read it in logs. */
function asksForTheTime({ plan }: Run): boolean {
  const { wallClockOps: readsTimeOfDay = [] } = plan.protocol
  const asked = [...plan.workload, ...plan.script.filter((line) => line.do === 'op')]
  return plan.scenario.logs !== undefined || asked.some(({ op }) => readsTimeOfDay.includes(op))
}
