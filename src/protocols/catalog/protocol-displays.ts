import type { Pseudocode } from '#engine/simulator/protocol/pseudocode.ts'
import type { ResultRules } from '#engine/simulator/protocol/results.ts'
import type { StateTableDefinition } from '#engine/simulator/protocol/state-tables.ts'
import { getProtocolFolder } from './protocol-registry.ts'

/** Loads the parts of a protocol that only explain it. They are in separate files, so that a run does not load them. */

const files = import.meta.glob<{ pseudocode: Pseudocode; stateTables: StateTableDefinition }>('../*/teaching/panels.ts')

const loadPanels = async (protocolId: string) => files[`../${getProtocolFolder(protocolId)}/teaching/panels.ts`]?.()

/** Returns a built-in protocol's pseudocode, or `undefined` for a user's program. */
export const loadPseudocode = async (protocolId: string): Promise<Pseudocode | undefined> =>
  (await loadPanels(protocolId))?.pseudocode

const loadedTables = new Map<string, StateTableDefinition | undefined>()

/** Returns a built-in protocol's state tables, or `undefined` for a user's program. */
export async function loadStateTables(protocolId: string): Promise<StateTableDefinition | undefined> {
  const tables = (await loadPanels(protocolId))?.stateTables
  loadedTables.set(protocolId, tables)
  return tables
}

export const getLoadedStateTables = (protocolId: string) => loadedTables.get(protocolId)

const resultFiles = import.meta.glob<ResultRules>('../*/teaching/results.ts', { import: 'results' })

/** Returns a built-in protocol's part in the results of faults, or `undefined` for a user's program. */
export const loadResultRules = async (protocolId: string): Promise<ResultRules | undefined> =>
  resultFiles[`../${getProtocolFolder(protocolId)}/teaching/results.ts`]?.()
