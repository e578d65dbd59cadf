import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { getRandomByzantineStrategies } from '#engine/simulator/faults/random-faults.ts'
import { resolveInitialConfig } from '#engine/simulator/plan.ts'
import { createKeyedRng, type KeyedRng } from '#engine/simulator/primitives/keyed-rng.ts'
import type { Protocol } from '#engine/simulator/protocol.ts'
import { appliesWithSettings, type ProtocolKnob } from '#engine/simulator/protocol/settings.ts'
import { toNodeSpecs } from '#engine/simulator/scenario/node-names.ts'
import type { NetworkSpec, Scenario } from '#engine/simulator/scenario/schema.ts'
import { createRandomFaultScript } from '#engine/simulator/testing/random-fault-script.ts'
import { createRandomFaultScenario } from './random-faults.ts'

interface EditInput {
  readonly scenario: Scenario
  readonly protocol: Protocol
  readonly servers: readonly string[]
  readonly clients: readonly string[]
  readonly node: string
  readonly other: string
  readonly atMs: number
  readonly rng: KeyedRng
}

type Edit = (input: EditInput) => Partial<Scenario>

const addToScript = ({ scenario }: EditInput, ...entries: readonly Intervention[]) => ({
  script: [...scenario.script, ...entries].toSorted((a, b) => a.atMs - b.atMs),
})

const addFaults =
  (...kinds: Protocol['tolerates']): Edit =>
  (input) => {
    const { scenario, protocol, servers, clients, atMs, rng } = input
    const faults = createRandomFaultScript({
      servers,
      clients,
      kinds,
      seed: rng.integer('seed', 0, 1e9),
      timers: protocol.timers,
      strategies: getRandomByzantineStrategies(protocol, resolveInitialConfig(scenario, protocol)),
      untilMs: 2 * atMs + 10,
      faultCount: rng.pick('count', [1, 2, 5]),
    })
    const isRepaired = rng.chance('repaired', 0.7)
    return addToScript(input, ...faults.filter((fault) => isRepaired || !['restart', 'heal'].includes(fault.do)))
  }

function drawKnobValue(knob: ProtocolKnob, { pick }: KeyedRng): unknown {
  if (knob.kind === 'choice') return pick('value', knob.choices)
  if (knob.kind === 'flag') return !knob.default
  if (knob.kind === 'text') return knob.default
  const scale = (value: number) =>
    Math.min(knob.max, Math.max(knob.min, Math.round((value || 20) * pick('factor', [0, 0.1, 0.3, 0.6, 1.5, 4]))))
  return knob.kind === 'number' ? scale(knob.default) : knob.default.map(scale)
}

const changeSetting: Edit = (input) => {
  const { scenario, protocol, atMs, rng } = input
  const config = resolveInitialConfig(scenario, protocol)
  const knobs = Object.entries(protocol.knobs).filter(([, knob]) => appliesWithSettings(knob, config))
  if (knobs.length === 0) return {}
  const [name, knob] = rng.pick('knob', knobs)
  const value = drawKnobValue(knob, rng)
  return knob.isFixed || rng.chance('initial', 0.5)
    ? { knobs: { ...scenario.knobs, [name]: value } }
    : addToScript(input, { atMs, do: 'set', knob: name, value })
}

const changeNetwork: Edit = ({ scenario, servers, clients, node, other, rng }) => {
  const all = [...servers, ...clients]
  const pairs = all.flatMap((a, i) => all.slice(0, i).map((b): [string, string] => [a, b]))
  const options = rng.pick<NetworkSpec>('options', [
    { topology: pairs.filter(([a, b]) => rng.chance(`${a} ${b}`, 0.75)) },
    { delayMs: [0, rng.pick('delay', [1, 30, 300])] },
    { tail: { pct: 10, delayMs: [50, 1500] } },
    { links: [{ from: node, to: other, delayMs: rng.pick('link', [[0, 0] as const, [200, 200] as const]) }] },
    { kbps: 50 },
    { lossPct: 15 },
    { duplicatePct: 30 },
    { fifo: false, delayMs: [1, 40] },
    { reliable: false },
  ])
  return { network: { ...scenario.network, ...options } }
}

