import { describe, expect, it } from 'vitest'
import { createSequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { permutations } from '#testing/permutations.ts'
import { splitNotationLines } from '../notation.ts'
import { caseEditor } from './editor.ts'
import { caseKind } from './kind.ts'

const parse = (text: string) => caseKind.parse(splitNotationLines(`schedule\n${text}`))

function solve(text: string) {
  const parsed = parse(text)
  const solution = caseKind.solve(parsed)
  const answers = caseKind.explain(parsed, solution, {}).flatMap((section) => section.answers)
  return { ...solution, statements: answers.map(({ statement }) => statement).join('\n') }
}

const WRITE_SKEW = 'r1(x0) r1(y0) r2(x0) r2(y0) w1(x1) w2(y2) c1 c2'

describe('multiversion notation', () => {
  it.each([
    WRITE_SKEW,
    'r1[x_0] r1[y_0] r2[x_0] r2[y_0] w1[x_1] w2[y_2] c1 c2',
    'r_{1}(x_{0}) r_{1}(y_{0}) r_{2}(x_{0}) r_{2}(y_{0}) w_{1}(x_{1}) w_{2}(y_{2})',
    'r₁(x₀) r₁(y₀) r₂(x₀) r₂(y₀) w₁(x₁) w₂(y₂)',
    'R1(X0,70) R2(X0,70) R1(Y0,80) R2(Y0,80) W1(X1,-30) C1 W2(Y2,-20) C2',
    'r1[x0=50] r1[y0=50] r2[x0=50] r2[y0=50] w1[y1=-40] w2[x2=-40] c1 c2',
    'w0(x0) w0(y0) c0 r1(y0) r2(x0) w1(x1) w2(y2) c1 c2',
    'r1(y0) r2(x0) w1(x) w2(y) c1 c2',
    'r1(y0) r2(x0) w1(x1) w2(y1) c1 c2',
    'r1(y0) w2(y2) w1(x1) c1 r2(x0) c2',
  ])('%s is write skew', (text) => {
    const { fields, statements, hasGivenUp } = solve(text)
    expect(fields).toMatchObject({
      multiversion: true,
      conflictSerializable: false,
      viewSerializable: false,
      snapshotIsolation: { allowed: true },
    })
    expect(statements).toMatch(/^The schedule is read in multiversion notation/)
    expect(hasGivenUp).toBe(false)
    expect(solve(caseKind.print(parse(text)).replace('schedule\n', '')).fields).toEqual(fields)
  })

  it.each([
    ['a read of an old version', 'r1(x0) w2(x2) w2(y2) c2 r1(y0) c1', true, true],
    ['a lost update', 'r1(x0) r2(x0) w1(x1) c1 w2(x2) c2', false, false],
    ['a stale snapshot', 'w1(x1) c1 r2(x0) c2', true, false],
    ['a read of an aborted version', 'r1(x0) w1(x1) a1 r2(x1) c2', false, false],
    ['a read that misses its own write', 'w1(x1) r1(x0) c1', false, false],
    [
      'the read-only anomaly of Fekete et al.',
      'R2(X0,0) R2(Y0,0) R1(Y0,0) W1(Y1,20) C1 R3(X0,0) R3(Y1,20) C3 W2(X2,-11) C2',
      false,
      true,
    ],
  ])('judges %s', (_, text, isSerializable, allowed) => {
    expect(solve(text).fields).toMatchObject({
      conflictSerializable: isSerializable,
      viewSerializable: isSerializable,
      snapshotIsolation: { allowed },
    })
  })

  it.each([
    'r1(x1) r2(x2) w1(x1) w2(x2)',
    'w1(x1) w1(x2) r2(x1)',
    'r1(x0) w2(x0) w1(x1)',
    'sl1(x0) r1(x0) xl1(x1) w1(x1) c1',
    'T1: r(x0) w(x1)\nT2: r(x0) w(x2)',
  ])('says that the names in %j are different items', (text) => {
    const { fields, statements } = solve(text)
    expect(fields).not.toHaveProperty('multiversion')
    expect(statements).toMatch(/^x\d and x\d are read as different items/m)
  })

  it('runs the operations without their versions', () => {
    const parsed = parse(WRITE_SKEW)
    expect(caseEditor.toScenario?.(parsed, caseKind.solve(parsed), {})).toMatchObject({
      knobs: { schedule: 'r1(x) r1(y) r2(x) r2(y) w1(x) w2(y) c1 c2' },
    })
  })

  it('agrees with trying every serial order', { tags: 'slow' }, () => {
    for (let seed = 0; seed < 200; seed++) {
      const random = createSequentialRng(seed, 'versions')
      const steps = [{ action: 'r', txn: 1, item: 'x', version: 0 }]
      for (let i = 0; i < 6; i++) {
        const step = { action: random.pick(['r', 'w']), txn: random.integer(1, 3), item: random.pick(['x', 'y']) }
        const written = steps.filter(({ action, item }) => action === 'w' && item === step.item)
        const version = step.action === 'w' ? step.txn : random.pick([0, ...written.map(({ txn }) => txn)])
        const isRewrite = step.action === 'w' && written.some(({ txn }) => txn === step.txn)
        if (!isRewrite) steps.push({ ...step, version })
      }

      const isSerializable = permutations([1, 2, 3]).some((order) => {
        const latest = new Map<string, number>()
        const serial = order.flatMap((txn) => steps.filter((step) => step.txn === txn))
        return serial.every(({ action, item, version }) =>
          action === 'w' ? latest.set(item, version) : (latest.get(item) ?? 0) === version,
        )
      })
      const text = steps.map(({ action, txn, item, version }) => `${action}${txn}(${item}${version})`).join(' ')
      expect(solve(text).fields, text).toMatchObject({ viewSerializable: isSerializable })
    }
  })
})
