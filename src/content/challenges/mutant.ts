import type { StoryId } from './challenge.ts'

/**
 * A wrong program, told by how it differs from a right one, so that whatever mends the right one mends it too. A rung's folder lists them in
 * `mutants.ts`, which only tests read.
 */
export interface Mutant {
  readonly name: string
  /** What is wrong, in a sentence. */
  readonly flaw: string
  /** The story that is aimed at it. */
  readonly story: StoryId
  /** The file in the rung's folder that it is made of, if that is not `solution.js`. */
  readonly file?: string
  /** One after the other. None: the file is wrong as it is. */
  readonly changes?: readonly Change[]
}

/** A text that stands in exactly one place, or one that is replaced wherever it stands. */
type Change = readonly [text: string, by: string] | { readonly every: string; readonly by: string }

/** The wrong program. `original`: what its file holds. Throws if a change does not find its place. */
export function applyMutant(original: string, { name, changes = [] }: Mutant): string {
  return changes.reduce((program, change) => {
    const [text, by] = 'by' in change ? [change.every, change.by] : change
    const parts = program.split(text)
    const places = parts.length - 1
    if (places === 1 || (places > 1 && 'by' in change)) return parts.join(by)
    throw new Error(`The mistake “${name}” finds “${text}” in ${places} places: make it fit the program again.`)
  }, original)
}
