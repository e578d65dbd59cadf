import { strFromU8, strToU8 } from 'fflate'
import { Learner, refusal, type Coder } from './range-coder.ts'
import { codeJson, type CodeJson } from './document.ts'
import primer from './texts.json' with { type: 'json' }

/** Longer texts are deflated, as in version A: guessing them would take seconds. */
const bytesMax = 16_000

/** What both sides of version C have read before the first link. Part of the format: it never changes. */
let known: Model | undefined
function primed(): Model {
  if (known) return known
  known = new Model()
  const learner = new Learner()
  for (const value of primer) codeText(learner, known, JSON.stringify(value))
  return known
}

/** JSON as version C has it, packed by a model that goes on learning from piece to piece. */
export function guessedJson(): CodeJson {
  const model = new Model(primed())
  return (fields, value) => {
    const { coder } = fields
    const text = coder.reading ? '' : JSON.stringify(value)
    if (fields.flag('long', strToU8(text).length > bytesMax)) return codeJson(fields, value)
    const read = codeText(coder, model, text)
    if (!coder.reading) return value
    try {
      return JSON.parse(read)
    } catch {
      throw refusal(coder, 'a part that cannot be unpacked')
    }
  }
}

/** UTF-8 and a zero byte. */
function codeText(coder: Coder, model: Model, text: string): string {
  const written = strToU8(text)
  const read: number[] = []
  for (;;) {
    const byte = codeByte(coder, model, written[read.length])
    if (byte === 0) return strFromU8(Uint8Array.from(read))
    read.push(byte)
    if (read.length > bytesMax) throw refusal(coder, 'too much text')
  }
}

function codeByte(coder: Coder, model: Model, byte = 0): number {
  let read = 0
  for (let place = 7; place >= 0; place--) {
    const yes = model.guess
    const bit = coder.guessedBit({ no: certain - yes, yes }, ((byte >> place) & 1) === 1)
    model.learn(bit)
    read = read * 2 + Number(bit)
  }
  return read
}

/**
 * Guesses a text bit by bit from what stood before it: each of a few contexts, from the character before up to the last six and the
 * word, has its own guess, and a mixer learns whom to trust. (M. V. Mahoney, "Adaptive weighing of context models for lossless data
 * compression", 2005.) Whole numbers only, so every machine guesses alike.
 */
const tableBits = 17
const orders = 7
const one = 65_536
const countMax = 60
/** What each context weighs at first, in 65,536ths. */
const trust = 19_660
/** How fast the mixer learns. */
const haste = 10
/** Guesses are in 4096ths. */
const certain = 4096

/** The logistic curve, from -2048 to 2048 in steps of 128, where 256 is one. */
const curve = [
  1, 2, 3, 6, 10, 16, 27, 45, 73, 120, 194, 310, 488, 747, 1101, 1546, 2047, 2549, 2994, 3348, 3607, 3785, 3901, 3975,
  4022, 4050, 4068, 4079, 4085, 4089, 4092, 4093, 4094,
]

function squash(value: number): number {
  const place = Math.max(-2047, Math.min(2047, value)) + 2048
  const from = place >> 7
  const share = place & 127
  return ((curve[from] ?? 0) * (128 - share) + (curve[from + 1] ?? 0) * share + 64) >> 7
}

/** The curve's inverse. */
const stretched = new Int16Array(certain)
for (let value = -2047, next = 0; value <= 2047; value++) {
  for (const end = squash(value); next <= end; next++) stretched[next] = value
}
stretched.fill(2047, squash(2047))

/** Which of the last four bytes a context sees. */
const masks = [0, 0xff, 0xffff, 0xff_ffff, -1]

class Model {
  readonly #guesses: Uint16Array
  readonly #counts: Uint8Array
  readonly #weights: Int32Array
  /** Where each context's guess for the next bit lies, and what it says. */
  readonly #places = new Int32Array(orders)
  readonly #says = new Int32Array(orders)
  readonly #contexts = new Int32Array(orders)
  #set = 0
  #guess = certain / 2
  /** The bits of this byte so far, after a one. */
  #bits = 1
  #last = 0
  #before = 0
  #word = 0

  constructor(like?: Model) {
    this.#guesses = like ? like.#guesses.slice() : new Uint16Array(orders << tableBits).fill(one / 2)
    this.#counts = like ? like.#counts.slice() : new Uint8Array(orders << tableBits)
    this.#weights = like ? like.#weights.slice() : new Int32Array(orders * (orders + 1)).fill(trust)
    this.#look()
  }

  /** How likely the next bit is a one. */
  get guess(): number {
    return this.#guess
  }

  learn(bit: boolean): void {
    const error = ((bit ? certain : 0) - this.#guess) * haste
    for (let order = 0; order < orders; order++) {
      const weight = this.#set + order
      this.#weights[weight] = (this.#weights[weight] ?? 0) + (((this.#says[order] ?? 0) * error + 0x8000) >> 16)
      const place = this.#places[order] ?? 0
      const count = this.#counts[place] ?? 0
      const guess = this.#guesses[place] ?? 0
      this.#guesses[place] = guess + Math.trunc((((bit ? one - 1 : 0) - guess) * 2) / (2 * count + 3))
      if (count < countMax) this.#counts[place] = count + 1
    }
    this.#bits = this.#bits * 2 + Number(bit)
    if (this.#bits > 255) this.#next(this.#bits - 256)
    this.#look()
  }

  #next(byte: number): void {
    this.#bits = 1
    this.#before = (this.#before << 8) | (this.#last >>> 24)
    this.#last = (this.#last << 8) | byte
    const isLetter = (byte | 32) >= 97 && (byte | 32) <= 122
    this.#word = isLetter || byte > 127 ? Math.imul(this.#word + (byte | 32), 0x2f0b_4c47) : 0
    for (const [order, mask] of masks.entries()) {
      this.#contexts[order] = Math.imul((this.#last & mask) + order, 0x9e37_79b1)
    }
    this.#contexts[5] = Math.imul(Math.imul(this.#last, 0x2545_f491) + (this.#before & 0xffff) + 5, 0x9e37_79b1)
    this.#contexts[6] = Math.imul(this.#word + 6, 0x3c6e_f372)
  }

  #look(): void {
    let sum = 0
    let met = 0
    for (let order = 0; order < orders; order++) {
      const hash = Math.imul((this.#contexts[order] ?? 0) ^ Math.imul(this.#bits, 0x85eb_ca6b), 0xc2b2_ae35)
      const place = (order << tableBits) + (((hash ^ (hash >>> 15)) >>> 0) % (1 << tableBits))
      this.#places[order] = place
      if ((this.#counts[place] ?? 0) > 0) met += 1
      this.#says[order] = stretched[(this.#guesses[place] ?? 0) >> 4] ?? 0
    }
    this.#set = met * orders
    for (let order = 0; order < orders; order++)
      sum += (this.#says[order] ?? 0) * (this.#weights[this.#set + order] ?? 0)
    this.#guess = Math.max(1, Math.min(certain - 1, squash(Math.floor(sum / one))))
  }
}
