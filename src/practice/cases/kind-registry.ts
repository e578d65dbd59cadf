import { loadProtocolById } from '#protocols/catalog/protocol-registry.ts'
import type { WorksheetCaseKind } from './case-kind.ts'
import { readWorksheetKindId, type WorksheetKindId } from './kind-ids.ts'
import { splitNotationLines } from './notation.ts'

const kinds = import.meta.glob<WorksheetCaseKind>('./*/kind.ts', { import: 'caseKind' })

export interface LoadedWorksheetCase {
  readonly id: WorksheetKindId
  readonly kind: WorksheetCaseKind
  readonly parsed: unknown
}

/** Loads the kind that the text names and its protocol, and parses the text. Rejects with `NotationError`. */
export async function loadWorksheetCase(text: string): Promise<LoadedWorksheetCase> {
  const source = splitNotationLines(text)
  const id = readWorksheetKindId(source.kindLine)
  const kind = await (kinds[`./${id}/kind.ts`] as () => Promise<WorksheetCaseKind>)()
  const parsed = kind.parse(source)
  if (kind.protocolId === undefined) return { id, parsed, kind }

  const { createSimulator } = await import('./simulator.ts')
  const simulator = createSimulator(await loadProtocolById(kind.protocolId))
  return { id, parsed, kind: { ...kind, solve: (one) => kind.solve(one, simulator) } }
}
