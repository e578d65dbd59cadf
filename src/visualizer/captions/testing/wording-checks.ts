import type { RunPlan } from '#engine/simulator/plan.ts'
import { getNodeName } from '#visualizer/scene/text/format.ts'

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
