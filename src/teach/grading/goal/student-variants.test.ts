// @module-tag slow
import { describe, expect, test } from 'vitest'
import { mayMentionTime, mayMentionServerNumber } from '#visualizer/lessons/exercise/variant-transform.ts'
import { sampleStudentVariants, type StudentVariant } from '#visualizer/lessons/exercise/student-variant.ts'
import { setExercise } from './testing/set-exercise.ts'

const describeTransform = ({ transform: { renamed, shiftMs } }: StudentVariant) =>
  [...renamed.map(({ from, to }) => `${from.name}→${to.name}`), `+${shiftMs}`].join(' ')

const ana = 'ana@example.edu'
const ben = 'ben@example.edu'

describe('a student’s variant', () => {
  // A change here means that submissions that are already handed in no longer match their variants.
  test('stays the same across versions, and ignores the case of the id', async () => {
    const lines: string[] = []
    for (const id of ['D12', 'E3', 'I3', 'N5', 'P1']) {
      const { derive } = await setExercise(id)
      lines.push(`${id}: ${[ana, ' BEN@example.edu'].map((student) => describeTransform(derive(student))).join(', ')}`)
      expect(derive(' BEN@example.edu')).toEqual(derive(ben))
    }
    expect(lines).toMatchInlineSnapshot(`
      [
        "D12: +30, +20",
        "E3: S1→S3 S2→S1 S3→S2 +8600, S2→S3 S3→S2 +7434",
        "I3: +8600, +7434",
        "N5: S1→S3 S2→S4 S3→S1 S4→S2 +82, S1→S2 S2→S3 S3→S1 +0",
        "P1: S2→S3 S3→S4 S4→S2 +0, S2→S4 S3→S2 S4→S3 +0",
      ]
    `)
  })

  test('renames the servers in the goal and hint, and has no captions or questions', async () => {
    const { derive } = await setExercise('N5', { say: 'Make s1 and S2 enter, but not n3.' })
    const { transform, say, authored } =
      ['a', 'b', 'c', 'd'].map(derive).find((v) => v.transform.renamed.length) ?? derive('')
    const nameOf = (name: string) => transform.renamed.find(({ from }) => from.name === name)?.to.name ?? name
    expect(transform.renamed).not.toEqual([])
    expect(say.toUpperCase()).toContain(`${nameOf('S1')} AND ${nameOf('S2')} ENTER`)
    for (const field of ['stops', 'beats', 'lesson', 'variants']) expect(authored).not.toHaveProperty(field)
  })

  test('keeps the times and names that the goal description fixes', async () => {
    expect((await setExercise('N5', { say: 'Act before 30 ms.' })).derive(ana).transform.shiftMs).toBe(0)
    expect((await setExercise('N5', { say: 'Delay server 1.' })).derive(ana).transform.renamed).toEqual([])
    expect((await setExercise('N5', { say: 'Delay node 1 at 5 ms.' })).derive(ana).problem).toBe('fixedByText')
  })

  test('needs a reference solution that reaches a custom goal', async () => {
    const reached = { expect: [{ measure: 'entries', max: 0 }] }
    expect((await setExercise('N5', { reached })).derive(ana).problem).toBe('noSolution')
    const script = ['n1', 'n2', 'n3'].map((node) => ({ atMs: 1, do: 'crash', node }) as const)
    const { derive, grade } = await setExercise('N5', { reached, perStudent: { solution: { script } } })
    expect(derive(ana).problem).toBeUndefined()
    expect(await grade(derive(ana), ana, [ana])).toMatchObject({ score: 1, flags: [] })
  })

  test('earns points only for the student whose id it was derived from', async () => {
    const { derive, grade } = await setExercise('I3')
    const own = derive(ana)
    expect(await grade(own, ana, [ana])).toMatchObject({ score: 1, flags: [{ kind: 'shipped-solution' }] })
    expect(await grade(own, undefined, ['7001', ana])).toMatchObject({ score: 1 })
    expect(await grade(own, ana, [ben])).toMatchObject({ score: null, flags: [{}, { kind: 'other-student-id' }] })
    expect(await grade(own, ana, ['7001'])).toMatchObject({ score: 1, flags: [{}, { kind: 'unverified-student-id' }] })
    expect(await grade(own, ben, [ben])).toMatchObject({ score: 0 })
    expect(await grade(own, undefined, [ben])).toMatchObject({ status: 'unreadable' })
  })
})

test.each([
  ['Ben’s read at 700 ms returns two.', true],
  ['Crash S1 after 2 s.', true],
  ['Elect a leader within the first two seconds.', true],
  ['Elect a leader within 2 s of the start.', true],
  ['Crash S1 at t = 1400.', true],
  ['Keep the account locked for 800 ms.', false],
  ['Ben saved 2 ms after Ana.', false],
  ['Add a second crash.', false],
])('recognizes whether “%s” may name a point in time', (text, expected) => {
  expect(mayMentionTime(text)).toBe(expected)
})

test.each([
  ['Crash server 2.', true],
  ['Crash one of S1–S3.', true],
  ['Crash the first replica.', true],
  ['Crash two servers, but not S1.', false],
])('recognizes whether “%s” may refer to a server by its number', (text, expected) => {
  expect(mayMentionServerNumber(text)).toBe(expected)
})

test('a sample of variants counts the students, and the runs that they get', async () => {
  const { exercise, protocol } = await setExercise('E3')
  expect(sampleStudentVariants(exercise, [ana, ben, ana], protocol)).toMatchObject({
    studentCount: 3,
    distinctCount: 2,
  })
})
