import { expect, test } from 'vitest'
import { loadLibraryRunForTest } from '#visualizer/captions/testing/sample-runs.ts'
import { msToMicros } from '#engine/simulator/protocol.ts'
import { groupRequestsByOutcome, formatRequestRange } from './request-groups.ts'
import { getOperationTableRows } from '#visualizer/captions/operation-rows.ts'

async function groupsAt(id: string, ms: number): Promise<readonly string[]> {
  const run = await loadLibraryRunForTest(id)
  run.timeline.advanceTo(msToMicros(ms))
  return groupRequestsByOutcome(getOperationTableRows(run, run.timeline.momentAt(msToMicros(ms)))).map(
    ({ clientName, summary, rows, outcomeText, detail }) =>
      `${clientName} ${summary} (${rows.length}): ${outcomeText}, ${detail}`,
  )
}

test('groups 90 consecutive writes by outcome', async () => {
  expect(await groupsAt('E3', 11_000)).toEqual([
    'Ana x = 1–51 (51): OK, on 3 of 3',
    'Ana x = 52–61 (10): OK, then lost, stored on S1 but not in use',
    'Ana x = 62–81 (20): rejected, no effect',
    'Ana x = 82–90 (9): OK, on 3 of 3',
  ])
})

test("groups each client's requests separately when clients interleave", async () => {
  expect(await groupsAt('E1', 2000)).toEqual([
    'Ana ana = 1–64 (64): OK, on 2 of 2',
    'Ben ben = 1–63 (63): OK, on 2 of 2',
    'Chi chi = 1–63 (63): OK, on 2 of 2',
    'Ben ben = 64–67 (4): OK, at risk, on S1 only',
    'Chi chi = 64–66 (3): OK, at risk, on S1 only',
    'Ana ana = 65–67 (3): OK, at risk, on S1 only',
    'Chi chi = 67 (1): waiting for a response, ',
  ])
})

test('formats only consecutive values as a range', () => {
  expect(formatRequestRange(['x = 7'])).toBe('x = 7')
  expect(formatRequestRange(['read x', 'read x'])).toBe('read x')
  expect(formatRequestRange(['x = 1', 'x = 2', 'x = 3'])).toBe('x = 1–3')
  expect(formatRequestRange(['x = 1', 'x = 3'])).toBe('x = 1, 3')
  expect(formatRequestRange(['x = 1', 'x = 3', 'x = 5', 'x = 9'])).toBe('4 between x = 1 and 9')
  expect(formatRequestRange(['x = 1', 'y = 2'])).toBe('x = 1, y = 2')
  expect(formatRequestRange(['m1', 'm3'])).toBe('m1, m3')
})
