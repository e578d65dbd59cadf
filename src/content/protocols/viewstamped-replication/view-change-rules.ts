import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { getPrimaryOfVrView, vrSpec } from './definitions.ts'
import type { VrDoViewChangeMessage, VrEvent, VrEventOf, VrHandlerResult, VrReplicaState } from './definitions.ts'
import { installVrLog, moveToVrView, waitForVrPrimary } from './shared-replica-helpers.ts'

/** View changes (§4.2). A majority is f + 1 of 2f + 1 replicas. */

const { note, send, sendToOthers } = vrSpec

export function suspectVrPrimary(state: VrReplicaState): VrHandlerResult {
  const view = state.viewNumber + 1
  const primary = getPrimaryOfVrView(state, state.viewNumber)
  return { patch: moveToVrView(state, view), effects: [note('suspectsPrimary', { primary, view })] }
}

export function abandonViewChange(state: VrReplicaState): VrHandlerResult {
  const view = state.viewNumber + 1
  return { patch: moveToVrView(state, view), effects: [note('abandonsView', { old: state.viewNumber, view })] }
}

export const joinVrViewChange = (
  state: VrReplicaState,
  { from, message: { view } }: VrEventOf<'startViewChange' | 'doViewChange'>,
): VrHandlerResult => ({ patch: moveToVrView(state, view), effects: [note('joinsViewChange', { from, view })] })

/** Notes that too few replicas have joined. The view-number stays, so an isolated replica does not keep raising it. */
export const noteViewChangeLacksQuorum = ({ startViewChangeSenders, members }: VrReplicaState): VrHandlerResult => ({
  effects: [
    note('repeatsViewChange', { count: startViewChangeSenders.length + 1, needed: majorityOf(members.length) }),
  ],
})

export const sendStartViewChange = (state: VrReplicaState, { config }: VrEvent): VrHandlerResult => ({
  effects: [...sendToOthers(state, { type: 'startViewChange', view: state.viewNumber }), ...waitForVrPrimary(config)],
})

export const recordStartViewChange = (
  { startViewChangeSenders: senders }: VrReplicaState,
  { from }: VrEventOf<'startViewChange'>,
): VrHandlerResult => (senders.includes(from) ? {} : { patch: { startViewChangeSenders: [...senders, from] } })

export const hasEnoughStartViewChanges = ({ startViewChangeSenders, members }: VrReplicaState): boolean =>
  startViewChangeSenders.length + 1 >= majorityOf(members.length)

export function sendDoViewChange(state: VrReplicaState, { config }: VrEvent): VrHandlerResult {
  const { self, viewNumber: view, log, lastNormalView, commitNumber } = state
  const message: VrDoViewChangeMessage = { type: 'doViewChange', view, log, lastNormalView, commitNumber }
  const primary = getPrimaryOfVrView(state, view)
  const senders = state.startViewChangeSenders.join(', ')
  const timers = waitForVrPrimary(config)
  if (primary !== self) {
    return { effects: [note('sendsLog', { senders, primary, view }), send(primary, message), ...timers] }
  }
  return {
    patch: { doViewChanges: { [self]: message, ...state.doViewChanges } },
    effects: [note('countsOwnLog', { senders, view }), ...timers],
  }
}

export const recordDoViewChange = (
  { doViewChanges }: VrReplicaState,
  { from, message }: VrEventOf<'doViewChange'>,
): VrHandlerResult => ({ patch: { doViewChanges: { ...doViewChanges, [from]: message } } })

export const hasEnoughDoViewChanges = ({ doViewChanges, members }: VrReplicaState): boolean =>
  Object.keys(doViewChanges).length >= majorityOf(members.length)

type Offer = readonly [owner: string, message: VrDoViewChangeMessage]
const byNormalView = ([, a]: Offer, [, b]: Offer): number => b.lastNormalView - a.lastNormalView
const byLength = ([, a]: Offer, [, b]: Offer): number => b.log.length - a.log.length

export function startViewWithBestLog(state: VrReplicaState, { config }: VrEvent): VrHandlerResult {
  const { viewNumber: view } = state
  const offers = Object.entries(state.doViewChanges).toSorted((a, b) => byNormalView(a, b) || byLength(a, b))
  const [chosen] = config.rules['latest-normal-view-wins'] ? offers : offers.toSorted(byLength)
  if (!chosen) return {}
  const [owner, { log, lastNormalView: normalView }] = chosen
  const commitNumber = Math.min(log.length, Math.max(...offers.map(([, offer]) => offer.commitNumber)))
  const { patch, effects } = installVrLog(state, view, log, commitNumber)
  return {
    patch,
    effects: [
      chosen === offers[0]
        ? note('startsView', { count: offers.length, view, owner, normalView, opNumber: log.length })
        : note('startsViewWithLongest', { view, owner, normalView }, 'surprising'),
      ...sendToOthers(state, { type: 'startView', view, log, commitNumber }),
      ...effects,
    ],
  }
}

export function handleStartView(state: VrReplicaState, event: VrEventOf<'startView'>): VrHandlerResult {
  const { view, log, commitNumber } = event.message
  const { patch, effects } = installVrLog(state, view, log, commitNumber)
  return {
    patch,
    effects: [
      note('entersView', { view }),
      ...effects,
      ...(commitNumber < log.length ? [send(event.from, { type: 'prepareOk', view, opNumber: log.length })] : []),
      ...waitForVrPrimary(event.config),
    ],
  }
}
