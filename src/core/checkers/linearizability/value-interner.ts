import type { Value } from '../../engine/protocol.ts'

/** Assigns consecutive integer ids to values. Equal values get the same id. */
export class ValueInterner {
  readonly #primitives = new Map<Value, number>()
  readonly #lists = new Map<string, number>()
  #size = 0

  idOf(value: Value): number {
    const known = this.find(value)
    if (known !== undefined) return known
    const id = this.#size++
    if (Array.isArray(value)) this.#lists.set(JSON.stringify(value), id)
    else this.#primitives.set(value, id)
    return id
  }

  find(value: Value): number | undefined {
    return Array.isArray(value) ? this.#lists.get(JSON.stringify(value)) : this.#primitives.get(value)
  }

  get size(): number {
    return this.#size
  }
}
