import { expect, test } from 'vitest'
import { protocol } from '#protocols/primary-backup/protocol.ts'
import { formatWhatCanGoWrong } from './what-can-go-wrong.ts'

const splitBrain = { check: 'one-writer-at-once', title: 'Single writer: no split brain' }
const lostWrite = { check: 'acked-writes-survive', title: 'Durability of acknowledged writes' }
const staleRead = { check: 'linearizable', title: 'Linearizability' }
const duplicate = { check: 'no-duplicate-effects', title: 'At-most-once execution' }
const overdue = { check: 'delivery', title: 'Delivery', isOverdue: true } as const
const lostTransfer = { check: 'acked-transfers-survive', title: 'Durability' }

test.each([
  [[splitBrain, lostWrite], 'lost write and split brain'],
  [[overdue, staleRead, lostWrite], 'lost write, a violation of “Linearizability” and blocked'],
  [[staleRead, duplicate], 'violations of 2 properties'],
  [[lostTransfer], 'lost write'],
])('the headline names each result once, most severe first: %#', (violations, results) => {
  expect(formatWhatCanGoWrong(violations, protocol)).toBe(`What can go wrong: ${results}`)
})
