import { getCommander, relayGeneralsSpec, isAttackRetreatTie, getLieutenants, getBattlePlan } from './definitions.ts'
import type {
  SingleRelayHandlerResult as Result,
  SingleRelayEvent,
  SingleRelayState as State,
  SingleRelayEventOf as EventOf,
} from './definitions.ts'
import type { BattlePlan } from '../oral-message-tree.ts'

const { note, send } = relayGeneralsSpec

export const isCommander = (general: State): boolean => getCommander(general) === general.self

/** Sends the commander's order to every lieutenant (step 1 of the oral messages algorithm). */
export function sendOrderToLieutenants(general: State, { from, message: { id, op } }: EventOf<'request'>): Result {
  const plan: BattlePlan = op === 'attack' ? 'attack' : 'retreat'
  const number = general.disk.number + 1
  const lieutenants = getLieutenants(general)
  return {
    patch: { disk: { number }, number, decision: plan },
    effects: [
      ...(lieutenants.length > 0 ? [note('orders', { officers: lieutenants.join(', '), plan })] : []),
      ...lieutenants.map((lieutenant) => send(lieutenant, { type: 'order', number, plan })),
      send(from, { type: 'response', id, outcome: 'ok' }),
    ],
  }
}

export const redirectToCommandingGeneral = (general: State, { from, message: { id } }: EventOf<'request'>): Result => ({
  effects: [send(from, { type: 'redirect', id, leader: getCommander(general) })],
})

/** Relays the commander's order to every other lieutenant (step 2 of the oral messages algorithm). */
export function relayCommanderOrder(general: State, event: EventOf<'order'>): Result {
  const { from, message } = event
  const { patch, effects = [] } = recordReceivedBattlePlan(general, event)
  if (!patch) return {}
  const { number } = message
  const plan = getBattlePlan(message)
  const others = getLieutenants(general).filter((lieutenant) => lieutenant !== general.self)
  return {
    patch,
    effects: [
      ...(others.length > 0 ? [note('passesOn', { from, plan, others: others.join(', ') })] : []),
      ...others.map((lieutenant) => send(lieutenant, { type: 'report', number, plan })),
      ...effects,
    ],
  }
}

/** Records another general's plan, and decides once all have arrived. Ignores a stale or repeated plan. */
export function recordReceivedBattlePlan(general: State, event: EventOf<'order' | 'report'>): Result {
  const updated = recordOrder(general, event)
  if (updated === general) return {}
  const { patch, effects = [] } = decideByMajority(updated, event)
  return { patch: { ...updated, ...patch }, effects }
}

/** Records the first plan that each general sends. A newer order resets the state; an older one is ignored. */
function recordOrder(general: State, { from, message }: EventOf<'order' | 'report'>): State {
  const { number } = message
  const plan = getBattlePlan(message)
  if (number < general.number) return general
  if (number > general.number) return { ...general, number, receivedOrders: { [from]: plan }, decision: null }
  return general.receivedOrders[from] === undefined
    ? { ...general, receivedOrders: { ...general.receivedOrders, [from]: plan } }
    : general
}

/** Follows the majority once all other generals have sent a plan (step 3 of the oral messages algorithm). */
function decideByMajority(general: State, { config }: SingleRelayEvent): Result {
  const { members, self, receivedOrders } = general
  if (members.some((id) => id !== self && receivedOrders[id] === undefined)) return {}
  const plans = Object.values(receivedOrders)
  const attack = plans.filter((plan) => plan === 'attack').length
  if (isAttackRetreatTie(general)) {
    if (config.tie === 'retreat') {
      return { patch: { decision: 'retreat' }, effects: [note('cannotTell', {}, 'surprising')] }
    }
    const commander = getCommander(general)
    const plan = receivedOrders[commander] ?? 'retreat'
    return { patch: { decision: plan }, effects: [note('believes', { commander, plan }, 'surprising')] }
  }
  const plan = 2 * attack > plans.length ? 'attack' : 'retreat'
  return {
    patch: { decision: plan },
    effects: [note('follows', { attack, retreat: plans.length - attack, plan })],
  }
}
