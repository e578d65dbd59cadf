import type { EngineEffect } from '../../../core/engine/protocol.ts'
import { isSameList } from '../../../lib/lists.ts'
import { pbftSpec } from './definitions.ts'
import type { PbftEvent, PbftEventOf, PbftHandlerResult, PbftReplicaState } from './definitions.ts'
import { formatPbftProposals, isSamePbftProposal } from './messages.ts'
import type { PbftNewViewMessage, PbftViewChangeMessage } from './messages.ts'
import { computeNewViewPrePrepares, getNewViewCheckpoint } from './compute-new-view.ts'
import {
  adoptStableCheckpoint,
  mergePbftHandlerResults,
  getPbftFaultBound,
  getPbftQuorumSize,
  getPrimaryOfPbftView,
  isBetweenWaterMarks,
  isPbftReplicaChangingView,
  restartPbftStatusTimer,
  STOP_PBFT_REPLICA_TIMERS,
  updatePbftLogSlot,
} from './replica-state-helpers.ts'

/** §4.4 and §4.5.2: view changes and their timer. */

const { note, sendToOthers, startTimer } = pbftSpec

type Replica = PbftReplicaState
type NewViewEvent = PbftEventOf<'newView'>

/** Keeps the timeout within the range of the engine's clock. */
const MAX_DOUBLINGS = 20

const listSigners = (messages: readonly PbftViewChangeMessage[]) => messages.map(({ replica }) => replica).join(', ')

/**
 * Returns true if a request is unexecuted and the view change timer is off. Unlike in the paper, the primary runs the
 * timer too: if one backup has executed a request and another has left the view, only it can send the second VIEW-
 * CHANGE.
 */
export const mustStartRequestTimer = ({ isViewTimerRunning, waiting }: Replica): boolean =>
  !isViewTimerRunning && waiting.length > 0

/**
 * Returns true if the timer is off and a quorum has sent VIEW-CHANGE for this view or a later one. Later views count
 * because their senders no longer resend the earlier message.
 */
export const isWaitingForNewView = (replica: Replica, { config }: PbftEvent): boolean =>
  !replica.isViewTimerRunning &&
  replica.viewChanges.filter(({ view }) => view >= replica.view).length >= getPbftQuorumSize(replica, config)

export function startViewChangeTimer({ viewChangesInARow }: Replica, { config }: PbftEvent): PbftHandlerResult {
  const timeoutMs = config.viewTimeoutMs * (1 << Math.min(MAX_DOUBLINGS, Math.max(0, viewChangesInARow - 1)))
  const timer = { patch: { isViewTimerRunning: true }, effects: [startTimer('view', timeoutMs)] }
  return mergePbftHandlerResults(timer, restartPbftStatusTimer(config))
}

const replaceViewChange = ({ viewChanges }: Replica, message: PbftViewChangeMessage) => [
  ...viewChanges.filter(({ replica }) => replica !== message.replica),
  message,
]

function sendViewChange(replica: Replica, view: number, reason: EngineEffect, event: PbftEvent): PbftHandlerResult {
  const { self, stable, log, viewChangesInARow } = replica
  const prepared = log.flatMap((slot) => slot.prepared ?? [])
  const message = { type: 'viewChange', view, checkpoint: stable, prepared, replica: self } as const
  return mergePbftHandlerResults(
    {
      patch: { view, viewChanges: replaceViewChange(replica, message), viewChangesInARow: viewChangesInARow + 1 },
      effects: [reason, ...sendToOthers(replica, message)],
    },
    STOP_PBFT_REPLICA_TIMERS,
    restartPbftStatusTimer(event.config),
  )
}

export function suspectPbftPrimary(replica: Replica, event: PbftEvent): PbftHandlerResult {
  const view = replica.view + 1
  const reason = isPbftReplicaChangingView(replica)
    ? note('abandonsViewChange', { failed: replica.view, view })
    : note('suspects', { request: replica.waiting[0]?.operation ?? 'a request', view })
  return sendViewChange(replica, view, reason, event)
}

export function recordViewChangeMessage(replica: Replica, { message }: PbftEventOf<'viewChange'>): PbftHandlerResult {
  const known = replica.viewChanges.find((other) => other.replica === message.replica) ?? replica.newView
  return message.view > (known?.view ?? 0) ? { patch: { viewChanges: replaceViewChange(replica, message) } } : {}
}

