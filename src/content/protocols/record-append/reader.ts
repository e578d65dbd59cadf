import type { ClientExtension } from '../../../core/protocol-kit/client.ts'
import type { Config, Contents } from './definitions.ts'

/** What a client makes of the copy that it was last given. Null: it has not read. */
export interface Reading {
  /** How many records it has counted. */
  readonly counted: number
  /** Of these, gaps, and records that it had counted before. */
  readonly wrong: number
  /** The ids that it had to remember. */
  readonly known: readonly string[]
}

/** §2.7.2: whoever reads can tell gaps by a checksum, and repetitions by the ids that writers give their records. */
export const reader: ClientExtension<Reading | null, Contents, Config> = {
  memory: null,
  onResponse(memory, { op }, { file }, { config }) {
    if (op !== 'read') return memory
    const ids = new Set(file.flatMap((entry) => entry?.id ?? []))
    return config.rules['readers-check']
      ? { counted: ids.size, wrong: 0, known: [...ids] }
      : { counted: file.length, wrong: file.length - ids.size, known: [] }
  },
}
