import { describe, expect, test } from 'vitest'
import { runScripted } from '../testing/test-run.ts'
import { scriptedSend, setRoleCmd, scriptedSendCmd, scriptedCommands } from '../testing/scripted-protocol.ts'

const toN2 = { from: 'n1', to: 'n2' } as const
const x10 = { ...toN2, type: 'x', sentAtMs: 10 } as const

describe('`tamper { patch }`', () => {
  const deliverPatched = (patch: Record<string, unknown>): unknown =>
    runScripted([
      scriptedCommands(10, 'n1', scriptedSendCmd('n2', 'x', [setRoleCmd('leader', 7)])),
      { atMs: 12, do: 'tamper', ...x10, patch },
    ])
      .events('deliver')
      .map((event) => event.message)

  test('applies a JSON merge patch to the message', () => {
    expect(deliverPatched({ term: 9 })).toEqual([{ type: 'x', term: 9, commands: [setRoleCmd('leader', 7)] }])
    expect(deliverPatched({ commands: null })).toEqual([{ type: 'x' }])
    expect(deliverPatched({ commands: [] })).toEqual([{ type: 'x', commands: [] }])
  })

  test('crashes a node that throws on the tampered message, and the run continues', () => {
    const run = runScripted([
      scriptedSend(10, 'n1', 'n2', 'x'),
      { atMs: 12, do: 'tamper', ...x10, patch: { commands: [null] } },
      scriptedSend(30, 'n1', 'n3', 'y'),
    ])
    expect(run.events('note')).toMatchObject([{ node: 'n2', note: 'invalidMessage' }])
    expect(run.node('n2').state.up).toBe('down')
    expect(run.arrivals()).toContain('y@40')
  })

  test('without tampering, an error in a state machine aborts the run', () => {
    expect(() => runScripted([scriptedCommands(10, 'n1', scriptedSendCmd('n2', 'x', [null as never]))])).toThrow(
      TypeError,
    )
  })

  test("does not change the message's type or arrival time", () => {
    const run = runScripted([
      scriptedSend(10, 'n1', 'n2', 'x'),
      { atMs: 12, do: 'tamper', ...x10, patch: { type: 'y' } },
    ])
    expect(run.arrivals()).toEqual(['x@20'])
  })

  test('changes the delivered message but not the one in the `send` event', () => {
    const message = { type: 'x', commands: [setRoleCmd('leader', 7)] }
    const run = runScripted([
      { atMs: 0, do: 'tamper', ...toN2, type: 'x', patch: { commands: [setRoleCmd('leader', 9)] } },
      scriptedCommands(10, 'n1', scriptedSendCmd('n2', 'x', [setRoleCmd('leader', 7)])),
      scriptedSend(50, 'n1', 'n2', 'again'),
    ])
    expect(run.events('send')[0]?.message).toEqual(message)
    expect(run.timeline.plan.protocol.view(run.node('n2').state).epoch).toBe(9)
  })
})
