import { expect, test } from 'vitest'
import { loadScenario } from '../../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../../content/protocol-registry.ts'
import type { Op } from '../../../../core/engine/protocol.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import type { Claim, Write } from '../claims.ts'
import { objectionsTo } from './judge.ts'
import { Witness } from './witness.ts'

const scenario = await loadScenario('E3')
const protocol = await loadProtocol(scenario.protocol)
const line: Intervention = { atMs: 5060, do: 'crash', node: 'n2' }
const run = new Witness(
  { ...scenario, script: [...scenario.script, line].toSorted((a, b) => a.atMs - b.atMs) },
  protocol,
)
const story = new Witness(scenario, protocol)

const op: Op = { id: 'c1@7000', op: 'write', key: 'x', value: 71 }
const write: Write = { client: 'c1', op }

/** S2 is killed before it can take over, so none of Ana's writes is lost; as the story is told, ten are. One of each kind. */
const lies: { readonly [Is in Claim['is']]: Extract<Claim, { is: Is }> } = {
  stake: { is: 'stake', count: 1 },
  writes: { is: 'writes', fate: 'lost', writes: [write] },
  promise: { is: 'promise', promise: 'one-primary-per-epoch', title: '', holds: false },
  leads: { is: 'leads', who: ['n2'] },
  rivals: { is: 'rivals', who: ['n1', 'n2'] },
  takesOver: { is: 'takesOver', who: 'n2', beside: false },
  answer: { is: 'answer', client: 'c1', op, answer: { outcome: 'ok' } },
  answers: { is: 'answers', client: 'c1', count: 3, fewer: 1 },
  takes: { is: 'takes', client: 'c1', op, laterBy: 1 },
  holds: { is: 'holds', node: 'n1', key: 'x', values: [1] },
  has: { is: 'has', node: 'n1', count: 3 },
  shows: { is: 'shows', node: 'n1', label: 'nothing' },
  copies: { is: 'copies', writes: [write], on: ['n1', 'n2'] },
  unfit: { is: 'unfit', reason: 'n2 is down already' },
  already: { is: 'already' },
  noClock: { is: 'noClock' },
  heardAgain: { is: 'heardAgain', from: 'n1', to: 'n2', after: 1000 },
  unchanged: { is: 'unchanged' },
  unnoticed: { is: 'unnoticed' },
  unharmed: { is: 'unharmed' },
}

const judged = (now: readonly Claim[], without: readonly Claim[] = [], at = 11_000_000) =>
  objectionsTo({ speaks: 'harm', now, without }, run, story, at, { intervention: line, isTakenAway: false })

test.each(Object.values(lies).map((claim) => [JSON.stringify(claim), claim] as const))(
  'finds out that %s is not so',
  (_, claim) => expect(judged([claim])).not.toEqual([]),
)

test('finds out that more are lost, and that others lead', () => {
  const many = [write, { ...write, op: { ...op, id: 'c1@7100' } }]
  expect(judged([{ is: 'writes', fate: 'outOfReach', writes: many, whose: 'c1' }])).not.toEqual([])
  expect(judged([{ is: 'leads', who: ['n1', 'n2'], during: [6_000_000, 7_000_000] }])).not.toEqual([])
})

test('finds out that the act is blamed for what is so without it', () => {
  const now = [{ is: 'leads', who: ['n1'] }] as const
  expect(judged(now, now, 5_500_000)).toEqual([])
  const without = [{ is: 'leads', who: ['n1', 'n2'] }] as const
  // Told as `only S1`.
  expect(judged(now, without, 5_700_000)).toEqual([])
  const write53 = story.callsAt(5_500_000).find((call) => call.outcome === 'ok')
  if (!write53) throw new Error('Ana has written')
  const told: Claim = { is: 'answer', client: write53.client, op: write53.op, answer: { outcome: 'ok' } }
  expect(judged([told], now, 5_500_000).join()).toContain('is so without the act, too')
})
