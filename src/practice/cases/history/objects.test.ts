// @module-tag slow
import { expect, it } from 'vitest'
import { createSequentialRng, type SequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { splitNotationLines } from '../notation.ts'
import { caseKind } from './kind.ts'
import { solveHistory } from './solve.ts'

/** Ordinary mutable objects, which share no code with the specifications. */
function createObjects() {
  const queue = [] as number[]
  const stack = [] as number[]
  const set = new Set<number>()
  let counter = 0
  let bit = 0
  let text = ''
  let isHeld = false
  const exchange = <T>(old: T, update: () => unknown): T => (update(), old)
  return {
    'q.enq(#)': (item: number) => void queue.push(item),
    'q.deq()': () => queue.shift() ?? 'empty',
    'q.peek()': () => queue[0] ?? 'empty',
    's.push(#)': (item: number) => void stack.push(item),
    's.pop()': () => stack.pop() ?? 'empty',
    's.size()': () => stack.length,
    'm.add(#)': (item: number) => exchange(!set.has(item), () => set.add(item)),
    'm.remove(#)': (item: number) => set.delete(item),
    'm.contains(#)': (item: number) => set.has(item),
    'c.inc()': () => {
      counter++
    },
    'c.faa(#)': (amount: number) => exchange(counter, () => (counter += amount)),
    'c.incrementAndGet()': () => ++counter,
    'c.get()': () => counter,
    'b.tas()': () => exchange(bit, () => (bit = 1)),
    'b.reset()': () => void (bit = 0),
    'b.swap(#)': (value: number) => exchange(bit, () => (bit = value)),
    'k.append(#)': (suffix: number) => void (text += suffix),
    'k.put(#)': (value: number) => void (text = String(value)),
    'k.get()': () => text || 'nil',
    'l.lock()': () => (isHeld ? 'blocks' : void (isHeld = true)),
    'l.unlock()': () => (isHeld ? void (isHeld = false) : 'blocks'),
    'l.tryLock()': () => exchange(!isHeld, () => (isHeld = true)),
  }
}

type Method = keyof ReturnType<typeof createObjects>

interface Call {
  readonly name: string
  readonly row: number
  readonly method: Method
  readonly argument: number
  readonly result: unknown
  readonly start: number
  readonly end: number
}

/** The results come from running the calls in a random order, so that many histories are almost right. */
function generateCalls(random: SequentialRng): Call[] {
  const objects = createObjects()
  const keys = [random.pick(['q', 's', 'm', 'c', 'b', 'k', 'l']), random.pick(['q', 's', '', '', '', ''])]
  const methods = (Object.keys(objects) as Method[]).filter((method) => keys.includes(method.charAt(0)))
  const drafts = Array.from({ length: random.integer(2, 6) }, () => {
    const method = random.pick(methods)
    const argument = random.integer(1, 2)
    const result = objects[method](argument)
    return { method, argument, result: result === 'blocks' ? undefined : result, row: random.integer(0, 2) }
  })
  const calls: Call[] = []
  for (const draft of drafts.toSorted((a, b) => a.row - b.row)) {
    const own = calls.filter(({ row }) => row === draft.row)
    const start = (own.at(-1)?.end ?? 0) + random.integer(0, 3)
    const end = !draft.method.endsWith('.get()') && random.chance(0.1) ? Infinity : start + random.integer(1, 4)
    if (start < Infinity) calls.push({ ...draft, name: `P${draft.row}.${own.length + 1}`, start, end })
  }
  return calls
}

const formatCall = ({ method, argument, result, start, end }: Call): string =>
  method.replace('#', String(argument)) +
  (end === Infinity ? ` [${start},inf]` : `${result === undefined ? '' : `=${result as string}`} [${start},${end}]`)

const permute = (calls: readonly Call[]): Call[][] =>
  calls.length === 0
    ? [[]]
    : calls.flatMap((first, i) => permute(calls.toSpliced(i, 1)).map((rest) => [first, ...rest]))

function listLegalOrders(calls: readonly Call[], keepsRealTime: boolean): string[][] {
  const mustPrecede = (a: Call, b: Call) =>
    (a.row === b.row && calls.indexOf(a) < calls.indexOf(b)) || (keepsRealTime && a.end < b.start)
  return permute(calls)
    .filter((order) => order.every((a, i) => order.slice(i + 1).every((b) => !mustPrecede(b, a))))
    .filter((order) => {
      const objects = createObjects()
      return order.every(
        ({ method, argument, result, end }) => objects[method](argument) === result || end === Infinity,
      )
    })
    .map((order) => order.map(({ name }) => name))
}

it('agrees with a brute-force reference on random histories of all objects', () => {
  const verdicts = new Set<string>()
  for (let seed = 0; seed < Number(process.env['SEEDS'] ?? 300); seed++) {
    const calls = generateCalls(createSequentialRng(seed, 'objects'))
    const rows = [0, 1, 2].map(
      (row) => `P${row}: ${calls.flatMap((call) => (call.row === row ? formatCall(call) : [])).join(' ')}`,
    )
    const text = ['history', ...rows].join('\n')
    const history = caseKind.parse(splitNotationLines(text))
    const solution = solveHistory(history)
    const [linearizations, sequentialOrders] = [true, false].map((keepsRealTime) => {
      const orders = listLegalOrders(calls, keepsRealTime)
      return { count: orders.length, list: orders.slice(0, 100) }
    })
    expect(solution.fields, text).toMatchObject({ linearizations, sequentialOrders })
    expect(solution.fields.culprit === null, text).toBe(solution.fields.linearizable)
    expect(JSON.stringify(caseKind.explain(history, solution, {})), text).not.toMatch(/undefined|gave up/)
    verdicts.add(`${solution.fields.linearizable} ${solution.fields.sequential}`)
  }
  expect([...verdicts].toSorted()).toEqual(['false false', 'false true', 'true true'])
})
