import type { ScenarioCode } from '#engine/simulator/scenario/schema.ts'

/** Rejects if a change of an algorithm, or a module, must not run. */
type CodeChangeGuard = (code: ScenarioCode) => Promise<void>

let guard: CodeChangeGuard | undefined

/** Makes `loadProtocolFor` wait for `next` before it runs a user's code. Workers and the command line have no guard. */
export function guardCodeChanges(next: CodeChangeGuard): void {
  guard = next
}

export const passCodeChangeGuard: CodeChangeGuard = async (code) => guard?.(code)
