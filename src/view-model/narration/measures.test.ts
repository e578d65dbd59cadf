import { expect, test } from 'vitest'
import { createCheckerSet } from '../../core/checkers/checker-set.ts'
import { createCheckerSuite } from '../../core/checkers/checker-suite.ts'
import { protocol as primaryBackup } from '../../content/protocols/primary-backup/protocol.ts'
import { protocol as raft } from '../../content/protocols/raft/protocol.ts'
import { wordsOf } from './measures.ts'
import { measures } from './strings.ts'

test('names of fields are words', () => {
  expect([wordsOf('commitIndex'), wordsOf('votedFor'), wordsOf('p99Ms')]).toEqual([
    'commit index',
    'voted for',
    'p99 ms',
  ])
})

test('what is measured of every run has its words', () => {
  // The first gives ids to what is written, and is measured by them too.
  for (const protocol of [primaryBackup, raft]) {
    const own = new Set(protocol.metrics.map(({ id }) => id))
    const ids = createCheckerSet(createCheckerSuite(protocol)).metrics.map(({ id }) => id)
    expect(ids.filter((id) => !own.has(id) && !Object.hasOwn(measures, id))).toEqual([])
  }
})
