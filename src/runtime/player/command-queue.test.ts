import { expect, test } from 'vitest'
import { defaultBudget } from '../../core/engine/budget.ts'
import { createScheduler, Interrupted } from '../../core/engine/cooperative-scheduler.ts'
import { createProgramScenario } from '../../core/sandbox/testing/run-program.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { Run } from '../run.ts'
import { createPlayer } from './player.ts'

/** A page that lets a program compute for two or three of these events at a time. */
async function onAPage(name: string) {
  const scenario = createProgramScenario(
    `every('${name}', 50, () => { state.at = Date.now(); Array(2000).includes(1) })`,
  )
  const waiting: { attempt: () => void; stopped: (() => void) | undefined }[] = []
  const scheduler = createScheduler({
    nowMs: () => 0,
    turnFuel: 50_000,
    afterPause: () => {},
    retry: (attempt, stopped) => waiting.push({ attempt, stopped }),
  })
  const run = Run.create(scenario, await loadProtocolFor(scenario), undefined, { ...defaultBudget, scheduler })
  const wait = () => {
    let turns = 1
    while (!scheduler.attempt(waiting[0]!.attempt)) turns++
    return turns
  }
  return { run, player: createPlayer({ run, at: 0 }), waiting, wait }
}

test('a run that was interrupted again and again is the run that was not', async () => {
  const { run } = await onAPage('a')
  expect(() => run.timeline.advanceTo(run.plan.endsAt)).toThrow(Interrupted)
  while (!run.plan.budget.scheduler.attempt(() => run.timeline.advanceTo(run.plan.endsAt)));
  const { timeline } = Run.create(run.plan.scenario, run.plan.protocol)
  timeline.advanceTo(run.plan.endsAt)
  expect(run.timeline.trace).toEqual(timeline.trace)
})

test('a jump takes its turns, and what was asked meanwhile follows it', async () => {
  const { player, wait } = await onAPage('b')
  player.seek(900_000)
  player.play()
  expect(player.getState()).toMatchObject({ at: 0, status: 'paused' })
  expect(wait()).toBeGreaterThan(1)
  expect(player.getState()).toMatchObject({ at: 900_000, status: 'playing' })
})

test.each(['stops it', 'acts'])('whoever %s stays where the playhead is', async (how) => {
  const { player, waiting, wait } = await onAPage(how)
  player.end()
  if (how === 'acts') player.act({ do: 'crash', node: 'n1' })
  else waiting[0]?.stopped?.()
  wait()
  expect(player.getState().at).toBe(0)
  player.seek(1000)
  expect(player.getState().at).toBe(1000)
})

test('a frame that would take too long leaves the playhead standing, and a later one moves it', async () => {
  const { player } = await onAPage('c')
  player.play()
  player.tick(100_000)
  expect(player.getState()).toMatchObject({ at: 0, status: 'playing' })
  for (let frame = 0; frame < 30; frame++) player.tick(100_000)
  expect(player.getState().status).toBe('ended')
})
