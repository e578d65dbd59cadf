import type { Protocol } from '../../../core/engine/protocol.ts'
import { createKeyedRng, type KeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { OpSpec, Scenario } from '../../../core/engine/scenario.ts'
import { createRandomScript } from '../../../core/engine/testing/random-script.ts'
import { cluster } from './cluster.ts'

/** A storm that differs from the usual one. Its `script` comes on top of the faults. */
export interface Weather extends Partial<Scenario> {
  /** Left out: all that the protocol tolerates. */
  readonly kinds?: Protocol['tolerates']
  readonly faults?: number
  /** Faults and requests end by then; left out: 2,000. */
  readonly untilMs?: number
}

const CLIENTS = 2
/** Of all clients together. */
const ASKS_PER_SECOND = 60

/**
 * Faults of all kinds that the protocol tolerates, over settings at random and all that clients can ask; then there is time to settle.
 * The same for the same seed.
 */
export function storm(protocol: Protocol, seed: number, changeOf: (dice: KeyedRng) => Weather = () => ({})): Scenario {
  const dice = createKeyedRng(seed)
  const { kinds = protocol.tolerates, faults = 20, untilMs = 2000, script = [], ...change } = changeOf(dice)
  const scenario = cluster(
    protocol,
    {
      nodes: dice.pick('nodes', [1, 2, 3, 3, 5]),
      clients: CLIENTS,
      network: {
        delayMs: [1, 20],
        clientDelayMs: [1, 10],
        tail: { pct: 5, delayMs: [50, 150] },
        lossPct: 2,
        duplicatePct: 5,
      },
      knobs: settings(protocol, dice),
      seed,
      endMs: untilMs + 2000,
    },
    change,
  )
  const [servers, clients] = [namesOf('n', scenario.nodes), namesOf('c', scenario.clients ?? 0)]
  return {
    ...scenario,
    workload: change.workload ?? requests(protocol, clients, untilMs),
    script: [
      ...createRandomScript({ seed, kinds, servers, clients, timers: protocol.timers, untilMs, faultCount: faults }),
      ...script,
    ].toSorted((a, b) => a.atMs - b.atMs),
  }
}

const namesOf = (letter: string, nodes: Scenario['nodes']): readonly string[] =>
  typeof nodes === 'number' ? Array.from({ length: nodes }, (_, i) => `${letter}${i + 1}`) : nodes.map(({ id }) => id)

/** Choices and flags at random, clients that ask again; the rest as it comes. */
function settings({ knobs }: Protocol, dice: KeyedRng): Record<string, unknown> {
  const chosen = Object.entries(knobs).flatMap(([name, knob]) => {
    if (knob.kind === 'choice') return [[name, dice.pick(name, knob.choices)]]
    return knob.kind === 'flag' ? [[name, dice.pick(name, [true, false])]] : []
  })
  return {
    ...Object.fromEntries(chosen),
    ...('clientRetries' in knobs && { clientRetries: dice.integer('clientRetries', 0, 2) }),
  }
}

/** One key is a register, the other a list; both are read. */
function requests(protocol: Protocol, clients: readonly string[], untilMs: number): readonly OpSpec[] {
  const all = clients.flatMap((client) =>
    protocol.operations
      .filter(({ by }) => by === 'client')
      .flatMap(({ op, semantics: does, takes }): OpSpec[] => {
        if (does === 'read') return ['register', 'list'].map((key) => ({ op, key }))
        if (does === 'txn') return [{ op, key: 'register', ...(takes.length === 0 && { txn: stepsOf(client) }) }]
        if (does === 'cas') return [{ op, key: 'register', value: [null, 1] }]
        return [{ op, key: does === 'write' ? 'register' : 'list' }]
      })
      .map((asked) => ({ ...asked, client, untilMs })),
  )
  return all.map((asked) => ({ ...asked, poissonPerSecond: ASKS_PER_SECOND / all.length }))
}

/** Each client looks at both rows and writes its own, so that none may be in the way of another and yet not fit with it. */
const stepsOf = (client: string): OpSpec['txn'] => [
  { do: 'begin' },
  { do: 'select', value: true },
  { do: 'write', key: client === 'c1' ? 'register' : 'list', value: 1 },
  { do: 'write', value: [['>', 20], 0], if: { step: 1, min: 1 } },
  { do: 'commit' },
]
