import type { FuzzRng } from './rng.ts'

/** Random mutations of valid JSON values and texts, for the input fuzzer. */

type Json = unknown
type Key = string | number
interface Slot {
  readonly parent: Json[] | Record<string, Json>
  readonly key: Key
}

const MAX_LENGTH = 400_000
/** Text fragments, one group per line: syntax characters, pieces of the app's messages, and unusual Unicode. */
const fragments = [
  '7|0|a| |ab |x = |{|{}|(|"|\\|-|.|,|_|:|@|…|\t|\n',
  "1 ms | at 1 ms|c1@1 |c1@|1.|, term 1|'s write of 1 to x |n1 |{node}|$&|%|=|#A",
  '\u0301|👩‍👩‍👧|\u202E|\u200F|\u0000|\u001B[2J|\u0007|\uD800|ß|漢|<b>|&amp;',
].flatMap((line) => line.split('|'))
const repeatCounts = [1, 3, 50, 400, 3000, 10_000, 60_000, 200_000] as const
const edgeNumbers = [
  0,
  -1,
  1e-3,
  0.5,
  1,
  2,
  7,
  1e3,
  1e5,
  1e6,
  1e9,
  1e12,
  2 ** 31,
  2 ** 32,
  Number.MAX_SAFE_INTEGER,
  1e300,
  -0,
]
const specialKeys = ['__proto__', 'constructor', 'toString', 'hasOwnProperty', 'length', '', 'then', 'toJSON']

function longText(rng: FuzzRng): string {
  const text = rng.pick(fragments).repeat(rng.pick(repeatCounts)).slice(0, MAX_LENGTH)
  return rng.oneIn(3) ? `${text}${rng.pick(fragments)}!` : text
}

function listSlots(value: Json): Slot[] {
  const slots: Slot[] = []
  const visit = (parent: Json) => {
    if (typeof parent !== 'object' || parent === null || slots.length > 20_000) return
    for (const key of Object.keys(parent)) {
      slots.push({ parent: parent as Record<string, Json>, key: Array.isArray(parent) ? Number(key) : key })
      visit((parent as Record<string, Json>)[key])
    }
  }
  visit(value)
  return slots
}

const valueAt = ({ parent, key }: Slot): Json => (parent as Record<Key, Json>)[key]
/** Sets a property. Uses `defineProperty` so that `__proto__` becomes an own key, as with `JSON.parse`. */
const put = ({ parent, key }: Slot, value: Json) =>
  Object.defineProperty(parent, key, { value, enumerable: true, configurable: true, writable: true })

/** Limits `count` so that this many copies of `value` stay within about `MAX_LENGTH`. */
const capRepeats = (value: Json, count: number) =>
  Math.min(count, Math.ceil(MAX_LENGTH / ((JSON.stringify(value) ?? '').length + 1)))
const copy = (value: Json): Json => (value === undefined ? undefined : JSON.parse(JSON.stringify(value)))

function randomReplacement(value: Json, rng: FuzzRng, slot: Slot, allSlots: readonly Slot[]): Json {
  switch (rng.below(9)) {
    case 0:
      return copy(valueAt(rng.pick(allSlots)))
    case 1:
      return rng.pick([null, true, false, [], {}, '', 0, [[]], [null], 'n1', 'c1', '@leader'])
    case 2:
      return rng.pick(edgeNumbers)
    case 3: {
      let nested: Json = copy(value) ?? null
      for (let depth = rng.pick([1, 3, 20, 60, 70, 3000]); depth > 0; depth--)
        nested = rng.oneIn(2) ? [nested] : { a: nested }
      return nested
    }
    default:
      break
  }
  if (typeof value === 'number') {
    return rng.pick([...edgeNumbers, value * 10, value * 1000, value / 1000, -value, value + 1, value + 0.0001])
  }
  if (typeof value === 'string') {
    const more = longText(rng)
    return rng.pick([more, more, value + more, more + value, value.repeat(capRepeats(value, rng.pick([2, 50, 2000])))])
  }
  if (Array.isArray(value)) {
    if (value.length === 0) return Array.from({ length: rng.pick(repeatCounts) / 10 }, () => rng.pick(edgeNumbers))
    const item = rng.pick(value)
    const count = capRepeats(item, rng.pick([1, 10, 100, 500, 2000, 20_000]))
    const more = Array.from({ length: count }, (_, i) => withUniqueId(copy(item), i))
    return rng.oneIn(4) ? value.slice(1) : rng.oneIn(2) ? [...value, ...more] : more
  }
  if (typeof value === 'object' && value !== null) {
    const fields = value as Record<string, Json>
    const [sample] = Object.values(fields)
    const extended = { ...fields }
    for (let i = capRepeats(sample, rng.pick([1, 1, 1, 100, 5000])); i > 0; i--) {
      const key =
        i === 1 ? rng.pick([...specialKeys, ...allSlots.slice(0, 50).map((known) => `${known.key}`)]) : `k${i}`
      put({ parent: extended, key }, copy(sample) ?? 1)
    }
    return extended
  }
  return copy(valueAt(slot))
}

