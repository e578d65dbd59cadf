import type { DefaultClientHooks } from '../../../core/protocol-kit/default-client.ts'
import type { GfsConfig, GfsReadResponse } from './definitions.ts'

/** A client's summary of the replica that it last read. */
export interface GfsReadSummary {
  readonly recordCount: number
  /** How many of the counted records were really gaps or duplicates in the file. */
  readonly invalidCount: number
  /** The record ids that the client had to remember to detect duplicates. */
  readonly seenIds: readonly string[]
}

/** A client that counts the records in a file, skipping gaps and duplicates (GFS §2.7.2). */
export const gfsReaderClientHooks: DefaultClientHooks<GfsReadSummary | null, GfsReadResponse, GfsConfig> = {
  memory: null,
  onResponse(memory, { op }, { file }, { config }) {
    if (op !== 'read') return memory
    const ids = new Set(file.flatMap((entry) => entry?.id ?? []))
    return config.rules['readers-check']
      ? { recordCount: ids.size, invalidCount: 0, seenIds: [...ids] }
      : { recordCount: file.length, invalidCount: file.length - ids.size, seenIds: [] }
  },
}
