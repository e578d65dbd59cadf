import { microsToMs, type EngineEffect, type EventContext, type Message, type NodeId } from '../engine/protocol.ts'
import type { ProgramFailure } from '../engine/user-program.ts'
import { deduplicateRequests } from '../protocol-kit/duplicate-requests.ts'
import type { RequestMessage } from '../protocol-kit/client-messages.ts'
import type { Decision } from '../protocol-kit/protocol-spec.ts'
import { limits } from './limits.ts'
import type { Input, Sandbox } from './sandbox.ts'
import { valueOf, type Server, type Terms } from './definitions.ts'
import type { ProgramEffect } from './effects.ts'
import { legible, tooMuch } from './error-messages.ts'

/** The one rule of every program: the event goes to its handler, and what that wishes becomes the engine's effects. */

type Happening = EventContext & { readonly type: string; readonly from?: NodeId; readonly message?: Message }

/** The wish by which a message was sent. Under a symbol it stays with copies of the message, and is no part of what that says. */
const ORIGIN = Symbol('origin')
interface Origin {
  readonly stack: string
  readonly losesType?: boolean
}
const withOrigin = (message: Message, origin: Origin): Message => Object.assign({}, message, { [ORIGIN]: origin })
export const originOf = (message: Message & { readonly [ORIGIN]?: Origin }): Origin => message[ORIGIN] ?? { stack: '' }

function handlerFor({ type, from, message }: Happening): Pick<Input, 'kind' | 'name' | 'message'> {
  if (type === 'start') return { kind: 'on', name: 'start' }
  if (message === undefined) return { kind: 'timer', name: type.replace(/Timeout$/, '') }
  if (type !== 'request') return { kind: 'on', name: type, message }
  const { id, op, key, value } = message as RequestMessage
  return { kind: 'serve', name: op, message: { id, op, key, value, client: from } }
}

function inputOf({ me, peers, state, disk }: Server, event: Happening): Input {
  const { kind, name, message } = handlerFor(event)
  const seed = Math.floor(event.random() * 0x1_0000_0000) | 0
  const { from, wall, config: settings } = event
  return {
    kind,
    name,
    message,
    from,
    me,
    peers,
    settings,
    state,
    disk,
    moment: { wallMs: microsToMs(wall), seed },
  }
}

/** Some years: what is longer never comes either, and would no longer be exact in microseconds. */
const LONGEST_MS = 100_000_000_000
const timeOf = (ms: number): number => Math.min(Math.max(0, ms), LONGEST_MS)

function effectsOf(terms: Terms, { me, peers }: Server, wish: ProgramEffect): readonly EngineEffect[] {
  const isServer = (id: unknown): id is NodeId => id === me || peers.includes(id as NodeId)
  if (wish.do === 'note') return [terms.note('said', { text: legible(wish.text) })]
  if (wish.do === 'stop') return [terms.stopTimer(wish.timer)]
  if (wish.do === 'start') {
    return [terms.startTimer(wish.timer, timeOf(wish.ms), timeOf(Math.max(wish.ms, wish.mostMs)))]
  }
  if (wish.do === 'send') {
    const message = withOrigin(wish.message, wish)
    const asked: readonly unknown[] = Array.isArray(wish.to) ? wish.to : [wish.to]
    return asked.filter(isServer).map((to) => terms.send(to, message))
  }
  const { id, client } = wish
  if (typeof id !== 'string' || typeof client !== 'string' || isServer(client)) return []
  const answer =
    wish.do === 'reply'
      ? {
          type: 'response',
          id,
          outcome: 'ok',
          ...(wish.value !== undefined && { value: valueOf(wish.value) }),
        }
      : { type: 'redirect', id, ...(isServer(wish.leader) && { leader: wish.leader }) }
  return [terms.send(client, withOrigin(answer, wish))]
}

/** What a server decides about the copy of a request may be thrown away, and with it the count of what that has cost. */
const isIgnored = (server: object, event: Happening, decision: Decision<Server>): boolean =>
  event.type === 'request' && deduplicateRequests(server, event, decision).patch === undefined

export function reactionOf(sandbox: Sandbox, terms: Terms) {
  const die = (died: ProgramFailure, spent: Server['spent']): Decision<Server> => ({
    patch: { died, spent },
    effects: [terms.note('diedOfMistake', { line: died.line, text: died.text }, 'surprising')],
  })

  return (server: Server, event: Happening): Decision<Server> => {
    if (server.died || isIgnored(server, event, { patch: {} })) return {}
    const input = inputOf(server, event)
    const shareOf = (whole: number) => Math.floor(whole / (server.peers.length + 1))
    const fuelLeft = shareOf(limits.runFuel) - server.spent.fuel
    if (fuelLeft <= 0) return die({ line: sandbox.lineOf(input), text: tooMuch.fuel }, server.spent)

    const output = sandbox.handle(input, fuelLeft)
    const fuel = server.spent.fuel + output.fuel
    if ('mistake' in output) return die(output.mistake, { fuel, acts: server.spent.acts + 1 })

    const effects: EngineEffect[] = []
    for (const wish of output.wishes) for (const effect of effectsOf(terms, server, wish)) effects.push(effect)
    const said = effects.filter(({ type }) => type === 'send' || type === 'note')
    const spent = { fuel, acts: server.spent.acts + 1 + said.length }
    const share = shareOf(limits.runActs)
    if (spent.acts > share) return die({ line: sandbox.lineOf(input), text: tooMuch.acts(share) }, spent)
    const { state, disk } = output
    const decision = { patch: { state, ...(disk !== server.disk && { disk }), spent }, effects }
    return isIgnored(server, event, decision) ? { patch: { spent } } : decision
  }
}
