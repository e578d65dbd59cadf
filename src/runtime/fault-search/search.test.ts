import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { createPlan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { protocol as channel } from '../../content/protocols/message-delivery/protocol.ts'
import { protocol as primaryBackup } from '../../content/protocols/primary-backup/protocol.ts'
import { protocol as quorum } from '../../content/protocols/quorum-replication/protocol.ts'
import { protocol as raft } from '../../content/protocols/raft/protocol.ts'
import { findViolatedChecks, clusterScenario, writeOp } from '../../content/protocols/testing/scenario-builders.ts'
import { createRandomScenario } from '../../content/protocols/testing/random-faults.ts'
import { shrinkFaultScenario } from '../../content/protocols/testing/fault-tolerance-suite.ts'
import { scenario as d11 } from '../../content/scenarios/d11-chandy-lamport-snapshots.ts'
import { protocol as money } from '../../content/protocols/chandy-lamport/protocol.ts'
import { replaySolution } from '../exercise-grading/grade.ts'
import { TrialRunner } from './trial-runner.ts'
import { isToBlame } from './blame.ts'
import { actsIn, homeOf, search } from './search.ts'
import { ddmin } from './ddmin.ts'
import { setThroughout, turned, withoutRule } from './suspect.ts'
import { findSimplestSolution } from './goal-solver.ts'

describe('without a rule', () => {
  const quest = { scenario: clusterScenario(raft, { endMs: 1500 }), suspect: withoutRule('up-to-date-log-wins') }
  const find = () => search(quest, raft, { library: [], runsMost: 60 })
  const { found, runs } = find()
  const { scenario = quest.scenario, check = '' } = found ?? {}

  test('a story is found that breaks a promise, and keeps it with the rule on', () => {
    expect(findViolatedChecks(scenario, raft, 'up-to-date-log-wins')).toContain(check)
    expect(findViolatedChecks(scenario, raft)).not.toContain(check)
  })

  test('whoever is impatient gets the first story, shortened all the same, and no more runs are tried', () => {
    const hasty = search(quest, raft, { library: [], runsMost: 60, isImpatient: () => true })
    expect(hasty.found && actsIn(hasty.found.scenario)).toBeLessThanOrEqual(2)
    expect(hasty.runs).toBeLessThan(runs)
  })

  test('it needs each of its lines, and has the learner’s cluster', () => {
    for (const i of scenario.script.keys()) {
      const less = { ...scenario, script: scenario.script.toSpliced(i, 1) }
      expect(findViolatedChecks(less, raft, 'up-to-date-log-wins')).not.toContain(check)
    }
    expect([scenario.nodes, actsIn(scenario)]).toEqual([3, 1])
  })

  test('it is the same each time', () => expect(find().found).toEqual(found))

  test('a rule that was switched off on the way is off from the beginning', () => {
    const script = [{ atMs: 700, ...quest.suspect.now }]
    const home = homeOf({ ...quest, scenario: { ...quest.scenario, script } }, raft)
    expect([home.script, home.rulesOff]).toEqual([[], ['up-to-date-log-wins']])
  })
})

test('with all rules on Raft keeps its promises for as many runs as are allowed, and no more are tried', () => {
  const quest = { scenario: clusterScenario(raft, { endMs: 1000 }) }
  expect(search(quest, raft, { library: [], runsMost: 45 })).toEqual({ runs: 45 })
})

test('what is ticked at the playhead is what is searched, from the beginning', () => {
  const script = [{ atMs: 5, ...withoutRule('apply-once').before }]
  const plan = createPlan(clusterScenario(raft, { rulesOff: ['apply-once'], script }), raft)
  const searched = setThroughout(plan, { ...plan.config, rules: { 'apply-once': true } })
  expect(searched).toMatchObject({ rulesOff: [], knobs: {}, script: [] })
})

test('what a network has lost by chance becomes a fault of the story, or goes', () => {
  const scenario = clusterScenario(raft, { endMs: 1500, network: { lossPct: 5 } })
  const { found } = search({ scenario, suspect: withoutRule('up-to-date-log-wins') }, raft, {
    library: [],
    runsMost: 45,
  })
  expect(found?.scenario.network).toEqual({})
})

test('a write in the place of what was added under its key loses nothing', () => {
  const workload = [{ atMs: 200, op: 'add', key: 'x', value: 1 }, writeOp(1000, 3)]
  expect(findViolatedChecks(clusterScenario(quorum, { workload }), quorum)).not.toContain('acked-writes-survive')
})

describe('blame', () => {
  const bench = new TrialRunner(primaryBackup)
  /** Ana is told OK, and the primary's disk is gone before any replica has heard of it. */
  const loses = (ack: string, crashAtMs: number, more: Partial<Scenario> = {}) =>
    clusterScenario(primaryBackup, {
      knobs: { ack, failover: 'automatic' },
      endMs: 4000,
      workload: [writeOp(500, 1)],
      script: [
        { atMs: 100, do: 'slowLink', from: 'n1', to: 'n2', delayMs: 300 },
        { atMs: 100, do: 'slowLink', from: 'n1', to: 'n3', delayMs: 300 },
        {
          atMs: 400,
          do: 'partition',
          sides: [
            ['n1', 'c1'],
            ['n2', 'n3'],
          ],
        },
        { atMs: crashAtMs, do: 'wipe', node: 'n1' },
      ],
      ...more,
    })
  const lost = 'acked-writes-survive'

  test('a write that is lost with the rule on, too, says nothing of the rule', () => {
    const scenario = loses('async', 600, { rulesOff: ['fencing'] })
    expect(findViolatedChecks(scenario, primaryBackup, 'fencing')).toContain(lost)
    expect(isToBlame(bench, scenario, lost, withoutRule('fencing'))).toBe(false)
  })

  test('the setting without which it is kept, also in the runs near it, is to blame', () => {
    expect(isToBlame(bench, loses('async', 600), lost, turned('ack', 'async', 'majority'))).toBe(true)
  })

  test('nor does an invariant that breaks with the rule on, too', () => {
    const stands = (atMs: number, node: string) => ({ atMs, do: 'timeout', node, timer: 'election' }) as const
    const wiped = ['n1', 'n2', 'n3'].map((node) => ({ atMs: 100, do: 'wipe', node }) as const)
    const script = [stands(10, 'n1'), ...wiped, stands(110, 'n2')]
    const scenario = clusterScenario(raft, { endMs: 500, rulesOff: ['apply-once'], script })
    expect(findViolatedChecks(scenario, raft, 'apply-once')).toContain('one-leader-per-term')
    expect(isToBlame(new TrialRunner(raft), scenario, 'one-leader-per-term', withoutRule('apply-once'))).toBe(false)
  })

  test('a promise that breaks in one run, and in none near it, says nothing of the setting', () => {
    const scenario = loses('async', 600)
    class OnlyThere extends TrialRunner {
      override broken: TrialRunner['broken'] = (run, asked) => (run === scenario ? bench.broken(run, asked) : [])
    }
    expect(isToBlame(new OnlyThere(primaryBackup), scenario, lost, turned('ack', 'async', 'majority'))).toBe(false)
  })

  test('a setting under which only this very run is lucky is not', () => {
    // Ana gives up a moment before the answer comes; a request that is a little quicker is told OK.
    const scenario = loses('async', 600, { network: { clientDelayMs: [1, 40] } })
    const patience = Array.from({ length: 80 }, (_, i) => 80 - i).find(
      (clientTimeoutMs) =>
        !findViolatedChecks({ ...scenario, knobs: { ...scenario.knobs, clientTimeoutMs } }, primaryBackup).includes(
          lost,
        ),
    )
    expect(patience).toBeDefined()
    expect(isToBlame(bench, scenario, lost, turned('clientTimeoutMs', 1000, patience))).toBe(false)
  })
})

test('of any list, what is left is what is needed', () => {
  const lists = fc.uniqueArray(fc.integer()).chain((all) => fc.tuple(fc.constant(all), fc.subarray(all)))
  fc.assert(
    fc.property(lists, ([all, needed]) => {
      expect(ddmin(all, (some) => needed.every((each) => some.includes(each)))).toEqual(needed)
    }),
  )
})

test('a storm that fails is shrunk: of twenty faults and a stream of requests, hardly anything is left', () => {
  const failed = { ...createRandomScenario(channel, 1, () => ({ nodes: 2, untilMs: 500 })), rulesOff: ['keys'] }
  expect(findViolatedChecks(failed, channel, 'keys')).toContain('no-duplicate-effects')
  const least = shrinkFaultScenario(failed, channel, 'no-duplicate-effects')
  expect(findViolatedChecks(least, channel, 'keys')).toContain('no-duplicate-effects')
  expect(least.script.length + (least.workload?.length ?? 0)).toBeLessThanOrEqual(3)
})

test('the way that is found to a goal reaches it, with what the goal allows', () => {
  const exercise = { authored: d11, goal: d11.lesson?.reached ?? { expect: [] } }
  const { found: way } = findSimplestSolution(exercise, money, { seconds: 0.3 })
  expect(way?.effort).toMatchObject({ faults: 1, kinds: ['hold'], settings: 0 })
  const done = { script: way?.script ?? [], knobs: d11.knobs ?? {}, rulesOff: d11.rulesOff ?? [] }
  expect(replaySolution(done, exercise, money).state).toBe('reached')
})
