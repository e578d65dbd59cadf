import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { Run } from '../../runtime/run.ts'
import { at, opened, openingRun } from './testing/opening.ts'
import { ledgerOf, type LedgerRow } from './ledger.ts'

const line = ({ who, what, words, where }: LedgerRow) => `${who} ${what}: ${words}${where && `, ${where}`}`
const linesAt = (run: ReturnType<typeof openingRun>, ms: number) => ledgerOf(run, at(run, ms)).map(line)

test('a write is waiting, answered OK, at risk, and lost once it was let go of', () => {
  const run = openingRun()
  expect(linesAt(run, 800)).toEqual(['Ana x = 1: waits for an answer'])
  expect(linesAt(run, 3000)).toEqual(['Ana x = 1: OK, on 3 of 3'])
  expect(linesAt(run, 4500)).toContain('Ana x = 2: OK, at risk, on S1 only')
  expect(linesAt(run, 9700)).toContain('Ana x = 2: OK, then lost, set aside on S1')
  const lost = ledgerOf(run, at(run, 12_000)).find(({ fate }) => fate === 'lost')
  expect(lost?.lostAt).toBeGreaterThan(8_550_000)
})

test('a write that only a dead disk holds is out of reach, and lost if the server would let go of it once it is back', () => {
  const run = openingRun([
    { atMs: 3050, do: 'cut', from: 'n1', to: 'n2' },
    { atMs: 3050, do: 'cut', from: 'n1', to: 'n3' },
    { atMs: 4500, do: 'crash', node: 'n1' },
  ])
  expect(linesAt(run, 4600)).toContain('Ana x = 2: OK, out of reach, on the disk of S1')
  expect(linesAt(run, 12_000)).toContain('Ana x = 2: OK, then lost, on the disk of S1')
})

test('H1: an old value that one cut-off replica still has is not at risk: a later write has taken its place', async () => {
  const run = await opened('H1')
  expect(linesAt(run, 1600).slice(0, 2)).toEqual([
    'Ana x = 0: OK, replaced since, still on C only',
    'Ana x = 1: OK, on 2 of 3',
  ])
  expect(ledgerOf(run, at(run, 1600)).map(({ fate }) => fate)).not.toContain('atRisk')
})

test('unknown is never shown as failed', () => {
  const run = openingRun([{ atMs: 500, do: 'crash', node: 'n1' }])
  const [first] = ledgerOf(run, at(run, 12_000))
  expect(first).toMatchObject({ told: 'unknown', words: 'no answer' })
})

test('B1: who has no answer cannot know what was done; at the end the page knows that it was not', async () => {
  const story = await opened('B1')
  const run = story.edit([...story.plan.script, { atMs: 0, do: 'drop', from: 'c1', to: 'n1', nth: 3 }])
  run.timeline.advanceTo(run.plan.endsAt)
  expect(linesAt(run, 499)[2]).toBe('Ana send m3: no answer, Ana cannot know whether it was done')
  expect(linesAt(run, 500)).toEqual([
    'Ana send m1: no answer, on Ben',
    'Ana send m2: no answer, no effect',
    'Ana send m3: no answer, no effect',
  ])
})

test('B1 with the fix: who waits for no answer gets none late, and what is gone since is told so', async () => {
  const run = Run.create(applyVariant(await loadScenario('B1'), 'fixed'), await loadProtocol('channel'))
  run.timeline.advanceTo(run.plan.endsAt)
  expect(linesAt(run, 499)[0]).toBe('Ana send m1: answered at 0.020 s, on Ben')
  const wiped = run.edit([...run.plan.script, { atMs: 300, do: 'wipe', node: 'n1' }])
  wiped.timeline.advanceTo(run.plan.endsAt)
  expect(linesAt(wiped, 500)[0]).toBe('Ana send m1: answered at 0.020 s, no longer on any server')
})

test('a read changes nothing: nobody is in doubt whether it was done', async () => {
  const run = Run.create(await loadScenario('I6'), await loadProtocol('two-phase-commit'))
  run.timeline.advanceTo(run.plan.endsAt)
  expect(linesAt(run, 5800)).toContain('Ben read the account of S3: no answer')
  const late = ledgerOf(run, at(run, 9000)).find(({ words }) => words.startsWith('answered late'))
  expect(late).toMatchObject({ kind: 'read', told: 'answered', where: '' })
})

test('I6: a transfer that both banks have aborted is in doubt for Ana only', async () => {
  const story = await opened('I6')
  const run = story.edit([...story.plan.script, { atMs: 1000, do: 'crash', node: 'n1' }])
  run.timeline.advanceTo(run.plan.endsAt)
  expect(linesAt(run, 38_000)[0]).toMatch(/^Ana transfer 100.*: no answer, Ana cannot know whether it was done$/)
})

test('what no copy holds and no value answers has been done', async () => {
  const run = Run.create(await loadScenario('I6'), await loadProtocol('two-phase-commit'))
  run.timeline.advanceTo(2_000_000)
  expect(linesAt(run, 2000)).toContainEqual(expect.stringMatching(/^Ana transfer 100.*: OK$/))
})

test('a transaction is committed or rolled back, and says what it did', async () => {
  const run = Run.create(applyVariant(await loadScenario('I5'), 'fixed'), await loadProtocol('transactions'))
  run.timeline.advanceTo(run.plan.endsAt)
  expect(linesAt(run, run.plan.scenario.endMs)).toEqual([
    'Ana transaction: committed, finds ana = 1 and ben = 1, writes ana = 0',
    'Ben transaction: rolled back',
  ])
})

test('no row of any scenario speaks JSON or says an id', { timeout: 60_000 }, async () => {
  for (const id of scenarioIds) {
    const scenario = await loadScenario(id)
    const run = Run.create(scenario, await loadProtocol(scenario.protocol))
    run.timeline.advanceTo(run.plan.endsAt)
    const ids = run.plan.nodes.filter(({ name, ...node }) => name !== node.id).map((node) => node.id)
    for (const row of linesAt(run, scenario.endMs)) {
      expect(row).not.toMatch(/[[\]{}"]|undefined/)
      expect(row.split(/[^\w-]+/).filter((word) => ids.includes(word))).toEqual([])
    }
  }
})

test('H3: who has crashed and forgotten all is still one of four', async () => {
  const story = await opened('H3')
  const run = story.edit([...story.plan.script, { atMs: 1400, do: 'crash', node: 'n3' }])
  expect(linesAt(run, 1390)[0]).toBe('Ana order seat = 1: OK, on 4 of 4')
  expect(linesAt(run, 1500)[0]).toBe('Ana order seat = 1: OK, on 3 of 4')
})
