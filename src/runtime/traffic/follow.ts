import { isFault, isFaultOrRepair, type Intervention } from '../../core/engine/faults/interventions.ts'
import { msToMicros, type Micros } from '../../core/engine/protocol.ts'
import { getAddedInterventions, subtractInterventions } from '../../core/engine/scenario/user-edits.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Player } from '../player/player.ts'
import { getShownRunEntry, replaceRunListEntry } from '../player/run-list.ts'
import { simulateToTime } from '../player/session.ts'
import type { Run } from '../run.ts'
import { getRequestLog } from './request-log.ts'
import { addTraffic, getTrafficRounds, type TrafficSource } from './requests.ts'
import { getStartTime, hasFinished, moveFaultsToStart } from './rerun.ts'

/** Makes the user's faults in a sandbox meet traffic. */

/** The request that `prepareDrop` has added: the length of the undo history after it, and the script that has it. */
const getDropRequest = memoizeWeak((_player: Player): { editCount?: number; script?: readonly Intervention[] } => ({}))

/**
 * Follows the user's latest fault or repair with the sandbox's requests, as part of the same undo step. If the algorithm
 * runs only once and has finished, plays it again with the fault instead, and returns true.
 */
export function followAction(player: Player, sandbox: TrafficSource): boolean {
  const run = player.run()
  const action = getAddedInterventions(run.plan).findLast(
    (entry) => isFaultOrRepair(entry) && msToMicros(entry.atMs) <= player.getState().at,
  )
  if (!action || player.world().isManual) return false
  if (sandbox.traffic === 'rerun') return rerunWith(action, player)

  const log = getRequestLog(player)
  const { frontier } = getShownRunEntry(player.session())
  const isUpcoming = (entry: Intervention) => msToMicros(entry.atMs) > frontier.at && log.isAdded(entry)
  const remaining = run.edit(run.plan.script.filter((entry) => !isUpcoming(entry)))

  const dropRequest = getDropRequest(player)
  const followsRequest =
    action.do === 'drop' &&
    dropRequest.editCount === player.session().past.length - 1 &&
    subtractInterventions(run.plan.script, dropRequest.script ?? []).length === 1
  const rounds = getTrafficRounds(sandbox).slice(followsRequest ? 1 : 0)
  const added = addTraffic(remaining, sandbox, rounds, { action, from: frontier.at, count: log.count })
  log.recordAdded(subtractInterventions(added.run.plan.script, remaining.plan.script), added.count)

  const session = player.session()
  const past = followsRequest ? session.past.slice(0, -1) : session.past
  const amended = replaceRunListEntry({ ...session, past }, { ...getShownRunEntry(session), run: added.run })
  added.run.timeline.advanceTo(frontier.at)
  player.setSession(amended, player.getState().status === 'playing')
  return false
}

function rerunWith(action: Intervention, player: Player): boolean {
  const run = player.run()
  const at = msToMicros(action.atMs)
  const others = run.plan.script.filter((entry) => !isFault(entry) || entry.atMs !== action.atMs)
  if (!isFault(action) || 'sentAtMs' in action || !hasFinished(run.edit(others), at)) return false

  const rerun = run.edit(moveFaultsToStart(run, at))
  const start = simulateToTime(rerun.timeline, getStartTime(run))
  const session = player.session()
  const moved = { ...session, exactAt: start.at, moment: start }
  player.setSession(replaceRunListEntry(moved, { ...getShownRunEntry(session), run: rerun, frontier: start }), true)
  return true
}

/** Drop waits this many seconds of playback for a message before it sends a request. */
const DROP_WAIT_SECONDS = 3

/**
 * Makes sure that a message follows the playhead: sends a request, or rewinds an algorithm that runs only once. Returns
 * true if it rewinds.
 */
export function prepareDrop(player: Player, sandbox: TrafficSource): boolean {
  const run = player.run()
  const { at } = player.getState()
  if (player.world().isManual) return false
  if (sandbox.traffic === 'rerun') {
    const rewinds = hasFinished(run, at)
    if (rewinds) player.seek(getStartTime(run))
    return rewinds
  }
  if (hasMessageSoon(run, at)) return false

  const log = getRequestLog(player)
  const added = addTraffic(run, sandbox, getTrafficRounds(sandbox).slice(0, 1), { from: at, count: log.count })
  if (added.run === run) return false

  log.recordAdded(subtractInterventions(added.run.plan.script, run.plan.script), added.count)
  const session = player.session()
  player.setSession(
    replaceRunListEntry(session, { ...getShownRunEntry(session), run: run.extendPast(added.run.plan.endsAt - 1) }),
    false,
  )
  player.editScript(added.run.plan.script)
  Object.assign(getDropRequest(player), { editCount: player.session().past.length, script: player.run().plan.script })
  return false
}

function hasMessageSoon({ timeline, plan }: Run, at: Micros): boolean {
  const until = at + msToMicros(plan.pace * DROP_WAIT_SECONDS)
  timeline.advanceTo(until)
  const later = timeline.trace.slice(
    timeline.traceCount(timeline.momentAt(at)),
    timeline.traceCount(timeline.momentAt(until)),
  )
  return later.some(({ kind }) => kind === 'deliver')
}
