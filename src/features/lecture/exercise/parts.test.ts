import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { loadProtocol, loadProtocolFor } from '../../../content/protocol-registry.ts'
import { gradeLink, replaySolution } from '../../../runtime/exercise-grading/grade.ts'
import type { LecturePart } from '../../../runtime/lecture/lecture.ts'
import { toAudienceLecture, decodeLecture, encodeLecture } from '../../../runtime/share-link/lecture-link.ts'
import { createSubmissionLink } from '../../../runtime/share-link/run-link.ts'
import { createShareLink } from '../../../runtime/share-link/share-run.ts'
import { linkTo } from '../../share/linkTo.ts'
import { standingOf, tryIt } from '../../lesson/attempt.ts'
import { openPart, openStory } from '../open-part.ts'

const origin = await loadScenario('E3')
const protocol = await loadProtocol(origin.protocol)
const catalog = { ids: scenarioIds, loadScenario, loadProtocolFor }
const shared = { protocolVersion: protocol.version, checksum: 'AAAA' }
const linkOf = (changes: object, isPreset = true) =>
  createShareLink({ origin, isPreset, scenario: { ...origin, ...changes }, ...shared }, protocol)
const goal = { say: 'Lose nothing.', reached: { expect: [{ measure: 'ackedLost', max: 0 }], faultsMax: 1 } }

test.each<[string, LecturePart]>([
  ['a scenario of the library', { scenario: 'E3' }],
  ['a variant', { scenario: 'E3', variant: 'fixed' }],
  ['a scenario with a question changed', { run: linkOf({ stops: [{ when: 3000, say: 'Look.', ask: 'Why?' }] }) }],
  [
    'a run under another seed, with a fault more',
    { run: linkOf({ seed: 9, script: [...origin.script, { atMs: 9000, do: 'pause', node: 'n1' }] }) },
  ],
  ['a scenario of one’s own', { run: linkOf({ title: 'Mine' }, false) }],
])('what a student does in %s is judged as that', async (_, plays) => {
  const lecture = { lecture: 1, title: '', parts: [{ ...plays, goal }] } as const
  const [part = {}] = decodeLecture(encodeLecture(toAudienceLecture(lecture))).parts
  const work = await openPart(part)
  tryIt(work)
  expect(standingOf(work)).toMatchObject({ kind: 'attempt', isUntouched: true })
  work.player.intervene({ do: 'crash', node: 'n3' })
  expect(standingOf(work)).toMatchObject({ kind: 'attempt', effort: { faults: 1, settings: 0 } })
  work.player.seekToEnd()
  const seen = standingOf(work)
  const link = createSubmissionLink(await linkTo(work), { name: 'Ana', why: 'So.' })

  const told = (await openStory({ ...plays })).player.run().plan.scenario
  const exercise = { goal: goal.reached, authored: told }
  const judgement = await gradeLink(link, exercise, catalog, async (...run) => replaySolution(...run, protocol))
  expect(judgement).toMatchObject({
    kind: 'judged',
    name: 'Ana',
    changeCount: { faults: 1 },
    hasChecksumMismatch: false,
  })
  expect(judgement).toMatchObject({ state: seen.kind === 'attempt' ? seen.state : 'none' })
})
