import {
  TAG_ARRAY,
  TAG_FALSE,
  TAG_FLOAT,
  BYTECODE_HEADER,
  TAG_INTEGER,
  TAG_NULL,
  TAG_OBJECT,
  TAG_STRING_ATOM,
  TAG_STRING,
  TAG_TRUE,
  TAG_UNDEFINED,
} from './encoder.ts'

/**
 * Decodes the output of QuickJS's `JS_WriteObject`, which is ten times faster than `JSON.stringify`. The result equals
 * a JSON round trip. For dates, sets, symbols and oversized data, the caller must fall back to JSON.
 */

/** Flags in the first byte of an encoded built-in property name. The other six bits start its index. */
const IS_BUILTIN = 128
const HAS_MORE = 64
const CHUNK_SIZE = 1024
/** The number of slots for reusing decoded strings. Must be a power of 2. */
const STRING_CACHE_SIZE = 1024

export interface QuickJsDecodeLimits {
  readonly depth: number
  readonly length: number
}

export interface DecodedQuickJsValue {
  /** The decoded value, or `undefined` if it is not plain data. */
  readonly value: unknown
  /** A lower bound on the JSON length of the decoded data. */
  readonly length: number
}

class NotPlain extends Error {}
const notPlain = new NotPlain()

type Fields = Record<string, unknown>
const NO_NAMES: readonly string[] = []
const NO_ITEMS: readonly unknown[] = []

export class QuickJsDecoder {
  readonly #bytes: Uint8Array
  readonly #view: DataView
  readonly #builtinAtoms: readonly (string | undefined)[]
  readonly #max: QuickJsDecodeLimits
  readonly #stringCache = Array<string>(STRING_CACHE_SIZE).fill('')
  #names: (string | undefined)[] = []
  #at = 0
  #length = 0

  /** `builtinAtoms` lists QuickJS's predefined property names by index. */
  constructor(bytes: Uint8Array, builtinAtoms: readonly (string | undefined)[], max: QuickJsDecodeLimits) {
    this.#bytes = bytes
    this.#view = new DataView(bytes.buffer, bytes.byteOffset)
    this.#builtinAtoms = builtinAtoms
    this.#max = max
  }

  /** Decodes the value at `address`. Subtrees that are unchanged from `base` keep their identity. */
  read(address: number, base?: unknown): DecodedQuickJsValue {
    this.#at = address + BYTECODE_HEADER.length
    this.#length = 0
    try {
      this.#names = []
      for (let remaining = this.#leb128(); remaining > 0; remaining--) this.#names.push(this.#atom())
      this.#length = 0
      return { value: this.#value(base, 0), length: this.#length }
    } catch (error) {
      if (error !== notPlain) throw error
      return { value: undefined, length: this.#length }
    }
  }

  #byte(): number {
    return this.#bytes[this.#at++] as number
  }

  #leb128(): number {
    for (let value = 0, shift = 0; ; shift += 7) {
      const byte = this.#byte()
      value |= (byte & 127) << shift
      if (byte < 128) return value
    }
  }

  #count(characters: number): void {
    this.#length += characters
    if (this.#length > this.#max.length) throw notPlain
  }

  #atom(): string | undefined {
    const code = this.#byte()
    if (code === TAG_STRING_ATOM) return this.#string(undefined)
    if (code < IS_BUILTIN) throw notPlain
    return this.#builtinAtoms[(code % HAS_MORE) + (code & HAS_MORE ? HAS_MORE * this.#leb128() : 0)]
  }

