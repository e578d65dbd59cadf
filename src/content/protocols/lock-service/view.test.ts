import { expect, test } from 'vitest'
import { finish } from '../../../runtime/verdicts.ts'
import { protocol } from './protocol.ts'
import { edit, office, playOffice } from './testing/office.ts'
import { marks } from './view.ts'

const workload = [edit(100, 1, 'a'), edit(120, 2, 'b'), { atMs: 2000, client: 'c2', op: 'read', key: 'file' }]

test('what servers and clients show along the way', () => {
  const run = playOffice({ knobs: { workMs: 300 }, workload })
  const labels = (id: string) => [105, 115, 125, 145, 443, 450, 600].map((ms) => run.view(id, ms).label)
  expect(labels('c1')).toEqual([
    'wants the lock',
    'wants the lock',
    'reads, with 1',
    'works, with 1',
    'has checked 1',
    'writes, with 1',
    'idle',
  ])
  expect(labels('n1')).toEqual(['lock is free', ...Array.from({ length: 5 }, () => 'token 1 is out'), 'token 2 is out'])
  expect(run.items('n1', 'line', 300)).toEqual(['c2'])
  expect([run.view('n2', 100).label, run.view('n2', 300).label, run.view('n2').label]).toEqual([
    'empty',
    'seen 1',
    'seen 2',
  ])
  expect(run.view('c2', 2010).label).toBe('reads')
})

test('the dial says what runs out: the time of whoever has the lock, or the turn of whoever may come for it', () => {
  const run = playOffice({
    knobs: { workMs: 300 },
    workload,
    script: [{ atMs: 430, do: 'crash', node: 'c2' }],
  })
  const shown = [300, 500].map((ms) => {
    const texts = marks(run.node('n1', ms).state as never).flatMap((mark) => (mark.is === 'dial' ? mark.text : []))
    return [run.view('n1', ms).label, ...texts]
  })
  expect(shown).toEqual([
    ['token 1 is out', 'taken'],
    ['lock is free', 'turn'],
  ])
})

test('what is written on a packet', () => {
  const run = playOffice({ workload })
  const pills = new Set(run.events('send').map(({ message }) => protocol.label(message).text))
  expect([...pills].toSorted()).toEqual([
    'give back 1',
    'give back 2',
    'it is free',
    'lock file?',
    'ok',
    'read',
    'read · 1',
    'read · 2',
    'token 1',
    'token 2',
    'wait, 1 in line',
    'write {a, b} · 2',
    'write {a} · 1',
    '{a, b}',
    '{a}',
    '{}',
  ])
})

test('each file is in one place: no storage is asked to agree with another', () => {
  const { verdicts } = finish(office({ nodes: 3, workload }), protocol)
  expect(verdicts.map(({ check }) => check)).not.toContain('replicas-converge')
})
