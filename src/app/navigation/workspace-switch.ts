import { flushSync } from 'react-dom'
import { createLinkVerifier } from '#features/share/link/link-checks.ts'
import { confirmReplaceWorkspace } from '#features/share/link/notices.ts'
import { closeExplore } from '#ui/state/actions/inspector.ts'
import { isSimulatorShown } from '#ui/state/navigation.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { loadRunPage } from '../run/page-loader.ts'
import { showPageFromUrl } from './history.ts'
import { pushWorkspaceEntry, saveWorkspaceEntry } from './url-sync.ts'
import { getWorkspace, useWorkspaceStore } from './workspace-store.ts'

interface Navigation {
  /** Returns false once the user has asked for another page. */
  readonly isLatest: () => boolean
  /** False after Back or Forward, where the URL is already set. */
  readonly addsEntry: boolean
}

/** Shows `workspace` when its page has loaded. If that download fails, the open workspace stays. */
export async function showWorkspace(workspace: Workspace, { isLatest, addsEntry }: Navigation): Promise<void> {
  await loadRunPage(workspace)
  if (!isLatest()) return

  const current = getWorkspace()
  const replace = () => void replaceWorkspace(workspace, addsEntry)
  if (current) confirmReplaceWorkspace(current, workspace, replace)
  else replace()
}

async function replaceWorkspace(workspace: Workspace, addsEntry: boolean): Promise<void> {
  const current = getWorkspace()
  if (addsEntry) {
    if (current) await saveWorkspaceEntry(current)
    await pushWorkspaceEntry(workspace)
  }

  // Explore stays open while the user resets or resizes a sandbox.
  const { sandbox } = workspace.origin
  const keepsExplore = sandbox !== undefined && sandbox === current?.origin.sandbox && isSimulatorShown()
  const onboardingStep = workspace.isWelcome ? 'stage' : null

  // Render once, so that the page never shows the previous run under the new path.
  flushSync(() => {
    useWorkspaceStore.setState({ workspace, verifyLink: createLinkVerifier(workspace) })
    useUiStore.setState({ selection: null, menu: null, notice: null, graphMainFor: null, onboardingStep })
    if (!keepsExplore) closeExplore()
    showPageFromUrl()
  })
}
