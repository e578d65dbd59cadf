import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import type { CodeChange } from '#core/engine/scenario/schema.ts'
import { webStorageItem } from '#ui/browser/web-storage.ts'
import { workStorageItem } from '#ui/state/work-storage.ts'

/** Identifies an algorithm's code. The hash is cryptographic, so that a link cannot imitate an approved change. */
export function getCodeId(protocolId: string, change: CodeChange = []): string {
  const parts = change.map(({ name, hash, after, text }) => [name, hash, after, text])
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify([protocolId, parts])))).slice(0, 32)
}

const MAX_STORED_APPROVALS = 500

const storedApprovals = webStorageItem('localStorage', 'faultline.approved-changes')
const readApprovals = (): readonly string[] => storedApprovals.read()?.split(' ') ?? []

/** The storage may be blocked. */
const approvedInTab = new Set<string>()

/** Returns true if the user has written this code, or has agreed to run it. */
export const isCodeApproved = (codeId: string): boolean => approvedInTab.has(codeId) || readApprovals().includes(codeId)

export function approveCode(codeId: string): void {
  approvedInTab.add(codeId)
  storedApprovals.write([...new Set([codeId, ...readApprovals()])].slice(0, MAX_STORED_APPROVALS).join(' '))
}

/** Returns the storage of the text that the user has typed, but not applied, while the code `codeId` was running. */
export const getDraftItem = (codeId: string) =>
  workStorageItem('localStorage', `faultline.code-draft.${codeId}`, 'text')
