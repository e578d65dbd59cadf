// @module-tag slow
import { expect, test } from 'vitest'
import { hashId } from '#core/engine/primitives/random.ts'
import { selectedSandboxSlugs } from '#testing/selection.ts'
import { findFalseClaims } from './testing/claim-checks.ts'
import { injectRandomFaults } from './testing/random-faults.ts'

const SEEDS = Number(process.env['SEEDS'] ?? 1)
const FIRST_SEED = Number(process.env['FIRST_SEED'] ?? 1)

async function checkSeed(slug: string, seed: number): Promise<readonly string[]> {
  const problems: string[] = []
  for await (const user of injectRandomFaults(slug, hashId(`${slug} ${seed}`) >>> 0))
    problems.push(...(await findFalseClaims(user)))
  return problems.map((problem) => `Seed ${seed}: ${problem}`)
}

test.for(selectedSandboxSlugs)('the results of random faults are true of the run in the sandbox %s', async (slug) => {
  const problems: string[] = []
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) problems.push(...(await checkSeed(slug, seed)))
  expect(problems).toEqual([])
})

const regressions: readonly [slug: string, seed: number, bug: string][] = [
  ['record-append', 1798778464, 'a server was said to reach one that the new partition had cut off'],
  ['byzantine-generals', 1798778472, 'the oracle expected the result of a drop, not of a crash placed before it'],
  ['paxos', 1798778475, 'the oracle expected the result of a drop, not of a partition placed before it'],
]

test.each(regressions.filter(([slug]) => selectedSandboxSlugs.includes(slug)))(
  'regression %s %i: %s',
  async (slug, seed) => {
    expect(await checkSeed(slug, seed)).toEqual([])
  },
)
