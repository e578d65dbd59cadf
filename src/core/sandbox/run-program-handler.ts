import { microsToMs, type EngineEffect, type NodeEventBase, type Message, type NodeId } from '../engine/protocol.ts'
import type { ProgramErrorDetails } from '../engine/user-program-types-and-errors.ts'
import { deduplicateRequests } from '../protocol-kit/deduplicate-requests.ts'
import type { ClientRequestMessage } from '../protocol-kit/client-messages.ts'
import type { HandlerResult } from '../protocol-kit/protocol-spec.ts'
import { programResourceLimits } from './limits.ts'
import type { ProgramHandlerInput, ProgramSandbox } from './sandbox.ts'
import { programDataToValue, type ProgramServerState, type ProgramProtocolSpec } from './program-state.ts'
import type { ProgramEffect } from './program-effects.ts'
import { sanitizeProgramOutput, programLimitMessages } from './error-messages.ts'

/** An event for a student's program to handle: a boot, a timeout or a message. */

type ProgramEvent = NodeEventBase & { readonly type: string; readonly from?: NodeId; readonly message?: Message }

/** The key for a message's `send` call site. A symbol survives object spread but is not serialized. */
const ORIGIN = Symbol('origin')
interface Origin {
  readonly stack: string
  readonly overwritesType?: boolean
}
const withOrigin = (message: Message, origin: Origin): Message => Object.assign({}, message, { [ORIGIN]: origin })
export const getSendCallSite = (message: Message & { readonly [ORIGIN]?: Origin }): Origin =>
  message[ORIGIN] ?? { stack: '' }

function selectHandler({ type, from, message }: ProgramEvent): Pick<ProgramHandlerInput, 'kind' | 'name' | 'message'> {
  if (type === 'start') return { kind: 'on', name: 'start' }
  if (message === undefined) return { kind: 'timer', name: type.replace(/Timeout$/, '') }
  if (type !== 'request') return { kind: 'on', name: type, message }
  const { id, op, key, value } = message as ClientRequestMessage
  return { kind: 'serve', name: op, message: { id, op, key, value, client: from } }
}

function buildInput({ me, peers, state, disk }: ProgramServerState, event: ProgramEvent): ProgramHandlerInput {
  const { kind, name, message } = selectHandler(event)
  const seed = Math.floor(event.random() * 0x1_0000_0000) | 0
  const { from, wall, config: settings } = event
  return { kind, name, message, from, me, peers, settings, state, disk, clock: { wallMs: microsToMs(wall), seed } }
}

/** The longest timer, about three years. A longer one could lose microsecond precision. */
const MAX_DELAY_MS = 100_000_000_000
const clampDelay = (ms: number): number => Math.min(Math.max(0, ms), MAX_DELAY_MS)

function toEngineEffects(
  spec: ProgramProtocolSpec,
  { me, peers }: ProgramServerState,
  requested: ProgramEffect,
): readonly EngineEffect[] {
  const isServer = (id: unknown): id is NodeId => id === me || peers.includes(id as NodeId)
  if (requested.do === 'note') return [spec.note('said', { text: sanitizeProgramOutput(requested.text) })]
  if (requested.do === 'stop') return [spec.stopTimer(requested.timer)]
  if (requested.do === 'start') {
    const { timer, ms, maxMs } = requested
    return [spec.startTimer(timer, clampDelay(ms), clampDelay(Math.max(ms, maxMs)))]
  }
  if (requested.do === 'send') {
    const message = withOrigin(requested.message, requested)
    const recipients: readonly unknown[] = Array.isArray(requested.to) ? requested.to : [requested.to]
    return recipients.filter(isServer).map((to) => spec.send(to, message))
  }
  const { id, client, value, leader } = requested
  if (typeof id !== 'string' || typeof client !== 'string' || isServer(client)) return []
  const response =
    requested.do === 'reply'
      ? { type: 'response', id, outcome: 'ok', ...(value !== undefined && { value: programDataToValue(value) }) }
      : { type: 'redirect', id, ...(isServer(leader) && { leader }) }
  return [spec.send(client, withOrigin(response, requested))]
}

/** Returns true if `event` is a network duplicate of a request and deduplication would discard the handler's result. */
const isIgnored = (server: object, event: ProgramEvent, decision: HandlerResult<ProgramServerState>): boolean =>
  event.type === 'request' && deduplicateRequests(server, event, decision).patch === undefined

export function createProgramEventHandler(sandbox: ProgramSandbox, spec: ProgramProtocolSpec) {
  const die = (died: ProgramErrorDetails, spent: ProgramServerState['spent']): HandlerResult<ProgramServerState> => ({
    patch: { died, spent },
    effects: [spec.note('diedOfMistake', { line: died.line, text: died.text }, 'surprising')],
  })

  return (server: ProgramServerState, event: ProgramEvent): HandlerResult<ProgramServerState> => {
    if (server.died || isIgnored(server, event, { patch: {} })) return {}
    const input = buildInput(server, event)
    const perServer = (total: number) => Math.floor(total / (server.peers.length + 1))
    const fuelLeft = perServer(programResourceLimits.runFuel) - server.spent.fuel
    if (fuelLeft <= 0)
      return die({ line: sandbox.getHandlerLine(input), text: programLimitMessages.fuel }, server.spent)

    const output = sandbox.handle(input, fuelLeft)
    const fuel = server.spent.fuel + output.fuel
    if ('failure' in output) return die(output.failure, { fuel, actions: server.spent.actions + 1 })

    const effects: EngineEffect[] = []
    for (const requested of output.effects)
      for (const effect of toEngineEffects(spec, server, requested)) effects.push(effect)
    const counted = effects.filter(({ type }) => type === 'send' || type === 'note')
    const spent = { fuel, actions: server.spent.actions + 1 + counted.length }
    const share = perServer(programResourceLimits.runActions)
    if (spent.actions > share)
      return die({ line: sandbox.getHandlerLine(input), text: programLimitMessages.actions(share) }, spent)
    const { state, disk } = output
    const decision = { patch: { state, ...(disk !== server.disk && { disk }), spent }, effects }
    return isIgnored(server, event, decision) ? { patch: { spent } } : decision
  }
}
