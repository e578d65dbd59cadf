import type { Call } from '../../history.ts'
import { judgeBySearch, judgeByZones } from '../judges.ts'
import { isRead, type Problem } from '../problem.ts'
import type { Refuted, Place } from '../result.ts'
import { failingPart } from './part.ts'
import { reasonOf } from './reasons.ts'
import type { Value } from '../../../engine/protocol.ts'
import { after, firstState, misfit } from './states.ts'
import { briefText, whenCalled } from '../../operation-strings.ts'

/** Configurations for the longest order. */
const LIMIT = 100_000

/** Why the calls have no order any more once the culprit has answered. `hint`: calls that cannot all be explained, if known. */
export function explain(whole: Problem, culprit: Call, hint: readonly Call[] | null): Refuted {
  const known = asOf(whole, culprit.end)
  const part = failingPart(known, culprit, hint && known.calls.filter(({ id }) => hint.some((call) => call.id === id)))
  const order = longestOrder({ ...known, calls: known.calls.filter((call) => call !== culprit) })
  const places = placesOf(known, order, culprit)
  return {
    holds: false,
    why: reasonOf({ whole, known, culprit, part, places }),
    key: culprit.key,
    culprit: culprit.id,
    part: part.map(({ id }) => id),
    order: order.map(({ id }) => id),
    places,
  }
}

/** As it stood at `until`: what had not answered by then is unknown. */
const asOf = (problem: Problem, until: number): Problem => ({
  ...problem,
  calls: problem.calls
    .filter(({ start }) => start < until)
    .map((call): Call => (call.end <= until ? call : { ...call, outcome: 'unknown', output: null, end: Infinity }))
    .filter((call) => call.outcome === 'ok' || !isRead(call)),
})

function longestOrder(problem: Problem): readonly Call[] {
  const byZones = problem.initial === 'any' ? null : judgeByZones(problem)?.(Infinity)
  const found = byZones?.holds === true ? byZones : judgeBySearch(problem, { limit: LIMIT })(Infinity)
  return (found.order ?? []).map((place) => problem.calls[place] as Call)
}

/** More than anybody reads. */
const MOST = 40

/**
 * For each place between two neighbours of `order`, why the culprit cannot stand there; neighbouring places with the same reason
 * are told once.
 */
function placesOf(problem: Problem, order: readonly Call[], culprit: Call): readonly Place[] {
  const { model } = problem
  const states: Value[] = [firstState(problem, order)]
  for (const call of order) states.push(after(model, states.at(-1) as Value, call))

  // The last that had returned before it was called: it can stand at no place before that.
  const last = order.findLastIndex(({ end }) => end < culprit.start)
  const places: Place[] = []
  if (last !== -1) {
    const returned = order[last] as Call
    places.push({
      after: null,
      why: `${briefText(returned)} had returned before it was called ${whenCalled(culprit)}`,
    })
  }
  for (let place = last + 1; place <= order.length && places.length < MOST; place++) {
    const state = states[place] as Value
    const why =
      misfit(problem, state, culprit) ??
      sequel(problem, after(model, state, culprit), order.slice(place)) ??
      'it fits there, but then others have no place'
    if (places.at(-1)?.why !== why) places.push({ after: order[place - 1]?.id ?? null, why })
  }
  return places
}

/** The first of the following calls that no longer fits. */
function sequel(problem: Problem, state: Value, rest: readonly Call[]): string | null {
  let now = state
  for (const call of rest) {
    const why = misfit(problem, now, call)
    if (why !== null) return `then ${briefText(call)} does not fit: ${why}`
    now = after(problem.model, now, call)
  }
  return null
}
