import type { Value } from '#engine/simulator/protocol.ts'

/** Assigns consecutive integer ids to values. Equal values get the same id. */
export class ValueInterner {
  private readonly primitives = new Map<Value, number>()
  private readonly lists = new Map<string, number>()
  private count = 0

  idOf(value: Value): number {
    const known = this.find(value)
    if (known !== undefined) return known
    const id = this.count++
    if (Array.isArray(value)) this.lists.set(JSON.stringify(value), id)
    else this.primitives.set(value, id)
    return id
  }

  find(value: Value): number | undefined {
    return Array.isArray(value) ? this.lists.get(JSON.stringify(value)) : this.primitives.get(value)
  }

  get size(): number {
    return this.count
  }
}

/** Returns a function that gives an item's index in `items`, appending the item if its key is new. */
export function createInterner<Item>(items: Item[]): (key: string, item: Item) => number {
  const indexes = new Map<string, number>()
  return (key, item) => {
    const known = indexes.get(key)
    if (known !== undefined) return known
    indexes.set(key, items.length)
    return items.push(item) - 1
  }
}
