import {
  createNoteIndex,
  msToMicros,
  type ByNote,
  type FigureInput,
  type FlowArrow,
  type FlowCard,
  type Micros,
  type NodeFlow,
  type NodeId,
  type NodeSnapshot,
} from '#kit'
import type { State } from '../protocol.ts'
import { formatEntry, formatValue, getStoredValue, type Config, type Holder, type NoteName } from '../spec.ts'

type Role<Name extends State['role']> = Extract<State, { role: Name }>

/** The heading of the server's list of holders, and the label of the arrow to each holder. */
const GRANTS: Partial<Record<Config['mode'], { readonly heading: string; readonly label: string }>> = {
  callbacks: { heading: 'Holders', label: 'will notify' },
  leases: { heading: 'Leases', label: 'lease' },
}

const getContext = ({ state }: NodeSnapshot): State => state.context as State

/** Converts a period that ends at a time on the node's own clock, which may run fast or slow, to true time. */
function toDial({ clock }: NodeSnapshot, endsAt: Micros | null, durationMs: number, now: Micros): FlowCard['dial'] {
  if (endsAt === null) return undefined
  const rate = 1 + clock.driftPpm / 1e6
  const leftUs = endsAt - clock.mono
  return { endsAt: now + leftUs / rate, durationUs: Math.max(leftUs, msToMicros(durationMs)) / rate }
}

const listCopyChanges = createNoteIndex<NoteName>('invalidated', 'expires', 'cachesUntilInvalidated', 'cachesFor')

/** Returns the note with which a cache last got or lost a copy. */
const getLastChange = (cache: NodeId, input: FigureInput): NoteName | '' =>
  listCopyChanges(input, 50).findLast(({ node }) => node === cache)?.note ?? ''

const LOSS_TEXTS: ByNote<NoteName | '', string> = { invalidated: 'invalidated', expires: 'expired' }

const listWriteSteps = createNoteIndex<NoteName>('invalidates', 'storesEarly', 'stores')

/** Says for which caches the last stored write had to wait, if any. */
function describeLastWait(input: FigureInput): readonly FlowCard[] {
  const [start, end] = listWriteSteps(input, 2)
  if (start?.note !== 'invalidates' || end?.note !== 'stores') return []
  if (['key', 'value'].some((name) => start.values[name] !== end.values[name])) return []
  const caches = String(start.values['caches']).replaceAll(/\w+/g, input.nameOf)
  return [{ text: `waited for ${caches}`, status: 'done', isCaption: true }]
}

function getCacheCards(node: NodeSnapshot, origin: State | undefined, input: FigureInput): readonly FlowCard[] {
  const { world } = input
  const cache = getContext(node)
  if (node.state.up === 'down' || !('copies' in cache)) return []
  if (cache.copies.length === 0)
    return [{ text: LOSS_TEXTS[getLastChange(node.state.id, input)] ?? 'no copy', status: 'empty' }]
  const { mode, termMs } = world.config as Config
  return cache.copies.flatMap((copy): readonly FlowCard[] => {
    const dial = 'expiresAt' in copy ? toDial(node, copy.expiresAt, termMs, world.at) : undefined
    const current = origin && 'disk' in origin ? getStoredValue(origin.disk, copy.key) : copy.value
    const card = { text: formatEntry(copy), dial }
    const explanation = mode === 'ttl' ? [{ text: 'for one TTL', isCaption: true }] : []
    if (formatValue(current) === formatValue(copy.value)) return [{ ...card, status: 'granted' }, ...explanation]
    return [
      { ...card, status: 'waiting' },
      { text: 'stale', status: 'waiting', isCaption: true },
    ]
  })
}

const isAwaited = ({ waiting }: Role<'server'>, { key }: Holder): boolean => waiting.some((write) => write.key === key)

