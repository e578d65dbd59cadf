import { describe, expect, test } from 'vitest'
import { Run } from '../../runtime/run.ts'
import { at, openingRun } from './testing/opening.ts'
import { captionAt, toldUpTo } from './caption.ts'

test('a story is told in the sentences that were written for it, each until the next one comes', () => {
  const { scenario } = openingRun().plan
  const run = Run.create({ ...scenario, beats: [{ atMs: 1100, say: 'Ana writes.' }] }, openingRun().plan.protocol)
  run.timeline.advanceTo(run.plan.endsAt)
  expect(captionAt(run, at(run, 1000)).text).toBe(scenario.question)
  expect(captionAt(run, at(run, 9700)).text).toBe('Ana writes.')
})

describe('what the page says', () => {
  const run = openingRun()
  const said = (ms: number) => captionAt(run, at(run, ms))

  test('before anything has happened it asks the scenario’s question', () => {
    expect(said(0)).toEqual({ tone: 'plain', over: '', text: run.plan.scenario.question, detail: '' })
  })

  test('then the last event worth telling', () => {
    expect(said(3100)).toMatchObject({
      tone: 'plain',
      text: 'The network splits: S1 and Ana on one side, S2, S3 and Ben on the other.',
    })
  })

  test('a write in danger is no broken promise', () => {
    expect([...run.writeStatusesAt(at(run, 4800)).values()].map(({ fate }) => fate)).toContain('atRisk')
    expect(said(4800).tone).toBe('plain')
  })

  test('a broken promise is said in red, with its name and its time', () => {
    expect(said(4960)).toEqual({
      tone: 'broken',
      over: 'One writer at a time · broken at 4.96 s',
      text: 'S1 and S2 have both been primary since 4.96 s.',
      detail: '',
    })
  })

  test('until something else happens', () => {
    expect(said(9200).tone).toBe('plain')
  })

  test('of a lost write it says who was told otherwise, and how that came', () => {
    expect(said(12_000)).toMatchObject({ tone: 'broken', text: 'Ana was told OK for x = 2. It is lost.' })
    expect(said(12_000).detail).toMatch(/rollback/)
  })

  test('what is told is told newest first, and not beyond the moment', () => {
    const events = toldUpTo(run, at(run, 5000), 3)
    expect(events).toHaveLength(3)
    expect(events.map(({ at: when }) => when)).toEqual(events.map(({ at: when }) => when).toSorted((a, b) => b - a))
    expect(events[0]?.at).toBeLessThanOrEqual(5_000_000)
  })
})
