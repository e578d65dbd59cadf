import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { loadProtocol, loadProtocolFor } from '../../content/protocol-registry.ts'
import { gradeLink, replaySolution } from '../../runtime/exercise-grading/grade.ts'
import { decodeLecture } from '../../runtime/share-link/lecture-link.ts'
import { createShareLink, openShareLink } from '../../runtime/share-link/share-run.ts'
import { addressBytesMax } from './code.ts'
import { linkOfPart } from './shorter.ts'
import { fresh } from '../scenario-editor/begin.ts'

const catalog = { ids: scenarioIds, loadScenario, loadProtocolFor }
const safeMode = await loadScenario('E3')
const protocol = await loadProtocol(safeMode.protocol)
const fits = (link: string) => 'https://course.example/faultline/'.length + link.length <= addressBytesMax
const goal = { say: 'Lose nothing.', reached: { expect: [{ measure: 'ackedLost', max: 0 }], faultsMax: 1 } }
const made = { protocolVersion: 2, checksum: 'AAAA' }

const pause = { atMs: 1000, do: 'pause', node: 'n1' } as const
const stops = Array.from('zyxwvutsrqponmlkjihgfedcba', (sign, at) => ({
  when: 100 * at,
  say: `What a lecturer says at stop ${sign}${at}, in as many words as it takes.`,
}))

test('a part by itself is what its lecture has there, with its exercise and without its note', () => {
  const { link = '', isUntold } = linkOfPart({ scenario: 'E3', from: 2, note: 'Slowly.', goal }, fits) ?? {}
  expect(isUntold).toBe(false)
  expect(decodeLecture(link).parts).toEqual([{ scenario: 'E3', from: 2, goal }])
})

test.each<[string, Scenario, boolean]>([
  ['a scenario of the library', safeMode, true],
  ['a cluster of one’s own', fresh(protocol).scenario, false],
])('where its texts are too long, %s goes without them, and is judged all the same', async (...given) => {
  const [, origin, isPreset] = given
  const script = [pause, ...origin.script]
  const scenario = { ...origin, script, stops }
  const run = createShareLink({ origin: isPreset ? origin : scenario, isPreset, scenario, ...made }, protocol)
  const { link = '', isUntold } = linkOfPart({ run, from: 3, to: 4, goal }, fits) ?? {}
  expect(isUntold).toBe(true)
  const [part] = decodeLecture(link).parts
  expect(part).toEqual({ run: expect.any(String), goal })
  const opened = await openShareLink(part?.run ?? '', catalog)
  expect(opened.scenario.script).toEqual(script)
  expect(opened.scenario.stops ?? []).toHaveLength(origin.stops?.length ?? 0)

  const { scenario: told } = await openShareLink(run, catalog)
  const acts = { script: [...script, { atMs: 3000, do: 'crash', node: 'n3' } as const] }
  const answer = createShareLink({ ...opened, scenario: { ...opened.scenario, ...acts }, ...made }, protocol)
  const judged = await gradeLink(answer, { goal: goal.reached, authored: told }, catalog, async (...done) =>
    replaySolution(...done, protocol),
  )
  expect(judged).toMatchObject({ kind: 'judged', changeCount: { faults: 1 } })
})

test('a run that is too long by itself has none', () => {
  const script = Array.from({ length: 90 }, (_, at) => ({
    atMs: 500 + at * 37,
    do: 'skew' as const,
    node: `n${1 + (at % 3)}`,
    offsetMs: (at * 7919) % 4001,
  }))
  const scenario = { ...safeMode, script }
  const run = createShareLink({ origin: safeMode, isPreset: true, scenario, ...made }, protocol)
  expect(linkOfPart({ run }, fits)).toBeUndefined()
})
