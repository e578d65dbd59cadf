import { expect, test } from 'vitest'
import type { Intervention } from '../../core/engine/interventions.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { Timeline } from '../../core/engine/timeline.ts'
import { protocol } from '../../content/protocols/primary-backup/protocol.ts'
import { scenario } from '../../content/scenarios/e3-write-concern.ts'
import { narrateEvent } from './narrate.ts'

function narrateScript(...script: readonly Intervention[]): readonly string[] {
  const plan = createPlan({ ...scenario, script }, protocol)
  const timeline = new Timeline(plan, [])
  timeline.advanceTo(1_000_000)
  const { trace } = timeline
  return trace.filter(({ kind }) => kind === 'script').map((event) => narrateEvent(event, { plan, trace }))
}

test('says that slowness and a full disk have no effect on a server that is down', () => {
  expect(
    narrateScript(
      { atMs: 100, do: 'crash', node: 'n2' },
      { atMs: 200, do: 'slow', node: 'n2', delayMs: 600 },
      { atMs: 300, do: 'slow', node: 'n2', delayMs: 0 },
      { atMs: 400, do: 'diskFull', node: 'n2', on: true },
      { atMs: 450, do: 'diskFull', node: 'n2', on: false },
      { atMs: 500, do: 'restart', node: 'n2' },
      { atMs: 600, do: 'slow', node: 'n2', delayMs: 600 },
    ),
  ).toEqual(
    expect.arrayContaining([
      'S2 is down. If it ran, it would take 600 ms longer than usual for every event.',
      'S2 is down. If it ran, it would work at its usual speed.',
      'The disk of S2 is full. But S2 is down.',
      'S2 now takes 600 ms longer than usual for every event.',
    ]),
  )
})

test('qualifies slowness on a paused server, but not clock or disk changes', () => {
  expect(
    narrateScript(
      { atMs: 100, do: 'pause', node: 'n2' },
      { atMs: 200, do: 'slow', node: 'n2', delayMs: 600 },
      { atMs: 300, do: 'slow', node: 'n2', delayMs: 0 },
      { atMs: 350, do: 'skew', node: 'n2', offsetMs: 5 },
      { atMs: 400, do: 'diskFull', node: 'n2', on: true },
      { atMs: 450, do: 'diskFull', node: 'n2', on: false },
      { atMs: 500, do: 'resume', node: 'n2' },
      { atMs: 600, do: 'slow', node: 'n2', delayMs: 600 },
      { atMs: 700, do: 'pause', node: 'n2' },
      { atMs: 750, do: 'heal', all: true },
      { atMs: 800, do: 'slow', node: 'n2', delayMs: 0 },
    ),
  ).toEqual([
    'S2 is paused: messages and timers wait.',
    'S2 is paused. If it ran, it would take 600 ms longer than usual for every event.',
    'S2 is paused. If it ran, it would work at its usual speed.',
    'S2’s clock is set 5 ms ahead.',
    'The disk of S2 is full.',
    'The disk of S2 has room.',
    'S2 goes on, and handles at once what has waited.',
    'S2 now takes 600 ms longer than usual for every event.',
    'S2 is paused: messages and timers wait.',
    'The network is whole again. Nodes that were down or paused go on.',
    'S2 works at its usual speed.',
  ])
})
