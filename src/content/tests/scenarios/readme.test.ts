import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadScenario } from '#content/scenario-registry.ts'

const text = readFileSync(new URL('README.md', import.meta.url), 'utf8')
const rows = text.split('\n').filter((line) => line.startsWith('|'))
const runs = new Set(rows.flatMap((row) => [...row.matchAll(/`([^`]+)`/g)].map(([, run = '']) => run)))

test.each([...runs])('%s, listed in the README, exists', async (run) => {
  const [id = '', variant] = run.split(' · ')
  const { variants = [] } = await loadScenario(id)
  expect([undefined, ...variants.map((candidate) => candidate.id)]).toContain(variant)
})
