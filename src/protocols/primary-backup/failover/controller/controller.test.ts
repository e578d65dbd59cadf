import { describe, expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import {
  crashAndRestart,
  crashAt,
  cutLinkAt,
  healAt,
  partitionNetworkAt,
  restartAt,
} from '#testing/protocols/intervention-builders.ts'
import { workloadWriteOp } from '#testing/protocols/scenario-builders.ts'
import { runPrimaryBackupTest } from '../../tests/harness.ts'
import type { ControllerState } from './controller.ts'

/** Runs the brokers n1 to n3 with the controller n4. */
function run(script: readonly Intervention[], { knobs, ...rest }: Partial<Scenario> = {}) {
  const cluster = runPrimaryBackupTest({
    nodes: 4,
    endMs: 4000,
    script: [...script],
    knobs: { manager: 'controller', ...knobs },
    ...rest,
  })
  const { timeline } = cluster
  const { operations } = timeline.worldAt(timeline.momentAt(4_000_000))

  return {
    cluster,
    operations,
    outcomes: operations.map(({ outcome }) => outcome),
    metadata: (atMs?: number) => (cluster.node('n4', atMs).state.context as ControllerState).disk,
  }
}

const cutBackups = [cutLinkAt(100, 'n1', 'n2'), cutLinkAt(100, 'n1', 'n3')]
const workload = [workloadWriteOp(200, 1), workloadWriteOp(1500, 2, { to: 'n1' })]

describe('the ISR', () => {
  test('loses the backups that lag, and regains them once they have caught up', () => {
    const { metadata, outcomes } = run([...cutBackups, healAt(2000)], { workload })
    expect(metadata(1000).isr).toEqual(['n1'])
    expect(metadata().isr).toEqual(['n1', 'n2', 'n3'])
    expect(outcomes).toEqual(['ok', 'ok'])
  })

  test('keeps a silent backup that has the whole log, until its session expires', () => {
    expect(run([...cutBackups, crashAt(100, 'n3')]).metadata().isr).toEqual(['n1', 'n2'])
  })

  test('keeps backups that are always slightly behind a busy primary', () => {
    const { metadata } = run([], { knobs: { acks: '1' }, workload: [{ every: 8, untilMs: 1000, op: 'write' }] })
    expect(metadata().version).toBe(0)
  })

  test('cannot shrink without the controller', () => {
    expect(run([...cutBackups, crashAt(100, 'n4')], { workload }).outcomes).toEqual(['unknown', 'unknown'])
  })
})

describe('below the minimum ISR', () => {
  test('a stored write has an unknown outcome, and a new one is rejected before the append', () => {
    const { cluster, outcomes } = run([...cutBackups, healAt(2000)], { knobs: { minIsr: 2 }, workload })
    expect(outcomes).toEqual(['unknown', 'failed'])
    expect(cluster.log('n2')).toEqual(['1·1'])
  })

  test('the rejected retry of a stored write does not count as failed', () => {
    expect(run(cutBackups, { knobs: { minIsr: 2, clientRetries: 3 }, workload }).outcomes).toEqual([
      'unknown',
      'failed',
    ])
  })

  test('writes with acks=1 succeed, but cannot be read', () => {
    const { operations } = run(cutBackups, {
      knobs: { minIsr: 2, acks: '1' },
      workload: [...workload, { atMs: 2000, op: 'read' }],
    })
    expect(operations).toMatchObject([{ outcome: 'ok' }, { outcome: 'ok' }, { outcome: 'ok', value: null }])
  })
})

describe('the controller', () => {
  test('elects an in-sync replica, even if unclean election is allowed', () => {
    const { metadata } = run([cutLinkAt(100, 'n1', 'n2'), crashAt(2000, 'n1')], {
      workload,
      rulesOff: ['no-unclean-election'],
    })
    expect(metadata().primary).toBe('n3')
  })

  test('waits for the last in-sync replica', () => {
    const { metadata } = run([...cutBackups, crashAt(2000, 'n1'), restartAt(3000, 'n1')], { workload })
    expect(metadata(2900)).toMatchObject({ primary: null, isr: ['n1'] })
    expect(metadata().primary).toBe('n1')
  })

  test('replaces an isolated primary, which acknowledges nothing', () => {
    const { metadata, outcomes } = run([partitionNetworkAt(100, 'n1 c1', 'n2 n3 n4')], { workload })
    expect(metadata().primary).toBe('n2')
    expect(outcomes).toEqual(['unknown', 'unknown'])
  })

  test('replaces a primary that restarts at once with an empty disk', () => {
    const { cluster } = run([{ atMs: 2000, do: 'wipe', node: 'n1' }], { workload })
    expect(cluster.role('n1')).toBe('backup E2')
    expect(cluster.log('n1')).toEqual(['1·1', '2·1', '–·2'])
  })

  test('changes nothing when it restarts', () => {
    expect(run(crashAndRestart(100, 'n4', 2000)).metadata().version).toBe(0)
  })

  test('needs a server to manage', () => {
    expect(() => run([], { nodes: 1 })).toThrow('at least 2 nodes')
  })
})
