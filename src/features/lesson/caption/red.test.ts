import { expect, test } from 'vitest'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import type { Micros } from '../../../core/engine/protocol.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { getCues, getPlaybackAdvance } from '../../../runtime/player/pace.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { Run } from '../../../runtime/run.ts'
import { stepSignificant } from '../../../ui/timeline/stepping/next-violation.ts'
import { getRunStatus } from '../../../view-model/narration/run-status.ts'
import { getCaption } from '../../../view-model/narration/caption.ts'

/** What every story says while it plays. */

const runs = await Promise.all(
  scenarioIds.map(async (id) => {
    const scenario = await loadScenario(id)
    return [id, Run.create(scenario, await loadProtocol(scenario.protocol))] as const
  }),
)

test.each(runs)('%s: red is said where a promise has just broken, and only there', (_, run) => {
  const { plan, timeline } = run
  timeline.advanceTo(plan.endsAt)
  const red = getCues(plan).map(({ at, text: say }) => ({
    say,
    isRed: getCaption(run, timeline.momentAt(at)).tone === 'broken',
  }))
  expect(red).toEqual(getCues(plan).map(({ text: say, isBroken }) => ({ say, isRed: isBroken })))
})

test.each(runs)('%s: a step by significant events passes no moment at which a promise breaks', (_, run) => {
  const { plan, timeline } = run
  timeline.advanceTo(plan.endsAt)
  const { violated: broken } = getRunStatus(run, timeline.momentAt(plan.endsAt))
  const times = broken.flatMap(({ since = plan.endsAt }) => (since < plan.endsAt ? since : []))
  const player = createPlayer({ run, at: 0 })
  player.setNarration('none')
  const stepped = (from: Micros, by: 1 | -1) => {
    player.seekToMoment(timeline.momentAt(from))
    stepSignificant(player, by)
    return player.getState().at
  }
  const passed = [...new Set(times)].filter((at) => stepped(at - 1, 1) > at || stepped(at + 1, -1) < at)
  expect(passed).toEqual([])
})

test.each(runs)('%s asks within 20 s of watching, and is over within 40', (_, { plan }) => {
  const msTo = (us: number) => {
    let ms = 0
    for (let at = 0; at < us; ms += 50) at += getPlaybackAdvance(plan, at, 50)
    return ms
  }
  const asked = plan.scenario.stops?.find(({ ask }) => ask !== undefined)?.when
  expect(typeof asked === 'number' ? msTo(asked * 1000) : 0).toBeLessThan(20_000)
  expect(msTo(plan.endsAt)).toBeLessThan(40_000)
})
