import type { View, Micros, NodeId, NodeState, Protocol } from '../../core/engine/protocol.ts'
import type { Visual, Collection } from '../../core/engine/visuals.ts'
import { toggleFaultKinds, type ToggleFaultKind } from '../../core/engine/interventions.ts'
import { getHighestEpochLeader } from '../../core/engine/latest-leader.ts'
import type { StageOptions } from '../../core/engine/scenario.ts'
import type { NodeView, TimerView, World } from '../../core/engine/world.ts'
import { translate } from '../../lib/i18n.ts'
import { faceOf, marksOf, placesOf } from './node-face.ts'
import { switches } from './fault-strings.ts'
import { pilesOf, type Bundle, type Pile, type Risks } from './node-storage.ts'
import { commas, timeText, type NameOf, type Timed } from './display-names.ts'
import { durationText, offsetText } from './units.ts'
import { strings } from './strings.ts'

/** A node as it looks until the next engine step. */
export interface NodeModel {
  readonly id: NodeId
  readonly name: string
  readonly client: boolean
  readonly up: NodeState['up']
  readonly kind: View['kind']
  /** A leader whom another has outrun: it does not know. */
  readonly stale: boolean
  /** What it is: `leader`, `backup`. */
  readonly label: string
  /** `term 4`, where not all are of one term. */
  readonly term: string
  readonly badge: string
  /** The badge says what should not be. */
  readonly amiss: boolean
  /** What lies on it. */
  readonly store: readonly Pile[]
  /** Its first row may go on in further lines. */
  readonly wraps?: true
  /** What is wrong with what it stores. */
  readonly standing: string
  /** What is wrong with it, in short words. */
  readonly trouble: string
  readonly timer: TimerView | undefined
  /** A timer that the protocol shows, and what runs out with it. */
  readonly dial: { readonly text: string; readonly timer: TimerView } | undefined
  /** Its own clock, where it is not the observer's, or the scenario shows all. */
  readonly clock: { readonly wall: Micros; readonly at: Micros; readonly driftPpm: number } | undefined
  /** In words, for screen readers. */
  readonly title: string
}

const LASTING = [
  'id',
  'name',
  'up',
  'kind',
  'stale',
  'label',
  'term',
  'badge',
  'amiss',
  'store',
  'standing',
  'trouble',
  'title',
] as const

/** Do they differ in nothing but what runs: the timer, the clock? Most nodes look as they did a step ago. */
export const looksAlike = (a: NodeModel, b: NodeModel | undefined): boolean =>
  b !== undefined &&
  (a === b || ((a.clock === undefined) === (b.clock === undefined) && LASTING.every((key) => a[key] === b[key])))

export function looksOf(
  world: World,
  protocol: Protocol,
  nameOf: NameOf,
  endangered: Risks,
  staging: StageOptions = {},
): readonly NodeModel[] {
  const leading = leadingNode(world, protocol)
  const epochs = new Set(
    world.nodes.flatMap(({ state: now }) => (now.up === 'down' ? [] : (faceOf(protocol, now).epoch ?? []))),
  )
  const stores = new Map(world.nodes.map((view) => [view, storeOf(placesOf(protocol, view.state), endangered, nameOf)]))
  const atRiskOn = (isDown: boolean): readonly string[] =>
    world.nodes
      .filter(({ state: now }) => (now.up === 'down') === isDown)
      .flatMap((view) => [...new Set(atRiskIn(stores.get(view) ?? []))])
  const held = atRiskOn(false)
  const onDisks = new Set(atRiskOn(true))
  const shared = new Set(held.filter((op, i) => held.indexOf(op) < i))
  const common = { leading, hasTerms: epochs.size > 1, at: world.at, nameOf, onDisks, shared, staging }
  return world.nodes.map((view) =>
    lookOf(
      view,
      faceOf(protocol, view.state),
      stores.get(view) ?? [],
      dialOf(marksOf(protocol, view.state), view),
      common,
    ),
  )
}

/** One of whom nothing is heard: that is all that anybody knows. */
export const silent = ({ id, name, client }: NodeModel, label = strings.silent()): NodeModel => ({
  id,
  name,
  client,
  up: 'up',
  kind: client ? 'client' : 'other',
  stale: false,
  label,
  term: '',
  badge: '',
  amiss: false,
  store: [],
  standing: '',
  trouble: '',
  timer: undefined,
  dial: undefined,
  clock: undefined,
  title: commas([name, label]),
})

type Leading = Pick<View, 'epoch'> & { readonly id: NodeId }

function leadingNode({ nodes }: World, protocol: Protocol): Leading | undefined {
  const running = nodes.filter(({ state: now }) => now.up !== 'down')
  const views = running.map(({ state: now }) => ({ id: now.id, ...faceOf(protocol, now) }))
  return getHighestEpochLeader(views.filter(({ kind }) => kind === 'leader'))
}

