import { chunkedPush, chunkedSlice } from '../../../../core/engine/chunked-list.ts'
import { msToMicros } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, Micros } from '../../../../core/engine/protocol.ts'
import { channel, sealOf } from '../definitions.ts'
import type { Begun, Charge, Config, Decision, Event, KeptKey, On, Server, ServerDisk } from '../definitions.ts'

const { note, send, startTimer, startTimerUntil } = channel

// ---------------------------------------------------------------- a server charges

/** It takes money from an account: what must not be done twice for one request. */

const alive = (keys: readonly KeptKey[], { mono, config }: Event): readonly KeptKey[] =>
  keys.filter(({ since }) => mono - since < msToMicros(config.keepKeyMs))

export const isForged = (_server: Server, { message, config }: On<'charge'>): boolean =>
  config.signed && message.seal !== sealOf(message)

/** Without an answer: whoever has sent it will ask again, in its own words. */
export const ignoreForged = (_server: Server, { from }: On<'charge'>): Decision => ({
  effects: [note('forged', { from }, 'surprising')],
})

const keptFor = ({ keys }: Server, event: On<'charge'>): KeptKey | undefined =>
  alive(keys, event).find(({ key }) => key === event.message.key)

export const isKnown = (server: Server, event: On<'charge'>): boolean => keptFor(server, event) !== undefined

export function answerAgain(server: Server, event: On<'charge'>): Decision {
  const kept = keptFor(server, event)
  if (!kept) return {}
  const { from, config } = event
  const told = isKeyFirst(config) ? note('takenForDone', { from }) : note('recognised', { from })
  return { effects: [respond(event, kept.balance), told] }
}

type Asked = Pick<Begun, 'from' | 'message'>

const respond = ({ from, message }: Asked, balance: number): EngineEffect =>
  send(from, { type: 'response', id: message.id, outcome: 'ok', value: balance })

export const charge = (server: Server, event: On<'charge'>): Decision => take(server, event, event)

/** An account may be overdrawn: a refusal would be one more thing to remember by its key. */
function take({ disk, keys, live }: Server, asked: Asked, event: Event): Required<Decision> {
  const { from, message } = asked
  const { id, account, amount } = message
  const { config } = event
  const taken = takenWith(disk, message)
  const balance = config.openingBalance - taken
  const known = withKey(keys, message, balance, event)
  const isCounting = config.recountEveryMs > 0
  const charged: ServerDisk = {
    ...disk,
    effects: chunkedPush(disk.effects, { id, from, does: 'charge', key: account, value: amount }),
    charged: { ...disk.charged, [account]: taken },
    keys: config.rules['key-with-charge'] || isKeyFirst(config) ? known : disk.keys,
  }
  return {
    patch: { disk: charged, keys: known, ...(isCounting && { live: (live ?? 0) + 1 }) },
    effects: [
      respond(asked, balance),
      note('charged', { from, amount, account, balance }),
      ...tellExpired(keys, event),
    ],
  }
}

const takenWith = ({ charged }: ServerDisk, { account, amount }: Charge): number => (charged[account] ?? 0) + amount

function withKey(keys: readonly KeptKey[], { key }: Charge, balance: number, event: Event): readonly KeptKey[] {
  const kept = alive(keys, event)
  if (key === undefined) return kept
  return [...kept.filter((each) => each.key !== key), { key, balance, since: event.mono }]
}

const tellExpired = (keys: readonly KeptKey[], event: Event): readonly EngineEffect[] =>
  alive(keys, event).length < keys.length ? [note('keyExpired', { keptMs: event.config.keepKeyMs })] : []

// ---------------------------------------------------------------- the key first, then the charge

/** Two steps, and time for a crash in between: then the key vouches for a charge that was never made. */

const CHARGE_AFTER = msToMicros(500)

const isKeyFirst = ({ rules, keyComes }: Config): boolean => !rules['key-with-charge'] && keyComes === 'before'

export const mustStoreKeyFirst = (_server: Server, { message, config }: On<'charge'>): boolean =>
  message.key !== undefined && isKeyFirst(config)

export function storeKey(server: Server, event: On<'charge'>): Decision {
  const { from, message, mono, config } = event
  const { account, amount } = message
  const balance = config.openingBalance - takenWith(server.disk, message)
  const keys = withKey(server.keys, message, balance, event)
  const begun = [...server.begun, { from, message, since: mono }]
  return {
    patch: { disk: { ...server.disk, keys }, keys, begun },
    effects: [
      note('keyFirst', { from, amount, account }),
      ...tellExpired(server.keys, event),
      ...awaitCharge(begun, mono),
    ],
  }
}

const awaitCharge = ([next]: readonly Begun[], mono: Micros): readonly EngineEffect[] =>
  next ? [startTimerUntil('charge', next.since + CHARGE_AFTER, mono)] : []

/** An answer now would speak of what is not done yet. */
export const isBegun = ({ begun }: Server, { message }: On<'charge'>): boolean =>
  begun.some((each) => each.message.id === message.id)

export const letWait = (_server: Server, { from }: On<'charge'>): Decision => ({
  effects: [note('stillAtIt', { from })],
})

export function chargeBegun(server: Server, event: On<'chargeTimeout'>): Decision {
  const [next, ...begun] = server.begun
  if (!next) return {}
  const { patch, effects } = take(server, next, event)
  return { patch: { ...patch, begun }, effects: [...effects, ...awaitCharge(begun, event.mono)] }
}

// ---------------------------------------------------------------- a quick count, and a right one

/** Counted as they come, and again from the disk: of the first a crash leaves nothing. */

export const countsCharges = (_server: Server, { config }: On<'start'>): boolean => config.recountEveryMs > 0

export const awaitRecount = (_server: Server, { config }: On<'start'>): Decision => ({
  effects: [startTimer('recount', config.recountEveryMs)],
})

export function recount({ disk, live }: Server, { config }: On<'recountTimeout'>): Decision {
  const charges = chunkedSlice(disk.effects).filter(({ does }) => does === 'charge').length
  return {
    patch: { live: charges },
    effects: [
      ...(live === charges ? [] : [note('recounted', { charges, live: live ?? 0 })]),
      startTimer('recount', config.recountEveryMs),
    ],
  }
}
