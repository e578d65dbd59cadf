import { describe, expect, test } from 'vitest'
import type { Intervention } from '../faults/interventions.ts'
import type { NetworkSpec } from '../scenario/schema.ts'
import {
  scriptedSend,
  scriptedCommands,
  scriptedProtocol,
  scriptedScenario,
  startTimerCmd,
} from '../testing/scripted-protocol.ts'
import { runTestScenario } from '../testing/test-run.ts'

/** Returns the deliveries and timeouts of a manual run in which n1 sends x, y and z to n2 at 10 ms. */
function listEvents(script: readonly Intervention[], network: NetworkSpec = {}) {
  const scenario = scriptedScenario({
    network: { manual: true, ...network },
    script: [scriptedSend(10, 'n1', 'n2', 'x', 'y', 'z'), ...script],
  })
  return runTestScenario(scenario, scriptedProtocol).trace.flatMap((event) => {
    if (event.kind === 'timer') return `${event.name}${event.forced ? ' early' : ''} at ${event.at / 1000}`
    return event.kind === 'deliver' ? `${event.message.type} at ${event.at / 1000}` : []
  })
}

const release = (atMs: number, type: string): Intervention => ({ atMs, do: 'release', from: 'n1', to: 'n2', type })
const startTimer = scriptedCommands(10, 'n3', startTimerCmd('a', 50))

describe('manual delivery', () => {
  test('delivers no message and fires no timer by itself', () => expect(listEvents([startTimer])).toEqual([]))

  test('delivers a released message at once, whether it is waiting or still travelling', () => {
    expect(listEvents([release(11, 'z'), release(90, 'y'), release(90, 'x')])).toEqual([
      'z at 11',
      'y at 90',
      'x at 90',
    ])
  })

  test('keeps a FIFO link in order', () => {
    expect(listEvents([release(90, 'y')], { fifo: true })).toEqual(['x at 90', 'y at 90'])
  })

  test('keeps a message on a cut reliable link until the link heals and the message is released', () => {
    const cut: Intervention = { atMs: 50, do: 'cut', from: 'n1', to: 'n2' }
    const script = [cut, release(60, 'x'), { atMs: 70, do: 'heal' } as const, release(80, 'y')]
    expect(listEvents(script, { reliable: true })).toEqual(['y at 80'])
  })

  test.each([
    [30, 'a early at 30'],
    [90, 'a at 90'],
  ])('fires a timer on request at %i ms', (atMs, expected) => {
    expect(listEvents([startTimer, { atMs, do: 'timeout', node: 'n3', timer: 'a' }])).toEqual([expected])
  })

  test('ends with the waiting messages, followed by the overdue timers', () => {
    const events = listEvents([startTimer, { atMs: 90, do: 'manual', on: false }])
    expect(events).toEqual(['x at 90', 'y at 90', 'z at 90', 'a at 90'])
  })

  test('also stops the messages that were sent before it was switched on', () => {
    expect(listEvents([{ atMs: 15, do: 'manual', on: true }], { manual: false })).toEqual([])
  })
})
