import { expect, it } from 'vitest'
import { createSequentialRng, type SequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { splitNotationLines } from '../notation.ts'
import { evaluateConstant } from './arithmetic.ts'
import { formatInterleaving } from './interleavings.ts'
import { caseKind } from './kind.ts'
import { lockConventions, serializeWithWitness } from './notation.ts'
import { findFinalStates, runQuery, solveTransactions, type FinalState } from './queries.ts'
import { solveTxnSchedule } from './solve.ts'
import { runWithValues } from './values.ts'

const parseText = (text: string) => caseKind.parse(splitNotationLines(text))
const parse = (...lines: string[]) => parseText(['schedule', ...lines].join('\n'))
const formatState = ({ values }: FinalState) => Object.values(values).join()

function explain(text: string): string {
  const parsed = parse(text)
  return JSON.stringify(caseKind.explain(parsed, caseKind.solve(parsed), {}))
}

/** A write stores twice the transaction's last read, plus the transaction's number. */
interface Step {
  readonly action: string
  readonly txn: number
  readonly item?: string
}

const formatStep = ({ action, txn, item }: Step) => `${action}${txn}${item ? `(${item})` : ''}`

function generate(random: SequentialRng) {
  const hasEnds = random.chance(0.4)
  const lengths = random.pick(
    hasEnds
      ? [
          [3, 2],
          [2, 1, 1],
        ]
      : [
          [4, 3],
          [2, 2, 2],
          [3, 1, 2],
        ],
  )
  const programs = lengths.map((length, i): Step[] => [
    ...Array.from({ length }, () => ({ action: random.pick(['r', 'w']), txn: i + 1, item: random.pick(['x', 'y']) })),
    ...(hasEnds ? [{ action: random.pick(['c', 'a']), txn: i + 1 }] : []),
  ])
  const format = ({ action, txn, item }: Step) =>
    ({ r: `v = read(${item})`, w: `write(${item}, 2*v+${txn})` })[action] ?? action
  const lines = programs.map((program, i) => `T${i + 1}: ${program.map(format).join('; ')}`)
  return { programs, parsed: parse('initial x=5 y=5 v=0', `locks ${random.pick(lockConventions).value}`, ...lines) }
}

const interleave = (programs: readonly (readonly Step[])[]): Step[][] =>
  programs.every(({ length }) => length === 0)
    ? [[]]
    : programs.flatMap(([first, ...rest], txn) =>
        first ? interleave(programs.with(txn, rest)).map((order) => [first, ...order]) : [],
      )

function execute(order: readonly Step[]): number[] {
  let log: (Step & { value: number })[] = []
  const lastReads = new Map<number, number>()
  const read = (item?: string) => log.findLast((write) => write.item === item)?.value ?? 5
  for (const step of order) {
    if (step.action === 'r') lastReads.set(step.txn, read(step.item))
    if (step.action === 'w') log.push({ ...step, value: 2 * (lastReads.get(step.txn) ?? 0) + step.txn })
    if (step.action === 'a') log = log.filter(({ txn }) => txn !== step.txn)
  }
  return ['x', 'y'].filter((name) => order.some(({ item }) => item === name)).map(read)
}

/** Judges one interleaving as the worksheet does when it is opened as a schedule. */
function judge({ programs, parsed }: ReturnType<typeof generate>, order: readonly Step[]) {
  const text = order.map(formatStep).join(' ')
  const schedule = parseText(serializeWithWitness(parsed, text))
  const { fields, evidence } = solveTxnSchedule(schedule)
  const { final } = runWithValues(schedule)
  const expected = execute(order)
  expect([...final.values()].join(), text).toBe(expected.join())

  const reversed = programs
    .flatMap((program, i) => (program.at(-1)?.action === 'a' ? [] : `T${i + 1}`))
    .toReversed()
    .join()
  const holds: Record<string, boolean | null | undefined> = {
    serial: programs.every((program) => text.includes(program.map(formatStep).join(' '))),
    serializable: fields.conflictSerializable,
    'view-serializable': fields.viewSerializable,
    recoverable: fields.recoverable,
    cascadeless: fields.cascadeless,
    strict: fields.strict,
    '2PL': fields.twoPhaseLocking?.basic,
    '2PL that holds exclusive locks': fields.twoPhaseLocking?.exclusiveLocksHeld,
    'strict 2PL': fields.twoPhaseLocking?.allLocksHeld,
    'timestamp ordering': fields.timestampOrdering?.basic.allowed,
    'Thomas write rule': fields.timestampOrdering?.thomas.allowed,
    'snapshot isolation': fields.snapshotIsolation?.allowed,
    deadlock: evidence?.lockManager.deadlock.length !== 0,
    [`${[...final.keys()][0]} >= 11`]: (expected[0] ?? 0) >= 11,
    ...(reversed && { [`equivalent to ${reversed}`]: fields.serialOrders?.list.map(String).includes(reversed) }),
  }
  return { text, holds, state: expected.join() }
}

it('agrees with running and judging every interleaving by itself', { tags: 'slow' }, () => {
  for (let seed = 0; seed < Number(process.env['SEEDS'] ?? 12); seed++) {
    const random = createSequentialRng(seed, 'queries')
    const generated = generate(random)
    const { parsed } = generated
    const all = interleave(generated.programs).map((order) => judge(generated, order))
    const names = Object.keys(all[0]?.holds ?? {})

    for (const name of names)
      for (const excluded of ['', random.pick(names)]) {
        const query = excluded ? `${name} but not ${excluded}` : name
        const expected = all.filter(({ holds }) => holds[name] && !holds[excluded]).map(({ text }) => text)
        const { matches, witness } = runQuery(parsed, query, Infinity)
        expect(matches?.count, `${query}, seed ${seed}`).toBe(expected.length)
        expect(matches?.list.map((match) => formatInterleaving(parsed, match))).toEqual(expected.slice(0, 100))
        expect(witness && formatInterleaving(parsed, witness)).toBe(expected[0])
      }

    const { serial, other } = findFinalStates(parsed, Infinity)
    expect(new Set(serial.map(formatState))).toEqual(
      new Set(all.flatMap(({ holds, state }) => (holds['serial'] ? state : []))),
    )
    expect(new Set([...serial, ...other].map(formatState))).toEqual(new Set(all.map(({ state }) => state)))
    for (const found of [...serial, ...other])
      expect(all.find(({ text }) => text === formatInterleaving(parsed, found.witness))?.state).toBe(formatState(found))
  }
})

it.each([
  '# x starts at 3. Which final values are possible?\nT1: r(x) w(x, x+4)\nT2: r(x) w(x, x*5)',
  'Initially x = 3.\nT1: x += 4\nT2: x ← 5x',
  'X = 3, N = 4\nT1: read_item(X); X := X + N; write_item(X)\nT2: READ(X,t); t := t × 5; WRITE(X,t)',
  'initial 3\nT: a.deposit(4)\nU: bal = a.getBalance(); a.setBalance(bal*5)',
  'x starts at 3\nT1: t1 = get(x); t2 = t1 + 4; put(x, t2)\nT2: a = read(x); c = a/2; write(x, (c+c)*5)',
])('finds the final values of %j', (text) => {
  for (const parsed of [parse(text), parseText(caseKind.print(parse(text)))]) {
    const { serial = [], other = [] } = solveTransactions(parsed).evidence.finalStates ?? {}
    expect([serial.map(formatState), other.map(formatState)]).toEqual([
      ['35', '19'],
      ['15', '7'],
    ])
  }
})

it.each([
  ['200*1.1', '220'],
  ['1-2-3*-2', '5'],
  ['-1/3', '-1/3'],
  ['1/3*3', '1'],
  ['-.1/2', '-0.05'],
  ['1/0', undefined],
  ['(1', undefined],
])('computes %s exactly', (text, value) => {
  expect(evaluateConstant(text)).toBe(value)
})

it.each([
  ['r1(x,50) w1(x,x+1)', 'Final values: x = 51'],
  ['# initial x=3\nr1(x) w1(x,x+1)', 'For x, the value is assumed'],
  ['w1(x,a) r2(x,b)', 'reads a, not b'],
  ['T1: add(x,-1)\nT2: add(x,2)', 'x = 2 or x = -1'],
  ['T1: x = y+1\nT2: y = x+1\nfind x=1 y=1', '4 of 6 interleavings'],
  ['w1(x,x+1)', 'T1 uses x in x+1, but has not read it'],
  ['T1: r(x) w(x,1)\nT2: r(x) w(x)', 'w2(x) has no value'],
  ['T1: x = 1/y\nT2: y = 1\nfind x = 5', 'Find “x = 5”: undecided'],
  ['T1: r(a) w(b) r(c) w(d) r(e)\nT2: w(c) r(f) w(a) r(g) w(e)', 'r1(a) w1(b) w2(c) r1(c)'],
])('explains %j', (text, phrase) => {
  expect(explain(text)).toContain(phrase)
})

it.each([
  ['find serial or deadlock', 'is not a property'],
  ['find view-equivalent to T1 T2', 'is not a property'],
  ['find serial with x=1', 'is not a property'],
  ['find 2PL equivalent to T1 T2', 'is not a property'],
  ['find strict not 2PL', 'is not a property'],
  ['find equivalent to T1', 'is not a serial order'],
  ['T3: write(x, read(x)+1)', 'is not an operation'],
  ['find Thomas write rule and x=5', 'assume that every write runs'],
  ['find z=1', 'no item z'],
  ['initial x=1,000', 'cannot be read'],
  ['T3: r(x); x = x+1', 'no later write uses it'],
])('does not guess the meaning of %s', (line, message) => {
  expect(() => parse('T1: r(x) w(x)', 'T2: r(x) w(x)', line)).toThrow(message)
})

it('keeps its witnesses and claims no count when it gives up', () => {
  const parsed = parse('T1: x = x+1; x = x*2', 'T2: x = x+3; x = x*5', 'T3: x = x-7; x = x*3')
  expect(runQuery(parsed, 'deadlock', 20_000)).toMatchObject({ matches: undefined, witness: expect.any(Array) })
  expect(runQuery(parsed, 'x = 0.5', 20_000)).toMatchObject({ matches: undefined, witness: undefined })
  expect(findFinalStates(parsed, 20_000)).toMatchObject({ isComplete: false, serial: { length: 6 } })
})
