import { openSharedLink, type Workspace } from '../../ui/state/workspace.ts'
import { isOwnPlace } from '../share/open.ts'

/** Whether a link is of the version that lectures have, not whether it is whole. */
const isParcel = (text: string): boolean => /(?:#|%23)C[^#]*$/.test(text)

/** The run of a link, or a part of its lecture. Throws a `LinkError` in words. */
export async function openLinked(text: string): Promise<Workspace> {
  const isOwn = isOwnPlace(text)
  const open = isParcel(text) ? (await import('./open-bundle.ts')).openParcel : openSharedLink
  const work = await open(text)
  return isOwn ? { ...work, hasCustomText: false } : work
}
