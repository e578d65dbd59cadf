import { memoizeWeak } from '#engine/lib/memoize.ts'
import { omit } from '#engine/lib/omit.ts'
import type { Intervention } from '../faults/interventions.ts'
import type { RunPlan } from '../plan.ts'
import type { Scenario } from '../scenario/schema.ts'
import type { TraceEvent } from '../trace.ts'

/** A scheduler move is a `release` or `timeout` during manual delivery. It chooses the next event, and is no fault. */

type ScriptAndNetwork = Pick<Scenario, 'script' | 'network'>

export const isReleaseOrTimeout = ({ do: kind }: Pick<Intervention, 'do'>): boolean =>
  kind === 'release' || kind === 'timeout'

/** Returns true if delivery is manual at some time of the run. */
export const usesManualDelivery = ({ script, network }: ScriptAndNetwork): boolean =>
  network?.manual === true || script.some((entry) => entry.do === 'manual' && entry.on)

/** Returns the script entries that happen while delivery is manual. */
function listEntriesDuringManualDelivery({ script, network }: ScriptAndNetwork): readonly Intervention[] {
  let isManual = network?.manual === true
  return script.filter((entry) => {
    if (entry.do === 'manual') isManual = entry.on
    return isManual
  })
}

export const findSchedulerMoves = (scenario: ScriptAndNetwork): ReadonlySet<Intervention> =>
  new Set(listEntriesDuringManualDelivery(scenario).filter(isReleaseOrTimeout))

const getMovesOfPlan = memoizeWeak(({ script, scenario }: RunPlan) => findSchedulerMoves({ ...scenario, script }))

export const isSchedulerMove = (plan: RunPlan, entry: Intervention | undefined): boolean =>
  entry !== undefined && getMovesOfPlan(plan).has(entry)

/** Returns the timeout or delivery that a scheduler move caused. A paused or slow receiver delays it. */
export function findEffectOfMove(
  move: TraceEvent,
  plan: RunPlan,
  trace: readonly TraceEvent[],
): TraceEvent | undefined {
  if (move.kind !== 'script' || !move.applied || !isSchedulerMove(plan, plan.script[move.line])) return undefined

  const { id, at, nodes } = move
  let effect: TraceEvent | undefined
  for (let next = id + 1; trace[next]?.at === at && trace[next]?.kind !== 'script'; next++) {
    const event = trace[next] as TraceEvent
    if (event.kind === 'timer') return event
    if ((event.kind === 'deliver' || event.kind === 'undelivered') && event.node === nodes[1]) effect = event
  }
  return effect
}

const namesSendTime = (entry: Intervention): boolean => 'sentAtMs' in entry && entry.sentAtMs !== undefined

/** Returns the scenario without manual delivery, its moves, and its faults on messages that depend on those moves. */
export function withAutomaticDelivery(scenario: Scenario): Scenario {
  if (!usesManualDelivery(scenario)) return scenario

  const entries = listEntriesDuringManualDelivery(scenario)
  const dependent = new Set(entries.filter((entry) => isReleaseOrTimeout(entry) || namesSendTime(entry)))

  return {
    ...scenario,
    ...(scenario.network && { network: omit(scenario.network, 'manual') }),
    script: scenario.script.filter((entry) => entry.do !== 'manual' && !dependent.has(entry)),
  }
}

/**
 * Returns the scenario to run with other seeds or settings. A manual schedule is kept only if it picks its messages by
 * link and type, because send times change with the seed.
 */
export function withoutSeedSpecificDeliveries(scenario: Scenario): Scenario {
  const moves = [...findSchedulerMoves(scenario)]
  const isRepeatable = moves.some((move) => move.do === 'release') && !moves.some(namesSendTime)
  return isRepeatable ? scenario : withAutomaticDelivery(scenario)
}
