// @module-tag slow
import { expect, test } from 'vitest'
import { getSandboxScenarioId, loadAlgorithmSandbox } from '#protocols/catalog/sandbox-registry.ts'
import { loadScenario } from '#protocols/catalog/scenario-registry.ts'
import { selectedSandboxSlugs } from '#testing/selection.ts'
import { loadDeclarations } from './declarations.ts'

test.each(selectedSandboxSlugs)('the costs of %s do not depend on its cluster', async (slug) => {
  const { sizes, defaultSize } = await loadAlgorithmSandbox(slug)
  const otherSize = sizes.find((size) => size > defaultSize) ?? defaultSize
  const { cost } = await loadDeclarations(slug)
  const other = await loadDeclarations(slug, await loadScenario(getSandboxScenarioId(slug, otherSize)))
  expect([other.cost?.total, other.cost?.footnote]).toEqual([cost?.total, cost?.footnote])
  expect(JSON.stringify(cost ?? {})).not.toMatch(/= \d|\d (ms|ppm)/)
})
