import { describe, expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import type { GoalSpec, Scenario } from '../../core/engine/scenario.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { loadProtocol, loadProtocolFor } from '../../content/protocol-registry.ts'
import { handIn } from '../share-link/link.ts'
import { encodeLecture } from '../share-link/lecture.ts'
import { makeLink } from '../share-link/share.ts'
import { runToEnd } from '../verdicts.ts'
import { gradeLink, playDone, type Exercise, type Judgement } from './grade.ts'

const catalog = { ids: scenarioIds, loadScenario, protocolOf: loadProtocolFor }
const origin = await loadScenario('E3')
const protocol = await loadProtocol(origin.protocol)
const told = createPlan(origin, protocol).scenario
const { reached: goal = { expect: [] }, solution = [] } = origin.lesson ?? {}

/** A run of it, as whoever made it says that it went. */
async function linkOf(changes: Partial<Scenario>, of = origin, checksum?: string): Promise<string> {
  const by = await loadProtocol(of.protocol)
  const scenario = { ...of, stops: [], ...changes }
  const shared = { protocolVersion: by.version, checksum: checksum ?? runToEnd(scenario, by).checksum }
  return makeLink({ origin: of, isPreset: true, scenario, ...shared }, by)
}
const judge = (link: string, exercise: Exercise = { goal, told }): Promise<Judgement> =>
  gradeLink(link, exercise, catalog, async (done, by) => playDone(done, by, protocol))
const kill = (node: string) => ({ atMs: 100, do: 'crash', node }) as const

describe('what was handed in', () => {
  test('reaches the goal, and says whose it is and why', async () => {
    const handedIn = { name: 'Ana', why: 'S1 stood down after one write. Nobody else had it.' }
    const link = handIn(await linkOf({ script: solution }), handedIn)
    expect(await judge(link)).toMatchObject({
      kind: 'judged',
      state: 'reached',
      effort: { faults: 1 },
      isOtherwise: false,
      ...handedIn,
    })
  })

  test.each<[string, Partial<Scenario>, object]>([
    ['nothing was done', {}, { kind: 'untouched' }],
    ['too little came of it', { script: [...origin.script, kill('n3')] }, { kind: 'judged', state: 'missed' }],
    [
      'it has more faults than the goal allows',
      { script: [...solution, kill('n2')] },
      { kind: 'judged', state: 'tooMuch', effort: { faults: 2 } },
    ],
    [
      'it has other settings',
      { script: solution, knobs: { ...origin.knobs, ack: 'majority' } },
      { kind: 'judged', state: 'tooMuch' },
    ],
    ['it has another seed', { script: solution, seed: 5 }, { kind: 'strange', strange: ['seed'] }],
    [
      'it has other servers and another network',
      { script: solution, nodes: 5, network: { delayMs: [1, 2] } },
      { kind: 'strange', strange: ['nodes', 'network'] },
    ],
    ['others ask for something else', { script: solution, workload: [] }, { kind: 'strange', strange: ['workload'] }],
  ])('does not, where %s', async (_, changes, judgement) => {
    expect(await judge(await linkOf(changes))).toMatchObject(judgement)
  })

  test('is judged at the end that was given, whatever end it has itself', async () => {
    const few: GoalSpec = { expect: [{ measure: 'ok', max: 10 }] }
    const early = { script: [kill('n3')], endMs: 1000 }
    expect(runToEnd({ ...origin, ...early }, protocol).measures['ok']).toBeLessThanOrEqual(10)
    const judgement = await judge(await linkOf(early), { goal: few, told })
    expect(judgement).toMatchObject({ state: 'missed', isOtherwise: false })
  })

  test('is judged by the goal that was set, not by one of its own', async () => {
    const lesson = { principle: '', goal: '', reached: { expect: [] } }
    const own = await linkOf({ script: [...origin.script, kill('n3')], lesson })
    expect(await judge(own)).toMatchObject({ state: 'missed' })
  })

  test('is another scenario, and says which', async () => {
    const other = await loadScenario('F1')
    expect(await judge(await linkOf({}, other))).toEqual({ kind: 'elsewhere', title: other.title })
  })

  test('went otherwise where it was made', async () => {
    const link = await linkOf({ script: solution }, origin, 'AAAA')
    expect(await judge(link)).toMatchObject({ state: 'reached', isOtherwise: true })
  })

  test.each<[string, string | Promise<string>, RegExp]>([
    ['cut short', linkOf({ script: solution }).then((link) => link.slice(0, -5)), /cut short/],
    [
      'changed',
      linkOf({ script: solution }).then((link) => link.replace(/.$/, 'x')),
      /changed on the way|more at its end/,
    ],
    ['a lecture', encodeLecture({ lecture: 1, title: '', parts: [{ scenario: 'E3' }] }), /holds a lecture/],
  ])('is no run: %s', async (_, link, problem) => {
    expect(await judge(await link)).toEqual({ kind: 'broken', problem: expect.stringMatching(problem) })
  })
})
