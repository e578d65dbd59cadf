import * as v from 'valibot'
import {
  drift,
  flag,
  idSchema,
  ms,
  nonNegativeMs,
  opFields,
  percent,
  positive,
  record,
  refSchema,
  strict,
  text,
  wholeFrom,
  type Frozen,
} from './schema.ts'

/**
 * Every fault and every user act, as data: `{ atMs, do, … }`. With `withinMs` it comes at some time after `atMs`: see `fault-jitter.ts`.
 * To add one, see `docs/extending.md`.
 * Nodes are named by their ids or as they are shown; a `node` may be `@leader` or `@follower1`, `@follower2`, …, resolved at that instant.
 */

const counted = wholeFrom(0, Number.MAX_SAFE_INTEGER)
/** A message named by its birth (what a click records), or a selector that waits for the nth one sent from `atMs` on. */
const messageRef = {
  from: refSchema,
  to: refSchema,
  type: v.optional(text),
  sentAtMs: v.optional(nonNegativeMs),
  k: v.optional(counted),
  copy: v.optional(counted),
  nth: v.optional(wholeFrom(1, Number.MAX_SAFE_INTEGER)),
}
const node = { node: refSchema }
const link = { from: refSchema, to: refSchema, oneWay: v.optional(flag) }
/** `cut`, `lossy` and `slowLink` may concern one kind of message only. */
const linkFault = { ...link, type: v.optional(text) }
const twoSides = 'two sides or more, each a list of nodes'
const sides = v.pipe(v.array(v.array(refSchema, 'a list of nodes'), twoSides), v.minLength(2, twoSides))

/** Of a line drawn across the stage: its points, in hundredths of the stage's width and height. */
const drawn = v.pipe(v.array(v.strictTuple([percent, percent])), v.minLength(2), v.maxLength(12))
export type Drawn = Frozen<v.InferOutput<typeof drawn>>

const line = <const Do extends string, const Fields extends v.ObjectEntries>(name: Do, fields: Fields) =>
  strict({ atMs: nonNegativeMs, do: v.literal(name), ...fields, withinMs: v.optional(positive) })

const lines = [
  line('crash', node),
  line('restart', node),
  line('wipe', node),
  line('pause', node),
  line('resume', node),
  line('slow', { ...node, delayMs: nonNegativeMs }),
  line('skew', { ...node, offsetMs: ms }),
  line('drift', { ...node, driftPpm: drift }),
  line('timeout', { ...node, timer: text }),
  line('diskFull', { ...node, on: flag }),
  line('noFsync', { ...node, on: flag }),
  line('add', { node: idSchema, role: v.optional(text) }),
  line('remove', node),
  line('partition', { sides, along: v.optional(drawn) }),
  line('cut', linkFault),
  line('lossy', { ...linkFault, pct: percent }),
  line('slowLink', { ...linkFault, delayMs: nonNegativeMs }),
  line('bandwidth', { ...link, kbps: v.nullable(positive) }),
  // With `partitionOnly`, it ends the partition and keeps the faults of individual links.
  line('heal', {
    from: v.optional(refSchema),
    to: v.optional(refSchema),
    all: v.optional(flag),
    partitionOnly: v.optional(flag),
  }),
  line('drop', messageRef),
  line('duplicate', messageRef),
  line('hold', { ...messageRef, forMs: v.optional(nonNegativeMs) }),
  line('release', messageRef),
  line('tamper', { ...messageRef, patch: record }),
  line('op', { client: v.optional(refSchema), node: v.optional(refSchema), ...opFields }),
  line('set', {
    knob: v.optional(text),
    value: v.optional(v.unknown()),
    rule: v.optional(text),
    on: v.optional(flag),
  }),
] as const

export const interventionKinds = lines.map((each) => each.entries.do.literal)

export const interventionSchema = v.variant('do', lines, ({ expected }) =>
  expected === 'Object' ? 'a line { atMs, do, … }' : `one of ${interventionKinds.join(', ')}`,
)

export type Intervention = Frozen<v.InferOutput<typeof interventionSchema>>
export type InterventionKind = Intervention['do']
export type InterventionOf<K extends InterventionKind> = Extract<Intervention, { do: K }>

// ---------------------------------------------------------------- what kind of thing each of them is

/** A fault that lasts until another line of its kind ends it; of a link, also until it is healed. */
interface Lasting<Line> {
  /** Whether something is wrong from then on: `on: false` or a delay of 0 ends what was. */
  isOn(line: Line): boolean
}

interface LastingOnNode<Line> extends Lasting<Line> {
  /** A server that rests does not show it. */
  readonly hiddenWhile: readonly ('down' | 'paused')[]
  /** What has to happen to the node before it shows; null: it shows at once. */
  readonly awaits: 'persist' | 'timer' | 'start' | 'anything' | null
}

