import { sha512 } from '@noble/hashes/sha2.js'
import { strToU8 } from 'fflate'

/**
 * A room code is a 16-letter fingerprint of the lecturer's public key. Students type the first four letters, which also
 * name the MQTT topics. A QR code carries all sixteen.
 */

/** 32 characters (five bits each). Omits I, O, 0 and 1, which are easy to confuse on a projector. */
const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ23456789'
export const SHORT_ROOM_CODE_LENGTH = 4
const FULL_CODE_LENGTH = 16
const ID_LENGTH = 22

const hashToLetters = (bytes: Uint8Array, length: number): string =>
  Array.from(sha512(bytes).subarray(0, length), (byte) => LETTERS.charAt(byte % LETTERS.length)).join('')

export const roomCodeFromKey = (publicKey: Uint8Array): string => hashToLetters(publicKey, FULL_CODE_LENGTH)

export const shortRoomCode = (code: string): string => code.slice(0, SHORT_ROOM_CODE_LENGTH)

/** Normalizes a typed or scanned room code to upper case without separators. Returns `undefined` if invalid. */
export function parseRoomCode(text: string): string | undefined {
  const code = text.replaceAll(/[\s-]/g, '').toUpperCase()
  return /^[A-HJ-NP-Z2-9]{4}(?:[A-HJ-NP-Z2-9]{12})?$/.test(code) ? code : undefined
}

/**
 * Derives a connection's MQTT client id: 110 bits that cannot be guessed without `secret` or linked to the same browser
 * in another room. Every broker must accept an id of this form (MQTT 3.1.1 §3.1.3.1).
 */
export const deriveMqttClientId = (code: string, secret: string): string =>
  hashToLetters(strToU8(`${shortRoomCode(code)} ${secret}`), ID_LENGTH)

/** Returns a 32-bit hash of a string, used as the id of a question, an exercise or a submission. */
export const hashToUint32 = (text: string): number => new DataView(sha512(strToU8(text)).buffer).getUint32(0)

export const getLecturerMqttTopic = (code: string): string => `faultline/${shortRoomCode(code)}/say`

/** Returns the MQTT topic of one phone, or by default a wildcard that matches all phones in the room. */
export const getPhoneMqttTopic = (code: string, phone = '+'): string => `faultline/${shortRoomCode(code)}/vote/${phone}`

/** Parses an MQTT topic. `phone` is absent for the lecturer's topic. Returns `undefined` for any other topic. */
export function parseRoomTopic(topic: string): { readonly room: string; readonly phone?: string } | undefined {
  const [, room, phone] = /^faultline\/([A-Z2-9]{4})\/(?:say|vote\/([A-Z2-9]{22}))$/.exec(topic) ?? []
  return room === undefined ? undefined : { room, ...(phone !== undefined && { phone }) }
}