function getServerCards(node: NodeSnapshot, input: FigureInput): readonly FlowCard[] {
  const { world, nameOf } = input
  const server = getContext(node)
  if (!('disk' in server)) return []
  const stored = server.disk.data.map((entry): FlowCard => ({ text: formatEntry(entry), status: 'done' }))
  if (server.role !== 'server' || node.state.up === 'down') return stored
  const { mode, termMs, marginMs } = world.config as Config
  const grant = GRANTS[mode]
  if (!grant) return [...stored, { text: 'notifies no cache', isCaption: true }]

  const hasOneKey = new Set([...server.holders, ...server.disk.data].map(({ key }) => key)).size <= 1
  const holders = server.holders
    .toSorted((a, b) => (a.cache < b.cache ? -1 : Number(a.cache > b.cache)))
    .map((holder): FlowCard => {
      const name = hasOneKey ? nameOf(holder.cache) : `${nameOf(holder.cache)}: ${holder.key}`
      const dial = toDial(node, holder.expiresAt, termMs + marginMs, world.at)
      // The server's time matters only once a write waits for it.
      if (!isAwaited(server, holder)) return { text: name, dial, hidesTime: true, status: 'granted' }
      return { text: dial ? name : `${name}: no ACK yet`, dial, status: 'waiting' }
    })
  const recovery = node.timers.find(({ name }) => name === 'recovery')
  if (recovery) {
    const dial = { endsAt: recovery.dueAt, durationUs: recovery.dueAt - recovery.startedAt }
    holders.push({ text: 'recovery', dial, status: 'waiting' })
  }
  return [
    ...stored,
    ...(hasOneKey && server.waiting.length === 0 ? describeLastWait(input) : []),
    ...server.waiting.map((write): FlowCard => ({ text: `${formatEntry(write)} waits`, status: 'waiting' })),
    { text: grant.heading, isCaption: true },
    ...(holders.length > 0 ? holders : [{ text: 'none', status: 'empty' } as const]),
  ]
}

/** Returns the arrows between a cache and the server. An invalidation stays until the cache has a copy again. */
function connectCache(cache: NodeId, server: NodeSnapshot, input: FigureInput): readonly FlowArrow[] {
  const { mode } = input.world.config as Config
  const origin = getContext(server)
  const { id, up } = server.state
  const held = origin.role === 'server' && up !== 'down' ? origin.holders.filter((one) => one.cache === cache) : []
  const invalidation = { from: id, to: cache, label: 'invalidate', status: 'waiting' } as const
  if (held.some(({ invalidatedAt }) => invalidatedAt !== null)) return [invalidation]
  if (held.length > 0) return [{ from: id, to: cache, label: GRANTS[mode]?.label ?? '', status: 'granted' }]
  if (getLastChange(cache, input) !== 'invalidated') return [{ from: cache, to: id, status: 'empty' }]
  return [
    { ...invalidation, status: 'done' },
    { from: cache, to: id, label: 'ACK', status: 'done' },
  ]
}

function flow(input: FigureInput): NodeFlow {
  const { world, servers, nameOf } = input
  const config = world.config as Config
  const members = world.nodes.filter(({ state }) => servers.includes(state))
  const isFront = (node: NodeSnapshot) => ['cache', 'webServer'].includes(getContext(node).role)
  const fronts = members.filter(isFront)
  const backs = members.filter((node) => !isFront(node))
  const clients = world.nodes.filter(({ client }) => client)
  const origin = backs[0] && getContext(backs[0])
  const toNode = (node: NodeSnapshot) => ({
    id: node.state.id,
    cards: [...getCacheCards(node, origin, input), ...(isFront(node) ? [] : getServerCards(node, input))],
  })
  const isLookAside = config.mode === 'look-aside'
  const frontNodes = fronts.map(toNode)
  const backNodes = backs.map(toNode)
  const described = [...frontNodes, ...backNodes].filter(({ cards }) => cards.length > 0)
  return {
    description: described
      .map(({ id, cards }) => `${nameOf(id)}: ${cards.map(({ text }) => text).join(', ')}.`)
      .join(' '),
    columns: [
      { heading: 'Clients', nodes: clients.map(({ state }) => ({ id: state.id })) },
      {
        heading: isLookAside ? 'Web servers' : 'Caches',
        nodes: frontNodes,
        cardCount: config.mode === 'ttl' ? 1.75 : 1,
      },
      {
        heading: isLookAside ? 'Back end' : 'Server',
        nodes: backNodes,
        cardCount: GRANTS[config.mode] ? 3 + fronts.length : 2,
      },
    ],
    arrows: [
      ...clients.flatMap(({ state: { id }, disk }) => (Array.isArray(disk) ? { from: id, to: String(disk[0]) } : [])),
      ...fronts.flatMap(({ state }) => backs.flatMap((back) => connectCache(state.id, back, input))),
    ],
  }
}

export const figures = { flow }
