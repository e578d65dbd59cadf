/**
 * Puts a meter into the interpreter's WebAssembly. QuickJS can be interrupted between the statements of a program, but not inside most of
 * its built-ins, and `Array(2 ** 32 - 1).includes(1)` is one call. So every loop of the interpreter itself pays for each turn, and stops
 * when its fuel is gone. Fuel is counted, not timed: it ends at the same instruction on every machine.
 *
 * The format is that of the WebAssembly Core Specification 2.0, chapter 5.
 */

/** The globals that are added and exported, all of them `i32`. `sealed` is 1 once memory may not grow, and 2 after an attempt. */
const added = ['fuel', 'sealed', 'spare'] as const

const [GLOBALS, EXPORTS, CODE] = [6, 7, 10]
const [UNREACHABLE, LOOP, IF, END, BR_TABLE, GET, SET, GROW, CONST] = [0, 3, 4, 11, 14, 35, 36, 64, 65]
const [LESS, MINUS, SHIFT, F32, F64, PREFIX, I32, NO_RESULT] = [72, 107, 118, 67, 68, 252, 127, 64]
const [COPY, FILL] = [10, 11]

class Reader {
  readonly bytes: Uint8Array
  at = 0

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  get isDone(): boolean {
    return this.at >= this.bytes.length
  }

  byte(): number {
    return this.bytes[this.at++] ?? 0
  }

  /** LEB128. What is signed, or longer than 32 bits, is only passed over. */
  number(): number {
    for (let value = 0, shift = 0; ; shift += 7) {
      const byte = this.byte()
      value |= (byte & 127) << shift
      if (byte < 128) return value
    }
  }

  skip(numbers: number): void {
    for (let i = 0; i < numbers; i++) this.number()
  }

  take(length = this.bytes.length - this.at): Uint8Array {
    this.at += length
    return this.bytes.subarray(this.at - length, this.at)
  }
}

type Bytes = ArrayLike<number>

const leb = (n: number): number[] => (n < 128 ? [n] : [(n & 127) | 128, ...leb(n >>> 7)])

function joined(parts: readonly Bytes[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}

const sized = (bytes: Bytes): readonly Bytes[] => [leb(bytes.length), bytes]

/** The same module with the meter in it. It must import no globals. Throws for an instruction that is not known here. */
export function metered(wasm: Uint8Array): Uint8Array {
  const reader = new Reader(wasm)
  const parts: Bytes[] = [reader.take(8)]
  let first = 0
  while (!reader.isDone) {
    const id = reader.byte()
    const section = reader.take(reader.number())
    if (id === GLOBALS) first = new Reader(section).number()
    parts.push([id], ...sized(changed(id, section, first)))
  }
  return joined(parts)
}

/** `first`: the index of the first global that is added. */
function changed(id: number, section: Uint8Array, first: number): Uint8Array {
  const exported = (name: string, i: number) => [
    name.length,
    ...Array.from(name, (letter) => letter.charCodeAt(0)),
    3,
    ...leb(first + i),
  ]
  if (id === GLOBALS) return extended(section, () => [I32, 1, CONST, 0, END])
  if (id === EXPORTS) return extended(section, exported)
  if (id !== CODE) return section
  const reader = new Reader(section)
  const count = reader.number()
  const tolls = tollsOf(first)
  const bodies = Array.from({ length: count }, () => sized(bodyOf(reader.take(reader.number()), tolls)))
  return joined([leb(count), ...bodies.flat()])
}

function extended(section: Uint8Array, entry: (name: string, i: number) => Bytes): Uint8Array {
  const reader = new Reader(section)
  return joined([leb(reader.number() + added.length), reader.take(), ...added.map(entry)])
}

function tollsOf(first: number) {
  const [fuel, sealed, spare] = [leb(first), leb(first + 1), leb(first + 2)]
  const pay = (amount: readonly number[]) => [GET, ...fuel, ...amount, MINUS, SET, ...fuel]
  const stopIfEmpty = [GET, ...fuel, CONST, 0, LESS, IF, NO_RESULT, UNREACHABLE, END]
  return {
    turn: [...pay([CONST, 1]), ...stopIfEmpty],
    /** Copying or filling 32 bytes takes about as long as a turn. Their number is on top of the stack. */
    bulk: [SET, ...spare, ...pay([GET, ...spare, CONST, 5, SHIFT]), ...stopIfEmpty, GET, ...spare],
    growth: [GET, ...sealed, IF, NO_RESULT, CONST, 2, SET, ...sealed, UNREACHABLE, END],
  }
}

function bodyOf(body: Uint8Array, tolls: ReturnType<typeof tollsOf>): Uint8Array {
  const reader = new Reader(body)
  const parts: Bytes[] = []
  let copied = 0
  const insert = (at: number, toll: Bytes) => {
    parts.push(body.subarray(copied, at), toll)
    copied = at
  }
  // Its local variables: how many, of which type.
  reader.skip(2 * reader.number())
  while (!reader.isDone) {
    const { at } = reader
    const code = reader.byte()
    const second = passOperands(code, reader)
    if (code === LOOP) insert(reader.at, tolls.turn)
    else if (code === GROW) insert(at, tolls.growth)
    else if (second === COPY || second === FILL) insert(at, tolls.bulk)
  }
  return joined([...parts, body.subarray(copied)])
}

/** Gives the second code of an instruction that has two. */
function passOperands(code: number, reader: Reader): number | undefined {
  if (code === PREFIX) {
    const second = reader.number()
    if (second > FILL || second === 8 || second === 9) throw unknown(code)
    reader.skip(second === COPY ? 2 : second === FILL ? 1 : 0)
    return second
  }
  if (code === F32 || code === F64) reader.take(code === F32 ? 4 : 8)
  else reader.skip(code === BR_TABLE ? reader.number() + 1 : operandsOf(code))
  return undefined
}

/** How many numbers follow an instruction (section 5.4). */
function operandsOf(code: number): number {
  // Calculations; then loads, stores and indirect calls; then variables, memory's size and constants; then what leads elsewhere.
  if (code >= 69 && code <= 196) return 0
  if ((code >= 40 && code <= 62) || code === 17) return 2
  if ((code >= 32 && code <= 36) || (code >= 63 && code <= 66)) return 1
  if ([2, 3, 4, 12, 13, 16].includes(code)) return 1
  if ([0, 1, 5, 11, 15, 26, 27].includes(code)) return 0
  throw unknown(code)
}

const unknown = (code: number): Error => new Error(`The meter does not know WebAssembly's instruction ${code}`)