const changeClock: Edit = ({ scenario, node, rng }) => {
  const size = rng.integer('size', -400, 400)
  const clock = rng.chance('offset', 0.5) ? { offsetMs: size } : { driftPpm: 2000 * size }
  return { nodes: toNodeSpecs('n', scenario.nodes).map((spec) => (spec.id === node ? { ...spec, clock } : spec)) }
}

/** Gives a server the disk of another one, which can be a state that no run reaches. */
const copyDisk: Edit = ({ scenario, node, rng }) => {
  const nodes = toNodeSpecs('n', scenario.nodes)
  const { disk } = rng.pick('owner', nodes)
  return { nodes: nodes.map((spec) => (spec.id === node ? { ...spec, disk } : spec)) }
}

const addCommand: Edit = (input) => {
  const { scenario, protocol, servers, node, other, atMs, rng } = input
  const config = resolveInitialConfig(scenario, protocol)
  const commands = protocol.operations.filter((spec) => spec.by === 'operator' && appliesWithSettings(spec, config))
  if (commands.length === 0) return {}
  const { op, takes, serverArgument, exampleValue = rng.integer('value', 1, 200) } = rng.pick('command', commands)
  const value = serverArgument?.in === 'value' ? servers.filter((id) => rng.chance(id, 0.7)) : exampleValue
  const fields = { ...(takes.includes('key') && { key: other }), ...(takes.includes('value') && { value }) }
  return addToScript(input, { atMs, do: 'op', node, op, ...fields })
}

const replaceServer: Edit = (input) => {
  const { node, atMs, rng } = input
  const added = { atMs: atMs + rng.integer('gap', 0, 200), do: 'add', node: rng.pick('id', [node, 'n99']) } as const
  return addToScript(input, { atMs, do: 'remove', node }, ...(rng.chance('added', 0.5) ? [added] : []))
}

const edits: readonly Edit[] = [
  addFaults('slow', 'cut', 'slowLink', 'lossy', 'bandwidth', 'diskFull'),
  addFaults('crash', 'partition'),
  addFaults('drop', 'hold', 'duplicate'),
  addFaults('timeout', 'pause', 'drift', 'skew'),
  addFaults('wipe', 'noFsync', 'crash', 'byzantine'),
  changeSetting,
  changeSetting,
  changeSetting,
  changeNetwork,
  changeClock,
  copyDisk,
  addCommand,
  addCommand,
  replaceServer,
]

/**
 * Returns one of the `examples` or a random run within the model, with all rules on and a few edits that a user could
 * make. With many edits, one departure from the model would hide the others. The result may be invalid.
 */
export function createArbitraryScenario(protocol: Protocol, examples: readonly Scenario[], seed: number): Scenario {
  const rng = createKeyedRng(seed)
  const base =
    examples.length > 0 && rng.chance('example', 0.5)
      ? rng.pick('base', examples)
      : createRandomFaultScenario(protocol, seed, () => ({ faults: rng.pick('faults', [0, 2, 8]), untilMs: 1000 }))
  const script = base.script.filter((entry) => entry.do !== 'set' || entry.rule === undefined)
  const scenario: Scenario = { ...base, seed, rulesOff: [], script }
  const [servers, clients] = [toNodeSpecs('n', base.nodes), toNodeSpecs('c', base.clients ?? 1)].map((specs) =>
    specs.map(({ id }) => id),
  ) as [string[], string[]]
  for (let i = rng.integer('edits', 1, 4); i > 0; i--) {
    const editRng = rng.scope(i)
    const atMs = editRng.integer('at', 0, Math.floor(base.endMs * editRng.pick('part', [0.03, 0.2, 0.6])))
    const node = editRng.pick('node', servers)
    const other = editRng.pick('other', servers)
    const input = { scenario, protocol, servers, clients, node, other, atMs, rng: editRng }
    Object.assign(scenario, editRng.pick('edit', edits)(input))
  }
  return scenario
}
