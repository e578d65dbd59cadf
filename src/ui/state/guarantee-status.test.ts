import { expect, test } from 'vitest'
import { createPlayer } from '../../runtime/player/player.ts'
import type { Run } from '../../runtime/run.ts'
import { runLibraryScenario } from '../../view-model/narration/testing/sample-runs.ts'
import { pledgesAt } from './guarantee-status.ts'

const pledgeAtEnd = (run: Run, check: string) => {
  run.timeline.advanceTo(run.plan.endsAt)
  const { first, rest } = pledgesAt(createPlayer({ run, at: run.plan.endsAt }))
  return [...first, ...rest].find((pledge) => pledge.check === check)
}

test('L1: a client that waits to the end for a dead server does not keep the others from agreeing', async () => {
  const story = await runLibraryScenario('L1')
  const run = story.intervene(story.timeline.momentAt(130_000), { atMs: 0, do: 'crash', node: 'n1' })
  expect(pledgeAtEnd(run, 'replicas-converge')?.stands).toBe('holding')
})

test('what the end leaves open says why', async () => {
  expect(pledgeAtEnd(await runLibraryScenario('C4'), 'replicas-converge')).toMatchObject({
    stands: 'undecided',
    isExplained: true,
    why: 'Since 5.11 s some servers cannot reach each other.',
  })
})

test('a promise is broken at the time of the event that broke it, as the log has it, though that showed later', async () => {
  // The last copies went with the primary, which never came back.
  expect(pledgeAtEnd(await runLibraryScenario('E1'), 'acked-writes-survive')).toMatchObject({
    stands: 'broken',
    violatedAt: 2_345_000,
  })
  // A message still had them when S1 erased them.
  const story = await runLibraryScenario('F2')
  const healed = story.edit([...story.plan.script, { atMs: 650, do: 'heal' }])
  expect(pledgeAtEnd(healed, 'acked-writes-survive')?.violatedAt).toBe(683_000)
})
