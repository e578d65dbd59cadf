import { expect, it } from 'vitest'
import type { History } from '../history.ts'
import { checkIsolation } from './check.ts'
import { historyOf } from './testing/notation.ts'
import type { Told } from './testing/notation.ts'

const typesOf = (history: History): readonly string[] => checkIsolation(history).anomalies.map(({ type }) => type)
const lists = (...told: readonly (string | Told)[]) => historyOf('list-append', told)
const registers = (...told: readonly (string | Told)[]) => historyOf('rw-register', told)

it('whichever of two writes came first, a cycle closes: nobody need have seen which', () => {
  const ruledOut = (history: History) => checkIsolation(history).rulesOut
  // A transaction saw one write of each of two.
  expect(typesOf(registers('wx1wy1', 'wx2wy2', 'rx1ry2'))).toEqual(['G-single-item'])
  expect(typesOf(registers('wx1', 'wx2', 'rx1rx2'))).toEqual(['internal', 'G-single-item'])
  expect(ruledOut(registers('wx1', 'wx2', 'rx1rx2'))).toEqual(['read-atomic', 'consistent-view', 'repeatable-read'])
  // Write skew, but both wrote one list: under snapshots one of them would have been rolled back.
  expect(typesOf(lists('rxay1', 'ryay2ax1'))).toEqual(['G-single-item', 'G2-item'])
  expect(ruledOut(lists('rxay1', 'ryay2ax1'))).toEqual(['consistent-view', 'repeatable-read'])
  expect(ruledOut(registers('rxwy1', 'rywy2wx1'))).toEqual(['consistent-view', 'repeatable-read'])
  expect(checkIsolation(registers('wx1wy1', 'wx2wy2', 'rx1ry2')).why).toContain(
    "T1's write of 1 to x came after T2's of 2 (the other way round, T3 read y as 2, with T2's write; yet T3 read x as 1, without T2's write of 2); yet ",
  )
  // What nobody saw of an unknown outcome may never have been.
  expect(ruledOut(lists('rxay1', { ops: 'ryay2ax1', outcome: 'unknown' }))).toEqual([])
})
