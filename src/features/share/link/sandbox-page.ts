import { algorithmCatalog } from '#content/algorithms.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { createWorkspaceLink } from './workspace-link.ts'
import { ownFullLinks } from './link-checks.ts'

/** Returns the page that reopens the shown sandbox at this moment, or `undefined` if no sandbox is shown. */
export async function getSandboxPage(workspace: Workspace): Promise<Workspace['parentPage']> {
  const algorithm = algorithmCatalog.find(({ slug }) => slug === workspace.player.run().plan.scenario.sandbox)
  if (!algorithm) return undefined
  // If the run is too large for a link, the page opens the default sandbox.
  const link = await createWorkspaceLink(workspace).catch(() => '')
  if (link) ownFullLinks.set(link, await createWorkspaceLink(workspace, { keepsNotes: true }).catch(() => link))

  return {
    href: `/algorithms/${algorithm.slug}/${link}`,
    title: `${algorithm.name} sandbox`,
  }
}