const getLaterViewChanges = ({ viewChanges, view }: Replica) => viewChanges.filter((other) => other.view > view)

export const mustJoinViewChange = (replica: Replica): boolean =>
  replica.viewChanges.length > 0 && getLaterViewChanges(replica).length > getPbftFaultBound(replica.members.length)

export function joinPbftViewChange(replica: Replica, event: PbftEvent): PbftHandlerResult {
  const later = getLaterViewChanges(replica)
  const view = Math.min(...later.map((other) => other.view))
  const f = getPbftFaultBound(replica.members.length)
  return sendViewChange(replica, view, note('joins', { replicas: listSigners(later), f, view }), event)
}

const getCurrentViewChanges = ({ viewChanges, view }: Replica) => viewChanges.filter((other) => other.view === view)

export const canSendNewView = (replica: Replica, { config }: PbftEvent): boolean =>
  getPrimaryOfPbftView(replica, replica.view) === replica.self &&
  getCurrentViewChanges(replica).length >= getPbftQuorumSize(replica, config)

/** The timer keeps running until the replica executes a request in the new view, unless it is waiting for none. */
function enterView(replica: Replica, newView: PbftNewViewMessage, { config }: PbftEvent): PbftHandlerResult {
  const { view, prePrepares } = newView
  const checkpoint = getNewViewCheckpoint(newView.viewChanges)
  const adopted = adoptStableCheckpoint(replica, checkpoint, config)
  const { stable = replica.stable, log: kept = replica.log } = adopted.patch ?? {}
  const isOwnView = getPrimaryOfPbftView(replica, view) === replica.self
  const log = prePrepares
    .filter(({ seq }) => isBetweenWaterMarks(seq, stable, config))
    .reduce(
      (slots, proposal) =>
        updatePbftLogSlot(slots, proposal.seq, isOwnView ? { accepted: proposal } : { offered: proposal }),
      kept,
    )
  const viewChanges = replica.viewChanges.filter((other) => other.view > view)
  return mergePbftHandlerResults(
    adopted,
    { patch: { view, newView, log, viewChanges } },
    replica.waiting.length === 0 ? STOP_PBFT_REPLICA_TIMERS : {},
    stable.seq > replica.service.seq ? restartPbftStatusTimer(config) : {},
  )
}

export function sendNewView(replica: Replica, event: PbftEvent): PbftHandlerResult {
  const { view } = replica
  const viewChanges = getCurrentViewChanges(replica)
  const prePrepares = computeNewViewPrePrepares(view, viewChanges)
  const message = { type: 'newView', view, viewChanges, prePrepares, replica: replica.self } as const
  const values = { view, replicas: listSigners(viewChanges), proposals: formatPbftProposals(prePrepares) }
  const effects = [note('startsView', values), ...sendToOthers(replica, message)]
  return mergePbftHandlerResults({ effects }, enterView(replica, message, event))
}

export const isOutdatedNewView = ({ view, newView }: Replica, { message }: NewViewEvent): boolean =>
  message.view < view || message.view <= (newView?.view ?? 0)

function findRejectionReason(replica: Replica, { message, config }: NewViewEvent): EngineEffect | undefined {
  const { view, viewChanges, prePrepares } = message
  const count = new Set(viewChanges.filter((other) => other.view === view).map((other) => other.replica)).size
  const needed = getPbftQuorumSize(replica, config)
  if (count < needed) return note('rejectsFewViewChanges', { view, count, needed }, 'surprising')
  const expected = computeNewViewPrePrepares(view, viewChanges)
  if (!config.rules['check-new-view'] || isSameList(prePrepares, expected, isSamePbftProposal)) return undefined
  const values = { view, proposals: formatPbftProposals(prePrepares), expected: formatPbftProposals(expected) }
  return note('rejectsNewView', values, 'surprising')
}

export const isValidNewView = (replica: Replica, event: NewViewEvent): boolean => !findRejectionReason(replica, event)

export function rejectNewView(replica: Replica, event: NewViewEvent): PbftHandlerResult {
  const reason = findRejectionReason(replica, event)
  return { effects: reason ? [reason] : [] }
}

export function acceptNewView(replica: Replica, event: NewViewEvent): PbftHandlerResult {
  const { view, prePrepares } = event.message
  const effects = [note('entersView', { view, proposals: formatPbftProposals(prePrepares) })]
  return mergePbftHandlerResults({ effects }, enterView(replica, event.message, event))
}
