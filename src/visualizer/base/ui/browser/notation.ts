import { CLIENT_NAMES } from '#engine/simulator/scenario/node-names.ts'

/** `S1`, `m2`, `nextIndex`, `AppendEntries` or `PRE-PREPARE` */
const IDENTIFIER = String.raw`[A-Za-z]\d+|[A-Z]?[a-z]+[A-Z]\w*|[A-Z]{2,}(?:-[A-Z]+)*`
const OPERAND = String.raw`(?:${IDENTIFIER}|\d+(?:\.\d+)?[a-z]?|[A-Za-z])`
/** `x = 1` or `R + W > N` */
const FORMULA = String.raw`${OPERAND}(?:\s[=≠+−×<>≤≥→]\s${OPERAND}){1,20}`
const NOTATION = new RegExp(String.raw`\b(${FORMULA}|${IDENTIFIER}|${CLIENT_NAMES.join('|')})\b`)

/** Splits a text so that the odd parts are its node names, identifiers and formulas, which must not be translated. */
export const splitAtNotation = (text: string): readonly string[] => text.split(NOTATION)
