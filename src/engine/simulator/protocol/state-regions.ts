/** Compares the parallel regions in state paths. */
import { splitStatePath } from './state-paths.ts'

/** Returns the atomic states of `path` that `other` lacks. If the two are equal, returns all of them. */
export function subtractStatePath(path: string, other: string): string {
  const shared = splitStatePath(other)
  const own = splitStatePath(path).filter((state) => !shared.includes(state))
  return own.join(', ') || path
}

/** Drops the outer states from each path, except from a state whose name also occurs in another region of `among`. */
export function shortenStatePath(path: string, among = path): string {
  const names = splitStatePath(among).map(getLastName)
  const isUnique = (name: string) => names.indexOf(name) === names.lastIndexOf(name)

  return splitStatePath(path)
    .map((state) => (isUnique(getLastName(state)) ? getLastName(state) : state))
    .join(', ')
}

const getLastName = (state: string): string => state.slice(state.lastIndexOf('.') + 1)
