import { expect, test } from 'vitest'
import { happenedBefore, recordCausalEvent, type CausalEvent, type LatestEventByNode } from './happened-before.ts'

test('an event follows the earlier events of its node and the past of the message that it receives', () => {
  let history: LatestEventByNode = {}
  const record = (step: number, node: string, received?: { from: string; sentInStep: number }) => {
    history = recordCausalEvent(history, { at: 0, mono: 0, wall: 0, traceId: 0, type: 'x', step, node, ...received })
    return history[node] as CausalEvent
  }
  const send = record(1, 'n1')
  const afterSend = record(2, 'n1')
  const receive = record(3, 'n2', { from: 'n1', sentInStep: 1 })
  const relayed = record(4, 'n3', { from: 'n2', sentInStep: 3 })
  expect([afterSend, receive, relayed].map((event) => happenedBefore(send, event))).toEqual([true, true, true])
  expect([send, afterSend, receive, relayed].some((event) => happenedBefore(afterSend, event))).toBe(false)
})
