import type { Micros } from '#engine/simulator/protocol.ts'
import type { Statement } from '#engine/simulator/protocol/results.ts'
import { getNoteNames, type ByNote } from '#engine/simulator/trace.ts'
import type { OperationRecord } from '#engine/simulator/world.ts'
import { because } from './causes.ts'
import type { Context } from './context.ts'

/** The reasons for failures of safety. To shorten a checker's sentence, pass a statement with another `fact`. */

/** Returns the read that succeeds at `at`, which is the one that a consistency check has just rejected. */
export const findReadAt = (at: Micros, { run }: Context): OperationRecord | undefined =>
  run
    .worldAt(at)
    .operations.find(({ op, outcome, returnedAt }) => op.op === 'read' && outcome === 'ok' && returnedAt === at)

/** The steps that the correct algorithm never takes, by the names of their notes. The likeliest cause is first. */
export type UnsafeSteps<N extends string> = ByNote<N, string | false>

/** Explains a failure by the unsafe step before it: `…, because S1 committed an entry without a majority`. */
export function explainUnsafeStep<N extends string>(
  statement: Statement,
  steps: UnsafeSteps<NoInfer<N>>,
  context: Context<unknown, N>,
): string | undefined {
  const { fact, at, nodes, request } = statement
  const since = request?.calledAt ?? 0
  // A wrong read follows from the latest step. Other damage begins with the first.
  const index = findReadAt(at, context) ? -1 : 0

  for (const name of getNoteNames(steps)) {
    const step = steps[name]
    const notes = step ? context.history.notes(name).filter((note) => note.at >= since && note.at <= at) : []
    const note = notes.filter(({ node }) => nodes.includes(node)).at(index) ?? notes.at(index)
    if (note) return because(fact, `${context.names(note.node)} ${step}`)
  }
  return undefined
}

/** Explains a violation by a safety rule that is off, if the rule would have prevented it. `reasons` are by rule id. */
export function explainRuleOff(statement: Statement, reasons: Readonly<Record<string, string>>, context: Context) {
  const rule = Object.keys(reasons).find((id) => context.needsRuleOff(id, statement))
  return rule === undefined ? undefined : because(statement.fact, reasons[rule])
}
