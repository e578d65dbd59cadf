import type { Micros } from '#core/engine/protocol.ts'
import type { Result } from '#core/engine/protocol/results.ts'
import type { Context } from './context.ts'

/** Finds the time from which a sentence stays true until the end of the observed time. */

type Lasting = Pick<Result, 'at' | 'text'>

/**
 * Returns what `describe` says at the end, and a time at which it begins to say so. It bisects, so it suits long runs
 * and a sentence that stays true once it is true.
 */
export function findLasting({ run, from }: Context, describe: (at: Micros) => string | undefined): Lasting | undefined {
  const text = describe(run.to)
  if (text === undefined) return undefined

  const times = [from, ...run.events.map(({ at }) => at), run.to]
  let low = -1
  let high = times.length - 1
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (describe(times[middle] ?? run.to) === text) high = middle
    else low = middle
  }

  return { at: times[high] ?? run.to, text }
}

/**
 * Returns the one of the sentences at the end that has been true the longest, and since when. It tests every event, so
 * it suits sentences that come and go, such as what each node waits for.
 */
export function findLongestLasting(
  { run, from }: Context,
  describe: (at: Micros) => readonly string[],
): Lasting | undefined {
  const changes = [...run.events, ...run.undelivered].map(({ at }) => at)
  const times = [...new Set([from, ...changes])].toSorted((a, b) => b - a)

  let lasting = describe(run.to)
  if (lasting.length === 0) return undefined

  // Goes back in time until no sentence is left that has been true ever since.
  let found: Lasting | undefined
  for (const at of times) {
    const current = describe(at)
    lasting = lasting.filter((sentence) => current.includes(sentence))

    const [text] = lasting
    if (text === undefined) break
    found = { at, text }
  }
  return found
}
