import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../content/scenario-registry.ts'
import type { Verdict } from '../core/checkers/verdict.ts'
import { loadProtocol, loadProtocolFor } from '../content/protocol-registry.ts'
import { openLink } from './share-link/share.ts'
import { Run } from './run.ts'
import { verdictsAt } from './verdicts.ts'

/** What is said of a promise, and why, is true of the run: in runs as people have looked at them. */
async function saidOf(link: string, second?: number): Promise<(check: string) => Verdict | undefined> {
  const { scenario } = await openLink(link, { ids: scenarioIds, loadScenario, protocolOf: loadProtocolFor })
  return said(Run.create(scenario, await loadProtocol(scenario.protocol)), second)
}

async function saidIn(id: string, second?: number): Promise<(check: string) => Verdict | undefined> {
  const scenario = await loadScenario(id)
  return said(Run.create(scenario, await loadProtocol(scenario.protocol)), second)
}

function said(run: Run, second = run.plan.endsAt / 1_000_000): (check: string) => Verdict | undefined {
  run.timeline.advanceTo(run.plan.endsAt)
  const verdicts = verdictsAt(run, run.timeline.momentAt(second * 1_000_000))
  return (check) => verdicts.find((verdict) => verdict.check === check)
}

test('Out of date and in charge: what can break before the end is not said to be decided there', async () => {
  const check = 'acked-writes-survive'
  expect((await saidIn('E5', 7.9))(check)?.why).toBe('Until the end, at 19000 ms, it can still break.')
  expect((await saidIn('E5', 14.31))(check)).toMatchObject({ holds: false, violatedAt: 14_300_000 })
})

test('One writer at a time is promised only where a server may write without the others', async () => {
  const check = 'one-writer-at-once'
  expect((await saidOf('#ACQaJOdY-_kjjMHr1'))(check)).toBeUndefined()
  for (const id of ['K5', 'D3', 'G4']) expect((await saidIn(id))(check)).toBeUndefined()
  // Each part of the data has a server to itself.
  expect((await saidIn('J3'))(check)?.why).toBe('No node has been in charge of everything alone.')
})

test('Copies are lives: what was there at first is not called nothing', async () => {
  expect((await saidIn('J3'))('replicas-converge')?.why).toBe('No server holds anything that was written.')
})

test('Any two of five: where nobody reads, nothing has shown that all was written', async () => {
  expect((await saidIn('G4'))('no-ghosts')).toMatchObject({ holds: null, isVacuous: true })
})

test('Yesterday’s map: who only writes, or only reads, has not read their own writes', async () => {
  const check = await saidIn('K5')
  expect(check('read-your-writes')).toMatchObject({
    holds: null,
    isVacuous: true,
    why: 'Nobody has read where a write of their own had been acknowledged.',
  })
  expect(check('monotonic-reads')?.why).toBe('Nobody has read the same thing twice.')
  expect(check('monotonic-writes')?.why).toBe('Nobody was shown two writes of one client at once.')
  expect((await saidIn('D3'))('monotonic-reads')).toMatchObject({ holds: true })
})
