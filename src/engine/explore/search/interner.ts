/** Estimates of the memory that a distinct value and its key take. */
const BYTES_PER_KEY = 200
const BYTES_PER_CHARACTER = 4

function keyOfPrimitive(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  return Object.is(value, -0) ? '-0' : String(value)
}

/** Gives equal immutable values the same short key. A part that several values share is read only once. */
export class Interner {
  /** The approximate number of bytes that the distinct values and their keys take. */
  bytes = 0
  private readonly keysByText = new Map<string, string>()
  private readonly keysByObject = new WeakMap<object, string>()
  private readonly ignoresOrder: boolean

  /** By default, the order of an object's fields counts, because code can see it through `Object.values`. */
  constructor({ ignoresOrder = false } = {}) {
    this.ignoresOrder = ignoresOrder
  }

  keyOf(value: unknown): string {
    if (typeof value !== 'object' || value === null) return keyOfPrimitive(value)

    let key = this.keysByObject.get(value)
    if (key === undefined) {
      key = this.shorten(this.serialize(value))
      this.keysByObject.set(value, key)
    }
    return key
  }

  private serialize(value: object): string {
    let text = ''
    if (Symbol.iterator in value) {
      for (const item of value as Iterable<unknown>) text += `${this.keyOf(item)},`
      return Array.isArray(value) ? `[${text}` : `${value.constructor.name}[${text}`
    }

    const names = Object.keys(value)
    if (this.ignoresOrder) names.sort()
    for (const name of names) {
      const field = (value as Readonly<Record<string, unknown>>)[name]
      text += `${this.shorten(name)}:${this.keyOf(field)},`
    }
    return `{${text}`
  }

  private shorten(text: string): string {
    let key = this.keysByText.get(text)
    if (key === undefined) {
      key = `#${this.keysByText.size}`
      this.keysByText.set(text, key)
      this.bytes += BYTES_PER_KEY + BYTES_PER_CHARACTER * text.length
    }
    return key
  }
}

/** Numbers values from 0 by their keys. */
export class Table<Value> {
  readonly values: Value[] = []
  private readonly byKey = new Map<string, Value>()

  /** Returns the value with this key. If there is none, `create` makes it from its number. */
  add(key: string, create: (id: number) => Value): Value {
    let value = this.byKey.get(key)
    if (value === undefined) {
      value = create(this.values.length)
      this.byKey.set(key, value)
      this.values.push(value)
    }
    return value
  }

  at(id: number | undefined): Value {
    return this.values[id as number] as Value
  }
}
