// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { toProgramFields } from '../../core/engine/user-program.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { createProgramScenario } from '../../core/sandbox/testing/run-program.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { gradeLink, replaySolution } from '../../runtime/exercise-grading/grade.ts'
import { createShareLink } from '../../runtime/share-link/share-run.ts'
import { runToEnd } from '../../runtime/verdicts.ts'
import { openSharedLink } from '../../ui/state/workspace.ts'
import { findScenarioWarning } from '../scenario-editor/text/warnings.ts'
import { parseScenarioText } from '../scenario-editor/text/parse-scenario.ts'
import { prettyPrintJson } from '../scenario-editor/text/format-json.ts'
import { serializeWorkspace } from '../saved-work/serialize.ts'
import { openFileContent } from '../saved-work/deserialize.ts'

/** The longest program that there may be goes through every door that a scenario takes. */

const text = `every('beat', 100, () => send(peers, 'news'))\non('news', () => {})\n//`.padEnd(
  inputLimits.programChars,
  '.',
)
const scenario = createProgramScenario(text, {
  nodes: 2,
  script: [{ atMs: 50, do: 'cut', from: 'n1', to: 'n2', type: 'news' }],
})
const protocol = await loadProtocolFor(scenario)
const { checksum } = runToEnd(scenario, protocol)
const linkOf = (run: Scenario) =>
  createShareLink(
    { origin: run, isPreset: false, scenario: run, protocolVersion: protocol.version, checksum },
    protocol,
  )

test('as a link it is the same run, and a stranger’s', async () => {
  const work = await openSharedLink(linkOf(scenario))
  expect(work.protocol.source?.text).toBe(text)
  expect(work.hasCustomText).toBe(true)
})

test('as a file, and as saved work with an act in it', async () => {
  const work = await openFileContent(JSON.stringify(scenario), 'mine.json')
  work.player.intervene({ do: 'crash', node: 'n2' })
  const saved = serializeWorkspace(work)
  expect(serializeWorkspace(await openFileContent(JSON.stringify(saved), 'saved.json'))).toEqual(saved)
})

test('as the editor’s text, where a mistake in it is told with the program’s own line', async () => {
  expect(await parseScenarioText(prettyPrintJson(scenario))).toMatchObject({ scenario: { program: { text } } })
  expect(findScenarioWarning(prettyPrintJson(scenario), scenario, protocol)).toBeNull()
  expect(JSON.stringify(await parseScenarioText(prettyPrintJson(createProgramScenario('\n)'))))).toContain('line 2')
})

test('handed in to an exercise, unless it is another program than the one that was given', async () => {
  const exercise = { authored: scenario, goal: { expect: [] } }
  const catalog = { ids: scenarioIds, loadScenario, loadProtocolFor }
  const judge = (run: Scenario) =>
    gradeLink(linkOf(run), exercise, catalog, async (done, by) => replaySolution(done, by, protocol))
  const done = { ...scenario, script: [] }
  expect(await judge(done)).toMatchObject({ kind: 'judged' })
  expect(await judge({ ...done, ...toProgramFields('') })).toMatchObject({
    kind: 'strange',
    changedFields: ['program'],
  })
})
