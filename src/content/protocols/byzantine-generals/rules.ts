import { commanderOf, generals, isTied, officersOf, planIn } from './definitions.ts'
import type { Decision, Event, General, On, Plan } from './definitions.ts'

const { note, send } = generals

export const isCommander = (general: General): boolean => commanderOf(general) === general.self

// ---------------------------------------------------------------- the commander

/** OM(1), step 1: it sends its order to every officer, and does itself what it orders. */
export function command(general: General, { from, message: { id, op } }: On<'request'>): Decision {
  const plan: Plan = op === 'attack' ? 'attack' : 'retreat'
  const number = general.disk.number + 1
  const officers = officersOf(general)
  return {
    patch: { disk: { number }, number, does: plan },
    effects: [
      ...(officers.length > 0 ? [note('orders', { officers: officers.join(', '), plan })] : []),
      ...officers.map((officer) => send(officer, { type: 'order', number, plan })),
      send(from, { type: 'response', id, outcome: 'ok' }),
    ],
  }
}

// ---------------------------------------------------------------- officers

export const sendOn = (general: General, { from, message: { id } }: On<'request'>): Decision => ({
  effects: [send(from, { type: 'redirect', id, leader: commanderOf(general) })],
})

/** Step 2: it tells each other officer what it was told. */
export function hearOrder(general: General, event: On<'order'>): Decision {
  const { from, message } = event
  const heard = hear(general, event)
  if (heard === general) return {}
  const { number } = message
  const plan = planIn(message)
  const others = officersOf(general).filter((officer) => officer !== general.self)
  const { patch, effects = [] } = decide(heard, event)
  return {
    patch: { ...heard, ...patch },
    effects: [
      ...(others.length > 0 ? [note('passesOn', { from, plan, others: others.join(', ') })] : []),
      ...others.map((officer) => send(officer, { type: 'report', number, plan })),
      ...effects,
    ],
  }
}

export function hearReport(general: General, event: On<'report'>): Decision {
  const heard = hear(general, event)
  if (heard === general) return {}
  const { patch, effects = [] } = decide(heard, event)
  return { patch: { ...heard, ...patch }, effects }
}

/** What it is told of a new order makes it forget the old one; the first word of each counts. */
function hear(general: General, { from, message }: On<'order' | 'report'>): General {
  const { number } = message
  const plan = planIn(message)
  if (number < general.number) return general
  if (number > general.number) return { ...general, number, voices: { [from]: plan }, does: null }
  return general.voices[from] === undefined ? { ...general, voices: { ...general.voices, [from]: plan } } : general
}

/** Step 3: once all have spoken it does what most of them say. */
function decide(general: General, { config }: Event): Decision {
  const { members, self, voices } = general
  if (members.some((id) => id !== self && voices[id] === undefined)) return {}
  const plans = Object.values(voices)
  const attack = plans.filter((plan) => plan === 'attack').length
  if (isTied(general)) {
    if (config.tie === 'retreat') {
      return { patch: { does: 'retreat' }, effects: [note('cannotTell', {}, 'surprising')] }
    }
    const commander = commanderOf(general)
    const plan = voices[commander] ?? 'retreat'
    return { patch: { does: plan }, effects: [note('believes', { commander, plan }, 'surprising')] }
  }
  const plan = 2 * attack > plans.length ? 'attack' : 'retreat'
  return {
    patch: { does: plan },
    effects: [note('follows', { attack, retreat: plans.length - attack, plan })],
  }
}
