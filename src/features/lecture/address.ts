import type { Workspace } from '../../ui/state/workspace.ts'
import { getLecturePosition } from '../../ui/state/lecture-position.ts'
import { type Lecture } from '../../runtime/lecture/lecture.ts'

/** A lecture in the address: its link, behind `part=3%23` where another part than the first is shown. */

/** The address is written at every pause, and encoding a long lecture takes a noticeable time. */
const links = new WeakMap<Lecture, string>()

/** From # on; undefined where the work is no part of a lecture. Throws a `LinkError` for what is too large. */
export async function lectureAddress(work: Workspace): Promise<string | undefined> {
  const { lecture, part = 0 } = getLecturePosition(work) ?? {}
  if (!lecture) return undefined
  const { encodeLecture } = await import('../../runtime/share-link/lecture-link.ts')
  const link = links.get(lecture) ?? encodeLecture(lecture)
  links.set(lecture, link)
  return addressAt(link, part)
}

/** `link`: that of the whole lecture, from # on. `part`: its place; -1: the lecture itself, for whoever is to give it. */
export const addressAt = (link: string, part: number): string =>
  part === 0 ? link : `#part=${part + 1}%23${link.slice(1)}`

export function partIn(address: string): number {
  const [, number = '1'] = /(?:#|%23)part=(\d+)/.exec(address) ?? []
  return Number(number) - 1
}
