import { pickRandom, drawUniform } from '../../../../core/engine/random.ts'
import type { KeyedRng } from '../../../../core/engine/keyed-rng.ts'
import type { RandomScenarioOverrides } from '../../testing/random-faults.ts'
import type { Level } from '../definitions.ts'
import type { Steps } from './database.ts'

const UNTIL_MS = 4000
const TRANSACTIONS = 40

/** Four sessions read, select and write three rows, each with values of its own. */
export const sessions = ({ seed }: KeyedRng, level: Level): RandomScenarioOverrides => ({
  nodes: [{ id: 'n1', disk: { rows: { x: -1, y: -2 } } }],
  clients: 4,
  faults: 10,
  untilMs: UNTIL_MS,
  network: { delayMs: [1, 20], clientDelayMs: [1, 20], lossPct: 1, duplicatePct: 5 },
  workload: ['c1', 'c2', 'c3', 'c4'].flatMap((client, who) =>
    Array.from({ length: TRANSACTIONS }, (_, i) => ({
      atMs: 1 + i * (UNTIL_MS / TRANSACTIONS) + who,
      client,
      op: 'txn',
      txn: stepsOf(seed, TRANSACTIONS * who + i),
    })),
  ),
  knobs: { level, idleMs: 300, clientTimeoutMs: 400, runsAgain: seed % 3 },
})

/** One to four steps, drawn for this transaction; its values are its own. */
function stepsOf(seed: number, nth: number): Steps {
  const random = seed / 4_294_967_296
  const length = 1 + Math.floor(drawUniform(random, `${nth}/length`) * 4)
  const steps = Array.from({ length }, (_, i): Steps[number] => {
    const label = `${nth}/${i}`
    const key = pickRandom(random, `${label}/key`, ['x', 'y', 'z'])
    const value = 10 * nth + i + 1
    switch (pickRandom(random, label, ['read', 'write', 'write', 'select', 'lock', 'delete'])) {
      case 'read':
        return { do: 'read', key }
      case 'lock':
        return { do: 'read', key, value: 'for update' }
      case 'select':
        return { do: 'select', value: ['mod', 2, 0] }
      case 'delete':
        return { do: 'write', value: [['=', value - 40], value] }
      default:
        return { do: 'write', key, value }
    }
  })
  const isUndone = drawUniform(random, `${nth}/undone`) < 0.1
  return isUndone ? [...steps, { do: 'abort' }] : steps
}
