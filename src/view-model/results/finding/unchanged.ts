import { getInterventionTraits, type Intervention } from '#core/engine/faults/interventions.ts'
import { areConnected } from '#core/engine/network/reachability.ts'
import type { ObservedRun } from '#core/engine/protocol/results.ts'
import { getEditInterventions, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import type { TraceEventOf } from '#core/engine/trace.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import { omit } from '#lib/omit.ts'
import type { Run } from '#runtime/run.ts'
import { getOwnedActions, type Comparison } from './comparison.ts'
import type { Fact, Finding } from './finding.ts'
import { getStoppedMessages } from './harmless.ts'

/** The results of an action that changes no request and no output of the algorithm. */

/** Finds that an edit was not applied, or was already in effect. */
export function findNoOp(edit: UserScriptEdit, { run, baseline, from, plan }: Comparison): Finding | undefined {
  // Even a replacement that does nothing changes the run, which lacks the original.
  if (edit.isRemoved || edit.replaced) return undefined
  // After a rerun, an earlier drop may have lost its message. The other faults still have a result.
  if ('sentAtMs' in edit.intervention && getOwnedActions(plan).length > 1) return undefined

  const create = (fact: Fact): Finding => ({ kind: 'unchanged', at: from, nodes: [], fact })
  const entries = getEditInterventions(edit)
  const states = entries.map((entry) => run.worldAt(run.to).script[plan.script.indexOf(entry)])
  const [first] = states
  if (first?.state === 'armed') return create({ is: 'unmatched' })
  if (first?.state === 'skipped' && states.every((other) => other?.state === 'skipped'))
    return create({ is: 'skipped', reason: first.reason })

  const isSeparated = (entry: Intervention) =>
    entry.do === 'cut' &&
    [from - 1, run.to].every(
      (at) => !areConnected({ sides: baseline.worldAt(at).sides, links: [] }, entry.from, entry.to),
    )
  const isHealedLater = plan.script.some((entry) => entry.do === 'heal' && entry.atMs > edit.intervention.atMs)
  if (!isHealedLater && entries.every(isSeparated)) return create({ is: 'separated' })

  const { setsState } = getInterventionTraits(edit.intervention.do)
  return setsState && entries.every((entry) => wasInEffect(run.source, entry)) ? create({ is: 'redundant' }) : undefined
}

/** Finds that a dropped message was going to a crashed node, or across a partition. */
export function findFutileDrop({ action, isOtherEdit, run, previous, from }: Comparison): Finding | undefined {
  if (isOtherEdit || action.do !== 'drop') return undefined

  const [dropped, ...others] = run.undelivered.filter(({ why, at }) => why === 'dropped' && at === from)
  const usual = previous.undelivered.find(({ send }) => send === dropped?.send)
  if (others.length > 0 || (usual?.why !== 'refused' && usual?.why !== 'blocked')) return undefined
  return { kind: 'unchanged', at: usual.at, nodes: [usual.to], fact: { is: 'futile', usual } }
}

/** Returns true if an intervention changed nothing, such as a partition that was already there. */
function wasInEffect({ timeline, plan }: Run, intervention: Intervention): boolean {
  const applied = timeline.trace.find((event) => event.kind === 'script' && plan.script[event.line] === intervention)
  if (!applied) return false

  // Both are read at the same time, because the offset of a drifting clock changes between events.
  const [before, after] = [applied.step - 1, applied.step].map((step) =>
    serializeSettings(timeline.worldAt({ at: applied.at, step })),
  )
  return before === after
}

/** Serializes all the state that an intervention can set. */
const serializeSettings = ({ nodes, links, sides, config }: WorldSnapshot): string =>
  JSON.stringify([
    nodes.map((node) => omit(node, 'state', 'clock', 'timers', 'disk', 'deferredCount', 'inbox')),
    nodes.map(({ state, clock }) => [state.up, clock.offset, clock.driftPpm]),
    links.map((link) => ({ ...link, since: 0 })),
    sides,
    config,
  ])

/** A sandbox adds its requests a moment after a fault, so the run is not called idle at once. */
const IDLE_SECONDS = 2

/** Describes an action for which nothing else was found, by a node's reaction or by the messages that it stops. */
export function findUnchanged(comparison: Comparison): Finding {
  const { from, dueAt, second } = comparison
  const undelivered = getStoppedMessages(comparison).filter(({ at }) => at <= dueAt)
  const idleAt = from + IDLE_SECONDS * second

  const note = findReaction(comparison)
  if (note) {
    const at = Math.max(idleAt, note.at)
    return { kind: 'same-outcome', at, nodes: [note.node], note, undelivered, fact: { is: 'reaction' } }
  }

  const at = Math.max(idleAt, undelivered[0]?.at ?? 0)
  const nodes = [...new Set(undelivered.map(({ to }) => to))]
  return { kind: 'unchanged', at, nodes, undelivered, fact: { is: 'unneeded' } }
}

/** Returns the first decision of a kind that its node does not take without the action. */
function findReaction({ run, previous, dueAt }: Comparison): TraceEventOf<'note'> | undefined {
  const getDecisions = ({ events }: ObservedRun) =>
    events.flatMap((event) => (event.kind === 'note' && event.significance !== 'routine' ? event : []))
  const toKey = ({ node, note }: TraceEventOf<'note'>) => `${node} ${note}`

  const usual = new Set(getDecisions(previous).map(toKey))
  return getDecisions(run).find((note) => note.at <= dueAt && !usual.has(toKey(note)))
}
