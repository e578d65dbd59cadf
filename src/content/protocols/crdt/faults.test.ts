import { survives } from '../testing/survives.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { Weather } from '../testing/random-faults.ts'
import { protocol } from './protocol.ts'

const FAULTS_UNTIL_MS = 900

/** Each client asks its own replica for all that there is. */
const weather = ({ pick: one }: KeyedRng): Weather => {
  const asks = (every: number, what: string, ops: readonly string[]) =>
    [1, 2, 3].map((who) => ({
      every,
      untilMs: FAULTS_UNTIL_MS,
      client: `c${who}`,
      to: `n${who}`,
      op: one(`${what} ${who}`, ops),
      key: 'x',
      value: one(`${what} value ${who}`, [1, 2, 3]),
    }))
  return {
    nodes: 3,
    clients: 3,
    faults: 10,
    untilMs: FAULTS_UNTIL_MS,
    endMs: 1500,
    network: { delayMs: [1, 30], clientDelayMs: [1, 5], duplicatePct: 5, lossPct: 5 },
    knobs: { gossipMs: 30, fanout: one('fanout', [1, 2]), clientTimeoutMs: 150 },
    workload: [
      ...asks(40, 'often', ['increment', 'decrement', 'add', 'write']),
      ...asks(70, 'rarer', ['remove', 'increment', 'write']),
    ],
  }
}

survives('nothing is forgotten, and who has heard of the same shows the same', { protocol, weather })

survives('once all is well the replicas agree, and but for a register’s earlier write nothing acknowledged is lost', {
  protocol,
  checks: ['replicas-converge', 'acked-writes-survive'],
  weather: (dice) => ({
    ...weather(dice),
    kinds: protocol.tolerates.filter((kind) => kind !== 'wipe'),
    knobs: { ...weather(dice).knobs, register: 'multi-value' },
    endMs: 5000,
    quietMs: 100,
  }),
})