  #name(): string {
    const code = this.#leb128()
    const name = code & 1 ? String(code >>> 1) : this.#names[(code >>> 1) - 1]
    // Assigning to `__proto__` would not create a property.
    if (name === undefined || name === '__proto__') throw notPlain
    return name
  }

  #string(base: unknown): string {
    const code = this.#leb128()
    const length = code >>> 1
    const isWide = (code & 1) === 1
    const from = this.#at
    this.#count(length)
    this.#at += isWide ? 2 * length : length
    if (isWide || length > CHUNK_SIZE) return this.#decodeString(from, length, isWide)
    if (typeof base === 'string' && this.#matches(base, from, length)) return base
    let hash = length
    for (let i = 0; i < length; i++) hash = (31 * hash + (this.#bytes[from + i] as number)) & (STRING_CACHE_SIZE - 1)
    const cached = this.#stringCache[hash] as string
    return this.#matches(cached, from, length)
      ? cached
      : (this.#stringCache[hash] = this.#decodeString(from, length, false))
  }

  #decodeString(from: number, length: number, isWide: boolean): string {
    let text = ''
    for (let done = 0; done < length; done += CHUNK_SIZE) {
      const codes: number[] = []
      for (let i = done; i < length && i < done + CHUNK_SIZE; i++)
        codes.push(isWide ? this.#view.getUint16(from + 2 * i, true) : (this.#bytes[from + i] as number))
      text += String.fromCharCode(...codes)
    }
    return text
  }

  #matches(text: string, from: number, length: number): boolean {
    if (text.length !== length) return false
    for (let i = 0; i < length; i++) if (text.charCodeAt(i) !== this.#bytes[from + i]) return false
    return true
  }

  #value(base: unknown, depth: number): unknown {
    const tag = this.#byte()
    if (tag === TAG_UNDEFINED) return undefined
    this.#count(1)
    if (tag === TAG_STRING) return this.#string(base)
    if (tag === TAG_INTEGER) {
      const zigzag = this.#leb128()
      return (zigzag >>> 1) ^ -(zigzag & 1)
    }
    if (tag === TAG_FLOAT) {
      const number = this.#view.getFloat64(this.#at, true)
      this.#at += 8
      // Adding 0 turns -0 into 0, as JSON does.
      return Number.isFinite(number) ? number + 0 : null
    }
    if (tag === TAG_NULL) return null
    if (tag === TAG_FALSE || tag === TAG_TRUE) return tag === TAG_TRUE
    if (depth >= this.#max.depth) throw notPlain
    if (tag === TAG_ARRAY) return this.#array(base, depth + 1)
    if (tag === TAG_OBJECT) return this.#object(base, depth + 1)
    throw notPlain
  }

  #array(base: unknown, depth: number): readonly unknown[] {
    const length = this.#leb128()
    const old: readonly unknown[] = Array.isArray(base) ? base : NO_ITEMS
    let copy = old === base && old.length === length ? undefined : ([] as unknown[])
    for (let i = 0; i < length; i++) {
      this.#count(1)
      const previous = i < old.length ? old[i] : undefined
      const item = this.#value(previous, depth) ?? null
      if (item !== previous) copy ??= old.slice(0, i)
      copy?.push(item)
    }
    return copy ?? old
  }

  #object(base: unknown, depth: number): Fields {
    const isObject = typeof base === 'object' && base !== null && !Array.isArray(base)
    const old = base as Fields
    const names = isObject ? Object.keys(old) : NO_NAMES
    let copy: Fields | undefined = isObject ? undefined : {}
    let unchanged = 0
    for (let remaining = this.#leb128(); remaining > 0; remaining--) {
      const name = this.#name()
      const isInPlace = copy === undefined && names[unchanged] === name
      const previous = isInPlace || (isObject && Object.hasOwn(old, name)) ? old[name] : undefined
      const value = this.#value(previous, depth)
      if (value === undefined) continue
      this.#count(name.length + 3)
      if (isInPlace && value === previous) unchanged++
      else (copy ??= copyFirstFields(old, names, unchanged))[name] = value
    }
    return copy ?? (unchanged === names.length ? old : copyFirstFields(old, names, unchanged))
  }
}

function copyFirstFields(old: Fields, names: readonly string[], count: number): Fields {
  const copy: Fields = {}
  for (const name of names.slice(0, count)) copy[name] = old[name]
  return copy
}
