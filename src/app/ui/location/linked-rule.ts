import { findCounterexampleLink } from '#content/rule-counterexamples.ts'
import { COPY_LINK_AGAIN_HINT, ShareLinkError } from '#runtime/link/error.ts'
import { openLinkedWorkspace, type Workspace } from '#ui/state/workspace.ts'

/** Opens the stored counterexample that `?rule=<protocol>/<rule id>` names. Throws `ShareLinkError` if there is none. */
export async function openRuleCounterexample(name: string): Promise<Workspace> {
  const link = findCounterexampleLink(name)
  if (link === undefined)
    throw new ShareLinkError('The link names a safety rule that does not exist.', COPY_LINK_AGAIN_HINT)
  return { ...(await openLinkedWorkspace(link)), shareLinkHasCustomText: false }
}
