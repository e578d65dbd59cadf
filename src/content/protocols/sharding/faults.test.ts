import { expect } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import { breaks } from '../testing/breaks.ts'
import { survives } from '../testing/survives.ts'
import type { Storms, Survived } from '../testing/survives.ts'
import { protocol } from './protocol.ts'
import { placements } from './placement/scheme.ts'
import { countOf } from './rows.ts'
import type { Server } from './definitions.ts'
import { order } from './testing/shards.ts'

const FAULTS_UNTIL_MS = 4000
/**
 * Each client asks one thing after the other, and may have most of its 54 requests still before it when the faults are over: of 100 ms
 * each, with a redirect and now and then a loss.
 */
const ALL_ASKED_MS = 12_000
const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5']

/** Every 100 ms a server is told to join or to leave, or another placement is chosen. */
const orders = ({ pick: one }: KeyedRng) =>
  Array.from({ length: FAULTS_UNTIL_MS / 100 - 1 }, (_, i): readonly Intervention[] => {
    const atMs = 100 * (i + 1) + 1
    const op = one(`op ${i}`, ['join', 'leave', 'join', 'leave', 'remap'] as const)
    if (op !== 'remap') return [order(atMs, op, one(`shard ${i}`, SERVERS.slice(1)))]
    return [{ atMs, do: 'set', knob: 'placement', value: one(`placement ${i}`, placements) }, order(atMs, op)]
  }).flat()

/** Three people read and write while shards come and go. */
const storms: Storms = {
  protocol,
  checks: ['linearizable', 'acked-writes-survive'],
  weather: (dice) => ({
    nodes: SERVERS.length,
    clients: 3,
    untilMs: FAULTS_UNTIL_MS,
    endMs: FAULTS_UNTIL_MS + ALL_ASKED_MS,
    network: { delayMs: [1, 30], tail: { pct: 5, delayMs: [50, 150] }, lossPct: 2, duplicatePct: 5 },
    knobs: { tokens: 4, resendMs: 60, clientTimeoutMs: 200 },
    workload: ['c1', 'c2', 'c3'].flatMap((client, i) => [
      { untilMs: FAULTS_UNTIL_MS, every: 150, client, op: 'write', key: `k${i + 1}` },
      { untilMs: FAULTS_UNTIL_MS, every: 150, client, op: 'read', key: `k${((i + 1) % 3) + 1}` },
    ]),
    script: [
      ...orders(dice),
      // Whoever has stopped for want of disk is started again.
      ...SERVERS.flatMap((node): Intervention[] => [
        { atMs: FAULTS_UNTIL_MS, do: 'crash', node },
        { atMs: FAULTS_UNTIL_MS, do: 'restart', node },
      ]),
    ],
  }),
}

const disksOf = ({ world }: Survived) =>
  world.nodes.flatMap(({ state: now, client }) => (client ? [] : [(now.context as Server).disk]))

survives('each key stays in one place, written and read as if there were one server, and every change is carried out', {
  ...storms,
  and(run) {
    const disks = disksOf(run)
    expect(disks.reduce((sum, { rows }) => sum + countOf(rows), 0)).toBe(12)
    expect(disks.flatMap(({ unsettled, awaited }) => [...unsettled, ...awaited])).toEqual([])
  },
  pinned: {
    1797811473: 'a client still had requests in line when the run ended',
    1797811808: 'the same, behind a slow link',
  },
  often: { changes: [3, (run) => (disksOf(run)[0]?.map.epoch ?? 1) - 1] },
})

breaks(storms, {
  'owner-answers': { seed: 1, by: 'one-home' },
  'data-first': { seed: 1, by: 'newest-stays' },
  'keep-until-moved': { seed: 1, by: 'no-key-lost' },
})