/** What a label ends with, such as `T4` or `E1?`: an epoch that has no words. */
const EPOCH = / ([A-Z])\d+(\??)$/

/** `LEADER T4` is `leader`. */
export const roleText = ({ label, epoch }: Pick<View, 'label' | 'epoch'>): string =>
  (epoch === undefined ? translate(label) : translate(label).replace(EPOCH, '$2')).replaceAll(
    /\b[A-Z]{2,}\b/g,
    (word) => word.toLowerCase(),
  )

/** A role in the scenario's own word for it. */
export const calledIn = ({ roles = {} }: StageOptions, role: string): string =>
  (Object.hasOwn(roles, role) ? roles[role] : undefined) ?? role

/** What all looks of one moment have in common. */
interface Common {
  readonly leading: Leading | undefined
  /** Not all are of one term. */
  readonly hasTerms: boolean
  readonly at: Micros
  readonly nameOf: NameOf
  /** What is at risk, and kept by servers that are down. */
  readonly onDisks: ReadonlySet<string>
  /** What is at risk, though several have it: while a run plays, risks are judged a moment later. */
  readonly shared: ReadonlySet<string>
  readonly staging: StageOptions
}

function lookOf(
  view: NodeView,
  face: View,
  store: readonly Pile[],
  dial: NodeModel['dial'],
  { leading, hasTerms, at, nameOf, onDisks, shared, staging }: Common,
): NodeModel {
  const { state: now, client, timers, clock } = view
  const isDown = now.up === 'down'
  const stale =
    !isDown &&
    face.kind === 'leader' &&
    face.epoch !== undefined &&
    leading?.epoch !== undefined &&
    leading.epoch > face.epoch
  const label = upText(now.up) || (client ? '' : calledIn(staging, roleText(face)))
  const isTermed = hasTerms && !isDown && face.epoch !== undefined && EPOCH.exec(face.label)?.[1] === 'T'
  const term = isTermed ? strings.term({ number: face.epoch ?? 0 }) : ''
  // Who has written nothing yet has nothing to lose.
  const hasWritten = view.disk !== undefined || view.noFsync
  const unsaved = !isDown && hasWritten && !isSaved(now, view.disk)
  const trouble = [...(stale ? [strings.stale({ leader: nameOf(leading.id) })] : []), ...troublesOf(view)].join(' · ')
  const words = [label || roleText(face), term, face.badge ?? '', trouble, unsaved ? strings.unsaved() : '']
  const name = nameOf(now.id)
  return {
    id: now.id,
    name,
    client,
    up: now.up,
    kind: isDown ? 'other' : client ? 'client' : face.kind,
    stale,
    label,
    term,
    badge: isDown ? '' : (face.badge ?? ''),
    amiss: face.isBadgeError ?? false,
    store,
    ...(staging.wraps && { wraps: true }),
    standing: isDown ? '' : standingText(store, onDisks, shared),
    trouble,
    timer: isDown ? undefined : timers.find((timer) => timer !== dial?.timer),
    dial,
    clock:
      clock.offset === 0 && clock.driftPpm === 0 && (client || !staging.clocks)
        ? undefined
        : { wall: clock.wall, at, driftPpm: clock.driftPpm },
    title: commas([name, ...words.filter((word) => word !== '')]),
  }
}

/** The first of the protocol’s dials that runs. */
function dialOf(marks: readonly Visual[], { state: now, timers }: NodeView): NodeModel['dial'] {
  for (const mark of now.up === 'down' ? [] : marks) {
    const timer = mark.is === 'dial' ? timers.find(({ name }) => name === mark.timer) : undefined
    if (mark.is === 'dial' && timer) return { text: translate(mark.text), timer }
  }
  return undefined
}

/** `down`; nothing for a node that is up. */
export function upText(up: NodeState['up']): string {
  if (up === 'up') return ''
  return up === 'down' ? strings.down() : strings.paused()
}

type Trouble = (view: NodeView) => string

/** A word for all that can be wrong with a node, where it is. */
const troubles: Readonly<
  Record<Exclude<keyof NodeView, 'now' | 'client' | 'clock' | 'timers' | 'disk' | 'inbox'>, Trouble>
> = {
  // Whoever is down or paused does nothing at all.
  slowUs: ({ state: now, slowUs }) =>
    slowUs > 0 && now.up === 'up' ? strings.slowBy({ time: durationText(slowUs) }) : '',
  ...(Object.fromEntries(
    toggleFaultKinds.map((kind): [string, Trouble] => [kind, (view) => (view[kind] ? switches[kind].state() : '')]),
  ) as Record<ToggleFaultKind, Trouble>),
  waiting: ({ state: now, deferredCount: waiting }) =>
    now.up === 'paused' && waiting > 0 ? strings.waiting({ count: waiting }) : '',
}

