import { expect, it } from 'vitest'
import { createSequentialRng, type SequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { splitNotationLines } from '../notation.ts'
import { caseKind } from './kind.ts'
import { solveHistory } from './solve.ts'
import { solveUnknowns } from './unknowns.ts'

const SEEDS = Number(process.env['SEEDS'] ?? 60)

/** `lines` are separated by ` / `. */
const parse = (lines: string) => caseKind.parse(splitNotationLines(`history\n${lines.replaceAll(' / ', '\n')}`))
const solve = (lines: string) => solveUnknowns(parse(lines)).fields.possible

const createObjects = () => ({ x: 0, y: 0, text: '', items: [] as number[] })

type Method = readonly [text: string, run: (objects: ReturnType<typeof createObjects>) => number | string | boolean]

/** Calls on ordinary mutable objects, which share no code with the solver. A text that ends with `=` needs a result. */
const listMethods = (n: number): Record<string, Method[]> => ({
  registers: [
    [`W(x)${n}`, (o) => (o.x = n)],
    [`W(y)${n}`, (o) => (o.y = n)],
    ['R(x)=', (o) => o.x],
    ['R(y)=', (o) => o.y],
  ],
  cas: [
    [`W(x)${n}`, (o) => (o.x = n)],
    [`CAS(x,${n - 1},${n})=`, (o) => (o.x === n - 1 && (o.x = n) ? 'ok' : 'fail')],
    ['R(x)=', (o) => o.x],
  ],
  counter: [
    ['x.inc()', (o) => o.x++],
    [`x.faa(${n})=`, (o) => (o.x += n) - n],
    ['R(x)=', (o) => o.x],
    [`CAS(x,${n},7)=`, (o) => (o.x === n && (o.x = 7) ? 'ok' : 'fail')],
  ],
  string: [
    [`k.append(${n})`, (o) => (o.text += n)],
    ['R(k)=', (o) => o.text || 'nil'],
  ],
  queue: [
    [`q.enq(${n})`, (o) => o.items.push(n)],
    ['q.deq()=', (o) => o.items.shift() ?? 'empty'],
    ['q.size()=', (o) => o.items.length],
  ],
  set: [
    [`s.add(${n})`, (o) => o.items.push(n)],
    [`s.contains(${n})=`, (o) => o.items.includes(n)],
  ],
})

function generate(random: SequentialRng, family: string) {
  const objects = createObjects()
  const rows = ['A', 'B', 'C'].map((client) =>
    [0, 1].map((i) => {
      const [text, run] = random.pick(listMethods(random.integer(1, 2))[family] ?? [])
      const typical = String(run(objects))
      const result = text.endsWith('=') ? random.pick(['?', '?', typical]) : ''
      const start = 6 * i + random.integer(0, 3)
      return { name: `${client}.${i + 1}`, client, text, run, result, start, end: start + random.integer(1, 3) }
    }),
  )
  const lines = rows.map(
    (row) =>
      `${row[0]?.client}: ${row.map(({ text, result, start, end }) => `${text}${result} [${start},${end}]`).join(' ')}`,
  )
  return { calls: rows.flat(), text: ['initial k=nil', ...lines].join('\n') }
}

type Call = ReturnType<typeof generate>['calls'][number]

function listOrders(calls: readonly Call[], keepsRealTime: boolean): Call[][] {
  if (calls.length === 0) return [[]]
  return calls
    .filter((b) => !calls.some((a) => (a.client === b.client ? a.start < b.start : keepsRealTime && a.end < b.start)))
    .flatMap((first) =>
      listOrders(
        calls.filter((call) => call !== first),
        keepsRealTime,
      ).map((rest) => [first, ...rest]),
    )
}

/** Maps each legal order to the results of its unknowns. */
function replayAll(calls: readonly Call[], keepsRealTime: boolean): Map<string, string> {
  const outcomes = new Map<string, string>()
  for (const order of listOrders(calls, keepsRealTime)) {
    const objects = createObjects()
    const results = new Map(order.map((call) => [call, String(call.run(objects))]))
    if (calls.every((call) => ['', '?', results.get(call)].includes(call.result)))
      outcomes.set(
        order.map(({ name }) => name).join(),
        calls.flatMap((call) => (call.result === '?' ? results.get(call) : [])).join(),
      )
  }
  return outcomes
}

it.each(Object.keys(listMethods(1)))(
  'finds exactly the results of all legal orders: %s',
  { tags: 'slow' },
  (family) => {
    for (let seed = 0; seed < SEEDS / 3; seed++) {
      const { calls, text } = generate(createSequentialRng(seed, family), family)
      const possible = solve(text)

      for (const model of ['linearizable', 'sequential'] as const) {
        const outcomes = replayAll(calls, model === 'linearizable')
        const { combinations, values = [], witnesses = [] } = possible[model] ?? {}
        expect(new Set(combinations?.list.map(String)), text).toEqual(new Set(outcomes.values()))
        for (const [i, found] of values.entries())
          expect(new Set(found), text).toEqual(new Set(Array.from(outcomes.values(), (all) => all.split(',')[i])))
        for (const { results, orders } of witnesses)
          expect(outcomes.get(String(orders[0]?.order)), text).toBe(results.join())
      }
    }
  },
)

const listGuesses = (text: string): { text: string; results: string[] }[] =>
  text.includes('?')
    ? ['0', '1', '2'].flatMap((value) =>
        listGuesses(text.replace('?', value)).map((rest) => ({ ...rest, results: [value, ...rest.results] })),
      )
    : [{ text, results: [] }]

it('agrees with checking every guess for causal and PRAM consistency', { tags: 'slow' }, () => {
  for (let seed = 0; seed < SEEDS; seed++) {
    const { calls, text } = generate(createSequentialRng(seed, 'views'), 'registers')
    const unknowns = calls.filter(({ result }) => result === '?')
    const guesses = listGuesses(text).map((guess) => ({ ...guess, ...solveHistory(parse(guess.text)).fields }))
    const possible = solve(text)

    for (const model of ['causal', 'pram'] as const)
      expect(possible[model]?.combinations?.list, text).toEqual(
        guesses.filter((guess) => guess[model]).map(({ results }) => results),
      )

    for (const { results, orders } of possible.pram?.witnesses ?? [])
      for (const { client, order } of orders) {
        const seen = calls.filter((call) => client === null || call.client === client || call.result === '')
        const own = results.filter((_, i) => seen.includes(unknowns[i] as Call))
        expect(replayAll(seen, false).get(order.join()), text).toBe(own.join())
      }
  }
})

it('shows the order in which a read returns a stale value', () => {
  const history = parse('A: W(x)1 [0,4] / B: W(x)2 [2,6] / C: R(x)? [7,9]')
  const solution = solveUnknowns(history)
  expect(solution.fields.possible).toMatchObject({
    linearizable: { values: [['1', '2']] },
    sequential: { values: [['0', '1', '2']] },
  })

  const view = caseKind.explain(history, solution, {}).at(-1)?.answers.at(-1)?.witnesses?.[0]?.view ?? {}
  expect(JSON.stringify(caseKind.draw(history, solution, { layout: 'wide', view }))).toContain(
    'C.1 returns 0 under sequential',
  )
})

it('tells causal from PRAM consistency', () => {
  expect(solve('A: W(x)1 / B: R(x)1 W(y)1 / C: R(y)1 R(x)?')).toMatchObject({
    causal: { values: [['1']] },
    pram: { values: [['0', '1']] },
  })
})

it.each([
  ['A: Wx1 / B: Rx?', '0,1'],
  ['A: put(x,1) / B: get(x) -> ?', '0,1'],
  ['A: write(x,true) / B: read(x,?)', 'false,true'],
  ['A: push(1) push(2) / B: pop(?)', '1,2,empty'],
  ['A: l.lock() l.unlock() / B: l.tryLock()=?', 'false,true'],
  ['A: b.tas()=0 / B: b.tas()=?', '1'],
  ['A q.enq(x) / B q.deq() / B q:?', 'empty,x'],
  ['q Enq(x) A / q Deq() B / q Ok(?) B', 'empty,x'],
])('reads the unknown in %s', (lines, values) => {
  expect(String(solve(lines).sequential?.values)).toBe(values)
})

it.each(['A: W(x)?', 'A: q.enq(?)', 'A: CAS(x,?,1)ok', 'A: R(?)1'])('rejects the unknown argument in %s', (lines) => {
  expect(() => parse(lines)).toThrow('is not an operation')
})

it('keeps the values that it has found when it gives up', () => {
  const appends = Array.from({ length: 11 }, (_, i) => `P${i}: k.append(word${i})`)
  const { fields, hasGivenUp } = solveUnknowns(parse([...appends, 'Z: R(k)?'].join('\n')), 100_000)
  expect(hasGivenUp).toBe(true)
  expect(fields.possible.sequential).toMatchObject({ values: [null], combinations: null })
  expect(fields.possible.sequential?.witnesses.length).toBeGreaterThan(1)
})
