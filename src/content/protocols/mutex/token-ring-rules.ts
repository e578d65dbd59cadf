import { mutexSpec } from './definitions.ts'
import type { MutexEvent, MutexEventOf, MutexHandlerResult, MutexNodeState } from './definitions.ts'

/** The ring-based algorithm (Coulouris et al., "Distributed Systems", 5th edition, §15.2). */

const { note, send, startTimer, stopTimer } = mutexSpec

/** A timer of 0 ms creates the first token, so that its holder can use it for a request at time 0. */
export function startTokenRingNode(node: MutexNodeState, { config }: MutexEventOf<'start'>): MutexHandlerResult {
  if (!node.createsTokens) return {}
  if (!node.isRestarted) return { effects: [startTimer('token', 0)] }
  return config.regenerate ? { effects: [startTimer('token', config.tokenTimeoutMs)] } : {}
}

export function createRingToken({ highestGeneration, isRestarted }: MutexNodeState): MutexHandlerResult {
  const generation = Math.max(highestGeneration, isRestarted ? 1 : 0) + 1
  return {
    patch: { token: generation, highestGeneration: generation },
    effects: [generation === 1 ? note('startsWithToken') : note('regenerates', { generation }, 'surprising')],
  }
}

export const awaitToken = (): MutexHandlerResult => ({ effects: [note('wantsToken')] })

export const hasRingToken = ({ token }: MutexNodeState): boolean => token !== null

export const receiveToken = (node: MutexNodeState, { message, config }: MutexEventOf<'token'>): MutexHandlerResult => ({
  patch: { token: message.generation, highestGeneration: Math.max(node.highestGeneration, message.generation) },
  effects: node.createsTokens && config.regenerate ? [stopTimer('token')] : [],
})

/** The only node of a ring keeps the token. */
export const canPassToken = ({ token, successor }: MutexNodeState): boolean => token !== null && successor !== null

export function passToken(
  { token, successor: to, createsTokens }: MutexNodeState,
  { type, config }: MutexEvent,
): MutexHandlerResult {
  if (token === null || to === null) return {}
  return {
    patch: { token: null },
    effects: [
      note('passesToken', { to }, type === 'token' ? 'routine' : 'significant'),
      send(to, { type: 'token', generation: token }),
      ...(createsTokens && config.regenerate ? [startTimer('token', config.tokenTimeoutMs)] : []),
    ],
  }
}

// Several tokens, and fencing

export const passDuplicateToken = (
  { successor: to, highestGeneration }: MutexNodeState,
  { message }: MutexEventOf<'token'>,
): MutexHandlerResult => ({
  patch: { highestGeneration: Math.max(highestGeneration, message.generation) },
  effects: to === null ? [] : [note('passesExtraToken', { to }, 'surprising'), send(to, message)],
})

export const isTokenFencedOff = (node: MutexNodeState, { message, config }: MutexEventOf<'token' | 'write'>): boolean =>
  config.fencing && message.generation < node.highestGeneration

export const discardStaleToken = (node: MutexNodeState, { message }: MutexEventOf<'token'>): MutexHandlerResult => ({
  effects: [note('discardsToken', { highest: node.highestGeneration, generation: message.generation })],
})

export const writeToSharedResource = ({ resource, token }: MutexNodeState): MutexHandlerResult =>
  resource === null || token === null ? {} : { effects: [send(resource, { type: 'write', generation: token })] }

export const isSharedResource = ({ job }: MutexNodeState): boolean => job === 'resource'

export const acceptResourceWrite = (
  node: MutexNodeState,
  { from, message }: MutexEventOf<'write'>,
): MutexHandlerResult => ({
  patch: { highestGeneration: Math.max(node.highestGeneration, message.generation) },
  effects: [note('acceptsWrite', { from, generation: message.generation })],
})

export const rejectFencedWrite = (
  node: MutexNodeState,
  { from, message }: MutexEventOf<'write'>,
): MutexHandlerResult => ({
  effects: [note('rejectsWrite', { from, generation: message.generation, highest: node.highestGeneration })],
})