/** Appends `i` to the `id` and `name` of a copy, so that validation does not reject it as a duplicate. */
function withUniqueId(value: Json, i: number): Json {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  const fields = value as Record<string, Json>
  return {
    ...fields,
    ...(typeof fields['id'] === 'string' && { id: `${fields['id']}x${i}` }),
    ...(typeof fields['name'] === 'string' && i > 0 && { name: `${fields['name']} ${i}` }),
  }
}

/** Returns a copy of `value` with `changes` random mutations. Some splice in values from `corpus`. */
export function mutateJson(value: Json, rng: FuzzRng, corpus: readonly Json[] = [], changes = 1 + rng.below(3)): Json {
  const root = { value: copy(value) }
  for (let count = changes; count > 0; count--) {
    const allSlots = listSlots(root)
    // Favor top-level fields: there are few of them, but they have the most effect.
    const topLevel = allSlots.filter(({ parent }) => parent === root.value)
    const slot = rng.pick(rng.oneIn(3) && topLevel.length > 0 ? topLevel : allSlots)
    if (rng.oneIn(12) && !Array.isArray(slot.parent)) {
      delete slot.parent[slot.key]
    } else if (rng.oneIn(10) && corpus.length > 0) {
      const from = listSlots(rng.pick(corpus)).filter(({ key }) => key === slot.key)
      if (from.length > 0) put(slot, copy(valueAt(rng.pick(from))))
    } else put(slot, randomReplacement(valueAt(slot), rng, slot, allSlots))
  }
  return root.value
}

/** Mutates `value` repeatedly, keeping only mutations that pass `check`, to reach the code behind validation. */
export function mutateValidJson(
  value: Json,
  rng: FuzzRng,
  corpus: readonly Json[],
  check: (value: Json) => void,
): Json {
  let current = value
  for (let tries = rng.pick([6, 20, 40]); tries > 0; tries--) {
    const next = mutateJson(current, rng, corpus, 1)
    try {
      if (JSON.stringify(next).length > MAX_LENGTH) continue
      check(next)
      current = next
    } catch {
      // Rejected: try another mutation.
    }
  }
  return current
}

/** Returns `text` after one to three random truncations, deletions, insertions or repetitions. */
export function mutateText(text: string, rng: FuzzRng, corpus: readonly string[] = []): string {
  let current = text
  for (let count = 1 + rng.below(3); count > 0; count--) {
    const at = rng.below(current.length + 1)
    const to = Math.min(current.length, at + rng.pick([0, 1, 1, 5, 30, 300]))
    const lines = current.split('\n')
    const line = rng.below(lines.length)
    switch (rng.below(8)) {
      case 0:
        current = current.slice(0, at)
        break
      case 1:
        current = current.slice(0, at) + current.slice(to)
        break
      case 2:
        current = current.slice(0, at) + longText(rng) + current.slice(to)
        break
      case 3:
        current =
          current.slice(0, at) + current.slice(at, to).repeat(rng.pick([2, 10, 1000, 10_000])) + current.slice(to)
        break
      case 4:
        current = lines
          .toSpliced(line, 0, ...Array.from({ length: rng.pick([1, 100, 5000]) }, () => lines[line] ?? ''))
          .join('\n')
        break
      case 5:
        current = lines.toSpliced(line, 1).join('\n')
        break
      case 6:
        // Replace digits, because most parsers match on them.
        current = current.replace(/\d+/g, (digits, offset: number) =>
          offset >= at ? rng.pick(['0', '-1', '1e9', '9'.repeat(rng.pick([3, 17, 400, 50_000])), digits]) : digits,
        )
        if (current.length > 4_000_000) current = current.slice(0, 4_000_000)
        break
      default: {
        const more = rng.pick(corpus.length > 0 ? corpus : [text])
        current = current.slice(0, at) + more.slice(rng.below(more.length))
      }
    }
    if (current.length > 8_000_000) current = current.slice(0, 8_000_000)
  }
  return current
}

const edgeWords = [...edgeNumbers.map(String), ...specialKeys, '9'.repeat(30), '0.0000001', 'a'.repeat(300)]

/** Replaces or repeats one word or line. Unlike `mutateText`, it often keeps a notation valid. */
export function mutateWords(text: string, rng: FuzzRng, corpus: readonly string[] = [text]): string {
  const split = rng.pick([/([\p{L}\d]+)/u, /(\d+)/, /(\S+ ?)/, /(.+\n)/])
  const parts = text.split(split)
  // The separators are at the even indexes.
  const at = 1 + 2 * rng.below(Math.max(1, parts.length >> 1))
  const known = rng.pick(rng.pick([text, ...corpus]).split(split))
  const renumber = (i: number) => (parts[at] ?? '').replaceAll(/\d+/g, (digits) => String(Number(digits) + i))
  const repeated = Array.from({ length: rng.pick([2, 3, 10, 100]) }, (_, i) => renumber(i)).join('')
  return parts
    .toSpliced(at, 1, rng.pick(['', known, known, rng.pick(edgeWords), String(rng.below(20)), repeated]))
    .join('')
}