/** All that judges, draws or tells a line asks here what it is: a new kind has to answer all of it. */
type Nature<Line> = {
  /** Not what mends, what clients ask, or what an operator does. */
  readonly isFault: boolean
  /** It sets something that may have been so before, and the world shows whether it was. */
  readonly sets: boolean
} & (
  | { readonly to: 'node' | 'link' | 'network' | 'message' | 'settings'; readonly lasts: null }
  | { readonly to: 'node'; readonly lasts: LastingOnNode<Line> }
  | { readonly to: 'link'; readonly lasts: Lasting<Line> }
)

const natures = {
  crash: { to: 'node', isFault: true, sets: false, lasts: null },
  restart: { to: 'node', isFault: false, sets: false, lasts: null },
  wipe: { to: 'node', isFault: true, sets: false, lasts: null },
  pause: { to: 'node', isFault: true, sets: false, lasts: null },
  resume: { to: 'node', isFault: false, sets: false, lasts: null },
  slow: {
    to: 'node',
    isFault: true,
    sets: true,
    lasts: { isOn: ({ delayMs }) => delayMs > 0, hiddenWhile: ['down', 'paused'], awaits: 'anything' },
  },
  skew: {
    to: 'node',
    isFault: true,
    sets: true,
    lasts: { isOn: ({ offsetMs }) => offsetMs !== 0, hiddenWhile: ['down'], awaits: null },
  },
  drift: {
    to: 'node',
    isFault: true,
    sets: true,
    lasts: { isOn: ({ driftPpm }) => driftPpm !== 0, hiddenWhile: ['down'], awaits: 'timer' },
  },
  timeout: { to: 'node', isFault: true, sets: false, lasts: null },
  diskFull: {
    to: 'node',
    isFault: true,
    sets: true,
    lasts: { isOn: ({ on }) => on, hiddenWhile: ['down'], awaits: 'persist' },
  },
  noFsync: {
    to: 'node',
    isFault: true,
    sets: true,
    lasts: { isOn: ({ on }) => on, hiddenWhile: ['down', 'paused'], awaits: 'start' },
  },
  add: { to: 'node', isFault: false, sets: false, lasts: null },
  remove: { to: 'node', isFault: false, sets: false, lasts: null },
  partition: { to: 'network', isFault: true, sets: true, lasts: null },
  // The world does not show which messages a cut stops.
  cut: { to: 'link', isFault: true, sets: false, lasts: { isOn: () => true } },
  lossy: { to: 'link', isFault: true, sets: true, lasts: { isOn: ({ pct }) => pct > 0 } },
  slowLink: { to: 'link', isFault: true, sets: true, lasts: { isOn: ({ delayMs }) => delayMs > 0 } },
  bandwidth: { to: 'link', isFault: true, sets: true, lasts: { isOn: ({ kbps }) => kbps !== null } },
  heal: { to: 'network', isFault: false, sets: true, lasts: null },
  drop: { to: 'message', isFault: true, sets: false, lasts: null },
  duplicate: { to: 'message', isFault: true, sets: false, lasts: null },
  hold: { to: 'message', isFault: true, sets: false, lasts: null },
  release: { to: 'message', isFault: false, sets: false, lasts: null },
  tamper: { to: 'message', isFault: true, sets: false, lasts: null },
  op: { to: 'node', isFault: false, sets: false, lasts: null },
  set: { to: 'settings', isFault: false, sets: true, lasts: null },
} as const satisfies { readonly [K in InterventionKind]: Nature<InterventionOf<K>> } & {
  readonly [K in ToggleFaultKind]: { readonly to: 'node'; readonly lasts: object }
}

export const getTraits = (kind: InterventionKind): Nature<Intervention> => natures[kind]

type KindsWith<Trait> = {
  [K in InterventionKind]: (typeof natures)[K] extends Trait ? K : never
}[InterventionKind]

export type FaultKind = KindsWith<{ readonly isFault: true }>

/**
 * A fault of one node that is switched on and off: `{ node, on }`. Who can see a node sees the switch under the same name, and the
 * menu, the panel and the timeline take it from there.
 */
export type ToggleFault = Extract<Intervention, { readonly node: string; readonly on: boolean }>
export type ToggleFaultKind = ToggleFault['do']
export type Switches = Readonly<Record<ToggleFaultKind, boolean>>

export const switchKinds = lines
  .filter(({ entries }) => 'node' in entries && 'on' in entries)
  .map(({ entries }) => entries.do.literal as ToggleFaultKind)

export const allOff = Object.fromEntries(switchKinds.map((kind) => [kind, false])) as Switches

export const isToggleFaultKind = (kind: InterventionKind): kind is ToggleFaultKind => Object.hasOwn(allOff, kind)
export const isSwitch = (one: Intervention): one is ToggleFault => isToggleFaultKind(one.do)

export const isFaultKind = (kind: string): kind is FaultKind =>
  Object.hasOwn(natures, kind) && getTraits(kind as InterventionKind).isFault
