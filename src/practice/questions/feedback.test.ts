import { expect, it } from 'vitest'
import { questionType as sequential } from './consistency/sequential.v1.ts'
import { questionType as election } from './coordination/election-messages.v1.ts'
import { questionType as causalDelivery } from './logical-time/causal-delivery.v1.ts'
import { generateQuestion, getTrapForSeed } from './question-type.ts'
import { questionType as quorum } from './replication/quorum.v1.ts'

it('names a misconception only as a possible cause if it explains just one of the numbers', () => {
  const given = { algorithm: 'bully', ids: [1, 2, 3, 4, 5], initiators: [2], crashed: [5] } as const
  const diagnose = (count: string) => election.grade(given, { election: count, answer: '2', coordinator: '3' }).notes[0]
  expect(diagnose('2')).toMatch(/^You counted only the initiator’s ELECTION messages/)
  expect(diagnose('5')).toMatch(/^Your value for “ANSWER” matches a common mistake/)
})

it('does not diagnose a reordering if the order keeps each client’s operations in order', () => {
  const history = generateQuestion(sequential, 1)
  const order = ['Ana.1', 'Ana.2', 'Ben.1', 'Chi.1', 'Chi.2']
  expect(sequential.grade(history, { level: 'sequential', order })).toMatchObject({ score: 0, misconceptions: [] })
})

it('diagnoses each misconception about causal delivery in some question', () => {
  const seeds = Array.from({ length: 30 }, (_, seed) => seed)
  const diagnosed = causalDelivery.traps.flatMap((trap) => {
    const given = generateQuestion(
      causalDelivery,
      seeds.find((seed) => getTrapForSeed(causalDelivery.traps, seed) === trap) ?? 0,
    )
    return Object.values(causalDelivery.misconceptions).flatMap(
      (misconception) => causalDelivery.grade(given, misconception.answer(given)).misconceptions,
    )
  })
  expect(new Set(diagnosed)).toEqual(new Set(Object.keys(causalDelivery.misconceptions)))
})

it('shows a wrong number of replicas in the checked quorum figure', () => {
  const draw = (holders: string, isChecked: boolean) =>
    JSON.stringify(quorum.draw({ n: 5, r: 2, w: 3, state: 'complete' }, { holders }, { layout: 'wide', isChecked }))
  expect(draw('2', true)).toContain('You marked 2 replicas. Answer: 3')
  expect(draw('3', true) + draw('2', false)).not.toContain('You marked')
})
