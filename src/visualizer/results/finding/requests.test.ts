import { expect, test } from 'vitest'
import { SandboxUser } from '../testing/sandbox-faults.ts'

test.for([
  { request: { op: 'write', key: 'x', value: 9 }, kind: 'outcome-unknown' },
  { request: { op: 'read', key: 'x' }, kind: 'blocked' },
])('a $request.op whose response is lost has the result $kind', async ({ request, kind }) => {
  const user = (await SandboxUser.open('primary-backup')).wait(25)

  user.player.intervene({ do: 'cut', from: 'n1', to: 'c1', oneWay: true }, { do: 'op', client: 'c1', ...request })

  const [cut] = user.player.run().plan.script
  expect(user.findAnswer(cut!).results.map((result) => result.kind)).toContain(kind)
})
