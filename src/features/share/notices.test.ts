import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { clusterScenario } from '../../content/protocols/testing/scenario-builders.ts'
import { encodeLinkFormatA } from '../../runtime/share-link/run-link.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { openSharedLink } from '../../ui/state/workspace.ts'
import { linkTo } from './linkTo.ts'
import { compareWithShared } from './open.ts'

/** What the page says of the run that a link gives. */

beforeEach(() => useUi.setState({ notice: null, toast: null }))
afterEach(() => vi.restoreAllMocks())

async function saidOf(link: string): Promise<string | undefined> {
  await compareWithShared(await openSharedLink(link))
  await new Promise((resolve) => setTimeout(resolve, 10))
  const { notice, toast } = useUi.getState()
  return notice?.text ?? toast?.text
}
const linkWith = (protocolVersion: number) =>
  encodeLinkFormatA({ base: { preset: 'E3' }, edits: {}, protocolVersion, checksum: 'AAAA' })

test('that it is the one that was shared, or that it is not', async () => {
  expect(await saidOf(await linkTo(await openSharedLink(linkWith(3))))).toMatch(
    /^This is the run that was shared: \w{4}\.$/,
  )
  expect(await saidOf(linkWith(3))).toMatch(/its four characters were AAAA, here they are \w{4}\.$/)
  expect(await saidOf(linkWith(2))).toMatch(/^This link was made with version 2 of .* the run may differ/)
  expect(await saidOf(linkWith(300))).toMatch(/^This link was made with version 300 of /)
})

test('nothing where the link is of version 1 of a protocol', async () => {
  expect(await saidOf(linkWith(1))).toBeUndefined()
})

test('a link whose disks name a deleted server opens with a notice, and can be shared again', async () => {
  const scenario = clusterScenario(await loadProtocol('services'), {
    nodes: [{ id: 'shop', disk: { asks: [['db']], keeps: { greeting: 'hello' } } }],
    clients: [{ id: 'c1', disk: ['shop', 'shop2'] }],
  })
  const link = encodeLinkFormatA({ base: { scenario }, edits: {}, protocolVersion: 1, checksum: 'AAAA' })
  expect(await saidOf(link)).toMatch(/deleted servers: db, shop2\./)
  expect(await saidOf(await linkTo(await openSharedLink(link)))).toMatch(/deleted servers: db, shop2\./)
})
