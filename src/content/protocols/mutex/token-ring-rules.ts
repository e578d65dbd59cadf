import { mutexSpec } from './definitions.ts'
import type {
  MutexEvent,
  MutexEventOf as EventOf,
  MutexHandlerResult as Result,
  MutexNodeState as State,
} from './definitions.ts'

/** The ring-based algorithm (Coulouris et al., "Distributed Systems", 5th edition, §15.2). */

const { note, send, startTimer, stopTimer } = mutexSpec

/** A timer of 0 ms creates the first token, so that its holder can use it for a request at time 0. */
export function startTokenRingNode(node: State, { config }: EventOf<'start'>): Result {
  if (!node.createsTokens) return {}
  if (!node.isRestarted) return { effects: [startTimer('token', 0)] }
  return config.regenerate ? { effects: [startTimer('token', config.tokenTimeoutMs)] } : {}
}

export function createRingToken({ highestGeneration, isRestarted }: State): Result {
  const generation = Math.max(highestGeneration, isRestarted ? 1 : 0) + 1
  return {
    patch: { token: generation, highestGeneration: generation },
    effects: [generation === 1 ? note('startsWithToken') : note('regenerates', { generation }, 'surprising')],
  }
}

export const noteWaitingForToken = (): Result => ({ effects: [note('wantsToken')] })

export const hasRingToken = ({ token }: State): boolean => token !== null

export const receiveToken = (node: State, { message, config }: EventOf<'token'>): Result => ({
  patch: { token: message.generation, highestGeneration: Math.max(node.highestGeneration, message.generation) },
  effects: node.createsTokens && config.regenerate ? [stopTimer('token')] : [],
})

/** The only node of a ring keeps the token. */
export const canPassToken = ({ token, successor }: State): boolean => token !== null && successor !== null

export function passToken({ token, successor: to, createsTokens }: State, { type, config }: MutexEvent): Result {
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
  { successor: to, highestGeneration }: State,
  { message }: EventOf<'token'>,
): Result => ({
  patch: { highestGeneration: Math.max(highestGeneration, message.generation) },
  effects: to === null ? [] : [note('passesExtraToken', { to }, 'surprising'), send(to, message)],
})

export const isTokenFencedOff = (node: State, { message, config }: EventOf<'token' | 'write'>): boolean =>
  config.fencing && message.generation < node.highestGeneration

export const discardStaleToken = (node: State, { message }: EventOf<'token'>): Result => ({
  effects: [note('discardsToken', { highest: node.highestGeneration, generation: message.generation })],
})

export const writeToSharedResource = ({ resource, token }: State): Result =>
  resource === null || token === null ? {} : { effects: [send(resource, { type: 'write', generation: token })] }

export const isSharedResource = ({ job }: State): boolean => job === 'resource'

export const acceptResourceWrite = (node: State, { from, message }: EventOf<'write'>): Result => ({
  patch: { highestGeneration: Math.max(node.highestGeneration, message.generation) },
  effects: [note('acceptsWrite', { from, generation: message.generation })],
})

export const rejectFencedWrite = (node: State, { from, message }: EventOf<'write'>): Result => ({
  effects: [note('rejectsWrite', { from, generation: message.generation, highest: node.highestGeneration })],
})
