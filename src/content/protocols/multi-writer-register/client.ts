import { drawUniform } from '../../../core/engine/random.ts'
import type { ClientExtension } from '../../../core/protocol-kit/client.ts'
import { union } from './causality.ts'
import { counterStamp, later, risingStamp } from './stamps.ts'
import type { Stamp } from './stamps.ts'
import { DEFAULT_KEY } from './definitions.ts'
import type { Config, RegisterResponse, Seen } from './definitions.ts'

/** What a client remembers: no more than the knobs ask of it. */
export interface Memory {
  /** The highest stamp that it has given. */
  readonly last: Stamp | null
  /** By key. */
  readonly seen: Readonly<Record<string, Seen>>
}

export const client: ClientExtension<Memory, RegisterResponse, Config> = {
  memory: { last: null, seen: {} },

  onRequest(memory, { op, key = DEFAULT_KEY }, { wall, random, config }) {
    if (op !== 'write') return { memory, extraFields: {} }
    const own = config.rules['stamps-rise'] ? memory.last : null
    const stamp =
      config.order === 'client clock'
        ? risingStamp(wall, own)
        : config.order === 'client counter'
          ? counterStamp((own?.time ?? 0) + 1)
          : undefined
    const seen = config.after === 'client' ? memory.seen[key] : undefined
    return {
      memory: stamp ? { ...memory, last: stamp } : memory,
      extraFields: { lot: drawUniform(random(), 'lot'), ...(stamp && { stamp }), ...(seen && { seen }) },
    }
  },

  onResponse(memory, { key = DEFAULT_KEY }, { seen }, { config }) {
    if (config.after !== 'client' || seen === undefined) return memory
    const before = memory.seen[key]
    const both = before
      ? { stamp: later(before.stamp, seen.stamp), history: union(before.history, seen.history) }
      : seen
    return { ...memory, seen: { ...memory.seen, [key]: both } }
  },
}
