import type { InvariantViolation } from '#core/engine/protocol.ts'
import { appliesWithSettings, type SettingDependent } from '#core/engine/protocol/settings.ts'
import type { Checker, CheckerFinding, CheckerInput } from '../checker.ts'
import type { CheckerReducers } from '../checker-reducers.ts'
import { formatMicrosAsMs } from '../verdict-text.ts'

type MonitoredInvariant = CheckerReducers['invariants'][number]

/** Makes a checker or metric apply only with its settings, and only if a client requests the operation `of`. */
export const getCheckerApplicability = (
  spec: SettingDependent & { readonly of?: string },
): Pick<Checker, 'appliesTo'> =>
  spec.of === undefined && spec.only === undefined
    ? {}
    : {
        appliesTo: ({ operations, config = {} }) =>
          appliesWithSettings(spec, config) &&
          (spec.of === undefined || operations.some(({ op }) => op.op === spec.of)),
      }

export function createInvariantChecker(invariant: MonitoredInvariant): Checker {
  const { id, title, monitor } = invariant
  return {
    id,
    title,
    ...getCheckerApplicability(invariant),
    ...(invariant.whyVacuous && { whyVacuous: (input) => invariant.whyVacuous?.(input.stateOf(monitor).state) }),
    check(input) {
      const { config } = input
      if (config && !appliesWithSettings(invariant, config)) {
        return { holds: null, isVacuous: true, why: 'This guarantee does not apply with these settings.' }
      }
      return checkInvariant(invariant, input)
    },
  }
}

const toEvidence = ({ nodes, entries, isCycle }: InvariantViolation) => ({
  nodes,
  ...(entries && { entries }),
  ...(isCycle && { isCycle }),
})

const pickHalves = ({ halves }: InvariantViolation) => halves && { halves }

function checkInvariant(invariant: MonitoredInvariant, input: CheckerInput): CheckerFinding {
  const { state, violation, unresolved, until } = input.stateOf(invariant.monitor)
  const overdue = invariant.findOverdue?.(state, input.at, input.idleSince)
  if (violation === undefined && overdue) {
    const { why, at, until: endedAt } = overdue
    return {
      holds: false,
      at,
      ...(endedAt !== undefined && { until: endedAt }),
      why,
      evidence: toEvidence(overdue),
      ...pickHalves(overdue),
    }
  }
  if (violation === undefined) {
    const waiting = invariant.findWaiting?.(state)
    if (waiting) return checkProgress(waiting, input)
    const open = invariant.whyUndecided?.(state)
    if (open !== undefined) return { holds: null, why: open }
    const time = formatMicrosAsMs(input.at)
    if (invariant.findWaiting) return { holds: true, why: `Nothing is left waiting at ${time}.` }
    const exceptions = invariant.describeExceptions?.(state)
    return {
      holds: true,
      why: `The guarantee held after every event up to ${time}${exceptions ? `, ${exceptions}` : ''}.`,
    }
  }
  const { why, at, trace, byMessage } = violation
  const last = unresolved.includes(violation) ? undefined : unresolved.at(-1)
  const later = until !== undefined && (overdue?.until ?? Infinity) > until ? overdue : undefined
  const again = last ?? later
  const endedAt = later ? later.until : until
  return {
    holds: false,
    at,
    ...(endedAt !== undefined && { until: endedAt }),
    ...(again && { again: { at: again.at, nodes: again.nodes, why: again.why } }),
    why: last && invariant.reportsLatest ? `${why} ${last.why}` : why,
    evidence: { ...toEvidence(violation), ...(byMessage && { messages: [trace] }), trace },
    ...pickHalves(again ?? violation),
  }
}

/** A liveness guarantee is violated only once the run is idle, because any later event might end the wait. */
const checkProgress = (waiting: InvariantViolation, { idleSince }: CheckerInput): CheckerFinding =>
  idleSince === undefined
    ? { holds: null, why: waiting.why }
    : {
        holds: false,
        at: idleSince,
        why: `${waiting.why} No message is in flight and no timer is running, so the system is stuck.`,
        evidence: toEvidence(waiting),
        ...pickHalves(waiting),
      }
