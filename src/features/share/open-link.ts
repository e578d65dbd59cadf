import type { Workspace } from '../../ui/state/workspace.ts'

/** Loaded on demand, because notices are rare and not needed for the first paint. */
const loadNotices = () => import('./workspace-open-notices.ts')

/** Shows a file, link or scenario error to the user, and rethrows any other error. */
export async function showFileOrLinkError(error: unknown): Promise<void> {
  const { reportWorkspaceOpenError } = await loadNotices()
  reportWorkspaceOpenError(error)
}

/** Tells the user whether a link reproduced the run that was shared. */
export async function verifySharedRun(workspace: Workspace): Promise<void> {
  if (workspace.shared || workspace.origin.deletedServers) (await loadNotices()).reportSharedRunCheck(workspace)
}

/** A suffix in `history.state` marks entries that contain no third-party text. A link cannot forge it. */

const OWN_SUFFIX = / own$/

export const markHistoryStateAsOwnLink = (state: unknown): string => `${String(state).replace(OWN_SUFFIX, '')} own`

export const isLinkFromOwnBrowserHistory = (link: string): boolean =>
  link === location.hash && OWN_SUFFIX.test(String(history.state))
