import { chunkedListPush, chunkedListSlice } from '../../../../core/engine/chunked-list.ts'
import { msToMicros, type EngineEffect, type Micros } from '../../../../core/engine/protocol.ts'
import { messageDeliverySpec, signChargeRequest } from '../definitions.ts'
import type {
  UnappliedCharge,
  ChargeRequest,
  DeliveryConfig,
  DeliveryHandlerResult as Result,
  DeliveryInputEvent,
  IdempotencyRecord,
  DeliveryEventOf as EventOf,
  DeliveryServerState as State,
  DeliveryServerDisk,
} from '../definitions.ts'

const { note, send, startTimer, startTimerUntil } = messageDeliverySpec

// A server that charges accounts, and uses idempotency keys to apply each request only once.

const getUnexpiredKeys = (
  keys: readonly IdempotencyRecord[],
  { mono, config }: DeliveryInputEvent,
): readonly IdempotencyRecord[] => keys.filter(({ storedAt }) => mono - storedAt < msToMicros(config.keepKeyMs))

export const hasInvalidChargeSignature = (_server: State, { message, config }: EventOf<'charge'>): boolean =>
  config.signed && message.seal !== signChargeRequest(message)

/** Ignores a charge with an invalid signature, so that the client times out and resends the original. */
export const ignoreBadlySignedCharge = (_server: State, { from }: EventOf<'charge'>): Result => ({
  effects: [note('forged', { from }, 'surprising')],
})

const findKeyRecord = ({ keys }: State, event: EventOf<'charge'>): IdempotencyRecord | undefined =>
  getUnexpiredKeys(keys, event).find(({ key }) => key === event.message.key)

export const hasKnownIdempotencyKey = (server: State, event: EventOf<'charge'>): boolean =>
  findKeyRecord(server, event) !== undefined

export function resendIdempotentResponse(server: State, event: EventOf<'charge'>): Result {
  const record = findKeyRecord(server, event)
  if (!record) return {}
  const { from, config } = event
  const replayNote = isKeyFirst(config) ? note('takenForDone', { from }) : note('recognised', { from })
  return { effects: [respond(event, record.balance), replayNote] }
}

type IncomingCharge = Pick<UnappliedCharge, 'from' | 'message'>

const respond = ({ from, message }: IncomingCharge, balance: number): EngineEffect =>
  send(from, { type: 'response', id: message.id, outcome: 'ok', value: balance })

export const handleCharge = (server: State, event: EventOf<'charge'>): Result => applyCharge(server, event, event)

/** Charges an account and responds with the new balance. For simplicity, overdrafts are allowed. */
function applyCharge(
  { disk, keys, liveCount }: State,
  request: IncomingCharge,
  event: DeliveryInputEvent,
): Required<Result> {
  const { from, message } = request
  const { id, account, amount } = message
  const { config } = event
  const total = getTotalAfter(disk, message)
  const balance = config.openingBalance - total
  const nextKeys = addKey(keys, message, balance, event)
  const isCounting = config.recountEveryMs > 0
  const charged: DeliveryServerDisk = {
    ...disk,
    effects: chunkedListPush(disk.effects, { id, from, kind: 'charge', key: account, value: amount }),
    charged: { ...disk.charged, [account]: total },
    keys: config.rules['key-with-charge'] || isKeyFirst(config) ? nextKeys : disk.keys,
  }
  return {
    patch: { disk: charged, keys: nextKeys, ...(isCounting && { liveCount: (liveCount ?? 0) + 1 }) },
    effects: [
      respond(request, balance),
      note('charged', { from, amount, account, balance }),
      ...noteExpiredKeys(keys, event),
    ],
  }
}

const getTotalAfter = ({ charged }: DeliveryServerDisk, { account, amount }: ChargeRequest): number =>
  (charged[account] ?? 0) + amount

function addKey(
  keys: readonly IdempotencyRecord[],
  { key }: ChargeRequest,
  balance: number,
  event: DeliveryInputEvent,
) {
  const unexpired = getUnexpiredKeys(keys, event)
  if (key === undefined) return unexpired
  return [...unexpired.filter((other) => other.key !== key), { key, balance, storedAt: event.mono }]
}

const noteExpiredKeys = (keys: readonly IdempotencyRecord[], event: DeliveryInputEvent): readonly EngineEffect[] =>
  getUnexpiredKeys(keys, event).length < keys.length ? [note('keyExpired', { keptMs: event.config.keepKeyMs })] : []

// If the key is stored before the charge, a crash between the two steps leaves a key whose charge was never applied.

const CHARGE_DELAY = msToMicros(500)

const isKeyFirst = ({ rules, keyComes }: DeliveryConfig): boolean => !rules['key-with-charge'] && keyComes === 'before'

export const mustStoreIdempotencyKeyFirst = (_server: State, { message, config }: EventOf<'charge'>): boolean =>
  message.key !== undefined && isKeyFirst(config)

export function storeIdempotencyKey(server: State, event: EventOf<'charge'>): Result {
  const { from, message, mono, config } = event
  const { account, amount } = message
  const balance = config.openingBalance - getTotalAfter(server.disk, message)
  const keys = addKey(server.keys, message, balance, event)
  const pendingCharges = [...server.pendingCharges, { from, message, startedAt: mono }]
  return {
    patch: { disk: { ...server.disk, keys }, keys, pendingCharges },
    effects: [
      note('keyFirst', { from, amount, account }),
      ...noteExpiredKeys(server.keys, event),
      ...scheduleCharge(pendingCharges, mono),
    ],
  }
}

const scheduleCharge = ([next]: readonly UnappliedCharge[], mono: Micros): readonly EngineEffect[] =>
  next ? [startTimerUntil('charge', next.startedAt + CHARGE_DELAY, mono)] : []

export const isChargeInProgress = ({ pendingCharges }: State, { message }: EventOf<'charge'>): boolean =>
  pendingCharges.some((other) => other.message.id === message.id)

export const ignoreInProgressRetry = (_server: State, { from }: EventOf<'charge'>): Result => ({
  effects: [note('stillAtIt', { from })],
})

export function applyNextPaymentCharge(server: State, event: EventOf<'chargeTimeout'>): Result {
  const [next, ...pendingCharges] = server.pendingCharges
  if (!next) return {}
  const { patch, effects } = applyCharge(server, next, event)
  return { patch: { ...patch, pendingCharges }, effects: [...effects, ...scheduleCharge(pendingCharges, event.mono)] }
}

// Charges are counted in memory, which a crash resets, and are periodically recounted from disk.

export const isChargeCountingEnabled = (_server: State, { config }: EventOf<'start'>): boolean =>
  config.recountEveryMs > 0

export const scheduleChargeRecount = (_server: State, { config }: EventOf<'start'>): Result => ({
  effects: [startTimer('recount', config.recountEveryMs)],
})

export function recountPaymentCharges({ disk, liveCount }: State, { config }: EventOf<'recountTimeout'>): Result {
  const charges = chunkedListSlice(disk.effects).filter(({ kind }) => kind === 'charge').length
  return {
    patch: { liveCount: charges },
    effects: [
      ...(liveCount === charges ? [] : [note('recounted', { charges, live: liveCount ?? 0 })]),
      startTimer('recount', config.recountEveryMs),
    ],
  }
}
