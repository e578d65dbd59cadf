import type { IsolationLevel } from '../spec.ts'
import type { HermitageSqlTestCase } from './hermitage-schedules.ts'

/**
 * Our own schedules for the anomalies of Berenson et al. 1995 and Adya 1999. The table starts as 1 => 10, 2 => 20.
 * The expected results follow from these rules:
 *
 * - RU (read uncommitted) reads the latest version, and RC (read committed) the latest committed version.
 * - RR (MySQL's repeatable read) reads a snapshot, but its writes apply to the latest committed version.
 * - SI (snapshot isolation) reads a snapshot, and aborts a writer if a concurrent transaction committed the same row.
 * - SER (serializable) is SI, and also aborts a transaction between two read-write dependencies (Cahill et al. 2008).
 * - At every level, a write waits for an uncommitted write to the same row.
 *
 * A line is `transaction statement -- result | LEVELS: result at those levels`. A result lists the rows that are returned, or is
 * BLOCKS, or is ERROR if some transaction is aborted at this step.
 */
const schedules: Readonly<Record<string, string>> = {
  'dirty write (G0)': `
    T2 update test set value = value + 5
    T1 update test set value = 7 where id = 2 -- BLOCKS
    T2 commit -- | SI SER: ERROR
    T1 update test set value = 6 where id = 1
    T1 commit
    T3 select * from test -- 1 => 6, 2 => 7 | SI SER: 1 => 15, 2 => 25`,
  'a blocked write continues after a rollback': `
    T1 update test set value = 0 where id = 2
    T2 update test set value = value + 4 where id = 2 -- BLOCKS
    T1 rollback
    T2 commit
    T3 select * from test where id = 2 -- 2 => 24`,
  'aborted read (G1a)': `
    T1 insert into test (id, value) values(5, 7)
    T2 select * from test where value = 7 -- returns nothing | RU: 5 => 7
    T1 rollback
    T2 select * from test where value = 7 -- returns nothing`,
  'intermediate read (G1b)': `
    T1 update test set value = value + 1 where id = 2
    T2 select * from test where id = 2 -- 2 => 20 | RU: 2 => 21
    T1 update test set value = value + 1 where id = 2
    T1 commit
    T2 select * from test where id = 2 -- 2 => 20 | RU RC: 2 => 22`,
  'circular information flow (G1c)': `
    T1 update test set value = 5 where id = 2
    T2 insert into test (id, value) values(4, 6)
    T2 select * from test where id = 2 -- 2 => 20 | RU: 2 => 5
    T1 select * from test where value = 6 -- returns nothing | RU: 4 => 6
    T2 commit
    T1 commit -- | SER: ERROR`,
  'observed transaction vanishes (OTV)': `
    T1 update test set value = value + 5
    T1 commit
    T2 update test set value = 2 where id = 2
    T3 select * from test -- 1 => 15, 2 => 25 | RU: 1 => 15, 2 => 2
    T2 update test set value = 1 where id = 1
    T2 commit
    T3 select * from test -- 1 => 15, 2 => 25 | RU RC: 1 => 1, 2 => 2`,
  'phantom (PMP)': `
    T1 select * from test where value % 2 = 1 -- returns nothing
    T2 update test set value = 21 where id = 2
    T2 commit
    T1 select * from test where value % 2 = 1 -- returns nothing | RU RC: 2 => 21`,
  // PostgreSQL's RC rechecks only the rows that matched before it waited. MySQL deletes the row that matches afterwards.
  'phantom in a write predicate (PMP)': `
    T1 update test set value = 10 where id = 2
    T1 update test set value = 5 where id = 1
    T2 delete from test where value = 10 -- BLOCKS
    T1 commit -- | SI SER: ERROR
    T2 commit
    T3 select * from test -- 1 => 5, 2 => 10 | RU RR: 1 => 5`,
  'lost update (P4)': `
    T1 select * from test where id = 2 -- 2 => 20
    T2 update test set value = value + 3 where id = 2
    T2 commit
    T1 update test set value = 24 where id = 2 -- | SI SER: ERROR
    T1 commit
    T3 select * from test where id = 2 -- 2 => 24 | SI SER: 2 => 23`,
  'read skew (G-single)': `
    T1 select * from test where id = 2 -- 2 => 20
    T2 update test set value = 14 where id = 2
    T2 update test set value = 16 where id = 1
    T2 commit
    T1 select * from test where id = 1 -- 1 => 10 | RU RC: 1 => 16
    T1 update test set value = 0 where value = 10 -- | SI SER: ERROR
    T1 commit
    T3 select * from test -- 1 => 16, 2 => 14`,
  'write skew (G2-item)': `
    T1 select * from test where id = 1 -- 1 => 10
    T2 select * from test where id = 2 -- 2 => 20
    T1 update test set value = 10 where id = 2
    T2 update test set value = 20 where id = 1
    T2 commit
    T1 commit -- | SER: ERROR
    T3 select * from test -- 1 => 20, 2 => 10 | SER: 1 => 20, 2 => 20`,
  'write skew on predicates (G2)': `
    T1 select * from test where value = 7 -- returns nothing
    T2 select * from test where value = 8 -- returns nothing
    T1 insert into test (id, value) values(5, 8)
    T2 insert into test (id, value) values(6, 7)
    T1 commit
    T2 commit -- | SER: ERROR
    T3 select * from test -- 5 => 8, 6 => 7 | SER: 5 => 8`,
  // Fekete, O'Neil & O'Neil 2004: T1 precedes T2, T2 precedes T3, and T1's write would make T3 precede T1.
  'read-only transaction anomaly': `
    T1 select * from test where id = 1 -- 1 => 10
    T2 update test set value = 40 where id = 1
    T2 commit
    T3 select * from test where id in (1,2) -- 1 => 40, 2 => 20
    T3 commit
    T1 update test set value = 9 where id = 2 -- | SER: ERROR
    T1 commit`,
}

const abbreviations: Readonly<Record<IsolationLevel, string>> = {
  'read uncommitted': 'RU',
  'read committed': 'RC',
  'repeatable read': 'RR',
  snapshot: 'SI',
  serializable: 'SER',
}

/** Returns a SQL test case for each isolation anomaly, with the results expected at `level`. */
export const getAnomalyCases = (level: IsolationLevel): readonly (HermitageSqlTestCase & { readonly id: string })[] =>
  Object.entries(schedules).map(([id, text]) => {
    const steps = text
      .trim()
      .split('\n')
      .map((line) => {
        const [statement = '', usual = '', levels = '', exception = ''] = line.trim().split(/ --|[|:]/)
        const note = levels.split(' ').includes(abbreviations[level]) ? exception : usual
        return { txn: statement.slice(0, 2), sql: `${statement.slice(3)};`, note }
      })
    const begins = [...new Set(steps.map(({ txn }) => txn))].map((txn) => ({ txn, sql: 'begin;', note: '' }))
    const has = (word: string) => steps.some(({ note }) => note.includes(word))
    return { id, blocks: has('BLOCKS'), aborts: has('ERROR'), steps: [...begins, ...steps] }
  })
