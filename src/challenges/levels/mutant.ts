import type { FaultPatternId } from './challenge.ts'

/** A deliberately wrong solution that a challenge's tests must reject, written as edits to a correct one. */
export interface SolutionMutant {
  readonly name: string
  readonly flaw: string
  readonly testCase: FaultPatternId
  /** The source file in the challenge's folder. Defaults to `solution.js`. */
  readonly file?: string
  /** Text replacements, applied in order. Omitted if the file itself contains the bug. */
  readonly changes?: readonly Replacement[]
}

/** A text replacement. The tuple form must match exactly once; the `every` form replaces all matches. */
type Replacement = readonly [text: string, by: string] | { readonly every: string; readonly by: string }

/** Returns the mutant's source code. Throws if a replacement has no match or an ambiguous one. */
export function buildMutantSource(
  original: string,
  { name, changes = [] }: Pick<SolutionMutant, 'name' | 'changes'>,
): string {
  return changes.reduce((program, change) => {
    const [text, by] = 'by' in change ? [change.every, change.by] : change
    const parts = program.split(text)
    const matches = parts.length - 1
    if (matches === 1 || (matches > 1 && 'by' in change)) return parts.join(by)
    throw new Error(`The mutant “${name}” finds “${text}” in ${matches} places: update it to match the program.`)
  }, original)
}
