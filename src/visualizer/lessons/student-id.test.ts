import { expect, test } from 'vitest'
import { checkVariantStudentId } from './student-id.ts'
import type { SubmissionResult } from './submission.ts'

const result: SubmissionResult = { status: 'graded', score: 1, summary: '', requirements: [], flags: [] }

test.each<[string, string[], string | undefined, number | null]>([
  [' Ana@X.example', ['7001', 'ana@x.example'], undefined, 1],
  ['ana', ['ana@x.example'], undefined, 1],
  ['ben@x.example', ['7001', 'ana@x.example'], 'other-student-id', null],
  ['ben', ['ana@x.example'], 'other-student-id', null],
  ['1234567', ['7001', '7654321'], 'other-student-id', null],
  ['1234567', ['7001', 'ana@x.example'], 'unverified-student-id', 1],
  ['ana@x.example', ['7001'], 'unverified-student-id', 1],
  ['ana@x.example', [], 'unverified-student-id', 1],
])('compares the typed id “%s” with %j', (typed, known, flag, score) => {
  const checked = checkVariantStudentId(result, typed, known)
  expect([checked.flags[0]?.kind, checked.score]).toEqual([flag, score])
})
