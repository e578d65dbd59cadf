import type { CodeChange } from '#core/engine/scenario/schema.ts'

/** Rejects if a change of an algorithm must not run. */
type CodeChangeGuard = (protocolId: string, change: CodeChange) => Promise<void>

let guard: CodeChangeGuard | undefined

/** Makes `loadProtocolFor` wait for `next` before it runs a change. Workers and the command line have no guard. */
export function guardCodeChanges(next: CodeChangeGuard): void {
  guard = next
}

export const passCodeChangeGuard: CodeChangeGuard = async (protocolId, change) => guard?.(protocolId, change)
