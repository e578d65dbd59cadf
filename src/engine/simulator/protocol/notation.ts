/**
 * Writes the quantities in a protocol's message counts. A declaration passes each formula and its value
 * separately, so that a run can show `n − 1 = 3` where the revision notes show only the formula.
 */
export interface Notation {
  /** Writes a formula, such as `2(n − 1)²`. `value` is its value in this run. */
  formula(this: void, formula: string, value?: number | string): string
  /** Writes text that is true only of this run, or else the `general` text. */
  here(this: void, text: string, general?: string): string
}

/** The notation beside a run. */
export const runNotation: Notation = {
  formula: (formula, value) => (value === undefined ? formula : `${formula} = ${value}`),
  here: (text) => text,
}
