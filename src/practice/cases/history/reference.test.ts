// @module-tag slow
import { expect, it } from 'vitest'
import { createSequentialRng, type SequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { splitNotationLines } from '../notation.ts'
import { caseKind } from './kind.ts'
import { solveHistory } from './solve.ts'

interface Call {
  readonly name: string
  readonly row: number
  readonly index: number
  readonly type: 'R' | 'W' | 'ok' | 'fail'
  readonly key: string
  readonly value: number
  readonly expected: number
  readonly start: number
  readonly end: number
  readonly isUnchecked?: boolean
}

type MustPrecede = (a: Call, b: Call) => boolean

function generateCalls(random: SequentialRng): Call[] {
  const types = random.pick([
    ['R', 'W'],
    ['R', 'W'],
    ['R', 'R', 'W'],
    ['R', 'W', 'W', 'ok', 'fail'],
  ] as const)
  const keys = random.pick([['x'], ['x'], ['x', 'y']])
  const calls: Call[] = []
  for (const row of Array.from({ length: random.integer(2, 7) }, () => random.integer(0, 2)).toSorted(
    (a, b) => a - b,
  )) {
    const own = calls.filter((call) => call.row === row)
    const start = (own.at(-1)?.end ?? 0) + random.integer(0, 2)
    if (start === Infinity) continue
    const type = random.pick(types)
    const end = type === 'W' && random.chance(0.1) ? Infinity : start + random.integer(0, 3)
    const key = random.pick(keys)
    const value = random.pick([0, 1, 1, 2, 2])
    const expected = random.integer(0, 2)
    calls.push({ name: `P${row}.${own.length + 1}`, row, index: calls.length, type, key, value, expected, start, end })
  }
  // Most reads return a value that exists, because other histories are trivially inconsistent.
  return calls.map((call) => {
    const written = calls.filter(({ type, key }) => type !== 'R' && key === call.key).map(({ value }) => value)
    return call.type === 'R' && random.chance(0.95)
      ? { ...call, value: random.pick([0, ...written, ...written]) }
      : call
  })
}

function toText(calls: readonly Call[]): string {
  const format = ({ type, key, value, expected, start, end }: Call) =>
    `${type === 'R' || type === 'W' ? `${type}(${key})${value}` : `CAS(${key},${expected},${value})${type}`} [${start},${end === Infinity ? 'inf' : end}]`
  const rows = [0, 1, 2].map(
    (row) =>
      `P${row}: ${calls
        .filter((call) => call.row === row)
        .map(format)
        .join(' ')}`,
  )
  return ['history', ...rows].join('\n')
}

function isLegal(order: readonly Call[]): boolean {
  const values = new Map<string, number>()
  return order.every(({ type, key, value, expected, isUnchecked }) => {
    const current = values.get(key) ?? 0
    if (type === 'W' || type === 'ok') values.set(key, value)
    return isUnchecked ?? { W: true, R: current === value, ok: current === expected, fail: current !== expected }[type]
  })
}

const listOrders = (calls: readonly Call[], mustPrecede: MustPrecede): Call[][] =>
  calls.length === 0
    ? [[]]
    : calls
        .filter((first) => !calls.some((other) => mustPrecede(other, first)))
        .flatMap((first) =>
          listOrders(calls.toSpliced(calls.indexOf(first), 1), mustPrecede).map((rest) => [first, ...rest]),
        )

const inRow: MustPrecede = (a, b) => a.row === b.row && a.index < b.index

const chooseEach = <T>(choices: readonly (readonly T[])[]): T[][] =>
  choices.reduce<T[][]>((all, options) => all.flatMap((chosen) => options.map((one) => [...chosen, one])), [[]])

function solveByDefinition(calls: readonly Call[], ordersTies: boolean) {
  const isInstant = ({ start, end }: Call) => ordersTies && start === end
  const inTime: MustPrecede = (a, b) =>
    inRow(a, b) || a.end < b.start || (ordersTies && a.end === b.start && !(isInstant(a) && isInstant(b)))
  const toCounted = (mustPrecede: MustPrecede) => {
    const orders = listOrders(calls, mustPrecede).filter(isLegal)
    return { count: orders.length, list: orders.slice(0, 100).map((order) => order.map(({ name }) => name)) }
  }
  const linearizations = toCounted(inTime)
  const sequentialOrders = toCounted(inRow)
  const byEnd = calls.toSorted((a, b) =>
    a.end < b.end ? -1 : a.end > b.end ? 1 : Number(isInstant(a)) - Number(isInstant(b)) || a.index - b.index,
  )
  const isCulprit = (call: Call, rank: number) =>
    !chooseEach(byEnd.map((other, i) => (i <= rank ? [[other]] : other.start <= call.end ? [[], [other]] : [[]]))).some(
      (subset) => listOrders(subset.flat(), inTime).some(isLegal),
    )
  const culprits: string[] = []
  for (const [rank, call] of byEnd.entries()) {
    if (!isCulprit(call, rank)) continue
    culprits.push(call.name)
    byEnd[rank] = { ...call, isUnchecked: true }
  }
  const hasViews = (mustPrecede: MustPrecede) =>
    [0, 1, 2].every((row) =>
      listOrders(
        calls.filter((call) => call.row === row || call.type === 'W'),
        mustPrecede,
      ).some(isLegal),
    )
  const sources = calls.map((read) =>
    read.type === 'W'
      ? [undefined]
      : [
          ...(read.value === 0 ? [undefined] : []),
          ...calls.filter(({ type, key, value }) => type === 'W' && key === read.key && value === read.value),
        ],
  )
  const isCausal = (chosen: readonly (Call | undefined)[]) => {
    const pairs = new Set(
      calls.flatMap((b) => calls.filter((a) => inRow(a, b) || chosen[b.index] === a).map((a) => a.name + b.name)),
    )
    const precedes: MustPrecede = (a, b) => pairs.has(a.name + b.name)
    for (const via of calls)
      for (const a of calls) for (const b of calls) if (precedes(a, via) && precedes(via, b)) pairs.add(a.name + b.name)
    return !calls.some((call) => precedes(call, call)) && hasViews(precedes)
  }
  const hasCas = calls.some(({ type }) => type === 'ok' || type === 'fail')
  return {
    operations: calls.map(({ name }) => name),
    linearizable: linearizations.count > 0,
    sequential: sequentialOrders.count > 0,
    causal: hasCas ? null : chooseEach(sources).some(isCausal),
    pram: hasCas ? null : hasViews(inRow),
    linearizations,
    sequentialOrders,
    culprit: culprits[0] ?? null,
    culprits: linearizations.count > 0 ? null : culprits,
  }
}

it('agrees with a brute-force reference on random histories', () => {
  for (let seed = 0; seed < Number(process.env['SEEDS'] ?? 60); seed++) {
    const calls = generateCalls(createSequentialRng(seed, 'history'))
    const ordersTies = seed % 3 === 0
    const history = caseKind.parse(splitNotationLines(toText(calls) + (ordersTies ? '\nties ordered' : '')))
    const solution = solveHistory(history)
    expect(solution.fields, toText(calls)).toEqual(solveByDefinition(calls, ordersTies))
    expect(JSON.stringify(caseKind.explain(history, solution, {})), toText(calls)).not.toMatch(/undefined|gave up/)
  }
})
