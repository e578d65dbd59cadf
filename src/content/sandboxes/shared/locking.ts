import type { WorldSnapshot } from '../../../core/engine/world.ts'
import type { AlgorithmSandbox, SandboxRequest } from './definition.ts'
import { pickRunningServer } from './running-server.ts'

/** The parts that the sandboxes of the locking protocol have in common. */

/** By default, these keys are on consecutive sites. */
const KEYS = ['x', 'y', 'z', 'u', 'v', 'w']

const getRingKeys = (size: number): readonly string[] => KEYS.slice(0, Math.max(2, size))

/** Returns a schedule in which each transaction locks the key on its own site, and then needs the next site's key. */
export const createDeadlockRingSchedule = (size: number): string =>
  [0, 1]
    .flatMap((offset) => getRingKeys(size).map((_, i, keys) => `w${i + 1}(${keys[(i + offset) % keys.length]})`))
    .join(' ')

const getSites = ({ nodes }: WorldSnapshot): readonly string[] =>
  nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : state.id))

const run = (node: string, value: string) => ({ op: 'run', node, value })

const requests: readonly SandboxRequest[] = [
  {
    label: 'Run transaction',
    create: (count, world) => [run(pickRunningServer(world, count), count % 2 === 1 ? 'r(x) w(y)' : 'r(y) w(x)')],
  },
  {
    label: 'Try deadlock',
    create(_count, world) {
      const sites = getSites(world)
      return getRingKeys(sites.length).map((key, i, keys) =>
        run(sites[i % sites.length] ?? 'n1', `w(${key}) w(${keys[(i + 1) % keys.length]})`),
      )
    },
  },
  {
    label: 'Try upgrade',
    create: (count, world) => [0, 1].map((i) => run(pickRunningServer(world, count + i), 'r(x) w(x)')),
  },
]

export const createLockingSandbox = (
  algorithm: string,
  source: string,
  getSchedule: (size: number) => string,
): AlgorithmSandbox => ({
  source,
  sizes: [1, 2, 3, 4, 5, 6],
  defaultSize: 3,
  setup: (size) => ({
    protocol: 'locking',
    nodes: size,
    clients: 0,
    // An abort releases its locks before the next step, so that a typed schedule gives the textbook's result.
    knobs: { algorithm, schedule: getSchedule(size), stepMs: 160 },
    network: { delayMs: [38, 42] },
    pace: 80,
  }),
  requests,
})
