/**
 * A machine with parallel regions is in several atomic states at once. Its `leaf.path` lists their dotted paths, as in
 * `role.leader, monitor.on`. For any other machine, it is one such path.
 */
import { joinWithAnd, plural } from '#engine/lib/format-text.ts'

export const splitStatePath = (path: string): readonly string[] => path.split(', ')

/** Returns `the state “held”`, or `the states “leader” and “on”`. */
export function quoteStates(path: string): string {
  const states = splitStatePath(path).map((state) => `“${state}”`)
  return `the ${plural(states.length, 'state', 'states')} ${joinWithAnd(states)}`
}
