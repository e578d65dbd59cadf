/** Data as QuickJS's `JS_ReadObject` reads it, in half the time of `JSON.parse`. The format is that of the exact version in `package.json`. */

/** `BCTagEnum` in quickjs.c. */
export const [NULL, UNDEFINED, FALSE, TRUE, INTEGER, FLOAT, STRING, OBJECT, ARRAY] = [1, 2, 3, 4, 5, 6, 7, 8, 9]
/** Its version, and a checksum that is not checked. */
export const HEAD = [29, 255, 255, 255, 255]
/** Stands before the name of a field that is spelt out. */
export const SPELT = 1
/** Names of fields up to this one are numbers inside. */
const LAST_INDEX = 0x7fff_ffff

const float = new Float64Array(1)
const floatBytes = new Uint8Array(float.buffer)

/** LEB128. */
function putNumber(bytes: number[], number: number): void {
  let rest = number >>> 0
  for (; rest >= 128; rest >>>= 7) bytes.push((rest & 127) | 128)
  bytes.push(rest)
}

function putText(bytes: number[], text: string): void {
  let isWide = false
  for (let i = 0; i < text.length; i++) isWide ||= text.charCodeAt(i) > 255
  putNumber(bytes, 2 * text.length + Number(isWide))
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    bytes.push(unit & 255)
    if (isWide) bytes.push(unit >> 8)
  }
}

/** The code of each name; and those that are spelt out, in the order of their codes. */
interface Names {
  readonly codes: Map<string, number>
  readonly spelt: string[]
}

function codeOf(name: string, { codes, spelt }: Names): number {
  const known = codes.get(name)
  if (known !== undefined) return known
  const index = Number(name) >>> 0
  const code = String(index) === name && index <= LAST_INDEX ? 2 * index + 1 : 2 * spelt.push(name)
  codes.set(name, code)
  return code
}

function put(bytes: number[], value: unknown, names: Names): void {
  if (typeof value === 'string') {
    bytes.push(STRING)
    putText(bytes, value)
  } else if (typeof value === 'number') {
    if (value === (value | 0)) {
      bytes.push(INTEGER)
      putNumber(bytes, (value << 1) ^ (value >> 31))
    } else {
      float[0] = value
      bytes.push(FLOAT, ...floatBytes)
    }
  } else if (Array.isArray(value)) {
    bytes.push(ARRAY)
    putNumber(bytes, value.length)
    for (const item of value) put(bytes, item, names)
  } else if (typeof value === 'object' && value !== null) {
    const own = Object.keys(value)
    bytes.push(OBJECT)
    putNumber(bytes, own.length)
    for (const name of own) {
      putNumber(bytes, codeOf(name, names))
      put(bytes, (value as Record<string, unknown>)[name], names)
    }
  } else bytes.push(value === true ? TRUE : value === false ? FALSE : NULL)
}

/** `value`: what JSON could have been read into. */
export function packed(value: unknown): Uint8Array {
  const names: Names = { codes: new Map(), spelt: [] }
  const [head, body]: [number[], number[]] = [[...HEAD], []]
  put(body, value, names)
  putNumber(head, names.spelt.length)
  for (const name of names.spelt) {
    head.push(SPELT)
    putText(head, name)
  }
  const bytes = new Uint8Array(head.length + body.length)
  bytes.set(head)
  bytes.set(body, head.length)
  return bytes
}
