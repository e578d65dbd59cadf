// @module-tag slow
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { gradeChallengeSubmission } from '#challenges/grading/grader.ts'
import type { CodingChallenge } from '#challenges/levels/challenge.ts'
import { findChallengeVersion } from '#challenges/levels/registry.ts'
import { buildFailureReport } from '#challenges/reports/failure-report.ts'
import { toProgramFields } from '#engine/simulator/program/user-program.ts'
import { loadProtocolFor } from '#protocols/catalog/protocol-registry.ts'
import { buildChallengeScenario } from './base-scenario.ts'
import { runGradingTestCases } from './grade.ts'
import { getIdRangesScope } from './id-ranges.ts'

const challenge = findChallengeVersion('cloakroom', 2) as CodingChallenge

const createProgram = (id: string, before = '') => `
  const server = Number(me.slice(1))
  disk = { last: 0, boots: 0 }
  state = { count: 0 }
  on('start', () => { disk.boots++ })
  serve('generate', (request) => { disk.last++; state.count++; ${before}; reply(request, ${id}) })`

const run = async (text: string) =>
  runGradingTestCases(challenge, await loadProtocolFor(toProgramFields(text)), 1, ['everybodyAsked'])

test.each([
  ['server * 1000 + disk.last', /n2 returns the ID 2001 for its request number 1\. n1 .* number 1,001\.$/],
  ["'id-' + (server * 1e6 + disk.last)", /n1 returns the same ID for its request number 1,000,001\. .* It assumes/],
  ['server * 86_400 + disk.last', /request number 86,401/],
  ["me + '-' + (disk.last %= 10_000)", /n1 returns the same ID for its request number 10,001/],
  ["me + '-' + (disk.boots * 50_000 + state.count)", /if it restarts just before that request/],
])('the IDs %s repeat', async (id, why) => {
  const { violation } = await run(createProgram(id))
  expect(violation?.check).toBe('id-ranges')
  expect(violation?.why).toMatch(why)
})

const takeNextBlock = (size: string) => `if (disk.last % (${size}) === 0) disk.last += 2 * (${size})`
const idBlocks = readFileSync(new URL('../levels/benchmark/id-blocks.js', import.meta.url), 'utf8')
const askFirstServer = `
  disk = { last: 0 }
  serve('generate', (request) => send('n1', 'ask', { request }))
  on('ask', ({ request }) => reply(request, ++disk.last))`

test.each([
  ['ranges of a billion', createProgram('server * 1e9 + disk.last'), /first 1,000,000,000 IDs/],
  ['a random UUID', createProgram('Math.random() + "-" + Math.random()'), /^A sample/],
  ['a new block after 500 IDs', createProgram('server * 500 + disk.last', takeNextBlock('500')), /1,100 IDs[^,]*$/],
  [
    'a new block after 25,000 IDs',
    createProgram('server * 25000 + disk.last', takeNextBlock('25000')),
    /first 25,003 IDs/,
  ],
  ['blocks that are reserved on disk', idBlocks, /1,100 IDs[^,]*$/],
  ['a central counter', askFirstServer, /^The IDs of the test runs/],
])('a program with %s passes, and the verdict says what was compared', async (_, text, scope) => {
  const { holds, verdicts } = await run(text)
  expect(holds).toBe(true)
  expect(getIdRangesScope(verdicts)).toMatch(scope)
})

test('the report lists no steps, because the run has no duplicate', async () => {
  const protocol = await loadProtocolFor(toProgramFields(createProgram('server * 1000 + disk.last')))
  const report = buildFailureReport(protocol, runGradingTestCases(challenge, protocol, 1, ['everybodyAsked']))
  expect(report).toMatchObject({ headline: 'Your program repeats an ID after many requests.', size: '', steps: [] })
})

test('a duplicate that a short run can have is left to the check of the responses', async () => {
  const { verdicts } = await run(createProgram("me + '-' + state.count"))
  expect(verdicts.map(({ check }) => check)).toEqual(['no-mistakes', 'answers-differ', 'enough-answered'])
})

test.each([
  [2, 0.5],
  [1, 1],
])('overlapping ranges that were saved under version %d of the task score %d', async (version, score) => {
  const savedUnder = findChallengeVersion(challenge.id, version) as CodingChallenge
  const text = JSON.stringify(buildChallengeScenario(savedUnder, createProgram('server * 1000 + disk.last')))
  const result = await gradeChallengeSubmission(
    { kind: 'challenge', title: '', challenge },
    { studentIds: [], texts: [{ name: 'a.json', text }] },
    { seed: 0, runs: 1, searchEvents: 0, counterexamples: 0 },
  )
  expect(result.score).toBe(score)
})
