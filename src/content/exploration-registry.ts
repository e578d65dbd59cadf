import type { ExplorationSpec } from '#core/engine/protocol/exploration.ts'
import { getProtocolFolder } from './protocol-registry.ts'

const files = import.meta.glob<ExplorationSpec>('./protocols/*/exploration.ts', { import: 'exploration' })

/** Returns how to explore a protocol, or `undefined` if it has no exhaustive search. */
export const loadExplorationSpec = async (protocolId: string): Promise<ExplorationSpec | undefined> =>
  files[`./protocols/${getProtocolFolder(protocolId)}/exploration.ts`]?.()
