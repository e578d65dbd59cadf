import type { Knob, OperationSpec, Protocol, Value } from '../../../core/engine/protocol.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { pickRandom } from '../../../core/engine/random.ts'
import type { OpSpec } from '../../../core/engine/scenario.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { Weather } from './random-faults.ts'

/**
 * Nothing fails: any number of servers, any settings, all that can be asked, also of what was never written. Within as many seeds as it
 * has values each setting has had them all.
 */

const SERVERS = [3, 1, 5, 2, 4, 7]
const KEYS = ['x', 'y', 'z']
const ASKED = 40
const UNTIL_MS = 1000

export function calm(protocol: Protocol, { seed, integer }: KeyedRng): Weather {
  const inTurn = <T>(name: string, values: readonly T[]): T => {
    const round = Math.floor(seed / values.length) / 4_294_967_296
    return values[(seed + pickRandom(round, name, [...values.keys()])) % values.length] as T
  }
  const nodes = inTurn('servers', SERVERS)
  const clients = inTurn('clients', [2, 1, 3])
  const operations = protocol.operations.filter(({ by }) => by === 'client')
  const isMixed = ['write', 'append'].every((does) => operations.some((each) => each.semantics === does))
  return {
    kinds: [],
    faults: 0,
    nodes,
    clients,
    network: { delayMs: [1, 10], clientDelayMs: [1, 10] },
    knobs: Object.fromEntries(
      Object.entries(protocol.knobs).map(([name, knob]) => [name, inTurn(name, valuesOf(knob))]),
    ),
    // Now and then while much is still to be answered.
    endMs: inTurn('end', [3000, 3000, UNTIL_MS]),
    workload: Array.from({ length: ASKED }, (_, i) => ({
      atMs: integer(`at ${i}`, 0, UNTIL_MS - 1),
      client: `c${integer(`client ${i}`, 1, clients)}`,
      ...asked(operations[integer(`op ${i}`, 0, operations.length - 1)] as OperationSpec, {
        key: KEYS[integer(`key ${i}`, 0, KEYS.length - 1)] as string,
        value: i + 1,
        earlier: integer(`earlier ${i}`, 1, ASKED),
        isMixed,
      }),
    })).toSorted((a, b) => a.atMs - b.atMs),
    script: inTurn('operators', [true, false]) ? operatorsOf(protocol, nodes, inTurn) : [],
  }
}

interface About {
  readonly key: string
  readonly value: Value
  /** What may have been written. */
  readonly earlier: Value
  /** Registers and lists share their names: the last key is a list, and nothing else. */
  readonly isMixed: boolean
}

/** Each value is written once, so that it can be told who was shown what. */
function asked(
  { op, semantics: does, takes, removes }: OperationSpec,
  { key: drawn, value, earlier, isMixed }: About,
): Pick<OpSpec, 'op' | 'key' | 'value' | 'txn'> {
  const [first = '', list = ''] = [KEYS[0], KEYS.at(-1)]
  const isOfList = drawn === list
  const key = !isMixed || does === 'read' || isOfList === (does === 'append') ? drawn : isOfList ? first : list
  if (does === 'txn' && takes.length === 0) {
    const steps = [{ do: 'read', key } as const, { do: 'write', key, value } as const]
    return { op, txn: [{ do: 'begin' }, ...steps, { do: 'commit' }] }
  }
  return {
    op,
    ...(takes.includes('key') && { key }),
    ...(takes.includes('value') && { value: does === 'cas' ? [null, value] : removes ? earlier : value }),
  }
}

const operatorsOf = (
  { operations }: Protocol,
  nodes: number,
  inTurn: <T>(name: string, values: readonly T[]) => T,
): readonly Intervention[] => {
  const servers = Array.from({ length: nodes }, (_, i) => `n${i + 1}`)
  return operations
    .filter(({ by }) => by === 'operator')
    .map(({ op, takes }, i) => ({
      atMs: 300 + 300 * i,
      do: 'op',
      node: inTurn(`where ${op}`, servers),
      op,
      ...(takes.includes('key') && { key: inTurn(`who ${op}`, servers) }),
    }))
}

/**
 * All that a knob can be; of numbers the ends that make sense, of times what leaves time for an answer: whoever gives up before one can
 * come takes all others for dead, which is no health.
 */
function valuesOf(knob: Knob): readonly unknown[] {
  switch (knob.kind) {
    case 'choice':
      return knob.choices
    case 'flag':
      return [true, false]
    case 'number': {
      const { min, max, unit } = knob
      const more = Math.min(max, 2 * knob.default || 100)
      return unit === 'ms' && min > 0 ? [knob.default, more] : [knob.default, min, more]
    }
    case 'range':
      return [knob.default, knob.default.map((end) => Math.min(knob.max, 2 * end))]
  }
}
