import { micros, type Micros } from './protocol.ts'
import { drawnMs } from './distribution.ts'
import { between, drawFrom, hashId, lanesOf, purpose } from './random.ts'
import type { Lanes } from './random.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { LinkSpec, NetworkSpec, NodeSpec } from './scenario.ts'

/** How one directed link is made, before anything is done to it. Delays in whole microseconds. */
export interface LinkParams {
  readonly exists: boolean
  readonly delay: readonly [Micros, Micros]
  readonly tail?: { readonly pct: number; readonly delay: readonly [Micros, Micros] }
  readonly extraDelays: LinkSpec['extraDelays']
  readonly lossPct: number
  readonly duplicatePct: number
  readonly kbps?: number
  readonly fifo: boolean
}

/** What has been done to a directed link; null type: every kind of message. The list grows by each act and ends with `heal`. */
export interface LinkFault {
  readonly cut: readonly (string | null)[]
  readonly loss: readonly { readonly type: string | null; readonly pct: number }[]
  readonly slow: readonly { readonly type: string | null; readonly by: Micros }[]
  readonly kbps?: number
  readonly since: Micros
}

const DEFAULT_DELAY_MS = [10, 10] as const
const DEFAULT_CLIENT_DELAY_MS = [2, 2] as const

type Place = Pick<NodeSpec, 'id' | 'region'> & { readonly client: boolean }

const range = ([min, max]: readonly [number, number]): readonly [Micros, Micros] => [micros(min), micros(max)]

/** Ids in any spelling, regions in one. */
const endsKey = (a: string, b: string): string => `${a.toLowerCase()} ${b.toLowerCase()}`
const regionsKey = (a: string, b: string): string => JSON.stringify([a, b])

/** What a network says of two ends, by them: every pair of nodes asks, and a network may say it of thousands. */
interface Known {
  readonly links: ReadonlyMap<string, Partial<LinkSpec>>
  /** Undefined: all are linked. */
  readonly linked: ReadonlySet<string> | undefined
  readonly regions: ReadonlyMap<string, readonly [number, number]>
}
const knownOf = memoizeWeak((network: NetworkSpec): Known => {
  const links = new Map<string, Partial<LinkSpec>>()
  for (const link of network.links ?? []) {
    const { from, to, both } = link
    // What is said later of the same link beats what was said before.
    for (const each of new Set([endsKey(from, to), ...(both ? [endsKey(to, from)] : [])])) {
      links.set(each, Object.assign(links.get(each) ?? {}, link))
    }
  }
  const regions = new Map<string, readonly [number, number]>()
  for (const { a, b, delayMs } of network.regions?.toReversed() ?? []) {
    regions.set(regionsKey(a, b), delayMs).set(regionsKey(b, a), delayMs)
  }
  return {
    links,
    linked: network.topology && new Set(network.topology.flatMap(([a, b]) => [endsKey(a, b), endsKey(b, a)])),
    regions,
  }
})

/** A link's own setting beats its regions', which beat the default. */
export function linkParams(network: NetworkSpec, from: Place, to: Place): LinkParams {
  const { links, linked, regions } = knownOf(network)
  const own = links.get(endsKey(from.id, to.id))
  const merged = { ...network, ...own }
  const tail = merged.tail && { pct: merged.tail.pct, delay: range(merged.tail.delayMs) }
  return {
    exists: linked === undefined || linked.has(endsKey(from.id, to.id)),
    delay: range(
      own?.delayMs ??
        (from.region !== undefined && to.region !== undefined
          ? regions.get(regionsKey(from.region, to.region))
          : undefined) ??
        defaultDelay(network, from.client || to.client),
    ),
    ...(tail && { tail }),
    extraDelays: merged.extraDelays,
    lossPct: merged.lossPct ?? 0,
    duplicatePct: merged.duplicatePct ?? 0,
    ...(merged.kbps !== undefined && { kbps: merged.kbps }),
    fifo: merged.fifo ?? false,
  }
}

function defaultDelay(network: NetworkSpec, withClient: boolean): readonly [number, number] {
  if (withClient && network.clientDelayMs) return network.clientDelayMs
  if (network.delayMs) return network.delayMs
  return withClient ? DEFAULT_CLIENT_DELAY_MS : DEFAULT_DELAY_MS
}

/** Roughly what a message takes, to choose a pace or a scale by. */
export const usualTime = ({ delay: [min, max], extraDelays }: LinkParams): Micros =>
  (min + max) / 2 + (extraDelays ? usualExtra(extraDelays) : 0)

/** The median of five draws from each. */
const usualExtra = memoizeWeak((extraDelays: NonNullable<LinkParams['extraDelays']>): Micros => {
  const drawn = extraDelays.flatMap(({ mix }) => [0.1, 0.3, 0.5, 0.7, 0.9].map((u) => drawnMs(mix, u)))
  return micros(drawn.sort((a, b) => a - b)[drawn.length >> 1] ?? 0)
})

/** The messages of one type over one directed link: what all their births have in common. */
export class Flow {
  readonly type: string
  readonly typeHash: number
  private readonly lanesFor: (what: number) => Lanes
  /** By purpose. */
  private readonly lanes: Lanes[] = []
  private lastSentAt: Micros = -1
  private sentThen = 0

