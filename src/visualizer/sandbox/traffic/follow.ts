import { isFault, isFaultOrRepair, type Intervention } from '#engine/simulator/faults/interventions.ts'
import { msToMicros, type Micros } from '#engine/simulator/protocol.ts'
import { getAddedInterventions, subtractInterventions } from '#engine/simulator/scenario/user-edits.ts'
import { planHasClients } from '#engine/simulator/protocol/applicable-settings.ts'
import type { WorldSnapshot } from '#engine/simulator/world.ts'
import type { Player } from '#visualizer/player/player.ts'
import { getShownRunEntry } from '#visualizer/player/run-list.ts'
import type { PlayerSession } from '#visualizer/player/session.ts'
import type { Run } from '#engine/run/run.ts'
import { getTrafficLog } from './log.ts'
import { findEndOfOwnRequests } from './own-requests.ts'
import { addLeadUp, addTraffic, getTrafficRounds, type TrafficSource } from './requests.ts'
import { getStartTime, hasFinished, hasMessageWithin, moveFaultsToStart } from './rerun.ts'

/** Makes the user's faults in a sandbox meet traffic. */

/** Drop waits this many seconds of playback for a message before it sends a request. */
const DROP_WAIT_SECONDS = 3

/** The undo history just after `prepareDrop` has added a request. */
const historyAfterDropRequest = new WeakMap<Player, PlayerSession['past']>()

/** The players that `prepareDrop` has rewound. */
const rewoundForDrop = new WeakSet<Player>()

/** Returns the user's latest fault or repair up to the playhead. */
export const findLatestAction = (player: Player): Intervention | undefined =>
  getAddedInterventions(player.run().plan).findLast(
    (entry) => isFaultOrRepair(entry) && msToMicros(entry.atMs) <= player.getState().at,
  )

/**
 * Follows the user's latest fault or repair with the sandbox's requests, as part of the same undo step. They replace
 * those of an earlier fault that are not due yet. If the algorithm runs only once and has finished, plays it again with
 * the fault instead.
 */
export function followAction(player: Player, sandbox: TrafficSource): void {
  const action = findLatestAction(player)
  if (!action || player.world().isManual) return
  if (sandbox.traffic === 'rerun') return rerunWith(action, player)

  const session = player.session()
  const { run, frontier } = getShownRunEntry(session)
  const log = getTrafficLog(player)
  const isUpcoming = (entry: Intervention) => msToMicros(entry.atMs) > frontier.at && log.getOrigin(entry) === 'added'
  const remaining = run.edit(run.plan.script.filter((entry) => !isUpcoming(entry)))

  const leadUp = addLeadUp(remaining, sandbox, action, log.count)
  if (leadUp) {
    recordTraffic(player, remaining, leadUp, action)
    return player.amend(leadUp.run, { rewindTo: leadUp.from })
  }

  // Undo removes the request whose message was dropped together with the drop.
  const hasDropRequest = action.do === 'drop' && historyAfterDropRequest.get(player)?.at(-1) === session.past.at(-2)
  const followsRequest = hasDropRequest && session.past.length > 1
  const rounds = getTrafficRounds(sandbox).slice(interruptsWork(action, remaining, player.world()) ? 1 : 0)

  const isUsers = (entry: Intervention) => log.getOrigin(entry) !== 'added'
  const from = findEndOfOwnRequests(remaining, frontier.at, isUsers)
  const added = addTraffic(remaining, sandbox, rounds, { action, from, count: log.count })
  recordTraffic(player, remaining, added, action)
  added.run.timeline.advanceTo(frontier.at)
  player.amend(added.run, { mergesUndoSteps: followsRequest })
}

/** A type of message that is still sent in this interval after a fault is periodic. In seconds of playback. */
const LATER = { from: 20, to: 40 }

/** Returns true if the fault hits a message of work in progress, which takes the place of the first round. */
function interruptsWork(action: Intervention, { timeline, plan }: Run, { operations }: WorldSnapshot): boolean {
  if (action.do === 'crash') return action.reaching !== undefined
  if (!('sentAtMs' in action)) return false
  if (planHasClients(plan)) return operations.some(({ outcome }) => outcome === 'open')

  const [from = 0, to = 0] = [LATER.from, LATER.to].map((seconds) => msToMicros(action.atMs + plan.pace * seconds))
  timeline.advanceTo(to)
  const later = timeline.trace.slice(
    timeline.traceCount(timeline.momentAt(from)),
    timeline.traceCount(timeline.momentAt(to)),
  )
  return later.every((event) => event.kind !== 'send' || event.message.type !== action.type)
}

function rerunWith(action: Intervention, player: Player): void {
  const run = player.run()
  // A synchronous run pauses by itself at its end. Any other pause is the user's, who may be placing more faults.
  const isSynchronous = run.plan.protocol.rounds?.(run.plan.config) !== undefined
  if (rewoundForDrop.delete(player) && action.do === 'drop' && isSynchronous) return player.play()

  const at = msToMicros(action.atMs)
  const others = run.plan.script.filter((entry) => !isFault(entry) || entry.atMs !== action.atMs)
  if (!isFault(action) || 'sentAtMs' in action || !hasFinished(run.edit(others), at)) return

  const rerun = run.edit(moveFaultsToStart(run, at))
  getTrafficLog(player).record(subtractInterventions(rerun.plan.script, run.plan.script), 'moved')
  player.amend(rerun, {
    rewindTo: getStartTime(run),
    isPlaying: isSynchronous || player.getState().status === 'playing',
  })
}

/**
 * Makes sure that a message follows the playhead: sends a request, or rewinds an algorithm that runs only once. Returns
 * true if it rewinds.
 */
export function prepareDrop(player: Player, sandbox: TrafficSource): boolean {
  const run = player.run()
  const { at } = player.getState()
  if (player.world().isManual) return false
  if (sandbox.traffic === 'rerun') {
    if (!hasFinished(run, at)) return false

    player.seek(getStartTime(run))
    rewoundForDrop.add(player)
    return true
  }
  // The message must be on the timeline, so that the playhead can go there.
  const extendTo = (end: Micros) => player.amend(run.extendPast(end), { isPlaying: false })
  extendTo(at + msToMicros(run.plan.pace * DROP_WAIT_SECONDS))
  if (hasMessageWithin(run, at, DROP_WAIT_SECONDS)) return false

  const { count } = getTrafficLog(player)
  const added = addTraffic(run, sandbox, getTrafficRounds(sandbox).slice(0, 1), { from: at, count })
  if (added.run === run) return false

  recordTraffic(player, run, added)
  extendTo(added.run.plan.endsAt)
  player.editScript(added.run.plan.script)
  historyAfterDropRequest.set(player, player.session().past)
  return false
}

function recordTraffic(player: Player, before: Run, added: ReturnType<typeof addTraffic>, action?: Intervention): void {
  const log = getTrafficLog(player)
  log.recordRequests(subtractInterventions(added.run.plan.script, before.plan.script), action)
  log.count = added.count
}
