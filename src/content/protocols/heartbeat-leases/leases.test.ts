import { describe, expect, test } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { findViolatedChecks, clusterTestScenario } from '../testing/scenario-builders.ts'
import { crashAndRestart, cutLinkAt } from '../testing/intervention-builders.ts'
import { protocol } from './protocol.ts'
import { countWorkerWorkUnits, monitorWorkerScenario, getWorkerHeldTasks } from './testing/monitor-worker-fixtures.ts'

/** n1 is the monitor, n2 has task 1, n3 task 2, and n4 is spare. Heartbeat: 100 ms, timeout: 350 ms, lease: 1,060 ms. */

const crash: Intervention = { atMs: 1051, do: 'crash', node: 'n2' }
const noMargin = { clockMarginPct: 0 }

const runCluster = (overrides: Partial<Scenario> = {}) =>
  runTestScenario(clusterTestScenario(protocol, monitorWorkerScenario, overrides), protocol)
const measure = (overrides: Partial<Scenario>) =>
  runScenarioHeadless(clusterTestScenario(protocol, monitorWorkerScenario, overrides), protocol).measures

describe('task leases', () => {
  test('assigns tasks round-robin once the workers request them', () => {
    const run = runCluster()
    expect(['n2', 'n3', 'n4'].map((id) => getWorkerHeldTasks(run, id, 20))).toEqual([[1], [2], []])
    expect(getWorkerHeldTasks(run, 'n2', 19)).toEqual([])
    expect(countWorkerWorkUnits(run, 'n2', 1000)).toBeGreaterThan(15)
  })

  test("reassigns a crashed worker's task to the spare when its last lease expires", () => {
    const run = runCluster({ script: [crash], knobs: noMargin })
    expect(run.notes('dropped', 'handsOver', 'takesTask').slice(2)).toEqual([
      'dropped n1@1360',
      'handsOver n1@2070',
      'takesTask n4@2100',
    ])
  })

  test('without leases, reassigns a task as soon as its owner is suspected', () => {
    const run = runCluster({ script: [crash], rulesOff: ['leases'] })
    expect(run.notes('handsOver', 'takesTask').slice(2)).toEqual(['handsOver n1@1360', 'takesTask n4@1390'])
  })

  test('a task is idle for the rest of the last lease after its owner crashes', () => {
    const [crashAtMs, handoverMs] = [1051, 30]
    expect(measure({ script: [crash], knobs: noMargin })['ownerlessMs']).toBe(1010 + 1060 - crashAtMs + handoverMs)
    expect(measure({ script: [crash], rulesOff: ['leases'] })['ownerlessMs']).toBe(1010 + 350 - crashAtMs + handoverMs)
    expect(measure({ script: [crash] })['ownerlessMs']).toBe(1010 + 1325 - crashAtMs + handoverMs)
  })

  test('a partitioned worker stops when its lease, counted from its request, expires', () => {
    const run = runCluster({ script: [cutLinkAt(1051, 'n1', 'n2')], knobs: noMargin })
    expect(run.notes('leaseOver', 'handsOver')).toEqual(['leaseOver n2@2060', 'handsOver n1@2070'])
  })

  test('a resumed worker finds its lease expired and requests a new one', () => {
    const script: Intervention[] = [
      { atMs: 1051, do: 'pause', node: 'n2' },
      { atMs: 3033, do: 'resume', node: 'n2' },
    ]
    const run = runCluster({ script })
    const before = countWorkerWorkUnits(run, 'n2', 3032)
    expect([run.notes('leaseOver'), countWorkerWorkUnits(run, 'n2'), getWorkerHeldTasks(run, 'n2')]).toEqual([
      ['leaseOver n2@3033'],
      before,
      [],
    ])
    expect(run.notes('back')).toEqual(['back n1@3043'])
  })

  test('a worker that reconnects before its lease expires keeps its task', () => {
    const script: Intervention[] = [cutLinkAt(1051, 'n1', 'n2'), { atMs: 1500, do: 'heal' }]
    const run = runCluster({ script })
    expect([run.notes('handsOver'), getWorkerHeldTasks(run, 'n2')]).toEqual([[], [1]])
  })

  test('ignores a grant that was overtaken by a newer one', () => {
    const late: Intervention = { atMs: 2005, do: 'hold', from: 'n1', to: 'n4', type: 'grant', forMs: 200 }
    const run = runCluster({ script: [crash, late], knobs: noMargin })
    expect(run.events('deliver').filter(({ node, at }) => node === 'n4' && at === 2_220_000)).toHaveLength(1)
    expect([run.notes('losesTask'), getWorkerHeldTasks(run, 'n4', 2221)]).toEqual([[], [1]])
  })

  test('reassigns the tasks of several crashed workers to the least loaded ones', () => {
    const script: Intervention[] = [crash, { atMs: 1053, do: 'crash', node: 'n3' }]
    const run = runCluster({ nodes: 5, script })
    expect([getWorkerHeldTasks(run, 'n4'), getWorkerHeldTasks(run, 'n5')]).toEqual([[1], [2]])
  })

  test('if all workers are down, the tasks go to the first one that restarts', () => {
    const script: Intervention[] = [
      crash,
      { atMs: 1053, do: 'crash', node: 'n3' },
      ...crashAndRestart(1055, 'n4', 4001),
    ]
    expect(getWorkerHeldTasks(runCluster({ script }), 'n4')).toEqual([1, 2])
  })

  test('a restarted monitor keeps its assignments and waits a full lease to reassign', () => {
    const script: Intervention[] = [
      crash,
      ...crashAndRestart(2500, 'n1', 2600),
      { atMs: 2550, do: 'crash', node: 'n4' },
    ]
    const run = runCluster({ script, knobs: noMargin, endMs: 4500 })
    expect(run.notes('handsOver')).toEqual(['handsOver n1@2070', 'handsOver n1@3660'])
    expect(getWorkerHeldTasks(run, 'n3')).toEqual([1, 2])
  })

  test('a monitor with a full disk retries the reassignment', () => {
    const diskFull = (on: boolean, atMs: number): Intervention => ({ atMs, do: 'diskFull', node: 'n1', on })
    const run = runCluster({ script: [crash, diskFull(true, 2100), diskFull(false, 2800)] })
    expect(getWorkerHeldTasks(run, 'n4')).toEqual([1])
    expect(run.node('n1').state.context).toMatchObject({ disk: { 1: { node: 'n4', term: 2 } } })
    expect(run.notes('notStored').length).toBeGreaterThan(3)
  })
})

describe('clock drift', () => {
  const drift = (node: string, driftPpm: number): Intervention => ({ atMs: 500, do: 'drift', node, driftPpm })
  const violationsWith = (...drifts: Intervention[]) =>
    findViolatedChecks(
      clusterTestScenario(protocol, monitorWorkerScenario, { script: [...drifts, cutLinkAt(1051, 'n1', 'n2')] }),
      protocol,
    )

  test('the 25% margin tolerates clocks that drift by 10% in opposite directions', () => {
    expect(violationsWith(drift('n2', -100_000), drift('n1', 100_000))).toEqual([])
  })

  test('a holder whose clock is 30% slow is still working when the next owner starts', () => {
    expect(violationsWith(drift('n2', -300_000))).toEqual(['one-owner-per-task'])
  })
})
