import { expect, test } from 'vitest'
import { alikeIn, withJudgement, withLinks } from './submissions.ts'

const kill = (node: string) =>
  ({
    kind: 'judged',
    state: 'reached',
    effort: { faults: 1, kinds: ['crash'], faultsRemoved: 0, settings: 0 },
    excess: [],
    lacks: [],
    done: { script: [{ atMs: 100, do: 'crash', node }], knobs: {}, rulesOff: [] },
    isOtherwise: false,
  }) as const

const by = (link: string, beside = '') => ({ link, beside })

test('a link that is handed in twice has one row, which says so and keeps what became of it', () => {
  const once = withJudgement(withLinks([], [by('a', 'Ana'), by('b')]), 'a', kill('n1'))
  const twice = withLinks(once, [by('a', 'Ben'), by('c')])
  expect(twice.map(({ link, times }) => [link, times])).toEqual([
    ['a', 2],
    ['b', 1],
    ['c', 1],
  ])
  expect(twice[0]).toMatchObject({ judgement: kill('n1'), beside: ['Ana', 'Ben'] })
})

test('who has done the very same as somebody before, or bears their name, is told by their number', () => {
  const judgements = [
    { ...kill('n1'), name: 'Ana' },
    { ...kill('n2'), name: 'Ben' },
    { ...kill('n1'), name: 'Cem' },
    { kind: 'untouched', name: ' ana' },
    { kind: 'broken', problem: 'cut short' },
    { kind: 'broken', problem: 'cut short' },
  ] as const
  const rows = judgements.map((judgement, at) => ({ link: `${at}`, times: 1, beside: [], judgement }))
  expect(alikeIn(rows)).toEqual([{}, {}, { sameActs: 1 }, { sameName: 1 }, {}, {}])
})
