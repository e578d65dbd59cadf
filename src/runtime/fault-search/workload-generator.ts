import type { NodeId, OperationSpec, Protocol } from '../../core/engine/protocol.ts'
import type { KeyedRng } from '../../core/engine/keyed-rng.ts'
import type { Intervention, InterventionOf } from '../../core/engine/interventions.ts'
import type { OpSpec } from '../../core/engine/scenario.ts'
import { omit } from '../../lib/omit.ts'
import { drawAnchor, someOf } from './fault-generator.ts'
import { collects, type Baseline } from './baseline.ts'

/** What clients and operators ask for, drawn from what any protocol says of its operations. */

/** A request that is made once. */
type Request = Omit<InterventionOf<'op'>, 'do'>

const VALUE_MOST = 99

export const askedBy = ({ operations }: Protocol, who: OperationSpec['by']): readonly OperationSpec[] =>
  operations.filter(({ by }) => by === who)

/**
 * `count` requests of a few kinds, and mostly reads after them: what nobody looks at breaks few promises. `isBusy`: each comes several
 * times, so that one of them comes at a bad moment.
 */
export function drawWorkload(ground: Baseline, count: number, isBusy: boolean, dice: KeyedRng): readonly OpSpec[] {
  const all = askedBy(ground.protocol, 'client')
  const changes = someOf(
    all.filter(({ semantics: does }) => does !== 'read'),
    dice.scope('kinds'),
  )
  const reads = all.filter(({ semantics: does }) => does === 'read')
  const drawn = drawRequests(ground, changes.length > 0 ? changes : reads, count, dice)
  const looks = drawn.flatMap(({ atMs, key }, i): readonly Request[] => {
    const own = dice.scope(`look${i}`)
    if (reads.length === 0 || !own.chance('looks', 0.6)) return []
    const read = drawRequest(
      ground,
      reads,
      { atMs: atMs + own.pick('after', [20, 50, 100, 300, 1000]), value: 1, earlier: [] },
      own,
    )
    return [key !== undefined && read.key !== undefined ? { ...read, key } : read]
  })
  return [...drawn, ...looks].map((request, i) => (isBusy ? streamOf(request, dice.scope(i)) : request))
}

/** Each time with a value of its own. */
function streamOf(request: Request, dice: KeyedRng): OpSpec {
  if (request.txn) return request
  const every = dice.pick('every', [50, 100, 200, 400])
  const asked = typeof request.value === 'number' ? omit(request, 'value') : request
  return { ...asked, every, untilMs: request.atMs + every * dice.integer('times', 2, 8) }
}

/** `count` more after `before`: some close together, since races are made of that. Empty where there is nobody or nothing to ask. */
export function drawRequests(
  ground: Baseline,
  operations: readonly OperationSpec[],
  count: number,
  dice: KeyedRng,
): readonly Request[] {
  if (ground.clients.length === 0 || operations.length === 0) return []
  const before = ground.scenario.workload ?? []
  const drawn: Request[] = []
  for (let i = 0; i < count; i++) {
    const own = dice.scope(i)
    const earlier = [...before, ...drawn]
    const last = drawn.at(-1) ?? (before.length > 0 ? own.pick('last', before) : undefined)
    const rivals = ground.clients.filter((id) => id !== last?.client)
    const value = unusedValue(earlier, own)
    const isRace = last?.client !== undefined && rivals.length > 0 && own.chance('race', 0.3)
    drawn.push(
      isRace
        ? rivalOf(last, own.pick('rival', rivals), value, ground, own)
        : drawRequest(ground, operations, { atMs: timeOf(ground, last, own), value, earlier }, own),
    )
  }
  return drawn
}

/** Two writes of one value could not be told apart. */
function unusedValue(earlier: readonly OpSpec[], dice: KeyedRng): number {
  const used = new Set(earlier.flatMap(({ value, txn = [] }) => [value, ...txn.map((step) => step.value)].flat()))
  let value = dice.integer('value', 1, VALUE_MOST)
  while (used.has(value)) value++
  return value
}

function timeOf({ scenario }: Baseline, last: OpSpec | undefined, dice: KeyedRng): number {
  if (last && dice.chance('close', 0.5)) return (last.atMs ?? 0) + dice.pick('after', [0, 0, 5, 20, 50, 100, 200, 500])
  return 10 * dice.integer('at', 2, Math.max(2, Math.floor(scenario.endMs * 0.065)))
}

/** Another client does the same at about the same time, with a value of its own; of a transaction, perhaps to another row. */
function rivalOf(
  { atMs = 0, op, key, value: old, to, txn }: OpSpec,
  client: NodeId,
  value: number,
  { keys }: Baseline,
  dice: KeyedRng,
): Request {
  const swaps = dice.chance('swaps', 0.5)
  const otherThan = (row = '') => (swaps ? (keys.find((each) => each !== row) ?? row) : row)
  return {
    atMs: atMs + dice.pick('after', [0, 0, 1, 5, 10]),
    client,
    op,
    ...(key !== undefined && { key }),
    ...(old !== undefined && { value: typeof old === 'number' ? value : old }),
    ...(to !== undefined && { to }),
    ...(txn && {
      txn: txn.map((step, i) =>
        step.do === 'write' && step.key !== undefined ? { ...step, key: otherThan(step.key), value: value + i } : step,
      ),
    }),
  }
}

