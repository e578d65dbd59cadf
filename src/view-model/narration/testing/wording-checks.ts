import type { RunPlan } from '#core/engine/plan.ts'
import { getNodeName, formatTime } from '#view-model/scene/text/format.ts'
import { formatDuration } from '#view-model/scene/text/durations.ts'
import type { CounterfactualClaim, CounterfactualFinding } from '../counterfactual/claims.ts'
import { spellOutSmallCount } from '../phrases.ts'
import type { CounterfactualSentences } from '../counterfactual/text/finding.ts'

/** Detects a number at the start of a clause that disagrees with its verb, e.g. `two drones is`. */
const hasAgreementError = (text: string): boolean =>
  /(^|, (?:(?:and|but|so) )?)(?:one \S+ (?:are|have)|(?:two|three|four|five|six|seven|eight|nine|ten|\d\d+) \S+ (?:is|has))\b/i.test(
    text,
  )

const getNodeNames = (plan: RunPlan): readonly string[] => [
  ...plan.nodes.map(({ name }) => name),
  ...plan.script.flatMap((intervention) => (intervention.do === 'add' ? getNodeName(plan, intervention.node) : [])),
]

/** Returns the formatting and grammar errors in a generated sentence. */
export function lintSentence(text: string, plan: RunPlan): readonly string[] {
  const names = new Set(getNodeNames(plan))
  const unknownNames = [...text.matchAll(/\b[SDW]\d+\b/g)].filter(
    ([word]) => !names.has(word) && !text.includes(`“${word}`),
  )
  return [
    ...(/\{(name|count|who|node|write|time|what|number|text)\}|undefined|NaN|Infinity|\[object|null\b/.test(text)
      ? ['a placeholder']
      : []),
    ...(/ {2}|^\s|\s$|\s[.,]|\.\./.test(text) ? ['bad spacing or punctuation'] : []),
    // A key keeps its case at the start of a sentence, as in `x = 2 has a higher timestamp`.
    ...(/^([^\p{Ll}]|\S+ = )/u.test(text) ? [] : ['no capital']),
    ...(/[.?!]”?$/.test(text) ? [] : ['no full stop']),
    ...(unknownNames.length > 0 ? [`unknown node name ${unknownNames.join(', ')}`] : []),
    ...(/’s (the|a)\b/.test(text.replaceAll(/“[^”]*”/g, '')) ? ['two articles'] : []),
    ...(hasAgreementError(text) ? ['number and verb disagree'] : []),
  ]
}

const countWords = (text: string): number => (text.replaceAll(/ = /g, '=').match(/[^\s]+/g) ?? []).length

export const NARRATION_TOO_LONG_ERROR = 'the sentence is too long'

/** Checks the sentences about an edit's effect for bad grammar and wrong numbers or names. Returns the errors. */
export function verifyWording(
  { now, without }: CounterfactualSentences,
  finding: CounterfactualFinding,
  plan: RunPlan,
): readonly string[] {
  const fullText = `${now} ${without ?? ''}`
  const claims = [...finding.now, ...finding.without]
  const numbers = claims.flatMap((claim) => getClaimNumbers(claim, plan))
  // Remove names and request data first, because they may contain digits.
  const bare = [...getNodeNames(plan), ...claims.flatMap(getQuotedData)]
    .toSorted((a, b) => b.length - a.length)
    .reduce((text, data) => (data === '' ? text : text.replaceAll(data, ' ')), fullText.replaceAll(/“[^”]*”/g, ' '))
  const unexplained = (bare.match(/\d+(\.\d+)?/g) ?? []).filter(
    (number) => !numbers.some((known) => known.includes(number)),
  )
  // A contrast of two counts of writes leaves out where they are stored.
  const unnamed = finding.now
    .filter((claim) => claim.is !== 'writes' || !now.includes(' instead of '))
    .flatMap(getClaimNodes)
    .filter((id) => !fullText.toLowerCase().includes(getNodeName(plan, id).toLowerCase()))
  // With several claims, one may have been dropped to fit the word limit.
  const mayBeTruncated = finding.now.length > 1
  return [
    ...lintSentence(now, plan),
    ...(countWords(now) > 16 || countWords(without ?? '') > 22 ? [NARRATION_TOO_LONG_ERROR] : []),
    ...(without === undefined ? [] : lintSentence(without, plan)),
    ...(unexplained.length > 0 ? [`${unexplained.join(', ')} is in no claim`] : []),
    ...(unnamed.length > 0 && unnamed.length < 9 && !mayBeTruncated ? [`${unnamed.join(', ')} is not named`] : []),
    ...(finding.without.length > 0 && without === undefined && !/ instead of | anyway/.test(now)
      ? ['the other run is not described']
      : []),
  ]
}

function getClaimNumbers(claim: CounterfactualClaim, plan: RunPlan): readonly string[] {
  const [from = 0, to = 0] = 'during' in claim ? (claim.during ?? []) : []
  return [...Object.values(claim), to - from].flatMap((value: unknown) => {
    if (typeof value !== 'number') return Array.isArray(value) ? [String(value.length)] : []
    return [String(value), formatTime(value, plan), formatDuration(value, plan.protocol), spellOutSmallCount(value)]
  })
}

/** Returns the words that contain a digit in a claim's requests, responses and stored values. */
function getQuotedData(claim: CounterfactualClaim): readonly string[] {
  const { op, answer, key, value, values, label, writes, has } = claim as Readonly<Record<string, unknown>>
  const data = JSON.stringify([op, answer, key, value, values, label, writes, has])
  return data.match(/[^\s"[\]{},:]*\d[^\s"[\]{},:]*/g) ?? []
}

const getClaimNodes = (claim: CounterfactualClaim): readonly string[] => {
  if ('node' in claim) return [claim.node]
  if ('client' in claim) return [claim.client]
  if (claim.is === 'writes' && claim.on) return claim.on
  return 'nodes' in claim ? claim.nodes : []
}
