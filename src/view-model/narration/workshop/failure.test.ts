import { expect, test } from 'vitest'
import { toProgramFields } from '../../../core/engine/user-program.ts'
import { challenges } from '../../../content/challenges/registry.ts'
import type { Challenge, TestCaseId } from '../../../content/challenges/challenge.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import { runTestCases } from '../../../runtime/challenge-grading/grade.ts'
import { translate } from '../../../lib/i18n.ts'
import { failureOf, shortestFailure } from './failure.ts'

const rungOf = (id: string) => challenges.find((rung) => rung.id === id) as Challenge

async function storyOf(id: string, text: string, story: TestCaseId): Promise<readonly string[]> {
  const [rung, protocol] = [rungOf(id), await loadProtocolFor(toProgramFields(text))]
  const failure = shortestFailure(rung, protocol, runTestCases(rung, protocol, 2, [story, rung.finalCase]))
  expect(failure).toBeDefined()
  return failure?.steps.map(({ what }) => translate(what)) ?? []
}

const overtakenIn = (steps: readonly string[]) => steps.filter((what) => what.includes('out of order'))

/** Each add is told once, and again and again there is small talk, which overtakes itself and does no harm. */
const counter = (shown: string) => `disk = { of: {} }
  serve('add', (request) => {
    disk.of[me] = (disk.of[me] ?? 0) + request.value
    send(peers, 'count', { count: disk.of[me] })
    reply(request)
  })
  on('count', ({ count }, from) => { disk.of[from] = count })
  every('talk', 100, () => me === 'n2' && [1, 2, 3, 4].forEach(() => send(peers, 'hello')))
  on('hello', () => {})
  serve('read', (request) => reply(request, ${shown}))`

test('a story names the old message that has undone a newer one, and none from a line whose order does no harm', async () => {
  const steps = await storyOf('visitors', counter('Object.values(disk.of).reduce((a, b) => a + b, 0)'), 'oldNews')
  expect(overtakenIn(steps)).toEqual(['S2 gets S3’s “count” out of order'])
})

test('it names none where the promise breaks in any order', async () => {
  expect(overtakenIn(await storyOf('visitors', counter('0'), 'oldNews'))).toEqual([])
})

test('nor where another order would only put the failure off', async () => {
  const protocol = await loadProtocolFor(toProgramFields(counter('0')))
  const trial = runTestCases(rungOf('visitors'), protocol, 2, ['oldNews'])
  const later = () => trial.violation && { ...trial.violation, at: Infinity }
  expect(failureOf(protocol, trial, later)?.steps.map(({ kind }) => kind)).not.toContain('overtaken')
})

test('a write that is answered with nothing is confirmed, and a read is told nothing', async () => {
  const text = `serve('write', (request) => reply(request, undefined)); serve('read', (request) => reply(request))`
  const steps = (await storyOf('notebook', text, 'busy')).join('\n')
  expect(steps).toMatch(/ = \d+\n\w+ hears OK\n.*read.*\n\w+ is told nothing/)
})

test('an echo that is answered with nothing is told nothing, too', async () => {
  const steps = await storyOf('echo', `serve('echo', (request) => reply(request, undefined))`, 'busy')
  expect(steps).toContainEqual(expect.stringMatching(/^\w+ is told nothing$/))
})
