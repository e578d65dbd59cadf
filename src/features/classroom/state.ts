import { create } from 'zustand'
import { queryParam } from '../../ui/browser/query-param.ts'
import { webStorageItem } from '../../ui/browser/web-storage.ts'
import { readMetaTag } from '../../ui/browser/meta-tag.ts'

/** All that the first paint knows of a room; the rest is loaded where there is one. */

const named = readMetaTag('faultline-broker')

/** Null on a static host: then nothing is ever sent. The embedded one is named by its path. */
export const broker =
  named === ''
    ? null
    : { url: new URL(named, location.href).href.replace(/^http/, 'ws'), isEmbedded: named.startsWith('/') }

/** `?room=K7QM`; without a code the page asks for one. */
export const roomInAddress = queryParam('room')

/** What the lecturer's tab goes on with when it is loaded again. */
export const keptRoom = webStorageItem('sessionStorage', 'faultline.room')

interface Role {
  readonly role: 'lecturer' | 'phone' | null
}

export const useRole = create<Role>()(() => {
  if (globalThis.location && roomInAddress.read() !== null) return { role: 'phone' }
  return { role: keptRoom.read() === null ? null : 'lecturer' }
})
