import { describe, expect, it } from 'vitest'
import { cycleFamilies, levelsForbidding } from './anomalies.ts'
import { isLevelRuledOut, impliesLevel, isolationLevels, getWeakestLevels } from './levels.ts'

describe('isolation level hierarchy', () => {
  it('strict serializability is the strongest level and read uncommitted the weakest', () => {
    expect(isolationLevels.filter((level) => !impliesLevel('strict-serializable', level))).toEqual([])
    expect(isolationLevels.filter((level) => !impliesLevel(level, 'read-uncommitted'))).toEqual([])
  })

  it('no two levels imply each other', () => {
    const equal = isolationLevels.flatMap((level) =>
      isolationLevels.filter((other) => level !== other && impliesLevel(level, other) && impliesLevel(other, level)),
    )
    expect(equal).toEqual([])
  })

  it('snapshot isolation and repeatable read are incomparable (Berenson et al. 1995)', () => {
    expect(impliesLevel('snapshot-isolation', 'repeatable-read')).toBe(false)
    expect(impliesLevel('repeatable-read', 'snapshot-isolation')).toBe(false)
    expect(impliesLevel('serializable', 'snapshot-isolation')).toBe(true)
    expect(impliesLevel('serializable', 'repeatable-read')).toBe(true)
  })

  it('ruling out a level also rules out the stronger levels', () => {
    expect(isLevelRuledOut('strict-serializable', ['read-committed'])).toBe(true)
    expect(isLevelRuledOut('read-uncommitted', ['read-committed'])).toBe(false)
    expect(getWeakestLevels(['serializable', 'repeatable-read', 'read-atomic', 'repeatable-read'])).toEqual([
      'read-atomic',
      'repeatable-read',
    ])
  })

  it('a level that forbids a predicate cycle also forbids the item cycle', () => {
    const mismatches = (['G-single', 'G-nonadjacent', 'G2'] as const).filter(
      (name) => !levelsForbidding[name].every((level) => isLevelRuledOut(level, levelsForbidding[`${name}-item`])),
    )
    expect(mismatches).toEqual([])
    expect(isLevelRuledOut('repeatable-read', levelsForbidding.G2)).toBe(false)
  })

  it('strict serializability forbids every anomaly; time-based cycles rule out fewer levels', () => {
    const all = Object.values(levelsForbidding)
    expect(all.filter((levels) => !isLevelRuledOut('strict-serializable', levels))).toEqual([])
    const mismatches = cycleFamilies.flat().filter((name) => {
      const [plain, process, realtime] = [
        levelsForbidding[name],
        levelsForbidding[`${name}-process`],
        levelsForbidding[`${name}-realtime`],
      ]
      return (
        !process.every((level) => isLevelRuledOut(level, plain)) ||
        !realtime.every((level) => isLevelRuledOut(level, process))
      )
    })
    expect(mismatches).toEqual([])
  })
})
