import { describe, expect, test } from 'vitest'
import { getLinesWithContext, HistoryFileChecker } from './history.ts'

const line = (id: string, model: string, ...ops: readonly object[]) => JSON.stringify({ id, model, ops })
const op = (call: number, f: string, rest: object) => ({ p: 0, f, k: 'x', call, ret: call + 1, ...rest })

const check = (session: HistoryFileChecker, index: number, overrides = {}) => session.check(index, overrides).result

function openSession(name: string, text: string) {
  const session = new HistoryFileChecker()
  return { session, entries: session.read([{ name, text }]) }
}

describe('a file with several histories', () => {
  const file = [
    line('ghost', 'register', op(0, 'read', { out: 7 })),
    line('lock', 'mutex', op(0, 'acquire', {}), op(2, 'release', {})),
  ].join('\n')

  test('checks each history against its own model', () => {
    const { session, entries } = openSession('two.jsonl', file)
    expect(entries.map(({ id, model, calls }) => [id, model, calls])).toEqual([
      ['ghost', 'register', 1],
      ['lock', 'mutex', 2],
    ])
    expect(check(session, 0)).toMatchObject({ holds: null, holdsIf: { value: 7 } })
    expect(check(session, 1).holds).toBe(true)
  })

  test('applies overrides to one history without affecting the others', () => {
    const { session } = openSession('two.jsonl', file)
    expect(check(session, 0, { initial: 'any' }).holds).toBe(true)
    expect(check(session, 0, { model: 'cas-register', initial: { value: 7 } }).holds).toBe(true)
    expect(check(session, 0, { initial: { value: null } })).toMatchObject({ holds: false, culprit: '0' })
    expect(() => check(session, 1, { model: 'register' })).toThrow(/line 2, column \d+.*acquire/)
  })

  test('reports a violation while it is being explained, but only if the verdict is final', () => {
    const { session } = openSession('two.jsonl', file)
    const reported: unknown[] = []
    session.check(0, {}, (progress) => reported.push(progress))
    expect(reported).toEqual([])
    session.check(0, { initial: { value: null } }, (progress) => reported.push(progress))
    expect(reported).toEqual(['violated'])
  })

  test('has no excerpt for a call, because its events share one line', () => {
    expect(openSession('two.jsonl', file).session.excerpt(0, '0')).toBeUndefined()
  })
})

test('finds the source lines of a call in a file with timestamps', () => {
  const file = `[{:process 0, :type :invoke, :f :acquire, :time 1000}
 {:process 1, :type :invoke, :f :acquire, :time 2000}
 {:process 0, :type :ok, :f :acquire, :time 3000}]`
  const { session } = openSession('lock.edn', file)
  session.check(0, {})
  const [first, second] = session.calls(0)
  expect(first?.when).toMatchObject({ unit: 'us', start: 1 })
  expect(session.excerpt(0, first?.id ?? '')).toMatchObject({ marked: [1, 3] })
  expect(session.excerpt(0, second?.id ?? '')).toMatchObject({ marked: [2] })
})

test('checks transactions for isolation anomalies', () => {
  const file = `{:process 0, :type :invoke, :f :txn, :value [[:append :x 1] [:r :x nil]]}
{:process 0, :type :ok, :f :txn, :value [[:append :x 1] [:r :x []]]}`
  expect(check(openSession('internal.edn', file).session, 0)).toMatchObject({
    holds: false,
    anomalies: [{ type: 'internal' }],
  })
})

describe('getLinesWithContext', () => {
  const numbered = (text: string, ...numbers: number[]) =>
    getLinesWithContext(text.split('\n'), numbers).map((entry) => `${entry.number} ${entry.text}`)

  test('returns each line and its neighbours once, in file order', () => {
    expect(numbered('a\nb\nc\nd\ne\nf', 5, 3)).toEqual(['2 b', '3 c', '4 d', '5 e', '6 f'])
  })

  test('omits context before the first line and after the last', () => {
    expect(numbered('a\r\nb', 1, 2)).toEqual(['1 a', '2 b'])
  })

  test('truncates a long line', () => {
    expect(numbered(`${'x'.repeat(900)}\nb`, 1)).toEqual([`1 ${'x'.repeat(400)} …`, '2 b'])
  })
})
