import { loadAlgorithmSandbox } from '#content/sandbox-registry.ts'
import { openInspector } from '#ui/state/actions/inspector.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { openLimits } from './limits.ts'
import { openSandboxFromUrl } from './route.ts'
import { showTask } from './task-actions.ts'

/**
 * Opens a sandbox from a link in the notes. The query `task=3` demonstrates that task, `limits` lists the limits, and
 * `listing` opens the full listing.
 */
export async function openLinkedSandbox(slug: string, query: URLSearchParams): Promise<Workspace> {
  const workspace = { ...(await openSandboxFromUrl(slug)), opensListing: query.has('listing') }
  if (workspace.opensListing) openInspector('algorithm')
  if (query.has('limits')) openLimits(workspace.player)
  if (!query.has('task')) return workspace

  const sandbox = await loadAlgorithmSandbox(slug)
  const linkedTask = Number(query.get('task')) - 1
  const task = sandbox.tasks[linkedTask]
  if (!task) {
    const text = `This sandbox has no such task. Its tasks are 1 to ${sandbox.tasks.length}.`
    useUiStore.getState().setNotice({ text, actions: [] })
    return workspace
  }
  await showTask(workspace.player, sandbox, task)
  return { ...workspace, linkedTask }
}
