import { expect, it } from 'vitest'
import { createSequentialRng } from '../../../core/engine/primitives/keyed-rng.ts'
import { NotationError, splitNotationLines } from '../notation.ts'
import { caseKind } from './kind.ts'

/** In ascending order, so that the reference compares positions. */
const NUMBERS = ['0', '1', '3', '3.2', '3.9', '3.10', '4', '10']
const VALUES = ['Red', 'blue', 'green']

interface State {
  promised: number
  accepted: number
}

function generateCase(seed: number) {
  const random = createSequentialRng(seed, 'paxos')
  const names = ['C', 'constructor', 'A', 'E', 'B'].slice(0, random.integer(1, 5))
  const rowValues = NUMBERS.map(() => random.pick(VALUES))
  const rows = names.map((): State => {
    const accepted = random.chance(0.5) ? -1 : random.integer(0, 2)
    return { accepted, promised: Math.max(accepted, random.integer(-1, 3)) }
  })
  let n = 0
  const steps = Array.from({ length: random.integer(0, 6) }, (_, at) => {
    const isPrepare = at === 0 || random.chance(0.45)
    n = isPrepare ? random.integer(2, 6) : random.chance(0.8) ? n : random.integer(0, 6)
    return { isPrepare, n, own: random.pick(VALUES), to: names.filter(() => random.chance(0.8)) }
  })
  return { names, rowValues, rows, steps, question: random.integer(4, 7) }
}

type Case = ReturnType<typeof generateCase>

const toText = ({ names, rowValues, rows, steps, question }: Case): string =>
  [
    'paxos',
    `propose ${NUMBERS[question]} own`,
    ...steps.map(
      ({ isPrepare, n, own, to }) =>
        `${isPrepare ? `prepare ${NUMBERS[n]}` : `accept ${NUMBERS[n]} ${own}`} -> ${to.join(', ')}`,
    ),
    ...rows.map(
      ({ promised, accepted }, at) =>
        `${names[at]}: promised ${NUMBERS[promised] ?? 'none'}, accepted ${accepted < 0 ? 'none' : `(${NUMBERS[accepted]}, ${rowValues[accepted]})`}`,
    ),
  ].join('\n')

function solveByDefinition({ names, rowValues, rows, steps, question }: Case) {
  const majority = Math.ceil((names.length + 1) / 2)
  const states = rows.map((row, at) => ({ ...row, name: names[at] ?? '', history: [row.accepted] }))
  const values = rowValues.map((value, n) => (rows.some(({ accepted }) => accepted === n) ? value : undefined))
  const reports = NUMBERS.map((): number[] => [])
  const chosenBy: number[] = []
  function updateChosen() {
    for (const n of NUMBERS.keys())
      if (!chosenBy.includes(n) && states.filter(({ history }) => history.includes(n)).length >= majority)
        chosenBy.push(n)
    return [...new Set(chosenBy.map((n) => values[n]))]
  }
  updateChosen()
  const results = []
  for (const { isPrepare, n, own, to } of steps) {
    const promises = reports[n] ?? []
    if (!isPrepare && values[n] === undefined) {
      if (promises.length < majority) return 'missing'
      values[n] = values[Math.max(...promises)] ?? own
    }
    const ok = states.filter(({ name, promised }) => to.includes(name) && (isPrepare ? n > promised : n >= promised))
    for (const state of ok) {
      state.promised = n
      if (isPrepare) promises.push(state.accepted)
      else state.history.push((state.accepted = n))
    }
    const okNames = ok.map(({ name }) => name)
    const refused = to.filter((name) => !okNames.includes(name))
    results.push({
      phase: isPrepare ? 'prepare' : 'accept',
      n: NUMBERS[n],
      value: isPrepare ? null : values[n],
      ok: okNames,
      refused,
      chosen: updateChosen(),
    })
  }
  const quorums = Array.from({ length: 1 << names.length }, (_, mask) =>
    states.filter((_state, at) => mask & (1 << at)),
  )
    .filter(({ length }) => length === majority)
    .map(
      (quorum) =>
        [
          quorum.map(({ name }) => name).join(' '),
          quorum.some(({ promised }) => promised >= question)
            ? null
            : (values[Math.max(...quorum.map(({ accepted }) => accepted))] ?? 'own'),
        ] as const,
    )
  return {
    majority,
    steps: results,
    acceptors: Object.fromEntries(
      states.map(({ name, promised, accepted }) => [
        name,
        { promised: NUMBERS[promised] ?? null, accepted: accepted < 0 ? null : [NUMBERS[accepted], values[accepted]] },
      ]),
    ),
    valueOf: Object.fromEntries(values.flatMap((value, n) => (value === undefined ? [] : [[NUMBERS[n], value]]))),
    chosen: updateChosen(),
    chosenBy: chosenBy.map((n) => NUMBERS[n]),
    proposals: [
      {
        n: NUMBERS[question],
        byQuorum: Object.fromEntries(quorums),
        values: [...VALUES, 'own'].filter((value) => quorums.some(([, other]) => other === value)),
      },
    ],
  }
}

function solveText(text: string) {
  try {
    return caseKind.solve(caseKind.parse(splitNotationLines(text))).fields
  } catch (error) {
    if (error instanceof NotationError) return error.code
    throw error
  }
}

it('agrees with the definitions on random cases', () => {
  for (let seed = 0; seed < Number(process.env['SEEDS'] ?? 60); seed++) {
    const generated = generateCase(seed)
    expect(solveText(toText(generated)), toText(generated)).toEqual(solveByDefinition(generated))
  }
})