interface Occasion {
  readonly atMs: number
  readonly value: number
  readonly earlier: readonly OpSpec[]
}

function drawRequest(
  ground: Baseline,
  operations: readonly OperationSpec[],
  { atMs, value, earlier }: Occasion,
  dice: KeyedRng,
): Request {
  const changes = operations.filter(({ semantics: does }) => does !== 'read')
  const operation = dice.pick('op', changes.length > 0 && dice.chance('changes', 0.6) ? changes : operations)
  const { op, semantics: does, takes, serverArgument: names } = operation
  const to = dice.chance('aimed', 0.5) ? dice.pick('to', ground.servers) : undefined
  const asked = { atMs, client: dice.pick('client', ground.clients), op, ...(to !== undefined && { to }) }
  if (does === 'txn' && takes.length === 0) return { ...asked, txn: stepsOf(ground, atMs, value, dice) }
  // What is removed or compared is something that was there.
  const known = earlier.flatMap((each) => (typeof each.value === 'number' ? [each.value] : []))
  const old = known.length > 0 ? dice.pick('old', known) : null
  const given =
    does === 'cas'
      ? [dice.pick('expected', [null, old]), value]
      : does !== 'write' && dice.chance('again', 0.3)
        ? (old ?? value)
        : value
  return {
    ...asked,
    ...(takes.includes('value') && { value: given }),
    ...(names ? named(operation, ground, to, dice) : takes.includes('key') && { key: keyOf(operation, ground, dice) }),
  }
}

/** Mostly the first that fits: requests must meet to go wrong. A key is a register, a set or a list, never two of them. */
function keyOf({ semantics: does }: OperationSpec, { keys, collections }: Baseline, dice: KeyedRng): string {
  const kind = collects(does) ? does : undefined
  const fitting = keys.filter((key) => does === 'read' || collections.get(key) === kind)
  if (fitting.length === 0) return { add: 'set', append: 'list', none: 'register' }[kind ?? 'none']
  return dice.pick('key', dice.chance('first', 0.7) ? fitting.slice(0, 1) : fitting)
}

function stepsOf({ keys }: Baseline, fromMs: number, value: number, dice: KeyedRng): NonNullable<OpSpec['txn']> {
  let atMs = fromMs
  return Array.from({ length: dice.integer('steps', 1, 4) }, (_, i) => {
    const own = dice.scope(`step${i}`)
    const waits = own.chance('waits', 0.3)
    if (waits) atMs += own.pick('ms', [20, 50, 100, 200])
    const [key, when] = [own.pick('key', keys), waits && { atMs }]
    const does = own.pick('does', ['read', 'read', 'select', 'write', 'write', 'write'] as const)
    if (does === 'select') return { do: does, value: true, ...when }
    return { do: does, key, ...(does === 'write' && { value: value + i }), ...when }
  })
}

/** A server, a pair of them, or a list: what the operation names. */
function named(
  { serverArgument: names }: OperationSpec,
  { servers }: Baseline,
  asked: NodeId | undefined,
  dice: KeyedRng,
): Pick<OpSpec, 'key' | 'value'> {
  const spared = names?.except === 'first' ? servers[0] : names?.except && asked
  const among = (ids: readonly NodeId[], but: NodeId | undefined) =>
    ids.length > 1 ? ids.filter((id) => id !== but) : ids
  const can = among(servers, spared)
  const one = dice.pick('named', can)
  if (names?.in === 'pair') return { key: `${one}>${dice.pick('other', among(can, one))}` }
  return names?.in === 'value' ? { value: can.filter((id) => id === one || dice.chance(id, 0.5)) } : { key: one }
}

/** One of these acts of an operator, at a moment at which something happens. */
export function drawOrder(
  ground: Baseline,
  operations: readonly OperationSpec[],
  dice: KeyedRng,
): InterventionOf<'op'> {
  const operation = dice.pick('op', operations)
  const node = dice.pick('by', dice.chance('first', 0.5) ? ground.servers.slice(0, 1) : ground.servers)
  const { op, serverArgument: names, takes } = operation
  return {
    atMs: Math.ceil(drawAnchor(ground, dice).atMs) + dice.pick('after', [0, 1, 5, 20, 100]),
    do: 'op',
    node,
    op,
    ...(takes.includes('value') && { value: dice.integer('value', 1, VALUE_MOST) }),
    ...(names
      ? named(operation, ground, node, dice)
      : takes.includes('key') && { key: keyOf(operation, ground, dice) }),
  }
}

/** Now and then somebody reads, or writes and reads, soon after one of these lines. */
export function drawLooks(ground: Baseline, lines: readonly Intervention[], dice: KeyedRng): readonly Request[] {
  const { clients, protocol, scenario } = ground
  const asked = askedBy(protocol, 'client')
  const reads = asked.filter(({ semantics: does }) => does === 'read')
  if (clients.length === 0 || reads.length === 0 || lines.length === 0) return []
  const earlier = scenario.workload ?? []
  let { atMs } = dice.pick('after', lines)
  return dice.pick('looks', [[], [], [reads], [reads, reads], [asked, reads]]).map((operations, i) => {
    atMs += dice.pick(`pause${i}`, [10, 50, 100, 300, 500])
    return drawRequest(ground, operations, { atMs, value: unusedValue(earlier, dice.scope(i)), earlier }, dice.scope(i))
  })
}