/** What is wrong with it: slow, disk full, … */
export const troublesOf = (view: NodeView): readonly string[] =>
  Object.values(troubles)
    .map((trouble) => trouble(view))
    .filter((word) => word !== '')

const atRiskIn = (store: readonly Pile[]): readonly string[] =>
  store.flatMap(({ bundles }) => bundles.flatMap(({ state, ops }) => (state === 'risk' ? ops : [])))

/** It stands below the newest: what it says of others names them. */
function standingText(store: readonly Pile[], onDisks: ReadonlySet<string>, shared: ReadonlySet<string>): string {
  const textOf = (
    wanted: Bundle['state'],
    words: () => string,
    wordsOf: (values: { readonly what: string }) => string,
    piles = store,
  ): string => {
    const pile = piles.find(({ bundles }) => bundles.some(({ state }) => state === wanted))
    if (!pile) return ''
    const meant = pile.bundles.filter(({ state }) => state === wanted)
    return pile.bundles.at(-1)?.state === wanted ? words() : wordsOf({ what: commas(meant.map(({ text }) => text)) })
  }
  // A box says itself what it is.
  const rows = store.filter(({ as }) => as === 'row')
  const risks = atRiskIn(store)
  const atRisk = risks.some((op) => onDisks.has(op))
    ? textOf('risk', strings.othersDown, strings.othersDownIs)
    : risks.some((op) => shared.has(op))
      ? ''
      : textOf('risk', strings.alone, strings.aloneIs)
  return atRisk || textOf('lost', strings.lostWrite, strings.lostWriteIs, rows)
}

interface Stored {
  readonly endangered: Risks
  readonly piles: readonly Pile[]
}
const stores = new WeakMap<readonly Collection[], Stored>()

function storeOf(places: readonly Collection[], endangered: Risks, nameOf: NameOf): readonly Pile[] {
  const known = stores.get(places)
  if (known?.endangered === endangered) return known.piles
  const made = pilesOf(places, endangered, nameOf)
  const piles = known !== undefined && JSON.stringify(known.piles) === JSON.stringify(made) ? known.piles : made
  stores.set(places, { endangered, piles })
  return piles
}

const saved = new WeakMap<NodeState, { readonly disk: unknown; readonly same: boolean }>()

/** Is the part of the context that should survive a crash what the disk holds? Roles without a disk have nothing to lose. */
function isSaved(now: NodeState, disk: unknown): boolean {
  const memory = (now.context as { readonly disk?: unknown } | null)?.disk
  if (memory === undefined || memory === disk) return true
  const known = saved.get(now)
  if (known && known.disk === disk) return known.same
  const same = JSON.stringify(memory) === JSON.stringify(disk)
  saved.set(now, { disk, same })
  return same
}

/** What is left of the timer that runs next, 1 to 0; a paused node's stands still. */
export function ringOf({ timer, up }: NodeModel, at: Micros, stillAt: Micros): number | undefined {
  if (!timer || timer.dueAt <= timer.startedAt) return undefined
  return leftOf(timer, up === 'paused' ? stillAt : at)
}

const leftOf = ({ startedAt, dueAt }: TimerView, now: Micros): number =>
  Math.min(1, Math.max(0, (dueAt - now) / Math.max(1, dueAt - startedAt)))

/** `lease, 6.2 s`, and how much of it is left, 1 to 0. */
export function dialAt({ dial, up }: NodeModel, at: Micros, stillAt: Micros): DialLook | undefined {
  if (!dial) return undefined
  const now = up === 'paused' ? stillAt : at
  const time = durationText(Math.max(0, dial.timer.dueAt - now))
  return { left: leftOf(dial.timer, now), text: commas([dial.text, strings.left({ time })]) }
}

export interface DialLook {
  readonly left: number
  readonly text: string
}

/** What the node believes the time is. */
function wallOf({ wall, at: since, driftPpm }: NonNullable<NodeModel['clock']>, at: Micros): Micros {
  const passed = at - since
  return wall + passed + Math.floor((passed * driftPpm) / 1_000_000)
}

/** `4.26 s +50 ms`: what the node believes, and how far that is from the observer's time. */
export function clockText({ clock }: NodeModel, at: Micros, timed: Timed): string {
  if (!clock) return ''
  const wall = wallOf(clock, at)
  return `${timeText(wall, timed)} ${offsetText(wall - at, timed.protocol)}`
}

/** `clock 50 ms fast`, `clock is right`: for readers who have no timeline beside the stage. */
export function clockWords({ clock }: NodeModel, at: Micros, { protocol }: Timed): string {
  if (!clock) return ''
  const ahead = wallOf(clock, at) - at
  if (ahead === 0) return strings.clockRight()
  return (ahead > 0 ? strings.clockFast : strings.clockSlow)({ time: durationText(ahead, protocol) })
}
