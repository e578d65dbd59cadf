import { expect, it } from 'vitest'
import type { OperationHistory } from '../../history/history.ts'
import { checkIsolation } from '../check.ts'
import { anomalyTypesOf, listAppendHistory, rwRegisterHistory } from '../testing/elle-notation.ts'

it('detects a cycle that exists under either order of two writes', () => {
  const ruledOut = (history: OperationHistory) => checkIsolation(history).rulesOut
  // T3 read x from T1 and y from T2, although both wrote both keys.
  expect(anomalyTypesOf(rwRegisterHistory('wx1wy1', 'wx2wy2', 'rx1ry2'))).toEqual(['G-single-item'])
  expect(anomalyTypesOf(rwRegisterHistory('wx1', 'wx2', 'rx1rx2'))).toEqual(['internal', 'G-single-item'])
  expect(ruledOut(rwRegisterHistory('wx1', 'wx2', 'rx1rx2'))).toEqual([
    'read-atomic',
    'consistent-view',
    'repeatable-read',
  ])
  // Write skew, but both transactions also append to y, so snapshot isolation would have aborted one.
  expect(anomalyTypesOf(listAppendHistory('rxay1', 'ryay2ax1'))).toEqual(['G-single-item', 'G2-item'])
  expect(ruledOut(listAppendHistory('rxay1', 'ryay2ax1'))).toEqual(['consistent-view', 'repeatable-read'])
  expect(ruledOut(rwRegisterHistory('rxwy1', 'rywy2wx1'))).toEqual(['consistent-view', 'repeatable-read'])
  expect(checkIsolation(rwRegisterHistory('wx1wy1', 'wx2wy2', 'rx1ry2')).why).toContain(
    'T1’s write of 1 to x came after T2’s write of 2 (the reverse order also forms a cycle: T3 read y = 2 and so saw T2’s write; T3 read x = 1 and so missed T2’s write of 2); but ',
  )
  // An indeterminate transaction whose writes were never read may have aborted.
  expect(ruledOut(listAppendHistory('rxay1', { ops: 'ryay2ax1', outcome: 'unknown' }))).toEqual([])
})
