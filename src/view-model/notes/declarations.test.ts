import { expect, test } from 'vitest'
import { getSandboxScenarioId, loadAlgorithmSandbox, sandboxSlugs } from '#content/sandbox-registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import { describeCosts, describeGuarantees, describeModels, loadDeclarations } from './declarations.ts'

const load = (...slugs: string[]) => Promise.all(slugs.map((slug) => loadDeclarations(slug)))

test.each(sandboxSlugs)('the model and the costs of %s do not depend on its cluster', async (slug) => {
  const { sizes, defaultSize } = await loadAlgorithmSandbox(slug)
  const otherSize = sizes.find((size) => size > defaultSize) ?? defaultSize
  const { model, cost } = await loadDeclarations(slug)
  const other = await loadDeclarations(slug, await loadScenario(getSandboxScenarioId(slug, otherSize)))
  expect([other.model, other.cost?.total, other.cost?.footnote]).toEqual([model, cost?.total, cost?.footnote])
  expect(JSON.stringify([model, cost])).not.toMatch(/= \d|\d (ms|ppm)/)
})

test('what several sandboxes share is said once', async () => {
  const sandboxes = await load('ricart-agrawala', 'lamport-mutex')
  expect(describeModels(sandboxes).split('\n')).toEqual([
    '- **Timing:** Asynchronous.',
    '- **Links:** _Ricart–Agrawala:_ reliable, but may reorder messages. _Lamport’s mutual exclusion:_ reliable and FIFO.',
    '- **Failures:** None.',
  ])
  expect(describeCosts(sandboxes).match(/synchronization delay/g)).toHaveLength(1)
})

test('a property is claimed only for the sandboxes that guarantee it', async () => {
  const describe = async (...slugs: string[]) =>
    describeGuarantees(await load(...slugs)).map(({ heading, list }) => [heading, list.match(/(?<=^- \**)\w+/gm)])
  expect(await describe('central-mutex', 'ricart-agrawala', 'maekawa')).toEqual([
    ['Guaranteed', ['Mutual']],
    ['Guaranteed, except by Maekawa without deadlock handling', ['Liveness']],
    ['Guaranteed by Ricart–Agrawala', ['Ordering', 'Nodes']],
  ])
  expect(await describe('flp')).toEqual([
    ['Guaranteed', ['Agreement', 'Validity']],
    ['Not guaranteed without random choices, by the FLP result', ['Termination']],
  ])
})
