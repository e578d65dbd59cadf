import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { markAnswerChecked, openAnswers, saveOpenAnswer } from './answer-store.ts'
import { attemptLog, recordSelfAssessment } from './attempt-store.ts'
import { executionDrafts, saveDraft } from './execution/draft-store.ts'
import { listUnfinishedQuestions } from './unfinished-questions.ts'
import { getWrittenWork, writtenWork } from './written/store.ts'

function clearWork(): void {
  for (const store of [openAnswers, writtenWork, executionDrafts, attemptLog])
    for (const id of store.listIds()) store.at(id).write(undefined)
}

beforeEach(clearWork)
afterEach(() => {
  clearWork()
  vi.useRealTimers()
})

const list = () => listUnfinishedQuestions().map(({ title, page }) => `${title} at ${page}`)
const ntp = (seed: number) => ({ type: 'ntp-offset', version: 1, seed })

test('an answer is listed until it is checked or emptied, newest first', () => {
  for (const seed of [1, 2, 3, 4]) {
    vi.setSystemTime(seed * 1000)
    saveOpenAnswer(ntp(seed), { delay: '12' })
  }
  markAnswerChecked(ntp(2), false)
  saveOpenAnswer(ntp(3), { delay: '' })

  expect(list()).toEqual([
    'NTP offset and delay at /practice/ntp-offset/#v1/4',
    'NTP offset and delay at /practice/ntp-offset/#v1/1',
  ])
})

test('a written answer is listed until its self-assessment is finished', () => {
  const address = { type: 'raft:written/why-current-term', version: 1, seed: 0 }
  const save = (isMarking: boolean) => getWrittenWork(address).write({ answer: { text: 'Because' }, isMarking })
  const listed = [expect.stringMatching(/written question at \/practice\/topics\/raft\/#written\/why-current-term\//)]

  save(false)
  expect(list()).toEqual(listed)
  save(true)
  recordSelfAssessment(address, 0.5)
  expect(list()).toEqual(listed)
  save(false)
  expect(list()).toEqual([])
})

test.each([
  ['/practice/paxos-execution/#v1/2', 1],
  ['/practice/topics/paxos/', 1],
  ['/practice/exam/', 0],
])('an execution that was left in the simulator for the page %s is listed %d times', (page, count) => {
  saveDraft({ address: { type: 'paxos-execution', version: 1, seed: 2 }, page, steps: ['step'], isPending: true })
  expect(list()).toHaveLength(count)
})
