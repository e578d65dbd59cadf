import { msToMicros, microsToMs, type OperationSpec } from '../../../../core/engine/protocol.ts'
import type { Intervention, InterventionKind } from '../../../../core/engine/interventions.ts'
import { scaleToInteger, pickRandom, drawUniform } from '../../../../core/engine/random.ts'
import type { Moment } from '../../../../core/engine/timeline.ts'
import type { World } from '../../../../core/engine/world.ts'
import type { Run } from '../../../../runtime/run.ts'

/** Draws of one seed, named by what they are for. */
export interface Dice {
  readonly one: <T>(name: string, items: readonly T[]) => T
  readonly integer: (name: string, min: number, max: number) => number
  readonly chance: (name: string) => number
}

export function diceOf(seed: number): Dice {
  const random = ((seed * 2_654_435_761) % 4_294_967_296) / 4_294_967_296
  return {
    one: (name, items) => pickRandom(random, name, items),
    integer: (name, min, max) => scaleToInteger(drawUniform(random, name), min, max),
    chance: (name) => drawUniform(random, name),
  }
}

/** What a learner sees, and may act upon. */
interface Sight {
  readonly run: Run
  readonly moment: Moment
  readonly world: World
  readonly atMs: number
  readonly servers: readonly string[]
  readonly clients: readonly string[]
  readonly dice: Dice
}

/** Undefined: there is nothing of that kind to act upon. */
type Aim = (sight: Sight) => Intervention | undefined

const anyOf = <T>(dice: Dice, name: string, items: readonly T[]): T | undefined =>
  items.length === 0 ? undefined : dice.one(name, items)

const node =
  (act: (node: string, sight: Sight) => Intervention, isFit: (up: string) => boolean = () => true): Aim =>
  (sight) => {
    const { world, dice } = sight
    const fit = world.nodes.filter(({ state: now }) => isFit(now.up)).map(({ state: now }) => now.id)
    // Now and then somebody does what cannot be done.
    const nodes = fit.length === 0 || dice.chance('misses') < 0.05 ? world.nodes.map(({ state: now }) => now.id) : fit
    const one = anyOf(dice, 'node', nodes)
    return one === undefined ? undefined : act(one, sight)
  }

const isUp = (up: string): boolean => up === 'up'

const link =
  (act: (ends: { from: string; to: string; oneWay: boolean }, sight: Sight) => Intervention): Aim =>
  (sight) => {
    const { dice, servers, clients, run, moment } = sight
    const { timeline } = run
    // Two that talk to each other.
    const talks = timeline.trace
      .slice(0, timeline.traceCount(moment) + 200)
      .flatMap((event) => (event.kind === 'send' ? [event.birth] : []))
    const birth = anyOf(dice, 'talk', talks)
    const all = [...servers, ...clients]
    const from = birth?.from ?? dice.one('from', all)
    const to = birth?.to ?? all.find((id) => id !== from)
    return to === undefined ? undefined : act({ from, to, oneWay: dice.chance('oneWay') < 0.3 }, sight)
  }

type Aimed = {
  from: string
  to: string
  type?: string
  sentAtMs?: number
  k?: number
  copy?: number
  nth?: number
}

const message =
  (act: (aimed: Aimed, sight: Sight) => Intervention, isHeld?: true): Aim =>
  (sight) => {
    const { world, dice } = sight
    const flights = world.inFlight.filter(({ heldAt }) => !isHeld || heldAt !== undefined)
    const flight = anyOf(dice, 'flight', flights)
    if (!flight) return undefined
    const { from, to, type, sentAt, k, copy } = flight.messageId
    return act(
      dice.chance('next') < 0.2 && !isHeld
        ? { from, to, nth: dice.integer('nth', 1, 2) }
        : { from, to, type, sentAtMs: microsToMs(sentAt), k, copy },
      sight,
    )
  }

