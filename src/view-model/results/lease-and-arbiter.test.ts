// @module-tag slow
import { describe, expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async (slug: string, knobs = {}) => (await SandboxUser.open(slug, knobs)).wait(25)
const kill = (user: SandboxUser, node: string) => user.wait(12).act({ do: 'crash', node })

function getCaption({ answer }: SandboxUser): string {
  const { text, remarks = [] } = answer.results.at(-1) ?? {}
  return [text, ...remarks.map((remark) => remark.text)].join(' ')
}

describe('the leader lease', () => {
  test('killing the store blocks writes', async () => {
    expect(getCaption(kill(await open('leader-lease'), 'dcs'))).toMatch(
      /^Blocked: S1 could not renew its lease and demoted itself, because the lease store crashed/,
    )
  })

  test('a replaced primary that resumes has not taken over', async () => {
    const user = (await open('leader-lease')).act({ do: 'pause', node: 'n1' })
    kill(kill(user, 'n2'), 'n3').wait(2).act({ do: 'resume', node: 'n1' })
    expect(user.describe().join()).not.toContain('took over as primary after 0 ms')
  })

  test('failsafe mode tolerates that, until a backup is killed too', async () => {
    const user = await open('leader-lease')
    user.player.intervene({ do: 'set', knob: 'failsafe', value: 'on' })
    expect(getCaption(kill(user, 'dcs'))).toMatch(/^Tolerated: .* failsafe mode keeps it primary/)
    expect(getCaption(kill(user, 'n3'))).toMatch(/^Blocked: .* a response from every backup/)
  })
})

describe('an arbiter', () => {
  test.each(['n1', 'n2'])('killing the data server %s blocks majority writes', async (node) => {
    expect(getCaption(kill(await open('arbiter'), node))).toMatch(
      /Blocked: S\d needs 2 copies .* only S3 replies, an arbiter that votes but stores no data/,
    )
  })

  test('killing it blocks writes if it is one of two voters', async () => {
    const user = await open('arbiter', { nonVoting: 'S2' })
    expect(getCaption(kill(user, 'n3'))).toMatch(/^Blocked: S1 stepped down/)
  })

  test('a write succeeds with one copy if the killed server has no vote', async () => {
    const user = await open('arbiter', { nonVoting: 'S2' })
    expect(getCaption(kill(user, 'n2'))).toMatch(/^Tolerated: .* only voter with data/)
  })
})

describe('servers that are excluded from promotion', () => {
  test('killing the primary blocks writes if all backups are excluded', async () => {
    const user = await open('primary-backup', { neverPromote: 'S2 S3' })
    expect(getCaption(kill(user, 'n1'))).toMatch(/^Blocked: .* every running backup is excluded from promotion/)
  })

  test('an excluded backup with a newer log blocks the election', async () => {
    const user = await open('primary-backup', { neverPromote: 'S2', ack: 'majority' })
    kill(kill(user, 'n3'), 'n1').wait(40).act({ do: 'restart', node: 'n3' })
    expect(getCaption(user)).toContain('S2 is excluded from promotion, and does not vote for S3')
  })
})
