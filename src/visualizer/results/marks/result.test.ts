// @module-tag slow
import { expect, test } from 'vitest'
import { simulateToTime } from '#visualizer/player/session.ts'
import { isTrueAt } from '#visualizer/scene/highlight.ts'
import { toHighlight } from '../highlight.ts'
import { formatMarks } from '../testing/format-marks.ts'
import { SandboxUser } from '../testing/sandbox-faults.ts'

const open = async (slug: string) => (await SandboxUser.open(slug)).wait(25)

/** Returns the marks of the last result when it appears, and after the observed time. */
function getMarks({ answer, player }: SandboxUser) {
  const { marks = [], at = 0 } = answer.results.at(-1) ?? {}
  const getTrue = (time: number) => marks.filter((mark) => isTrueAt(mark, time))
  const { plan } = player.run()
  return { first: formatMarks(getTrue(at), plan), last: formatMarks(getTrue(answer.until + 1), plan) }
}

test('a client waits only until its timeout, while the server keeps waiting', async () => {
  const { first, last } = getMarks((await open('arbiter')).act({ do: 'crash', node: 'n2' }))

  expect(first).toContain('Ana [waiting]')
  expect(last).not.toContain('Ana [waiting]')
  expect(last).toContain('S1 [waiting] cannot commit')
})

test('an earlier conflict does not end at the label of another result', async () => {
  const { answer, player } = (await open('bully')).cutOff(['n2'])
  const result = answer.results.at(-1)
  if (!result) throw new Error('The partition has no result.')

  const marks = result.marks.filter((mark) => mark.is === 'label' && mark.node === 'n2')
  const other = { ...result, check: undefined, marks }
  const run = player.run()
  const { earlier } = toHighlight(other, run, simulateToTime(run.timeline, result.at))

  expect(formatMarks(earlier, run.plan)).toBe('P4 [wrong] coordinator')
})

test('a failover uses the protocol’s word for the leader', async () => {
  const { first } = getMarks((await open('primary-backup')).act({ do: 'crash', node: 'n1' }))
  expect(first).toContain('[leader] new primary (after S1)')
})
