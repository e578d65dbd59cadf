import { describe, expect, test } from 'vitest'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import { protocol } from '../../content/protocols/primary-backup/protocol.ts'
import { Run } from '../run.ts'
import { scenario } from '../../content/scenarios/e3-write-concern.ts'
import { beatAt, playedIn } from './pace.ts'

const { plan } = Run.create(scenario, protocol)

/** When each sentence comes, in ms of watching. */
function timesOf(of: typeof plan): readonly (readonly [ms: number, say: string])[] {
  const times: [number, string][] = []
  let at = 0
  for (let ms = 0; at < of.endsAt && ms < 60_000; ms += 20) {
    const say = beatAt(of, Math.floor(at))?.say
    if (say !== undefined && say !== times.at(-1)?.[1]) times.push([ms, say])
    at += playedIn(of, at, 20)
  }
  return times
}

describe('a story that has sentences', () => {
  test('says all of them, each for at least a second and a half', () => {
    const times = timesOf(plan)
    expect(times.map(([, say]) => say)).toEqual(scenario.beats?.map(({ say }) => say))
    const lasts = times.slice(1).map(([ms], i) => ms - (times[i]?.[0] ?? 0))
    expect(Math.min(...lasts)).toBeGreaterThanOrEqual(1500)
  })

  test('slows down just before a promise breaks', () => {
    const breaksAt = scenario.beats?.find(({ isBroken }) => isBroken)?.atMs ?? 0
    const usIn = (beforeMs: number) => playedIn(plan, breaksAt * 1000 - beforeMs * 1000, 50)
    expect(usIn(10)).toBeLessThan(usIn(200) / 3)
  })

  test('asks its first question within ten seconds', () => {
    const opening = Run.create(applyVariant(scenario, 'opening'), protocol).plan
    let ms = 0
    for (let at = 0; at < 4_000_000; ms += 20) at += playedIn(opening, at, 20)
    expect(ms).toBeLessThan(10_000)
  })

  test('after an act it says nothing, and once that was seen the run goes at its own pace', () => {
    const acted = Run.create(scenario, protocol).edit([...plan.script, { atMs: 100, do: 'crash', node: 'n2' }])
    expect(beatAt(acted.plan, 5_500_000)).toBeUndefined()
    expect(playedIn(acted.plan, 3_000_000, 1000)).toBe(1000 * acted.plan.pace)
  })
})
