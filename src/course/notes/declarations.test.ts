import { expect, test } from 'vitest'
import { describeCosts, loadDeclarations } from './declarations.ts'

const load = (...slugs: string[]) => Promise.all(slugs.map((slug) => loadDeclarations(slug)))

test('what several sandboxes share is said once', async () => {
  const sandboxes = await load('ricart-agrawala', 'lamport-mutex')
  expect(describeCosts(sandboxes).match(/synchronization delay/g)).toHaveLength(1)
})
