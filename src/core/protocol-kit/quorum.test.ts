import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { readEtcdRaftTestTable, testOwnAndThirdPartyCases } from '#testing/third-party-cases.ts'
import {
  getMajorityVoteResult,
  indexOfMember,
  isMajorityAbove,
  majorityOf,
  highestReachedByMajority,
  type QuorumVote,
  type MajorityVoteResult,
} from './quorum.ts'

interface Row {
  readonly cfg?: string
  readonly cfgj?: string
  readonly idx?: string
  readonly votes?: string
  readonly result: string
}
const loadRows = (...tables: string[]): Row[] => tables.flatMap((table) => readEtcdRaftTestTable(table).rows)
const parseList = (list: string | undefined) =>
  list === undefined || list === 'zero' ? [] : list.replace(/[() ]/g, '').split(',')

/** Splits one value per member (in sorted order) into the values of each of the two configurations. */
function splitByConfig<T>({ cfg, cfgj }: Row, values: readonly T[]): [T[], T[]] {
  const members = [...new Set([...parseList(cfg), ...parseList(cfgj)])].sort()
  const valuesFor = (config: string | undefined) => parseList(config).map((id) => values[members.indexOf(id)] as T)
  return [valuesFor(cfg), valuesFor(cfgj)]
}

const parseIndexes = (row: Row) => parseList(row.idx).map((item) => (item === '_' ? 0 : Number(item)))
const parseVotes = (row: Row) => parseList(row.votes).map((item): QuorumVote => (item === '_' ? null : item === 'y'))
const parseIndexResult = (result: string) => (result.endsWith('∞') ? Infinity : Number(result))
const parseVoteResult = (result: string) => result.replace('Vote', '').toLowerCase()

// A joint configuration (Raft §6) needs a majority of each of its two configurations. An empty configuration constrains nothing.
testOwnAndThirdPartyCases(
  'finds the highest index stored on a majority of each configuration',
  [
    { configs: [[]], index: Infinity },
    { configs: [[7]], index: 7 },
    { configs: [[3, 8]], index: 3 },
    { configs: [[9, 0, 4]], index: 4 },
    { configs: [[2, 9, 9, 6]], index: 6 },
    { configs: [[8, 0, 0, 8, 0]], index: 0 },
    { configs: [[1, 7, 3, 7, 9]], index: 7 },
    {
      configs: [
        [9, 9, 2],
        [2, 3, 8],
      ],
      index: 3,
    },
    { configs: [[4, 6, 5], []], index: 5 },
  ],
  () =>
    loadRows('quorum_majority_commit', 'quorum_joint_commit').map((row) => ({
      configs: splitByConfig(row, parseIndexes(row)),
      index: parseIndexResult(row.result),
    })),
  ({ configs, index }) => {
    expect(Math.min(...configs.map(highestReachedByMajority))).toBe(index)
  },
)

testOwnAndThirdPartyCases<{ configs: QuorumVote[][]; count: string }>(
  'an election needs a majority of each configuration',
  [
    { configs: [[]], count: 'won' },
    { configs: [[null]], count: 'pending' },
    { configs: [[false, true, true]], count: 'won' },
    { configs: [[true, true, false, null]], count: 'pending' },
    { configs: [[true, true, false, false]], count: 'lost' },
    { configs: [[true, false, null, false, true]], count: 'pending' },
    { configs: [[null, false, null, false, false]], count: 'lost' },
    { configs: [[true, true, null], [true]], count: 'won' },
    {
      configs: [
        [true, true, true],
        [true, null],
      ],
      count: 'pending',
    },
    {
      configs: [
        [true, null, null],
        [true, false],
      ],
      count: 'lost',
    },
  ],
  () =>
    loadRows('quorum_majority_vote', 'quorum_joint_vote').map((row) => ({
      configs: splitByConfig(row, parseVotes(row)),
      count: parseVoteResult(row.result),
    })),
  ({ configs, count }) => {
    const results = configs.map(getMajorityVoteResult)
    const joint: MajorityVoteResult = results.includes('lost')
      ? 'lost'
      : results.includes('pending')
        ? 'pending'
        : 'won'
    expect(joint).toBe(count)
  },
)

describe('majority', () => {
  test('any two majorities intersect', () => {
    for (let members = 1; members < 20; members++) expect(2 * majorityOf(members)).toBeGreaterThan(members)
  })

  test('highestReachedByMajority returns the value at the majority position in sorted order', () => {
    fc.assert(
      fc.property(fc.array(fc.integer(), { minLength: 1, maxLength: 9 }), (values) => {
        const sorted = [...values].sort((a, b) => b - a)
        expect(highestReachedByMajority(values)).toBe(sorted[majorityOf(values.length) - 1])
      }),
    )
  })
})

test('the shortcuts for large clusters agree with sorting and searching', () => {
  fc.assert(
    fc.property(fc.array(fc.nat(20), { minLength: 1, maxLength: 40, size: 'max' }), fc.nat(20), (values, value) => {
      const reached = values.toSorted((a, b) => b - a)[majorityOf(values.length) - 1] ?? NaN
      expect(highestReachedByMajority(values)).toBe(reached)
      expect(isMajorityAbove(values, value)).toBe(reached > value)
      expect(indexOfMember(values.map(String), String(value))).toBe(values.indexOf(value))
    }),
  )
})
