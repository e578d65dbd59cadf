import type { Knob, Protocol } from '../../core/engine/protocol.ts'
import type { KeyedRng } from '../../core/engine/keyed-rng.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { bare } from './trial-runner.ts'
import { spansOf } from './baseline.ts'

/** Other settings than the learner's own: they matter more than clever faults. */

/** One of the library's runs. What a rule guards may exist only where a scenario is mended, so its variants count. */
export interface Shelved {
  readonly id: string
  readonly scenario: Scenario
}

export const shelvedOf = (library: readonly Scenario[]): readonly Shelved[] =>
  library.flatMap((told) =>
    [told, ...(told.variants ?? []).map(({ id }) => applyVariant(told, id))].map((each) => ({
      id: told.id,
      scenario: bare(each),
    })),
  )

/** Two years, where a second stands for a day. */
const YEARS_MS = 730_000
const [SHORTEST_MS, LONGEST_MS] = [3000, 20_000]

/** A cluster to which nothing happens: some of its settings are drawn, and it lasts a few of its timeouts. */
export function drawSetting(protocol: Protocol, like: Scenario, dice: KeyedRng): Scenario {
  const share = dice.pick('turned', [0.1, 0.3, 0.6])
  const knobs = Object.fromEntries(
    Object.entries(protocol.knobs)
      .filter(([name, { kind }]) =>
        dice.chance(`turns/${name}`, kind === 'number' || kind === 'range' ? share / 2 : share),
      )
      .map(([name, knob]) => [name, drawValue(knob, knob.default, dice.scope(name))]),
  )
  const longestMs = Math.max(0, ...spansOf(protocol, knobs).filter((ms) => 4 * ms <= LONGEST_MS))
  const { v, id, title, chapter, question } = like
  return {
    v,
    id,
    title,
    chapter,
    question,
    sources: [],
    protocol: protocol.id,
    knobs,
    nodes: dice.pick('nodes', [3, 3, 3, 3, 2, 4, 5]),
    clients: dice.pick('clients', [1, 2, 2, 3]),
    ...drawNetwork(protocol, dice),
    seed: dice.integer('seed', 1, 999),
    endMs: protocol.timeUnit === 'day' ? YEARS_MS : Math.max(SHORTEST_MS, 4 * longestMs),
    script: [],
    expect: [],
  }
}

/** Mostly the calm one. A rough one tries a fault on every message at once, where the protocol is built for that. */
function drawNetwork({ tolerates }: Protocol, dice: KeyedRng): Pick<Scenario, 'network'> {
  const weather = dice.pick('weather', ['calm', 'calm', 'calm', 'uneven', 'rough', 'rough'])
  if (weather === 'calm') return {}
  const chance = {
    ...(tolerates.includes('drop') && dice.chance('loses', 0.7) && { lossPct: 10 }),
    ...(tolerates.includes('duplicate') && { duplicatePct: 15 }),
  }
  return { network: { delayMs: [1, 30], clientDelayMs: [1, 20], ...(weather === 'rough' && chance) } }
}

/** Below this a whole number counts things, such as copies or retries: one more or less matters. */
const FEW = 20

/** A value that the knob takes, not far from `now`. */
export function drawValue(knob: Knob, now: unknown, dice: KeyedRng): unknown {
  if (knob.kind === 'choice') return dice.pick('choice', knob.choices)
  if (knob.kind === 'flag') return dice.chance('flag', 0.5)
  const within = (value: number) => Math.min(knob.max, Math.max(knob.min, value))
  const step = knob.kind === 'number' ? (knob.step ?? 1) : 1
  const scaled = (value: number, name: string) =>
    within(
      Number(
        (Math.round((value * dice.pick(name, [0.1, 0.25, 0.5, 0.5, 0.8, 1.2, 2, 3, 10])) / step) * step).toPrecision(
          12,
        ),
      ),
    )
  if (knob.kind === 'range') {
    const [min, max] = now as readonly [number, number]
    return [scaled(min, 'both'), scaled(max, dice.chance('together', 0.5) ? 'both' : 'max')].toSorted((a, b) => a - b)
  }
  const value = now as number
  if (step === 1 && knob.unit === undefined && value < FEW)
    return within(dice.integer('count', Math.ceil(knob.min), value + 3))
  return scaled(value === 0 ? Math.min(100, knob.max / 10) : value, 'number')
}
