import type { Protocol } from '../../core/engine/protocol.ts'
import type { KeyedRng } from '../../core/engine/keyed-rng.ts'
import { buildRandomFault, getOtherNodes, type FaultPlacement } from '../../core/engine/random-faults.ts'
import { getInterventionTraits, type Intervention } from '../../core/engine/interventions.ts'
import { partitionPoint } from '../../lib/lists.ts'
import type { Anchor, Baseline } from './baseline.ts'

/** Faults that come just after something has happened, and last about as long as the protocol waits. */

export type Kinds = Protocol['tolerates']

const SOON_MS = [0, 0, 1, 1, 2, 3, 5, 8, 10, 11, 15, 20, 30, 50, 100, 200, 400]
const LONG_MS = [1, 5, 10, 20, 50, 100, 200, 300, 500, 800, 1000, 1500, 2000, 3000]
/** Those lists are made for a run of this length; a longer one stretches them now and then. */
const USUAL_MS = 5000

/** Some of them, and at least one: a storm of few kinds finds what one of all kinds drowns (swarm testing, Groce et al. 2012). */
export function someOf<T>(items: readonly T[], dice: KeyedRng): readonly T[] {
  const some = items.filter((_, i) => dice.chance(`${i}`, 0.45))
  return some.length > 0 || items.length === 0 ? some : [dice.pick('one', items)]
}

/** Mostly one at which something happened in the calm run. */
export function drawAnchor({ anchors, servers, scenario }: Baseline, dice: KeyedRng): Anchor {
  const weight = dice.fraction('anchor') * (anchors.at(-1)?.weightSoFar ?? 0)
  const anchor = anchors[partitionPoint(anchors, ({ weightSoFar }) => weightSoFar < weight)]
  if (anchor && dice.chance('anchored', 0.85)) return anchor
  return {
    atMs: Math.floor(dice.fraction('at') * scenario.endMs * 0.7),
    node: dice.pick('anywhere', servers),
    weightSoFar: 0,
  }
}

/** The lines of one fault, with those that end it. */
export function drawFault(ground: Baseline, kinds: Kinds, dice: KeyedRng): readonly Intervention[] {
  if (kinds.length === 0) return []
  const kind = dice.pick('kind', kinds)
  const aim = aimOf(ground, kind, dice)
  if (!aim) return []
  const aims = dice.chance('several', 0.3) ? several(aim, kind, ground, dice) : [aim]
  if (kind === 'restart')
    return aims.flatMap((each) => buildRandomFault('crash', { ...each, recoverAtMs: each.atMs + 1 }, ground, dice))
  // A copy does harm when it comes late.
  const isLate = kind === 'duplicate' && kinds.includes('hold') && dice.chance('late', 0.5)
  const all: Kinds = isLate ? [kind, 'hold'] : [kind]
  return aims.flatMap((each) => all.flatMap((one) => buildRandomFault(one, each, ground, dice)))
}

/** Undefined: there is nobody at the other end of a link. */
function aimOf(ground: Baseline, kind: Kinds[number], dice: KeyedRng): FaultPlacement | undefined {
  const { servers, clients, spansMs, scenario } = ground
  const all = [...servers, ...clients]
  if (all.length < 2) return undefined
  const { atMs: thenMs, node: there, message } = drawAnchor(ground, dice)
  const stretch = dice.chance('stretched', 0.3) ? Math.max(1, scenario.endMs / USUAL_MS) : 1
  // What is to meet a message must be there when it is sent.
  const meets = ['link', 'message'].includes(getInterventionTraits(kind).target)
  const soonMs = meets ? Math.floor(thenMs) : Math.ceil(thenMs + dice.pick('soon', SOON_MS) * stretch)
  const atMs = Math.max(0, Math.min(soonMs, Math.floor(scenario.endMs) - 2))
  const isOwn = spansMs.length > 0 && dice.chance('own', 0.35)
  const heldMs = Math.ceil(
    isOwn ? dice.pick('span', spansMs) * dice.pick('times', [0.9, 1.1, 1.5, 2]) : dice.pick('long', LONG_MS) * stretch,
  )
  const near = [there, message?.to].filter((id): id is string => id !== undefined && servers.includes(id))
  const server = dice.pick('server', near.length > 0 && dice.chance('near', 0.75) ? near : servers)
  const hitsClients = (kind === 'pause' || kind === 'skew' || kind === 'drift') && dice.chance('client', 0.3)
  const from = message?.from ?? dice.pick('from', all)
  return {
    atMs,
    recoverAtMs: Math.min(atMs + heldMs, Math.floor(scenario.endMs) - 1),
    holdMs: heldMs,
    node: hitsClients ? dice.pick('node', all) : server,
    isolated: server,
    from,
    to: message && message.to !== from ? message.to : dice.pick('to', getOtherNodes(from, ground)),
    selector: message ? { type: message.type } : {},
  }
}

const SEVERAL_MOST = 8

/** The same to all servers at once, or to the messages to or from all of them; one may be spared. */
function several(
  aim: FaultPlacement,
  kind: Kinds[number],
  { servers }: Baseline,
  dice: KeyedRng,
): readonly FaultPlacement[] {
  const spared = dice.chance('spares', 0.5) && dice.pick('spared', servers)
  const hit = servers.filter((id) => id !== spared).slice(0, SEVERAL_MOST)
  if (kind === 'crash' || kind === 'restart') return hit.map((node) => ({ ...aim, node }))
  if (getInterventionTraits(kind).target !== 'message') return [aim]
  const isToAll = dice.chance('toAll', 0.5)
  return hit.map((id) => (isToAll ? { ...aim, to: id } : { ...aim, from: id })).filter(({ from, to }) => from !== to)
}
