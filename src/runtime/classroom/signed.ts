import { getPublicKey, hashes, sign, verify } from '@noble/ed25519'
import { sha512 } from '@noble/hashes/sha2.js'
import { strToU8 } from 'fflate'
import { fromBase64url, toBase64url } from '../share-link/base64url.ts'
import { codeOf } from './room-code.ts'

/** A signed text is `<public key>.<signature>.<body>`, by Ed25519 (RFC 8032). */

// A page on plain http:// has no `crypto.subtle`.
hashes.sha512 = sha512

/** 32 random bytes, in base64url. */
export type Secret = string

export const codeFor = (secret: Secret): string => codeOf(getPublicKey(fromBase64url(secret)))

export function signed(secret: Secret, body: string): string {
  const key = fromBase64url(secret)
  return [toBase64url(getPublicKey(key)), toBase64url(sign(strToU8(body), key)), body].join('.')
}

interface Signed {
  /** All sixteen letters of whoever signed it. */
  readonly code: string
  readonly body: string
}

/** A broker sends its retained message again with every new connection, and checking a signature takes milliseconds. */
let lastTrue = ''

/** Undefined unless it was signed by a key whose code begins with `code`. */
export function verified(text: string, code: string): Signed | undefined {
  const [, key, signature = '', body = ''] = /^([\w-]{43})\.([\w-]{86})\.(.*)$/s.exec(text) ?? []
  if (key === undefined) return undefined
  const publicKey = fromBase64url(key)
  const whole = codeOf(publicKey)
  if (!whole.startsWith(code)) return undefined
  const isTrue = text === lastTrue || verify(fromBase64url(signature), strToU8(body), publicKey, { zip215: false })
  if (!isTrue) return undefined
  lastTrue = text
  return { code: whole, body }
}

/**
 * The password with which a lecturer connects to the embedded broker. What is said in a room proves nothing there: every phone has it, and
 * could send it again.
 */
export const proofFor = (secret: Secret, connection: string): string => signed(secret, `I am ${connection}`)

/** The code of whoever made that proof for that connection, if anybody did. */
export function provenBy(proof: string, connection: string): string | undefined {
  const found = verified(proof, '')
  return found?.body === `I am ${connection}` ? found.code : undefined
}
