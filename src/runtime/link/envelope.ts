import { untrustedInputLimits } from '#core/engine/scenario/input-limits.ts'
import { base64urlLength, fromBase64url, indexOfNonBase64url, toBase64url } from './codec/base64url.ts'
import { COPY_LINK_AGAIN_HINT, ShareLinkError, RELOAD_PAGE_HINT, SAVE_AS_FILE_HINT } from './error.ts'

/**
 * The outer format of a share link, the same in every version: `#`, the version letter, then in base64url:
 * - the body's length in bytes, as a varint (7 bits per byte, least significant first),
 * - a two-byte CRC-16/CCITT-FALSE of the letter, the length and the body,
 * - the body.
 *
 * The length and CRC distinguish a truncated or corrupted link from one made by a newer version.
 */

const LATEST_VERSION = 'D'
const MAX_LENGTH_BYTES = 3

const isVersion = (letter: string): boolean => letter >= 'A' && letter <= LATEST_VERSION

export function crc16(bytes: Iterable<number>): number {
  let crc = 0xffff
  for (const byte of bytes) {
    crc ^= byte << 8
    for (let bit = 0; bit < 8; bit++) crc = (crc & 0x8000 ? (crc << 1) ^ 0x1021 : crc << 1) & 0xffff
  }
  return crc
}

const computeCrc = (letter: string, lengthBytes: readonly number[], body: Uint8Array): number =>
  crc16([letter.charCodeAt(0), ...lengthBytes, ...body])

function lengthToBytes(length: number): number[] {
  const bytes = []
  let rest = length
  for (; rest > 127; rest >>>= 7) bytes.push((rest & 127) | 128)
  bytes.push(rest)
  return bytes
}

/**
 * Wraps a body in a link fragment. Throws `ShareLinkError` if it is too long. URL detectors drop a trailing `-` or `_`, so
 * such a body is padded with a zero byte, which every version must allow.
 */
export function wrapLinkBody(letter: string, body: Uint8Array): string {
  const length = lengthToBytes(body.length)
  const crc = computeCrc(letter, length, body)
  const text = `#${letter}${toBase64url(Uint8Array.from([...length, crc >> 8, crc & 255, ...body]))}`
  if (text.length > untrustedInputLimits.linkChars) {
    throw new ShareLinkError(`A link to this run would be ${text.length} characters long.`, SAVE_AS_FILE_HINT)
  }
  return /[-_]$/.test(text) ? wrapLinkBody(letter, Uint8Array.from([...body, 0])) : text
}

/** Returns the text after the last `#`, without the whitespace and trailing punctuation that mail or chat adds. */
function extractFragment(text: string): string | undefined {
  const [, fragment] = /^.*(?:#|%23)(.*)$/s.exec(text) ?? []
  return fragment?.replace(/\s+/g, '').replace(/(?<![>)\]}"'.,;:!?*~])[>)\]}"'.,;:!?*~]+$/, '')
}

const notALinkError = () =>
  new ShareLinkError(
    'This is not a Faultline link.',
    'A Faultline link has a # followed by letters, digits, - and _, with no spaces.',
  )
const corruptedError = () => new ShareLinkError('The link is corrupted.', COPY_LINK_AGAIN_HINT)

/** Extracts the version letter and body from a URL or a fragment. Throws `ShareLinkError` if the link is invalid. */
export function unwrapLinkBody(text: string): { readonly letter: string; readonly body: Uint8Array } {
  // Reject huge input before doing any work on it.
  if (text.length > untrustedInputLimits.linkChars) {
    throw new ShareLinkError(
      `This text is too long to be a link: it has ${text.length} characters, and the limit is ${untrustedInputLimits.linkChars}.`,
      'A run this large must be shared as a file. Open the file instead.',
    )
  }
  const link = extractFragment(text) ?? ''
  const letter = link.charAt(0)
  const encoded = link.slice(1)
  if (!/^[A-Z]$/.test(letter) || encoded.length < 8) throw notALinkError()

  const badIndex = indexOfNonBase64url(encoded)
  if (badIndex >= 0) {
    // Add 2 for the `#` and the version letter, and 1 because positions are 1-based.
    const position = `character ${badIndex + 3}`
    throw new ShareLinkError(
      `The link contains an invalid character: '${String.fromCodePoint(encoded.codePointAt(badIndex) ?? 0)}' (${position}, counting from the #).`,
      COPY_LINK_AGAIN_HINT,
      position,
    )
  }

  const header = readLinkHeader(encoded)
  if (!header) throw corruptedError()
  const { bodyBytes, lengthBytes, totalChars } = header
  if (encoded.length < totalChars) {
    throw new ShareLinkError(
      `The link is incomplete: it has only ${encoded.length + 2} of its ${totalChars + 2} characters.`,
      COPY_LINK_AGAIN_HINT,
    )
  }
  if (encoded.length > totalChars) {
    throw new ShareLinkError(
      `The link has ${encoded.length - totalChars} extra characters at the end.`,
      COPY_LINK_AGAIN_HINT,
    )
  }
  const body = fromBase64url(encoded).subarray(lengthBytes + 2, lengthBytes + 2 + bodyBytes)
  if (wrapLinkBody(letter, body) !== `#${link}`) throw corruptedError()
  if (letter === 'B') {
    throw new ShareLinkError(
      'The link contains a ShiViz log, which Faultline no longer displays.',
      'Ask the sender for the log file, and open it in ShiViz.',
    )
  }
  if (!isVersion(letter)) {
    throw new ShareLinkError(
      `The link was created by a newer version of Faultline (link format ${letter}). This version supports formats up to ${LATEST_VERSION}.`,
      RELOAD_PAGE_HINT,
    )
  }
  return { letter, body }
}

/** Reads the length header that follows the version letter. Returns `undefined` if it is invalid. */
export function readLinkHeader(
  encoded: string,
): { readonly bodyBytes: number; readonly lengthBytes: number; readonly totalChars: number } | undefined {
  const bytes = fromBase64url(encoded.slice(0, 8))
  let bodyBytes = 0
  for (let lengthBytes = 1; lengthBytes <= MAX_LENGTH_BYTES; lengthBytes++) {
    const byte = bytes[lengthBytes - 1] ?? 0
    bodyBytes |= (byte & 127) << (7 * (lengthBytes - 1))
    if (byte < 128) return { bodyBytes, lengthBytes, totalChars: base64urlLength(lengthBytes + 2 + bodyBytes) }
  }
  return undefined
}