  /** `from` and `to` are the ends' hashes. */
  constructor(type: string, seed: number, from: number, to: number) {
    const typeHash = hashId(type)
    this.type = type
    this.typeHash = typeHash
    this.lanesFor = (what) => lanesOf(seed, what, from, to, typeHash)
  }

  /** One more message, sent at `at`. */
  next(at: Micros): BirthKey {
    if (at !== this.lastSentAt) this.sentThen = 0
    this.lastSentAt = at
    return { flow: this, sentAt: at, k: this.sentThen++ }
  }

  draw(what: number, { sentAt, k }: BirthKey, copy: number): number {
    return drawFrom((this.lanes[what] ??= this.lanesFor(what)), sentAt, k, copy)
  }
}

/** What names a message for the draws. */
export interface BirthKey {
  readonly flow: Flow
  readonly sentAt: Micros
  readonly k: number
}

const drawFor = (what: number, key: BirthKey, copy: number): number => key.flow.draw(what, key, copy)

export const randomOfMessage = (key: BirthKey, copy: number): number => drawFor(purpose.randomOfMessage, key, copy)

/** How long this copy travels, queueing and slowness left aside. */
export function travelTime(link: LinkParams, key: BirthKey, copy: number): Micros {
  const extra =
    link.extraDelays?.find(({ type }) => type === key.flow.type) ?? link.extraDelays?.find(({ type }) => !type)
  const extraMs = extra ? drawnMs(extra.mix, drawFor(purpose.extraDelay, key, copy)) : 0
  return plainTime(link, key, copy) + micros(extraMs)
}

function plainTime({ delay, tail }: LinkParams, key: BirthKey, copy: number): Micros {
  if (tail && drawFor(purpose.tail, key, copy) * 100 < tail.pct) {
    return between(drawFor(purpose.tailDelay, key, copy), tail.delay[0], tail.delay[1])
  }
  return delay[0] === delay[1] ? delay[0] : between(drawFor(purpose.delay, key, copy), delay[0], delay[1])
}

const concerns = (type: string | null, message: string): boolean => type === null || type === message

export const isCut = (fault: LinkFault | null, type: string): boolean =>
  fault !== null && fault.cut.some((kind) => concerns(kind, type))

export function slownessOf(fault: LinkFault | null, type: string): Micros {
  if (fault === null) return 0
  return fault.slow.reduce((sum, slow) => (concerns(slow.type, type) ? sum + slow.by : sum), 0)
}

/** Lost by chance: the link's own loss and each loss laid upon it are independent, and one draw decides them together. */
export function isLost(link: LinkParams, fault: LinkFault | null, key: BirthKey, copy: number, type: string): boolean {
  if (link.lossPct === 0 && (fault === null || fault.loss.length === 0)) return false
  let survives = 1 - link.lossPct / 100
  for (const loss of fault?.loss ?? []) if (concerns(loss.type, type)) survives *= 1 - loss.pct / 100
  return survives < 1 && drawFor(purpose.loss, key, copy) >= survives
}

export const isDuplicated = (link: LinkParams, key: BirthKey): boolean =>
  link.duplicatePct > 0 && drawFor(purpose.duplicate, key, 0) * 100 < link.duplicatePct

/** How long `bytes` take to get onto the wire. 1 kbit/s is one bit a millisecond. */
export const wireTime = (bytes: number, kbps: number): Micros => Math.ceil((bytes * 8 * 1000) / kbps)

const NO_FAULT: LinkFault = { cut: [], loss: [], slow: [], since: 0 }

/** The fault after one more act; null when nothing is left of it. Setting one kind of message anew replaces what it had. */
export function withFault(
  fault: LinkFault | null,
  at: Micros,
  act:
    | { readonly do: 'cut'; readonly type: string | null }
    | { readonly do: 'lossy'; readonly type: string | null; readonly pct: number }
    | { readonly do: 'slowLink'; readonly type: string | null; readonly by: Micros }
    | { readonly do: 'bandwidth'; readonly kbps: number | null },
): LinkFault | null {
  const was = fault ?? NO_FAULT
  const next = ((): LinkFault => {
    switch (act.do) {
      case 'cut':
        return { ...was, since: at, cut: [...was.cut.filter((type) => type !== act.type), act.type] }
      case 'lossy': {
        const others = was.loss.filter((loss) => loss.type !== act.type)
        return {
          ...was,
          since: at,
          loss: act.pct > 0 ? [...others, { type: act.type, pct: act.pct }] : others,
        }
      }
      case 'slowLink': {
        const others = was.slow.filter((slow) => slow.type !== act.type)
        return { ...was, since: at, slow: act.by > 0 ? [...others, { type: act.type, by: act.by }] : others }
      }
      case 'bandwidth':
        return {
          cut: was.cut,
          loss: was.loss,
          slow: was.slow,
          since: at,
          ...(act.kbps !== null && { kbps: act.kbps }),
        }
    }
  })()
  const ends = next.cut.length + next.loss.length + next.slow.length === 0 && next.kbps === undefined
  return ends ? null : next
}
