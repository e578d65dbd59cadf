import { describe, expect, test } from 'vitest'
import type { Intervention } from '../faults/interventions.ts'
import type { Message } from '../protocol.ts'
import { emitNoteCmd, scriptedCommands, scriptedProtocol, scriptedScenario } from '../testing/scripted-protocol.ts'
import { runTestScenario } from '../testing/test-run.ts'

const vote = (to: string) => ({ type: 'send', params: { to, message: { type: 'vote', term: 1 } as Message } }) as const
const broadcastVote = (atMs: number) => scriptedCommands(atMs, 'n1', emitNoteCmd('voted'), vote('n2'), vote('n3'))
const corrupt = (strategy: string): Intervention => ({ atMs: 0, do: 'byzantine', node: 'n1', strategy })
const send = (type: string, parts: Record<string, number | string>, recipients = ['n2']): Intervention => ({
  atMs: 50,
  do: 'send',
  node: 'n1',
  type,
  parts,
  recipients,
})

function run(...script: readonly Intervention[]) {
  const result = runTestScenario(scriptedScenario({ script }), scriptedProtocol)
  const trace = result.trace
  const world = result.worldAt(1000)
  return {
    sent: trace.flatMap((event) => (event.kind === 'send' ? { to: event.messageId.to, ...event.message } : [])),
    notes: trace.flatMap((event) => (event.kind === 'note' ? event.note : [])),
    lastStatus: world.script.at(-1),
    byzantine: world.nodes[0]?.byzantine,
  }
}

describe('a Byzantine server', () => {
  test('does not claim to have done what a correct server would do', () => {
    expect(run(corrupt('silent'), broadcastVote(10))).toMatchObject({ sent: [], notes: ['byzantineSilence'] })
  })

  test('can follow the protocol', () => {
    expect(run(corrupt('honest'), broadcastVote(10))).toMatchObject({ sent: [{}, {}], notes: ['voted'] })
  })

  test.each(['restart', 'wipe'] as const)('stays Byzantine after a crash and a %s', (kind) => {
    const faults: Intervention[] = [
      { atMs: 1, do: 'crash', node: 'n1' },
      { atMs: 2, do: kind, node: 'n1' },
      { atMs: 3, do: 'restart', node: 'n1' },
    ]
    expect(run(corrupt('silent'), ...faults, broadcastVote(10)).sent).toEqual([])
  })

  test('sends a composed message in place of the withheld one', () => {
    const { sent, byzantine } = run(corrupt('manual'), broadcastVote(10), send('vote', { term: 7 }))
    expect(sent).toEqual([{ to: 'n2', type: 'vote', term: 7 }])
    expect(byzantine?.withheld).toMatchObject([{ to: 'n3', parts: { term: 1 } }])
  })

  test.each([
    [send('append', {}), 'n1 cannot build such a message from what it has received'],
    [send('vote', {}), '“term” must be a number'],
    [send('vote', { term: 1, index: 2 }), 'the message has no part “index”'],
    [send('vote', { term: 1 }, ['n2', 'n1']), 'n1 cannot receive this message'],
  ])('sends nothing if it cannot build the message (%#)', (intervention, reason) => {
    expect(run(corrupt('manual'), broadcastVote(10), intervention)).toMatchObject({ sent: [], lastStatus: { reason } })
  })

  test('lies to some nodes and not to others with the random strategy', () => {
    const { sent } = run(corrupt('random'), ...Array.from({ length: 20 }, (_, i) => broadcastVote(10 + i)))
    expect(new Set(sent.map((message) => JSON.stringify(message))).size).toBeGreaterThan(3)
  })
})

test('a correct server cannot send a composed message', () => {
  expect(run(broadcastVote(10), send('vote', { term: 7 })).lastStatus).toMatchObject({ reason: 'n1 is not Byzantine' })
})
