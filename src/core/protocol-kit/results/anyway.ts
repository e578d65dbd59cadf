import type { Result, ResultContext } from '#core/engine/protocol/results.ts'

/** Explains or leaves out the harm that a run has without the user's latest action too. */

/**
 * Returns the harm that `find` reports, unless the baseline has it as soon, and for all the same nodes. The baseline may
 * be stuck without any fault, as in a scenario about a deadlock.
 */
export function findNewHarm<S, C>(
  context: ResultContext<S, C>,
  find: (context: ResultContext<S, C>) => Result | undefined,
): Result | undefined {
  const { run, baseline, second } = context
  const harm = run === baseline ? undefined : find(context)
  const usual = harm && find({ ...context, run: baseline, history: baseline, previous: baseline, delayed: undefined })
  if (!harm || usual?.kind !== harm.kind || usual.at > harm.at + second) return harm

  return harm.nodes?.some((id) => !usual.nodes?.includes(id)) ? harm : undefined
}

/** Adds a reason to `fact`, if exactly one of the safety rules that `reasons` lists is off. */
export function explainRuleOff(
  fact: string,
  reasons: Readonly<Record<string, string>>,
  { config }: { readonly config: Pick<ResultContext['config'], 'rules'> },
): string | undefined {
  const [reason, other] = Object.entries(reasons).flatMap(([rule, text]) => (config.rules[rule] === false ? text : []))
  return reason === undefined || other !== undefined ? undefined : `${fact}, because ${reason}`
}