const aims = {
  crash: node(
    (id, { atMs }) => ({ atMs, do: 'crash', node: id }),
    (up) => up !== 'down',
  ),
  restart: node(
    (id, { atMs }) => ({ atMs, do: 'restart', node: id }),
    (up) => up === 'down',
  ),
  wipe: node((id, { atMs }) => ({ atMs, do: 'wipe', node: id })),
  pause: node((id, { atMs }) => ({ atMs, do: 'pause', node: id }), isUp),
  resume: node(
    (id, { atMs }) => ({ atMs, do: 'resume', node: id }),
    (up) => up === 'paused',
  ),
  slow: node(
    (id, { atMs, dice, run }) => ({
      atMs,
      do: 'slow',
      node: id,
      delayMs: dice.integer('slow', 1, Math.ceil(run.plan.pace / 2)),
    }),
    isUp,
  ),
  skew: node((id, { atMs, dice }) => ({
    atMs,
    do: 'skew',
    node: id,
    offsetMs: dice.one('offset', [-3_600_000, -5000, -50, 0, 50, 5000, 3_600_000]),
  })),
  drift: node((id, { atMs, dice }) => ({
    atMs,
    do: 'drift',
    node: id,
    driftPpm: dice.one('drift', [-100_000, -1000, 1000, 100_000]),
  })),
  timeout: ({ atMs, world, dice }) => {
    const running = world.nodes.flatMap(({ state: now, timers }) =>
      now.up === 'up' ? timers.map(({ name }) => ({ node: now.id, timer: name })) : [],
    )
    const timer = anyOf(dice, 'timer', running)
    return timer && { atMs, do: 'timeout', ...timer }
  },
  diskFull: node((id, { atMs, world }) => ({
    atMs,
    do: 'diskFull',
    node: id,
    on: !world.nodes.some(({ state: now, diskFull }) => now.id === id && diskFull),
  })),
  noFsync: node((id, { atMs }) => ({ atMs, do: 'noFsync', node: id, on: true })),
  partition: ({ atMs, servers, clients, dice }) => {
    const all = [...servers, ...clients]
    const first = dice.one('first', servers)
    const second = all.filter((id) => id !== first)
    if (second.length === 0) return undefined
    const other = dice.one('second', second)
    const isLeft = (id: string): boolean => id === first || (id !== other && dice.chance(`side/${id}`) < 0.5)
    return { atMs, do: 'partition', sides: [all.filter(isLeft), all.filter((id) => !isLeft(id))] }
  },
  cut: link((ends, { atMs }) => ({ atMs, do: 'cut', ...ends })),
  lossy: link((ends, { atMs, dice }) => ({ atMs, do: 'lossy', ...ends, pct: dice.integer('loss', 20, 100) })),
  slowLink: link((ends, { atMs, dice, run }) => ({
    atMs,
    do: 'slowLink',
    ...ends,
    delayMs: dice.integer('delay', 1, Math.ceil(2 * run.plan.pace)),
  })),
  heal: ({ atMs, dice, world }) =>
    world.links.length === 0 && world.sides.length === 0 && dice.chance('in vain') < 0.9
      ? undefined
      : { atMs, do: 'heal', ...(dice.chance('all') < 0.3 && { all: true }) },
  drop: message((aimed, { atMs }) => ({ atMs, do: 'drop', ...aimed })),
  duplicate: message((aimed, { atMs }) => ({ atMs, do: 'duplicate', ...aimed })),
  hold: message((aimed, { atMs, dice, run }) => ({
    atMs,
    do: 'hold',
    ...aimed,
    ...(dice.chance('for ever') < 0.7 && { forMs: dice.integer('for', 1, Math.ceil(3 * run.plan.pace)) }),
  })),
  release: message((aimed, { atMs }) => ({ atMs, do: 'release', ...aimed }), true),
  op: (sight) => asked(sight, 'client'),
  operator: (sight) => asked(sight, 'operator'),
  set: ({ atMs, run, dice }) => {
    const { knobs, rules } = run.plan.protocol
    if (rules.length > 0 && dice.chance('rule') < 0.5) {
      return { atMs, do: 'set', rule: dice.one('which rule', rules).id, on: dice.chance('on') < 0.5 }
    }
    const [knob, known] = dice.one('knob', Object.entries(knobs))
    const value =
      known.kind === 'choice'
        ? dice.one('choice', known.choices)
        : known.kind === 'flag'
          ? dice.chance('flag') < 0.5
          : known.kind === 'number'
            ? Math.min(known.max, Math.max(known.min, Math.round(known.default * dice.one('times', [0.5, 1, 2, 4]))))
            : known.default
    return { atMs, do: 'set', knob, value }
  },
} satisfies Partial<Record<InterventionKind | 'operator', Aim>>

