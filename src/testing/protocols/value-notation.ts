import type { Notation } from '#engine/simulator/protocol/notation.ts'

/** Writes only the values of a declaration's formulas, so that a test can compare them with a run. */
export const valueNotation: Notation = { formula: (_formula, value) => String(value), here: (text) => text }
