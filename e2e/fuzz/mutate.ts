import type { Dice } from './rng.ts'

/** What strangers do to something good: to its values, or to its text. */

type Json = unknown
type Key = string | number
interface Place {
  readonly holder: Json[] | Record<string, Json>
  readonly key: Key
}

const LONGEST = 400_000
/** A line each: what is short, what our sentences have, and what few programs expect. */
const bits = [
  '7|0|a| |ab |x = |{|{}|(|"|\\|-|.|,|_|:|@|…|\t|\n',
  "1 ms | at 1 ms|c1@1 |c1@|1.|, term 1|'s write of 1 to x |n1 |{node}|$&|%|=|#A",
  '\u0301|👩‍👩‍👧|\u202E|\u200F|\u0000|\u001B[2J|\u0007|\uD800|ß|漢|<b>|&amp;',
].flatMap((line) => line.split('|'))
const times = [1, 3, 50, 400, 3000, 10_000, 60_000, 200_000] as const
const numbers = [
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
const names = ['__proto__', 'constructor', 'toString', 'hasOwnProperty', 'length', '', 'then', 'toJSON']

function longText(dice: Dice): string {
  const text = dice.of(bits).repeat(dice.of(times)).slice(0, LONGEST)
  return dice.oneIn(3) ? `${text}${dice.of(bits)}!` : text
}

function placesIn(value: Json): Place[] {
  const found: Place[] = []
  const look = (holder: Json) => {
    if (typeof holder !== 'object' || holder === null || found.length > 20_000) return
    for (const key of Object.keys(holder)) {
      found.push({ holder: holder as Record<string, Json>, key: Array.isArray(holder) ? Number(key) : key })
      look((holder as Record<string, Json>)[key])
    }
  }
  look(value)
  return found
}

const valueAt = ({ holder, key }: Place): Json => (holder as Record<Key, Json>)[key]
/** `__proto__` too, as a file may have it. */
const put = ({ holder, key }: Place, value: Json) =>
  Object.defineProperty(holder, key, { value, enumerable: true, configurable: true, writable: true })

/** So often that it does not become longer than anybody would send. */
const often = (value: Json, count: number) =>
  Math.min(count, Math.ceil(LONGEST / ((JSON.stringify(value) ?? '').length + 1)))
const copy = (value: Json): Json => (value === undefined ? undefined : JSON.parse(JSON.stringify(value)))

function other(value: Json, dice: Dice, place: Place, all: readonly Place[]): Json {
  switch (dice.below(9)) {
    case 0:
      return copy(valueAt(dice.of(all)))
    case 1:
      return dice.of([null, true, false, [], {}, '', 0, [[]], [null], 'n1', 'c1', '@leader'])
    case 2:
      return dice.of(numbers)
    case 3: {
      let nested: Json = copy(value) ?? null
      for (let depth = dice.of([1, 3, 20, 60, 70, 3000]); depth > 0; depth--)
        nested = dice.oneIn(2) ? [nested] : { a: nested }
      return nested
    }
    default:
      break
  }
  if (typeof value === 'number') {
    return dice.of([...numbers, value * 10, value * 1000, value / 1000, -value, value + 1, value + 0.0001])
  }
  if (typeof value === 'string') {
    const more = longText(dice)
    return dice.of([more, more, value + more, more + value, value.repeat(often(value, dice.of([2, 50, 2000])))])
  }
  if (Array.isArray(value)) {
    if (value.length === 0) return Array.from({ length: dice.of(times) / 10 }, () => dice.of(numbers))
    const one = dice.of(value)
    const count = often(one, dice.of([1, 10, 100, 500, 2000, 20_000]))
    const more = Array.from({ length: count }, (_, i) => numbered(copy(one), i))
    return dice.oneIn(4) ? value.slice(1) : dice.oneIn(2) ? [...value, ...more] : more
  }
  if (typeof value === 'object' && value !== null) {
    const fields = value as Record<string, Json>
    const [one] = Object.values(fields)
    const into = { ...fields }
    for (let i = often(one, dice.of([1, 1, 1, 100, 5000])); i > 0; i--) {
      const key = i === 1 ? dice.of([...names, ...all.slice(0, 50).map((each) => `${each.key}`)]) : `k${i}`
      put({ holder: into, key }, copy(one) ?? 1)
    }
    return into
  }
  return copy(valueAt(place))
}

/** Ids that differ, and times that follow each other: else most of it would be refused at once. */
function numbered(value: Json, i: number): Json {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  const fields = value as Record<string, Json>
  return {
    ...fields,
    ...(typeof fields['id'] === 'string' && { id: `${fields['id']}x${i}` }),
    ...(typeof fields['name'] === 'string' && i > 0 && { name: `${fields['name']} ${i}` }),
  }
}

/** Of a few places, what stands there becomes something else. `others`: good ones that it may be crossed with. */
export function changed(value: Json, dice: Dice, others: readonly Json[] = [], changes = 1 + dice.below(3)): Json {
  const root = { value: copy(value) }
  for (let count = changes; count > 0; count--) {
    const all = placesIn(root)
    // Few places are at the top, where there is most to be done.
    const near = all.filter(({ holder }) => holder === root.value)
    const place = dice.of(dice.oneIn(3) && near.length > 0 ? near : all)
    if (dice.oneIn(12) && !Array.isArray(place.holder)) {
      delete place.holder[place.key]
    } else if (dice.oneIn(10) && others.length > 0) {
      const from = placesIn(dice.of(others)).filter(({ key }) => key === place.key)
      if (from.length > 0) put(place, copy(valueAt(dice.of(from))))
    } else put(place, other(valueAt(place), dice, place, all))
  }
  return root.value
}

/** Mostly what is refused at once finds nothing: here only changes stay that nobody refuses. */
export function accepted(value: Json, dice: Dice, others: readonly Json[], check: (value: Json) => void): Json {
  let now = value
  for (let tries = dice.of([6, 20, 40]); tries > 0; tries--) {
    const next = changed(now, dice, others, 1)
    try {
      if (JSON.stringify(next).length > LONGEST) continue
      check(next)
      now = next
    } catch {
      // Another one.
    }
  }
  return now
}

/** A text that was cut, or in which something came into the place of something else. */
export function changedText(text: string, dice: Dice, others: readonly string[] = []): string {
  let now = text
  for (let count = 1 + dice.below(3); count > 0; count--) {
    const at = dice.below(now.length + 1)
    const to = Math.min(now.length, at + dice.of([0, 1, 1, 5, 30, 300]))
    const lines = now.split('\n')
    const line = dice.below(lines.length)
    switch (dice.below(8)) {
      case 0:
        now = now.slice(0, at)
        break
      case 1:
        now = now.slice(0, at) + now.slice(to)
        break
      case 2:
        now = now.slice(0, at) + longText(dice) + now.slice(to)
        break
      case 3:
        now = now.slice(0, at) + now.slice(at, to).repeat(dice.of([2, 10, 1000, 10_000])) + now.slice(to)
        break
      case 4:
        now = lines
          .toSpliced(line, 0, ...Array.from({ length: dice.of([1, 100, 5000]) }, () => lines[line] ?? ''))
          .join('\n')
        break
      case 5:
        now = lines.toSpliced(line, 1).join('\n')
        break
      case 6:
        // Digits are what most patterns are about.
        now = now.replace(/\d+/g, (digits, place: number) =>
          place >= at ? dice.of(['0', '-1', '1e9', '9'.repeat(dice.of([3, 17, 400, 50_000])), digits]) : digits,
        )
        if (now.length > 4_000_000) now = now.slice(0, 4_000_000)
        break
      default: {
        const more = dice.of(others.length > 0 ? others : [text])
        now = now.slice(0, at) + more.slice(dice.below(more.length))
      }
    }
    if (now.length > 8_000_000) now = now.slice(0, 8_000_000)
  }
  return now
}
