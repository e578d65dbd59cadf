import type { OwnFinding, ResultContext } from '#engine/simulator/protocol/results.ts'

/**
 * Returns the harm that `find` reports, unless the baseline has it as soon, and for all the same nodes. The baseline may
 * be stuck without any fault, as in a scenario about a deadlock.
 */
export function findNewHarm<S, C, N extends string>(
  context: ResultContext<S, C, N>,
  find: (context: ResultContext<S, C, N>) => OwnFinding | undefined,
): OwnFinding | undefined {
  const { run, baseline, second } = context
  const harm = run === baseline ? undefined : find(context)
  const usual =
    harm &&
    find({ ...context, run: baseline, history: context.getBaselineHistory(), previous: baseline, delayed: undefined })
  if (!harm || usual?.kind !== harm.kind || usual.at > harm.at + second) return harm

  return harm.nodes.some((id) => !usual.nodes.includes(id)) ? harm : undefined
}
