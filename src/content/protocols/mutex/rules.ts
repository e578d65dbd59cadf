import type { Op } from '../../../core/engine/protocol.ts'
import { mutexSpec } from './definitions.ts'
import type { MutexEvent, MutexEventOf, MutexHandlerResult, MutexMessage, MutexNodeState } from './definitions.ts'

/** The guards and actions that all five algorithms share. */

const { note, send, startTimer } = mutexSpec

export const usesCentralMutex = ({ algorithm }: MutexNodeState): boolean => algorithm === 'central'
export const usesTokenRing = ({ algorithm }: MutexNodeState): boolean => algorithm === 'token-ring'
export const usesLamportMutex = ({ algorithm }: MutexNodeState): boolean => algorithm === 'lamport'
export const usesMaekawa = ({ algorithm }: MutexNodeState): boolean => algorithm === 'maekawa'

// Requests

/** Returns the optional arguments of a request, or undefined if they are invalid. */
function parseArguments({ op, value }: Op): { readonly timestamp?: number; readonly ms?: number } | undefined {
  const numbers = (String(value ?? '').match(/[^\s,]+/g) ?? []).map(Number)
  const timestamp = op === 'requestWithTimestamp' ? (numbers.shift() ?? 0) : undefined
  const [ms, ...extra] = numbers
  if (timestamp !== undefined && !(Number.isSafeInteger(timestamp) && timestamp > 0)) return undefined
  if (extra.length > 0 || (ms !== undefined && !(ms > 0 && ms <= 1e9))) return undefined
  return { ...(timestamp !== undefined && { timestamp }), ...(ms !== undefined && { ms }) }
}

export const isValidMutexCommand = ({ hasClock }: MutexNodeState, { op }: MutexEventOf<'op'>): boolean =>
  op.op !== 'send' && (hasClock || op.op !== 'requestWithTimestamp') && parseArguments(op) !== undefined

export function createMutexRequest(node: MutexNodeState, { op, config }: MutexEventOf<'op'>): MutexHandlerResult {
  const { timestamp: wanted = node.clock + 1, ms = config.criticalSectionMs } = parseArguments(op) ?? {}
  const timestamp = node.hasClock ? Math.max(wanted, node.clock + 1) : 0
  return {
    patch: { clock: timestamp, request: { node: node.self, timestamp }, durationMs: ms },
    effects: wanted <= node.clock ? [note('raisesTimestamp', { clock: node.clock, wanted }, 'surprising')] : [],
  }
}

export function rejectMutexCommand(
  { job, request, hasClock }: MutexNodeState,
  { op }: MutexEventOf<'op'>,
): MutexHandlerResult {
  if (job !== 'process') return { effects: [note('doesNotCompete', { job })] }
  if (request) return { effects: [note('alreadyRequested')] }
  return { effects: [note(op.op !== 'requestWithTimestamp' ? 'badTime' : hasClock ? 'badTimestamp' : 'hasNoClock')] }
}

// The critical section

export const enterCriticalSection = ({ durationMs }: MutexNodeState): MutexHandlerResult => ({
  effects: [note('enters', { ms: durationMs }), startTimer('exit', durationMs)],
})

export const exitCriticalSection = (): MutexHandlerResult => ({
  patch: { request: null, permissions: [] },
  effects: [note('exits')],
})

// Lamport clocks and application messages

type Delivery = Extract<MutexEvent, { readonly message: MutexMessage }>

export function advanceLamportClock(node: MutexNodeState, { from, message, config }: Delivery): MutexHandlerResult {
  const { timestamp } = message as { readonly timestamp?: number }
  if (timestamp === undefined) return {}
  const advances = config.rules['advance-clock'] || usesMaekawa(node)
  return {
    patch: {
      ...(advances && { clock: Math.max(node.clock, timestamp) + 1 }),
      ...(usesLamportMutex(node) && {
        latest: { ...node.latest, [from]: Math.max(timestamp, node.latest[from] ?? 0) },
      }),
    },
  }
}

export const isAppSendCommand = (_node: MutexNodeState, { op }: MutexEventOf<'op'>): boolean => op.op === 'send'

export function sendAppMessage(
  { others, hasClock, clock }: MutexNodeState,
  { op }: MutexEventOf<'op'>,
): MutexHandlerResult {
  const to = others.find((id) => id === op.key)
  if (to === undefined) return { effects: [note('badRecipient')] }
  return {
    ...(hasClock && { patch: { clock: clock + 1 } }),
    effects: [note('sendsApp', { to }), send(to, { type: 'app', ...(hasClock && { timestamp: clock + 1 }) })],
  }
}

export const receiveAppMessage = (_node: MutexNodeState, { from }: MutexEventOf<'app'>): MutexHandlerResult => ({
  effects: [note('getsApp', { from })],
})

/** Only a fault outside the system model, such as a restart or a duplicate, causes an unexpected message. */
export const ignoreUnexpectedMessage = (_node: MutexNodeState, { from, type }: Delivery): MutexHandlerResult => ({
  effects: [note('ignores', { from, type: type.toUpperCase() }, 'surprising')],
})
