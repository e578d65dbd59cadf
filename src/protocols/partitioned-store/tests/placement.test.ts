import { expect, test } from 'vitest'
import { assignPartitions, getPartitionForKey, type PlacementConfig } from '../database.ts'

const hosts = Array.from({ length: 9 }, (_, i) => `n${i + 1}`)
const triples = hosts.flatMap((a, i) =>
  hosts.slice(i + 1).flatMap((b, k) => hosts.slice(i + k + 2).map((c) => [a, b, c])),
)

test('Cidon 2013: of 84 triple failures, 9 lose 1 partition on a ring, 3 lose 3 in groups', () => {
  const getLosses = (placement: PlacementConfig['placement']) => {
    const homes = assignPartitions(hosts, { partitions: 9, kSafety: 2, placement })
    const lost = triples.map((dead) => homes.filter((home) => home.every((host) => dead.includes(host))).length)
    return lost.filter((count) => count > 0)
  }
  expect(triples).toHaveLength(84)
  expect(getLosses('ring')).toEqual(Array.from({ length: 9 }, () => 1))
  expect(getLosses('groups')).toEqual([3, 3, 3])
})

test('keys with the same value in the partitioning column share a partition', () => {
  const homes = hosts.map((host) => [host])
  const countPartitions = (keys: readonly string[], splitBy: 'day' | 'town') =>
    new Set(keys.map((key) => getPartitionForKey({ homes, stock: 1, splitBy }, key))).size
  const mondayKeys = ['Monday Rome', 'Monday Paris', 'Monday Oslo', 'Monday Bern']
  const romeKeys = ['Monday Rome', 'Tuesday Rome', 'Friday Rome', 'Sunday Rome']
  expect([countPartitions(mondayKeys, 'day'), countPartitions(romeKeys, 'town')]).toEqual([1, 1])
  expect(countPartitions(mondayKeys, 'town')).toBeGreaterThan(1)
  expect(countPartitions(romeKeys, 'day')).toBeGreaterThan(1)
})
