import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Stop } from '../../core/engine/scenario.ts'
import { counterProtocol, counterScenario } from '../../core/engine/testing/counter-protocol.ts'
import { Run } from '../../runtime/run.ts'
import { exchange, listStops, isSamePlace, placesAt } from './stops.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import { locateAllStops } from '../../runtime/player/sync.ts'
import { openPreset } from '../../ui/state/workspace.ts'

const runOf = (stops: readonly Stop[]) => Run.create(counterScenario({ stops: [...stops] }), counterProtocol)
const listed = (stops: readonly Stop[]) => listStops(runOf(stops))
const said = (stops: readonly Stop[]) => listed(stops).map(({ stop }) => stop.say)

const started: Stop['when'] = { note: 'beat' }

describe('the list', () => {
  test('is in the order in which the run comes to the stops, whatever the order in which they were added', () => {
    expect(
      said([
        { when: 300, say: 'third' },
        { when: 0, say: 'first' },
        { when: 120, say: 'second' },
      ]),
    ).toEqual(['first', 'second', 'third'])
  })

  test('ends with those to which the run never comes, and they have no moment', () => {
    const list = listed([
      { when: { note: 'nothing of the kind' }, say: 'never' },
      { when: 100_000, say: 'after the end' },
      { when: 100, say: 'there' },
    ])
    expect(list.map(({ stop, moment }) => [stop.say, moment?.at])).toEqual([
      ['there', 100_000],
      ['never', undefined],
      ['after the end', undefined],
    ])
  })

  test('tells stops apart that say the same', () => {
    const list = listed([
      { when: 100, say: 'Look.' },
      { when: 200, say: 'Look.' },
    ])
    expect(new Set(list.map(({ key }) => key)).size).toBe(2)
  })
})

describe('two that change places', () => {
  const one: Stop = { when: 100, say: 'one', note: 'slowly' }
  const other: Stop = { when: started, say: 'other', ask: 'What now?' }

  test('keep what they say, and the places what they are tied to', () => {
    expect(exchange([one, other], 0, 1)).toEqual([
      { when: 100, say: 'other', ask: 'What now?' },
      { when: started, say: 'one', note: 'slowly' },
    ])
  })

  test('at one moment are told the other way round', () => {
    const both = ['a', 'b'].map((say) => ({ when: 100, say }))
    expect(said(both)).toEqual(['a', 'b'])
    expect(said(exchange(both, 0, 1))).toEqual(['b', 'a'])
  })

  test('twice are as they were, and nothing else has moved', () => {
    const stops = fc.uniqueArray(fc.nat(999), { minLength: 2, maxLength: 6 })
    fc.assert(
      fc.property(stops, fc.nat(5), fc.nat(5), (times, a, b) => {
        const list = times.map((when) => ({ when, say: `at ${when}` }))
        const once = exchange(list, a, b)
        expect(once.map(({ when }) => when)).toEqual(times)
        expect(exchange(once, a, b)).toEqual(list)
      }),
    )
  })
})

/** E1: a crash at 2,345 ms, and S2 is promoted at 2,545 ms. */
async function runAt(atMs: number): Promise<[Run, Moment]> {
  const run = (await openPreset('E1')).player.run()
  run.timeline.advanceTo(run.plan.endsAt)
  const at = atMs * 1000
  return [run, { ...run.timeline.momentAt(at), at }]
}

test('where nothing is told a stop has its time alone', async () => {
  expect(placesAt(...(await runAt(2500.5)))).toEqual([{ when: 2500.5, time: '2.50 s' }])
})

test('where something is told it can follow that', async () => {
  const [run, moment] = await runAt(2545)
  const [there, ...tied] = placesAt(run, moment)
  expect(there.when).toBe(2545)
  expect(tied).toContainEqual(
    expect.objectContaining({ when: { note: 'promoted' }, event: expect.stringContaining('S2') }),
  )
})

test('a stop that follows an event is where that was told, each time of several', async () => {
  const [run] = await runAt(0)
  const { trace } = run.timeline
  const last = trace.findLast((event) => event.kind === 'note')
  if (last?.kind !== 'note') throw new Error('E1 tells something')
  const place = placesAt(run, run.timeline.momentOfStep(last.step)).find(({ event }) => event !== undefined)
  if (!place) throw new Error('it can be followed')
  const [halt] = locateAllStops(run.annotate({ stops: [{ when: place.when, say: 'There.' }] }))
  expect(halt?.moment).toEqual(run.timeline.momentOfStep(last.step))
})

test('the first of several need not be counted', () => {
  expect(isSamePlace({ note: 'promoted' }, { note: 'promoted', nth: 1 })).toBe(true)
  expect(isSamePlace({ note: 'promoted' }, { note: 'promoted', nth: 2 })).toBe(false)
  expect(isSamePlace({ note: 'promoted' }, 100)).toBe(false)
  expect(isSamePlace(100, 100)).toBe(true)
})
