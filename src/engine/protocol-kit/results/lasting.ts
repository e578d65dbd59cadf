import type { Micros } from '#engine/simulator/protocol.ts'
import type { Context } from './context.ts'

/** Finds the time from which something stays true until the end of the observed time. */

/**
 * Returns a time at which `holds` becomes true, or `undefined` if it is false at the end. It bisects, so it suits long
 * runs and a condition that stays true once it is true.
 */
export function findOnset({ run, from }: Context, holds: (at: Micros) => boolean): Micros | undefined {
  if (!holds(run.to)) return undefined

  const times = [from, ...run.events.map(({ at }) => at), run.to]
  let low = -1
  let high = times.length - 1
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (holds(times[middle] ?? run.to)) high = middle
    else low = middle
  }
  return times[high]
}

/**
 * Returns the one of the facts at the end that has been true the longest, and since when. A fact is a small JSON value.
 * It tests every event, so it suits facts that come and go, such as what each node waits for.
 */
export function findLongestLasting<Fact>({ run, from }: Context, getFacts: (at: Micros) => readonly Fact[]) {
  const changes = [...run.events, ...run.undelivered].map(({ at }) => at)
  const times = [...new Set([from, ...changes])].toSorted((a, b) => b - a)

  let lasting = getFacts(run.to)
  if (lasting.length === 0) return undefined

  // Goes back in time until no fact is left that has been true ever since.
  let found: { readonly at: Micros; readonly fact: Fact } | undefined
  for (const at of times) {
    const current = new Set(getFacts(at).map((fact) => JSON.stringify(fact)))
    lasting = lasting.filter((fact) => current.has(JSON.stringify(fact)))

    const [fact] = lasting
    if (fact === undefined) break
    found = { at, fact }
  }
  return found
}
