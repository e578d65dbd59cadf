import { describe, expect, test } from 'vitest'
import { applyScenarioVariant } from '../../../core/engine/parse-scenario.ts'
import { protocol as primaryBackup } from '../../../content/protocols/primary-backup/protocol.ts'
import { protocol as raft } from '../../../content/protocols/raft/protocol.ts'
import { scenario as e3 } from '../../../content/scenarios/e3-write-concern.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { getMessageArrowPath, type MessageArrow } from './message-arrows.ts'
import { raftScenario, simulateToEnd, buildFullDiagram } from './testing/diagram-fixtures.ts'

const elect: Intervention = { atMs: 20, do: 'timeout', node: 'n1', timer: 'election' }
const arrowsOf = (...script: readonly Intervention[]) =>
  buildFullDiagram(simulateToEnd({ ...raftScenario, script: [elect, ...script] }, raft)).arrows

/** Returns the first message from n1 to n2 sent at or after `ms`. */
const arrowFrom = (arrows: ReturnType<typeof arrowsOf>, ms: number): MessageArrow => {
  const found = arrows
    .between(ms * 1000, 1_000_000)
    .find(({ messageId, sentAt }) => messageId.from === 'n1' && messageId.to === 'n2' && sentAt >= ms * 1000)
  if (!found) throw new Error('expected a message from n1 to n2')
  return found
}

describe('getMessageArrowPath', () => {
  const path = (arrow: MessageArrow, ms: number) =>
    getMessageArrowPath(arrow, ms * 1000).map(({ at, progress }) => [at / 1000, progress])
  const inMs = ({ sentAt }: MessageArrow) => sentAt / 1000

  test('moves at constant speed', () => {
    const arrow = arrowFrom(arrowsOf(), 20)
    expect(path(arrow, 1000)).toEqual([
      [20, 0],
      [30, 1],
    ])
  })

  test('ends at the current time for a message in flight', () => {
    const { end: _, ...inFlight } = arrowFrom(arrowsOf(), 20)
    expect(path(inFlight, 25)).toEqual([
      [20, 0],
      [25, 0.5],
    ])
  })

  test('pauses while the message is held', () => {
    const arrow = arrowFrom(arrowsOf({ atMs: 60, do: 'hold', from: 'n1', to: 'n2', forMs: 40 }), 60)
    const sent = inMs(arrow)
    expect(path(arrow, 1000)).toEqual([
      [sent, 0],
      [sent, 0],
      [sent + 40, 0],
      [sent + 50, 1],
    ])
  })

  test('stays in place for a message that is never released', () => {
    const arrow = arrowFrom(arrowsOf({ atMs: 60, do: 'hold', from: 'n1', to: 'n2' }), 60)
    expect(arrow.end).toBeUndefined()
    expect(path(arrow, 500).at(-1)).toEqual([500, 0])
  })

  test('waits at a paused receiver', () => {
    const arrows = arrowsOf({ atMs: 25, do: 'pause', node: 'n2' }, { atMs: 70, do: 'resume', node: 'n2' })
    expect(path(arrowFrom(arrows, 20), 1000)).toEqual([
      [20, 0],
      [30, 1],
      [70, 1],
    ])
  })

  test('ends halfway at a cut link, and at the receiver if it is down', () => {
    const cut = arrowFrom(arrowsOf({ atMs: 10, do: 'cut', from: 'n1', to: 'n2' }), 20)
    expect(cut.end).toMatchObject({ outcome: 'blocked', progress: 0.5 })
    const dead = arrowFrom(arrowsOf({ atMs: 10, do: 'crash', node: 'n2' }), 20)
    expect(dead.end).toMatchObject({ outcome: 'refused', progress: 1 })
    const dropped = arrowFrom(arrowsOf({ atMs: 19, do: 'drop', from: 'n1', to: 'n2' }), 20)
    expect(dropped.end).toMatchObject({ outcome: 'dropped' })
  })
})

test('finds all messages in flight during a time range', () => {
  const { arrows } = buildFullDiagram(simulateToEnd(applyScenarioVariant(e3, 'opening'), primaryBackup))
  const all = arrows.between(0, Infinity)
  expect(all.length).toBeGreaterThan(100)
  for (let ms = 0; ms < 12_000; ms += 130) {
    const [from, to] = [ms * 1000, (ms + 100) * 1000]
    const expected = all.filter(({ sentAt, end }) => sentAt <= to && (end?.at ?? Infinity) >= from)
    expect(arrows.between(from, to).filter(({ sentAt, end }) => sentAt <= to && (end?.at ?? Infinity) >= from)).toEqual(
      expected,
    )
  }
})