/** Kinds that came later, drawn now and then: what an older seed does stays as it was. */
const rareAims: Readonly<Record<Exclude<InterventionKind, keyof typeof aims>, Aim>> = {
  add: ({ atMs, world }) => ({ atMs, do: 'add', node: `n${world.nodes.length + 1}` }),
  remove: node((id, { atMs }) => ({ atMs, do: 'remove', node: id })),
  bandwidth: link(({ from, to, oneWay }, { atMs, dice }) => ({
    atMs,
    do: 'bandwidth',
    from,
    to,
    oneWay,
    kbps: dice.one('kbps', [0.1, 1, 8, 64]),
  })),
  tamper: ({ atMs, world, dice }) => {
    const flight = anyOf(dice, 'flight', world.inFlight)
    const part = anyOf(dice, 'part', Object.entries(flight?.message ?? {}).filter(isPlainPart))
    if (!flight || !part) return undefined
    const { from, to, type, sentAt, k, copy } = flight.messageId
    const [name, value] = part
    const patch = { [name]: falsified(value, world, dice) }
    return { atMs, do: 'tamper', from, to, type, sentAtMs: microsToMs(sentAt), k, copy, patch }
  },
}

/** What the page lets a learner change in a message. */
const isPlainPart = ([name, value]: [string, unknown]): boolean =>
  name !== 'type' && ['number', 'string', 'boolean'].includes(typeof value)

function falsified(value: unknown, world: World, dice: Dice): unknown {
  if (typeof value === 'number') return value + dice.one('by', [-1, 1, 10])
  if (typeof value === 'boolean') return !value
  const ids = world.nodes.map(({ state: now }) => now.id)
  return ids.includes(String(value)) ? dice.one('instead', ids) : 'tampered'
}

/** What the story's own people ask for, once more, or something like it. */
function asked({ atMs, run, dice, servers, clients }: Sight, by: OperationSpec['by']): Intervention | undefined {
  const { protocol, workload, script } = run.plan
  const operation = anyOf(
    dice,
    'operation',
    protocol.operations.filter((each) => each.by === by),
  )
  if (!operation || (by === 'client' && clients.length === 0)) return undefined
  const { op, takes, semantics: does } = operation
  const known = [...workload, ...script.filter((line) => line.do === 'op')].filter((each) => each.op === op)
  const like = anyOf(dice, 'like', known)
  if (!like && takes.length > 0 && (by === 'operator' || operation.semantics === 'txn')) return undefined
  const who = by === 'operator' ? { node: dice.one('server', servers) } : { client: dice.one('client', clients) }
  return {
    atMs,
    do: 'op',
    op,
    ...who,
    ...(takes.includes('key') && { key: like?.key ?? 'x' }),
    ...(takes.includes('value') && {
      value: like?.value ?? (does === 'cas' ? [1, 2] : dice.integer('value', 1, 99)),
    }),
    ...(like?.txn !== undefined && { txn: like.txn }),
    ...(like?.to !== undefined && { to: like.to }),
  }
}

/** An act of any kind, aimed at what there is: messages under way, timers that run, those who talk to each other. */
export function randomAct(run: Run, at: number, dice: Dice): Intervention {
  const moment = run.timeline.momentAt(at)
  const world = run.timeline.worldAt(moment)
  const namesOf = (isClient: boolean) =>
    world.nodes.filter(({ client }) => client === isClient).map(({ state: now }) => now.id)
  const sight = {
    run,
    moment,
    world,
    atMs: microsToMs(msToMicros(microsToMs(at))),
    servers: namesOf(false),
    clients: namesOf(true),
    dice,
  }
  const all = Object.entries(dice.chance('rare') < 0.15 ? rareAims : aims)
  for (let turn = 0; turn < 20; turn++) {
    const [, aim] = dice.one(`kind ${turn}`, all)
    const act = aim(sight)
    if (act) return act
  }
  return { atMs: sight.atMs, do: 'crash', node: dice.one('last', sight.servers) }
}
