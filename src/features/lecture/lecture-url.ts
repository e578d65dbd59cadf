import type { Workspace } from '../../ui/state/workspace.ts'
import { getLecturePosition } from '../../ui/state/lecture-position.ts'
import { type Lecture } from '../../runtime/lecture/lecture-schema.ts'

/** A lecture's URL hash is its link, prefixed with `part=3%23` for any part but the first. */

/** Cached because the URL is updated on every pause, and encoding a long lecture is slow. */
const linkCache = new WeakMap<Lecture, string>()

/** Returns the URL hash of the lecture, or `undefined` outside a lecture. Throws `ShareLinkError` if it is too large. */
export async function getLectureUrlHash(workspace: Workspace): Promise<string | undefined> {
  const { lecture, part = 0 } = getLecturePosition(workspace) ?? {}
  if (!lecture) return undefined
  const { encodeLectureLink } = await import('../../runtime/share-link/lecture-link.ts')
  const link = linkCache.get(lecture) ?? encodeLectureLink(lecture)
  linkCache.set(lecture, link)
  return addPartNumberToLectureUrl(link, part)
}

/** Adds a part number to a lecture's hash. `part` is a 0-based index, or -1 to open the lecture editor. */
export const addPartNumberToLectureUrl = (link: string, part: number): string =>
  part === 0 ? link : `#part=${part + 1}%23${link.slice(1)}`

export function parseLecturePartIndex(url: string): number {
  const [, number = '1'] = /(?:#|%23)part=(\d+)/.exec(url) ?? []
  return Number(number) - 1
}
