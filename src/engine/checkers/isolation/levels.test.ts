import { describe, expect, it } from 'vitest'
import { cycleAnomalyFamilies, levelsForbiddingAnomaly, type AnomalyType } from './anomalies.ts'
import { isLevelRuledOut, impliesIsolationLevel, isolationLevels, getWeakestRuledOutLevels } from './levels.ts'

/** Returns true if every level that forbids `anomaly` also forbids `other`. */
const isForbiddenWith = (anomaly: AnomalyType, other: AnomalyType): boolean =>
  levelsForbiddingAnomaly[anomaly].every((level) => isLevelRuledOut(level, levelsForbiddingAnomaly[other]))

describe('isolation level hierarchy', () => {
  it('strict serializability is the strongest level and read uncommitted the weakest', () => {
    expect(isolationLevels.filter((level) => !impliesIsolationLevel('strict-serializable', level))).toEqual([])
    expect(isolationLevels.filter((level) => !impliesIsolationLevel(level, 'read-uncommitted'))).toEqual([])
  })

  it('no two levels imply each other', () => {
    const equal = isolationLevels.flatMap((level) =>
      isolationLevels.filter(
        (other) => level !== other && impliesIsolationLevel(level, other) && impliesIsolationLevel(other, level),
      ),
    )
    expect(equal).toEqual([])
  })

  it('snapshot isolation and repeatable read are incomparable (Berenson et al. 1995)', () => {
    expect(impliesIsolationLevel('snapshot-isolation', 'repeatable-read')).toBe(false)
    expect(impliesIsolationLevel('repeatable-read', 'snapshot-isolation')).toBe(false)
    expect(impliesIsolationLevel('serializable', 'snapshot-isolation')).toBe(true)
    expect(impliesIsolationLevel('serializable', 'repeatable-read')).toBe(true)
  })

  it('ruling out a level also rules out the stronger levels', () => {
    expect(isLevelRuledOut('strict-serializable', ['read-committed'])).toBe(true)
    expect(isLevelRuledOut('read-uncommitted', ['read-committed'])).toBe(false)
    expect(getWeakestRuledOutLevels(['serializable', 'repeatable-read', 'read-atomic', 'repeatable-read'])).toEqual([
      'read-atomic',
      'repeatable-read',
    ])
  })

  it('a level that forbids a predicate cycle also forbids the item cycle', () => {
    const mismatches = (['G-single', 'G-nonadjacent', 'G2'] as const).filter(
      (name) => !isForbiddenWith(name, `${name}-item`),
    )
    expect(mismatches).toEqual([])
    expect(isLevelRuledOut('repeatable-read', levelsForbiddingAnomaly.G2)).toBe(false)
  })

  it('strict serializability forbids every anomaly; time-based cycles rule out fewer levels', () => {
    const all = Object.values(levelsForbiddingAnomaly)
    expect(all.filter((levels) => !isLevelRuledOut('strict-serializable', levels))).toEqual([])
    const mismatches = cycleAnomalyFamilies
      .flat()
      .filter(
        (name) => !isForbiddenWith(`${name}-process`, name) || !isForbiddenWith(`${name}-realtime`, `${name}-process`),
      )
    expect(mismatches).toEqual([])
  })
})
