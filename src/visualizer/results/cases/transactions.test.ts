// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from '#visualizer/results/testing/sandbox-faults.ts'

const getResult = ({ answer }: SandboxUser) => answer.results.at(-1)

const waitUntil = (user: SandboxUser, ms: number) =>
  user.wait((ms * 1000 - user.player.getState().at) / user.toMicros(1))

function getBalance({ player }: SandboxUser, bank: string) {
  const state = player.world().nodes.find((node) => node.state.id === bank)?.state
  return (state?.context as { disk: { balance: number } } | undefined)?.disk.balance
}

const T1 = { type: 'transaction', id: 'T1' }

test.for([
  ['two-phase-commit', 336, 1105],
  ['three-phase-commit', 650, 1055],
] as const)('in %s, a crash while Commit is in flight rolls nothing back', async ([id, atMs, balance]) => {
  const user = waitUntil(await SandboxUser.open(id), atMs).act({ do: 'crash', node: 'n3' })
  expect(getResult(user)).toMatchObject({
    subject: T1,
    text: 'Tolerated: S1 commits T1, because S3 voted yes before it crashed.',
  })

  user.wait(15).act({ do: 'restart', node: 'n3' })
  expect(getResult(user)).toMatchObject({ kind: 'recovered', subject: T1 })
  expect(getBalance(user.wait(20), 'n3')).toBe(balance)
})

test('a later transfer that aborts does not hide the one under way', async () => {
  const user = waitUntil(await SandboxUser.open('two-phase-commit'), 336).act({ do: 'crash', node: 'n3' })
  user.wait(1.5).player.intervene({ do: 'op', op: 'transfer', client: 'c1', to: 'n1', key: 'n3>n2', value: 100 })
  expect(getResult(user)?.text).toMatch(/^Delayed: T1 stays committed/)
})

// The run of the soak test's seed 1799142165.
test('a delayed decision tells of the transfer that aborts in the meantime', async () => {
  const user = waitUntil(await SandboxUser.open('three-phase-commit'), 720)
  user.act({ do: 'drop', from: 'n1', to: 'n3', type: 'verdict', sentAtMs: 608.851 })

  expect(getResult(user)?.kind).toBe('delayed')
  expect(getResult(user)?.remarks.map(({ text }) => text)).toContain(
    'Meanwhile, S1 aborts T2, which commits without this fault.',
  )
})

test.for(['two-phase-commit', 'three-phase-commit', 'replicated-two-phase-commit'])(
  'the added transfers of %s go the same way as the first',
  async (id) => {
    const user = await SandboxUser.open(id)
    for (const node of ['n1', 'n2', 'n3']) user.wait(20).act({ do: 'drift', node, driftPpm: 1 })

    const { operations } = user.wait(20).player.world()
    expect(operations.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'ok'])
    expect(new Set(operations.map(({ op }) => op.key)).size).toBe(1)
  },
)

test('a crash is not blamed for a RELEASE that was dropped before it', async () => {
  const user = (await SandboxUser.open('wait-die')).wait(25).drop(2)
  expect(getResult(user)?.text).toMatch(/stays locked .* S1’s RELEASE to S2 was lost/)

  const caption = user.wait(5).act({ do: 'crash', node: 'n1' }).describe().join('\n')
  expect(caption).not.toContain('frees it, but S1 has crashed')
  expect(caption).toContain('frees it, but S1’s RELEASE to S2 was lost')
})

test('a LOCK that reached a crashed site is still the cause after the restart', async () => {
  const user = (await SandboxUser.open('two-phase-locking')).wait(25).act({ do: 'crash', node: 'n1' })
  expect(getResult(user.wait(5).act({ do: 'restart', node: 'n1' }))?.text).toMatch(/^Blocked: .* but S1 was down/)
})

test('a second partition that stops a write at its cache says so', async () => {
  const user = waitUntil(await SandboxUser.open('cache-ttl'), 835).cutOff(['n3', 'n4'])
  waitUntil(user, 920).cutOff(['n4', 'c1', 'c2', 'c3'])
  expect(getResult(user)?.text).toMatch(/^Blocked: Chi’s .* a partition separates C3 from the server/)
})

test('a LOCK in the queue of a slow site blocks nothing', async () => {
  const user = await SandboxUser.open('wait-die')
  user.wait(11)
  user.wait(2.7).act({ do: 'cut', from: 'n2', to: 'n1', oneWay: true })
  user.wait(5.5).act({ do: 'heal' })
  user.wait(12.5).drop(2)
  user.wait(7).act({ do: 'slow', node: 'n1', delayMs: 560 })

  expect(user.describe().join('\n')).not.toMatch(/Blocked: T11/)
})
