import { expect, test } from 'vitest'
import { loadScenario } from '#content/scenario-registry.ts'
import { loadProtocolById } from '#content/protocol-registry.ts'
import type { Op } from '#core/engine/protocol.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import type { CounterfactualClaim, ClientWriteRef } from '../claims.ts'
import { verifyEditEffect } from './effect-checks.ts'
import { RunOracle } from './run-oracle.ts'

const scenario = await loadScenario('E3')
const protocol = await loadProtocolById(scenario.protocol)
const intervention: Intervention = { atMs: 5060, do: 'crash', node: 'n2' }
const run = new RunOracle(
  { ...scenario, script: [...scenario.script, intervention].toSorted((a, b) => a.atMs - b.atMs) },
  protocol,
)
const authored = new RunOracle(scenario, protocol)

const op: Op = { id: 'c1@7000', op: 'write', key: 'x', value: 71 }
const write: ClientWriteRef = { client: 'c1', op }

/** One false claim of each kind. S2 crashes before it can take over, so none of Ana's writes is lost. */
const falseClaims: { readonly [Kind in CounterfactualClaim['is']]: Extract<CounterfactualClaim, { is: Kind }> } = {
  impact: { is: 'impact', count: 1 },
  writes: { is: 'writes', outcome: 'lost', writes: [write] },
  guarantee: { is: 'guarantee', guaranteeId: 'one-primary-per-epoch', title: '', holds: false },
  leaders: { is: 'leaders', nodes: ['n2'] },
  competingCandidates: { is: 'competingCandidates', nodes: ['n1', 'n2'] },
  takesOver: { is: 'takesOver', node: 'n2', hasRival: false },
  response: { is: 'response', client: 'c1', op, answer: { outcome: 'ok' } },
  successCount: { is: 'successCount', client: 'c1', count: 3, shortfall: 1 },
  latency: { is: 'latency', client: 'c1', op, laterBy: 1 },
  storedValues: { is: 'storedValues', node: 'n1', key: 'x', values: [1] },
  writeCount: { is: 'writeCount', node: 'n1', count: 3 },
  label: { is: 'label', node: 'n1', label: 'nothing' },
  copies: { is: 'copies', writes: [write], on: ['n1', 'n2'] },
  notApplied: { is: 'notApplied', reason: 'n2 has already crashed' },
  already: { is: 'already' },
  noClock: { is: 'noClock' },
  resent: { is: 'resent', from: 'n1', to: 'n2', after: 1000 },
  unchanged: { is: 'unchanged' },
  unnoticed: { is: 'unnoticed' },
  unharmed: { is: 'unharmed' },
}

const verify = (now: readonly CounterfactualClaim[], without: readonly CounterfactualClaim[] = [], at = 11_000_000) =>
  verifyEditEffect({ effect: 'caused', now, without }, run, authored, at, { intervention, isRemoved: false })

test.each(Object.values(falseClaims).map((claim) => [JSON.stringify(claim), claim] as const))(
  'rejects the false claim %s',
  (_, claim) => expect(verify([claim])).not.toEqual([]),
)

test('rejects false claims about several writes and about a period of leadership', () => {
  const many = [write, { ...write, op: { ...op, id: 'c1@7100' } }]
  expect(verify([{ is: 'writes', outcome: 'outOfReach', writes: many, writer: 'c1' }])).not.toEqual([])
  expect(verify([{ is: 'leaders', nodes: ['n1', 'n2'], during: [6_000_000, 7_000_000] }])).not.toEqual([])
})

test('rejects a claim that is attributed to the edit but also true without it', () => {
  const now = [{ is: 'leaders', nodes: ['n1'] }] as const
  expect(verify(now, now, 5_500_000)).toEqual([])
  const without = [{ is: 'leaders', nodes: ['n1', 'n2'] }] as const
  // Accepted because it is phrased as `only S1`.
  expect(verify(now, without, 5_700_000)).toEqual([])
  const ackedWrite = authored.callsAt(5_500_000).find((call) => call.outcome === 'ok')
  if (!ackedWrite) throw new Error('expected an acknowledged write')
  const claim: CounterfactualClaim = { ...ackedWrite, is: 'response', answer: { outcome: 'ok' } }
  expect(verify([claim], now, 5_500_000).join()).toContain('is also true without the edit')
})
