import { joinRemarks, type Result } from '../result.ts'
import type { ResultCheck } from './data-checks.ts'

/** Checks the form of a result's sentences. */

export const textChecks: readonly ResultCheck[] = [checkText, checkSentence]

/** The aim is about 20. Lists of names and long requests need more. */
const MAX_WORDS = 36

function checkText({ text, remarks }: Result): string | undefined {
  const all = `${text} ${joinRemarks(remarks)}`.trim()
  return /undefined|NaN|Infinity|\[object|\{\w+\}|\b[nc]\d+\b| {2}|\.\.| [,.]/.test(all) ? 'Broken text' : undefined
}

function checkSentence({ sentence }: Result): string | undefined {
  const unquoted = sentence.replaceAll(/“.*?”/g, 'quotation')
  if (unquoted.includes('. ')) return 'More than one sentence'
  return unquoted.split(' ').filter((word) => /\w/.test(word)).length > MAX_WORDS ? 'Too long' : undefined
}
