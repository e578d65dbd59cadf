import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test, vi } from 'vitest'
import { sim } from './simulate.ts'

const folder = mkdtempSync(join(tmpdir(), 'faultline-'))
afterAll(() => rmSync(folder, { recursive: true }))

async function printed(...args: readonly string[]): Promise<{ readonly status: number; readonly text: string }> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  try {
    return { status: await sim(args), text: log.mock.calls.join('\n') }
  } finally {
    log.mockRestore()
  }
}

function fileOf(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

/** With a point that is not yet over, one that is, and one that cannot be played. */
const asked = ['F1', '--until', '1500', '--sweep', 'electionTimeoutMs.width=0,100,999999', '--seeds', '5']
const part = async (shard: string, name: string, ...more: string[]) =>
  fileOf(name, (await printed(...asked, ...more, '--shard', shard)).text)
const [one, two, three] = [await part('1/3', '1.json'), await part('2/3', '2.json'), await part('3/3', '3.json')]

test('a sweep is a table in which what is not over is no number, and what cannot be played says why', async () => {
  const { status, text } = await printed(...asked)
  expect(status).toBe(3)
  expect(text).toMatch(/\n {2}100 +(≥ 519 +){6}5 /)
  expect(text).toMatch(/\n {2}100–200 +([\d.]+ +){6}0 /)
  expect(text).toMatch(/Cannot be played\n.*knobs.electionTimeoutMs: found \[100,1000099\]; expected/)
  expect(JSON.parse((await printed(...asked, '--json')).text)).toMatchObject({
    points: [
      { measures: { leaderlessMs: { notYet: 5, median: { atLeast: 519 } } } },
      {},
      { whyNot: expect.any(String) },
    ],
  })
})

test('G2: old values are read exactly where R + W is no more than 3', async () => {
  const { text } = await printed('G2', '--sweep', 'writeQuorum', '--sweep', 'readQuorum', '--seeds', '1', '--json')
  const { points } = JSON.parse(text) as {
    points: { at: { readQuorum: number; writeQuorum: number }; measures: { staleReads: { max: number } } }[]
  }
  expect(points).toHaveLength(9)
  for (const { at, measures } of points) expect(measures.staleReads.max > 0).toBe(at.readQuorum + at.writeQuorum <= 3)
})

describe('parts', () => {
  test.each([[[]], [['--json']], [['--read', 'splitVotes']]])(
    'joined in any order are the whole, byte for byte: %j',
    async (more) => {
      expect(await printed('join', three, one, two, ...more)).toEqual(await printed(...asked, ...more))
    },
  )

  test('that are missing, doubled, foreign, cut short or of another version are refused in one sentence', async () => {
    const changed = (name: string, from: string, to: string) =>
      fileOf(name, readFileSync(two, 'utf8').replace(from, to))
    const foreign = await part('2/3', 'foreign.json', '--vary-delays')
    await expect(sim(['join', two])).rejects.toThrow('Found 1 of 3 parts; expected 1/3, 3/3 as well.')
    await expect(sim(['join', one, two, two, three])).rejects.toThrow('are both part 2/3; expected each part once.')
    await expect(sim(['join', one, foreign, three])).rejects.toThrow("foreign.json' is a part of another sweep than")
    await expect(sim(['join', one, changed('old.json', '"raft ', '"raft 0'), three])).rejects.toThrow('another sweep')
    await expect(sim(['join', one, changed('odd.json', '"seed":4', '"seed":5'), three])).rejects.toThrow(
      'has other runs than those of part 2/3',
    )
    await expect(sim(['join', fileOf('other.json', '{}')])).rejects.toThrow('is no part of a sweep')
    await expect(sim(['join', fileOf('empty.json', '')])).rejects.toThrow('empty.json')
  })
})

test.each([
  ['--sweep heartbeat', /^--sweep: found 'heartbeat'; expected one of .*Did you mean heartbeatMs\?$/],
  ['--sweep heartbeatMs=1..', /^--sweep heartbeatMs: found '1..'; expected from..to\/steps/],
  ['--sweep preVote=on', /^--sweep preVote: found 'on'; expected one of false, true/],
  ['--sweep script.0 --sweep script.1', /expected two dials that do not set the same$/],
  ['--sweep nodes --shard 0/16', /^--shard: found '0\/16'; expected a part of so many, from 1\/16/],
  ['--shard 1/2', /^--shard: found without --sweep/],
  ['--sweep nodes --trace', /^--trace: found with --sweep/],
])('F1 %s is one error', async (typed, error) => {
  await expect(sim(['F1', ...typed.split(' ')])).rejects.toThrow(error)
})
