// @module-tag slow
import { expect, it } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async (knobs = {}, seconds = 10) => (await SandboxUser.open('sentinel', knobs)).wait(seconds)
const read = (user: SandboxUser) => user.describe().join('\n')

it.each([10, 10.5, 11])(
  'a partition after %d s and its repair lose a write of the isolated primary',
  async (seconds) => {
    const user = (await open({}, seconds)).cutOff(['n1', 'm1', 'c1'])
    expect(read(user)).toMatch(/ \d\.\d s {2}Split brain: S1 and S2 are both primary/)
    expect(read(user.wait(10).act({ do: 'heal' }))).toMatch(
      /still both primary.* demoted S1.*Lost write: .* a monitor demoted S1, which then loaded a full copy/s,
    )
  },
)

it.each([0, 5])('a restart %d s after the crash erases the replicas, unless persistence is on', async (seconds) => {
  const restart = (user: SandboxUser) =>
    read(user.act({ do: 'crash', node: 'n1' }).wait(seconds).act({ do: 'restart', node: 'n1' }))
  expect(restart(await open())).toMatch(/Lost write: .* S1 restarted as an empty primary/)
  expect(restart(await open({ appendOnly: 'on' }))).not.toContain('Lost write')
})

it('does not call it a recovery if the old primary returns without an acknowledged write', async () => {
  const user = (await SandboxUser.open('sentinel-5', { appendOnly: 'on' })).wait(10).act({ do: 'crash', node: 'n1' })
  user.wait(25).act({ do: 'crash', node: 'n2' }).wait(1).act({ do: 'restart', node: 'n1' })
  expect(read(user)).toMatch(/Unavailable write: Ana’s x = 1 got an OK, but only S2.* S1 is primary without it/)
  expect(read(user)).not.toContain('Recovered')
})

it('names the missing monitors', async () => {
  const user = await open()
  for (const node of ['m2', 'm3', 'n1']) user.wait(3).act({ do: 'crash', node })
  expect(read(user)).toContain('a failover needs 2 of 3 monitors, but only M1 is running')
})

it('shows the cost of a minimum of one replica', async () => {
  const user = await open({ minReplicasToWrite: 1 })
  for (const node of ['n2', 'n3']) user.wait(10).act({ do: 'crash', node })
  expect(read(user)).toMatch(/Rejected: .* S1 needs 1 replica within the maximum lag, and had none/)
})
