// @module-tag slow
import { expect, it } from 'vitest'
import { omit } from '#engine/lib/omit.ts'
import { createSequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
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
  return { names, rowValues, rows, steps, question: random.integer(4, 7), isSent: random.chance(0.3) }
}

type Case = ReturnType<typeof generateCase>

const toText = ({ names, rowValues, rows, steps, question, isSent }: Case): string =>
  [
    'paxos',
    `values ${isSent ? 'sent' : 'own'}`,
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

type Proposal = readonly [n: number, value: string]

function solveByDefinition({ names, rowValues, rows, steps, question, isSent }: Case) {
  const majority = Math.ceil((names.length + 1) / 2)
  const states = rows.map(({ promised, accepted }, at) => {
    const history: Proposal[] = accepted < 0 ? [] : [[accepted, rowValues[accepted] ?? '']]
    return { promised, name: names[at] ?? '', history }
  })
  const values = rowValues.map((value, n) => (rows.some(({ accepted }) => accepted === n) ? value : undefined))
  const firstOwn = new Map<number, string>()
  const reports = NUMBERS.map((): (Proposal | undefined)[] => [])
  /** Picks a value with the highest number: the proposer's own if possible, and otherwise the first. */
  function pick(reported: readonly (Proposal | undefined)[], own: string): string {
    const highest = Math.max(...reported.map((proposal) => proposal?.[0] ?? -1))
    const allowed = reported.flatMap((proposal) => (proposal?.[0] === highest ? [proposal[1]] : []))
    return allowed.includes(own) ? own : (allowed[0] ?? own)
  }
  const choices: Proposal[] = []
  function updateChosen() {
    for (const proposal of states.flatMap(({ history }) => history)) {
      const isIn = (list: readonly Proposal[]) => list.some((other) => String(other) === String(proposal))
      if (!isIn(choices) && states.filter(({ history }) => isIn(history)).length >= majority) choices.push(proposal)
    }
    return [...new Set(choices.map(([, value]) => value))]
  }
  updateChosen()
  const results: object[] = []
  const violations: object[] = []
  for (const { isPrepare, n, own, to } of steps) {
    const promises = reports[n] ?? []
    const isNew = values[n] === undefined
    if (!isPrepare && isNew && promises.length < majority) return 'missing'
    const required = values[n] ?? pick(promises, own)
    const value = isSent || (!isNew && own !== firstOwn.get(n)) ? own : required
    if (!isPrepare && isNew) {
      values[n] = value
      firstOwn.set(n, own)
    }
    if (!isPrepare && value !== required)
      violations.push({ step: results.length + 1, rule: isNew ? 'ignored-promise' : 'reused-number', required })
    const ok = states.filter(({ name, promised }) => to.includes(name) && (isPrepare ? n > promised : n >= promised))
    for (const state of ok) {
      state.promised = n
      if (isPrepare) promises.push(state.history.at(-1))
      else state.history.push([n, value])
    }
    const okNames = ok.map(({ name }) => name)
    const refused = to.filter((name) => !okNames.includes(name))
    results.push({
      phase: isPrepare ? 'prepare' : 'accept',
      n: NUMBERS[n],
      value: isPrepare ? null : value,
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
            : pick(
                quorum.map(({ history }) => history.at(-1)),
                'own',
              ),
        ] as const,
    )
  return {
    majority,
    assumesState: rows.some(({ promised }) => promised >= 0),
    violations,
    steps: results,
    acceptors: Object.fromEntries(
      states.map(({ name, promised, history }) => {
        const last = history.at(-1)
        return [name, { promised: NUMBERS[promised] ?? null, accepted: last ? [NUMBERS[last[0]], last[1]] : null }]
      }),
    ),
    valueOf: Object.fromEntries(values.flatMap((value, n) => (value === undefined ? [] : [[NUMBERS[n], value]]))),
    chosen: updateChosen(),
    chosenBy: choices.map(([n]) => NUMBERS[n]),
    proposals: [
      {
        n: NUMBERS[question],
        byQuorum: Object.fromEntries(quorums),
        canAccept: expect.toSatisfy((list) => list === null || Array.isArray(list)),
        values: [...VALUES, 'own'].filter((value) => quorums.some(([, other]) => other === value)),
      },
    ],
  }
}

function solveText(text: string) {
  try {
    const { fields } = caseKind.solve(caseKind.parse(splitNotationLines(text)))
    // `possibilities.test.ts` has the reference for these fields.
    return omit(fields, 'possible', 'execution', 'future', 'doubleChoice')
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
