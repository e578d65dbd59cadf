import { useUi } from '../../ui/state/ui-store.ts'
import type { WorkspaceOpener, Workspace } from '../../ui/state/workspace.ts'

/** The ways into the workshop: all that the lab knows of it before it is opened. */

/** `asked`: a rung by its number or id, or the key of a program that is kept; empty: where one has left off. Throws a `ScenarioError`. */
export const openWorkshop = async (asked: string): Promise<Workspace> => (await import('./open.ts')).openAsked(asked)

export function enterWorkshop(opener: WorkspaceOpener, asked = ''): void {
  useUi.getState().openDrawer(null)
  void opener.workspace(() => openWorkshop(asked))
}
