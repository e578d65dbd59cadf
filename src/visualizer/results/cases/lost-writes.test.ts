// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from '../testing/sandbox-faults.ts'

const open = async (id: string, knobs = {}, seconds = 10) => (await SandboxUser.open(id, knobs)).wait(seconds)
const getLastText = ({ answer }: SandboxUser) => answer.results.at(-1)?.text
const getCaptions = (user: SandboxUser) => user.describe().join('\n')

test.each([10, 10.5, 11])(
  'with Sentinel, a partition after %d s and its repair lose a write of the isolated primary',
  async (seconds) => {
    const user = (await open('sentinel', {}, seconds)).cutOff(['n1', 'm1', 'c1'])
    expect(getCaptions(user)).toMatch(/ \d\.\d s {2}Split brain: S1 and S2 are both primary/)
    expect(getCaptions(user.wait(10).act({ do: 'heal' }))).toMatch(
      /still both primary.* demoted S1.*Lost write: .* a monitor demoted S1, which then loaded a full copy/s,
    )
  },
)

test.each([0, 5])(
  'with Sentinel, a restart %d s after the crash erases the replicas, unless persistence is on',
  async (seconds) => {
    const restart = (user: SandboxUser) =>
      getCaptions(user.act({ do: 'crash', node: 'n1' }).wait(seconds).act({ do: 'restart', node: 'n1' }))
    expect(restart(await open('sentinel'))).toMatch(/Lost write: .* S1 restarted as an empty primary/)
    expect(restart(await open('sentinel', { appendOnly: 'on' }))).not.toContain('Lost write')
  },
)

test('it is no recovery if the old primary returns without an acknowledged write', async () => {
  const user = (await SandboxUser.open('sentinel-5', { appendOnly: 'on' })).wait(10).act({ do: 'crash', node: 'n1' })
  user.wait(25).act({ do: 'crash', node: 'n2' }).wait(1).act({ do: 'restart', node: 'n1' })
  expect(getCaptions(user)).toMatch(/Unavailable write: Ana’s x = 1 got an OK, but only S2.* S1 is primary without it/)
  expect(getCaptions(user)).not.toContain('Recovered')
})

test('a blocked failover names the missing monitors', async () => {
  const user = await open('sentinel')
  for (const node of ['m2', 'm3', 'n1']) user.wait(3).act({ do: 'crash', node })
  expect(getCaptions(user)).toContain('a failover needs 2 of 3 monitors, but only M1 is running')
})

test.each([8, 8.7, 9.4])('a checkbox, two Partition lines and Heal after %d s lose a write', async (seconds) => {
  const user = (await SandboxUser.open('in-sync-replicas')).wait(7)
  user.player.intervene({ do: 'set', rule: 'no-unclean-election', on: false })

  user.wait(3).cutOff(['n1', 'c1', 'ctl'])
  expect(getLastText(user)).toContain('had left the ISR')

  // A second line divides the sides of the first.
  user.wait(10).act({ do: 'partition', sides: [['n1', 'c1'], ['ctl'], ['n2', 'n3']] })
  user.wait(seconds).act({ do: 'heal' })
  expect(getLastText(user)).toMatch(/^Lost write: .* unclean election/)
})

test('a restart is not blamed for the end of a later session', async () => {
  const user = (await SandboxUser.open('in-sync-replicas', { minIsr: 2 })).wait(23)
  user.act({ do: 'drift', node: 'ctl', driftPpm: 1_000_000 }).wait(30).act({ do: 'crash', node: 'n1' })
  user.wait(30).act({ do: 'wipe', node: 'n3' })
  expect(user.describe().join()).not.toMatch(/because S3/)
})

test('the result names the one server without fsync, and not the server that deletes the last copy', async () => {
  const user = await open('raft', {}, 15)
  user.act({ do: 'noFsync', node: 'n3', on: true })
  user.wait(5).cutOff(['n4', 'n5'])
  user.wait(5).act({ do: 'crash', node: 'n3' })
  user.wait(3).cutOff(['n1', 'n2'])
  user.wait(3).act({ do: 'restart', node: 'n3' })
  user.wait(30).act({ do: 'heal' })

  expect(getLastText(user)).toMatch(/^Lost write: .*x = 3 .* because S3 stored it without fsync/)
})

test.each([0, 2])('a disk that is wiped %i s after a crash is not blamed on fsync', async (seconds) => {
  const user = (await SandboxUser.open('raft-1')).wait(15)
  user.act({ do: 'crash', node: 'n1' }).wait(seconds).act({ do: 'wipe', node: 'n1' })

  expect(getLastText(user)).toMatch(/^Lost write: (?!.*fsync)/)
})
