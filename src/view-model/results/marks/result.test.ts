// @module-tag slow
import { expect, test } from 'vitest'
import { isTrueAt } from '#view-model/scene/highlight.ts'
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

test('a failover uses the protocol’s word for the leader', async () => {
  const { first } = getMarks((await open('primary-backup')).act({ do: 'crash', node: 'n1' }))
  expect(first).toContain('[leader] new primary (after S1)')
})
