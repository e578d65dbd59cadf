import { drawUniform } from '../../../core/engine/random.ts'
import type { ClientExtension } from '../../../core/protocol-kit/client.ts'
import { mergeCausalHistories } from './causal-history.ts'
import { counterTimestamp, maxTimestamp, monotonicTimestamp } from './timestamps.ts'
import type { Timestamp } from './timestamps.ts'
import { DEFAULT_KEY } from './definitions.ts'
import type { Config, RegisterResponse, CausalContext } from './definitions.ts'

/** A client's state between requests. Each field is filled only if the settings need it. */
export interface RegisterClientState {
  /** The highest timestamp that this client has assigned. */
  readonly lastTimestamp: Timestamp | null
  /** The causal context of each key. */
  readonly contexts: Readonly<Record<string, CausalContext>>
}

export const registerClient: ClientExtension<RegisterClientState, RegisterResponse, Config> = {
  memory: { lastTimestamp: null, contexts: {} },

  onRequest(memory, { op, key = DEFAULT_KEY }, { wall, random, config }) {
    if (op !== 'write') return { memory, extraFields: {} }
    const last = config.rules['stamps-rise'] ? memory.lastTimestamp : null
    const stamp =
      config.order === 'client clock'
        ? monotonicTimestamp(wall, last)
        : config.order === 'client counter'
          ? counterTimestamp((last?.time ?? 0) + 1)
          : undefined
    const seen = config.after === 'client' ? memory.contexts[key] : undefined
    return {
      memory: stamp ? { ...memory, lastTimestamp: stamp } : memory,
      extraFields: { lot: drawUniform(random(), 'lot'), ...(stamp && { stamp }), ...(seen && { seen }) },
    }
  },

  onResponse(memory, { key = DEFAULT_KEY }, { seen }, { config }) {
    if (config.after !== 'client' || seen === undefined) return memory
    const before = memory.contexts[key]
    const merged = before
      ? { stamp: maxTimestamp(before.stamp, seen.stamp), history: mergeCausalHistories(before.history, seen.history) }
      : seen
    return { ...memory, contexts: { ...memory.contexts, [key]: merged } }
  },
}
