import {
  createCards,
  createNoteIndex,
  getDrawnServerIds,
  type Card,
  type CardCell,
  type CardsFigure,
  type FigureInput,
  type Message,
  type NodeState,
} from '#kit'
import { getPermissionsNeeded, getPhase, type SeekerState, type State } from '../invariants.ts'
import { formatRequest, type Request } from '../process.ts'
import type { Config, NoteName } from '../spec.ts'

type Node = NodeState<State>

const SHOWN_ENTRIES = 5
const listEntryNotes = createNoteIndex<NoteName>('multicasts', 'enters')

const isIn = (node: Node, phase: ReturnType<typeof getPhase>): boolean => node.up !== 'down' && getPhase(node) === phase

const nameRequest = ({ node, timestamp }: Request, { nameOf }: FigureInput): string =>
  formatRequest({ node: nameOf(node), timestamp })

/** Lists the latest requests that were granted, with their timestamps if the algorithm has any. */
function getEntryOrder(input: FigureInput): Card {
  const timestamps = new Map<string, number>()
  const entries = listEntryNotes(input, 200).flatMap(({ note, node, values }): Request[] => {
    if (note === 'enters') return [{ node, timestamp: timestamps.get(node) ?? 0 }]
    timestamps.set(node, Number(values['timestamp']))
    return []
  })
  const inside = (input.servers as readonly Node[]).filter((node) => isIn(node, 'held')).map(({ id }) => id)
  const cells = entries.slice(-SHOWN_ENTRIES).map((entry): CardCell => {
    const isInside = inside.includes(entry.node) && entry === entries.findLast(({ node }) => node === entry.node)
    return { text: nameRequest(entry, input), style: isInside ? 'confirmed' : undefined }
  })
  const earlier: CardCell[] = entries.length > SHOWN_ENTRIES ? [{ text: '…', style: 'bare' }] : []
  return { title: 'Order of entry', cells: [...earlier, ...cells], empty: 'none yet' }
}

function getCentralFigure(input: FigureInput): CardsFigure {
  const cards = createCards<State>(input, ({ context: node, up }) => {
    if (node.kind !== 'coordinator') return undefined
    const cells = node.disk.queue.map((id): CardCell => ({ text: input.nameOf(id), style: 'open' }))
    return { title: 'Queue', cells: up === 'down' ? [] : cells, empty: up === 'down' ? 'crashed' : 'empty' }
  })
  const servers = [...new Set([...cards.keys(), ...getDrawnServerIds(input)])]
  return { shape: 'star', servers, cards, summary: [getEntryOrder(input)] }
}

/** Lists each token that a node holds, that is in flight, or that waits at a paused node. */
function getTokens({ servers, world, nameOf }: FigureInput): Card {
  const held = (servers as readonly Node[]).flatMap(({ id, up, context: node }): CardCell[] =>
    node.kind === 'token-ring' && node.token !== null && up !== 'down'
      ? [{ text: `at ${nameOf(id)}`, detail: `generation ${node.token}`, style: 'confirmed' }]
      : [],
  )
  const toCells = (message: Message, text: string): CardCell[] =>
    message.type === 'token' && 'generation' in message
      ? [{ text, detail: `generation ${String(message.generation)}` }]
      : []
  const moving = world.inFlight.flatMap(({ messageId: { from, to }, message }) =>
    toCells(message, `${nameOf(from)} to ${nameOf(to)}`),
  )
  const unread = world.nodes.flatMap(({ state, inbox }) =>
    inbox.flatMap((message) => toCells(message, `to ${nameOf(state.id)}`)),
  )
  const cells = [...held, ...moving, ...unread]
  return { title: cells.length > 1 ? 'Tokens' : 'Token', as: 'tall', cells, empty: 'none' }
}

function getRingFigure(input: FigureInput): CardsFigure {
  const waiting = (input.servers as readonly Node[]).filter((node) => isIn(node, 'wanted'))
  const cells = waiting.map(({ id }): CardCell => ({ text: input.nameOf(id), style: 'open' }))
  const summary = [getTokens(input), { title: 'Waiting', cells, empty: 'none' }]
  return { shape: 'ring', servers: getDrawnServerIds(input), summary }
}

function getLamportFigure(input: FigureInput): CardsFigure {
  const title = 'Queue by (timestamp, node)'
  const cards = createCards<SeekerState>(input, (server) => {
    const { id, context: node } = server
    if (server.up === 'down') return { title, cells: [], empty: 'crashed', note: '' }
    const ownStyle = isIn(server, 'held') ? 'confirmed' : 'open'
    const cells = node.queue.map((request): CardCell => ({
      text: nameRequest(request, input),
      style: request.node === id ? ownStyle : undefined,
    }))
    const missing = getPermissionsNeeded(node).filter((other) => !node.permissions.includes(other))
    // Any later message counts, not only an ACK.
    const need = missing.length > 0 ? `must hear from ${missing.map(input.nameOf).join(', ')}` : 'has heard from all'
    return { title, cells, empty: 'empty', note: isIn(server, 'wanted') ? need : '' }
  })
  return { shape: 'polygon', servers: getDrawnServerIds(input), cards, summary: [getEntryOrder(input)] }
}

function getRicartAgrawalaFigure(input: FigureInput): CardsFigure {
  const cards = createCards<SeekerState>(input, ({ up, context: node }) => {
    if (up === 'down' || !node.request) return { title: '', cells: [], empty: up === 'down' ? 'crashed' : 'no request' }
    const cells = getPermissionsNeeded(node).map((id): CardCell => ({
      text: input.nameOf(id),
      style: node.permissions.includes(id) ? 'confirmed' : 'open',
    }))
    return { title: `Replies to ${nameRequest(node.request, input)}`, cells }
  })
  const parked = (input.servers as readonly NodeState<SeekerState>[]).flatMap(({ id, up, context: { queue } }) =>
    up === 'down'
      ? []
      : queue.map(({ node }) => ({
          from: id,
          to: node,
          text: 'REPLY',
          detail: 'deferred',
          description: `${input.nameOf(id)} holds back REPLY for ${input.nameOf(node)}.`,
        })),
  )
  return { shape: 'polygon', servers: getDrawnServerIds(input), cards, parked, summary: [getEntryOrder(input)] }
}

export function getCardsFigure(input: FigureInput): CardsFigure {
  switch ((input.world.config as Config).algorithm) {
    case 'central':
      return getCentralFigure(input)
    case 'token-ring':
      return getRingFigure(input)
    case 'lamport':
      return getLamportFigure(input)
    case 'ricart-agrawala':
      return getRicartAgrawalaFigure(input)
    case 'maekawa':
      return { shape: 'graph', servers: getDrawnServerIds(input), summary: [getEntryOrder(input)] }
  }
}
