import type { Plan } from '../../../../core/engine/plan.ts'
import { nameOf, timeText } from '../../../scene/display-names.ts'
import { durationText } from '../../../scene/units.ts'
import type { Claim, Finding } from '../claims.ts'
import { countText } from '../phrases.ts'
import type { Sentences } from '../sentences.ts'

/** `one of them are`, `two drones is`: where a sentence, or what follows a comma, begins with a number. */
const isMiscounted = (text: string): boolean =>
  /(^|, (?:(?:and|but|so) )?)(?:one \S+ (?:are|have)|(?:two|three|four|five|six|seven|eight|nine|ten|\d\d+) \S+ (?:is|has))\b/i.test(
    text,
  )

const namesIn = (plan: Plan): readonly string[] => [
  ...plan.nodes.map(({ name }) => name),
  ...plan.script.flatMap((line) => (line.do === 'add' ? nameOf(plan, line.node) : [])),
]

/** What no sentence of the page may look like, whatever it says. */
export function slipsIn(text: string, plan: Plan): readonly string[] {
  const names = new Set(namesIn(plan))
  const strangers = [...text.matchAll(/\b[SDW]\d+\b/g)].filter(
    ([word]) => !names.has(word) && !text.includes(`“${word}`),
  )
  return [
    ...(/\{(name|count|who|node|write|time|what|number|text)\}|undefined|NaN|Infinity|\[object|null\b/.test(text)
      ? ['a placeholder']
      : []),
    ...(/ {2}|^\s|\s$|\s[.,]|\.\./.test(text) ? ['spaces or stops'] : []),
    ...(/^[^\p{Ll}]/u.test(text) ? [] : ['no capital']),
    ...(/[.?!]”?$/.test(text) ? [] : ['no full stop']),
    ...(strangers.length > 0 ? [`nobody is called ${strangers.join(', ')}`] : []),
    ...(/’s (the|a)\b/.test(text.replaceAll(/“[^”]*”/g, '')) ? ['two articles'] : []),
    ...(isMiscounted(text) ? ['one or many'] : []),
  ]
}

const wordsIn = (text: string): number => (text.replaceAll(/ = /g, '=').match(/[^\s]+/g) ?? []).length

export const TOO_LONG = 'nobody reads that many words'

/** Where a sentence says something else than its claims. */
export function slipsBetween({ now, without }: Sentences, finding: Finding, plan: Plan): readonly string[] {
  const said = `${now} ${without ?? ''}`
  const claims = [...finding.now, ...finding.without]
  const numbers = claims.flatMap((claim) => numbersIn(claim, plan))
  // What people asked for, and names, may have numbers of their own.
  const bare = [...namesIn(plan), ...claims.flatMap(ownTextIn)]
    .toSorted((a, b) => b.length - a.length)
    .reduce((text, own) => (own === '' ? text : text.replaceAll(own, ' ')), said.replaceAll(/“[^”]*”/g, ' '))
  const strange = (bare.match(/\d+(\.\d+)?/g) ?? []).filter((number) => !numbers.some((each) => each.includes(number)))
  const nameless = finding.now
    .flatMap(nodesIn)
    .filter((id) => !said.toLowerCase().includes(nameOf(plan, id).toLowerCase()))
  // A cause may have been left out for want of room.
  const isShort = finding.now.length > 1
  return [
    ...slipsIn(now, plan),
    ...(wordsIn(now) > 16 || wordsIn(without ?? '') > 22 ? [TOO_LONG] : []),
    ...(without === undefined ? [] : slipsIn(without, plan)),
    ...(strange.length > 0 ? [`${strange.join(', ')} stands in no claim`] : []),
    ...(nameless.length > 0 && nameless.length < 9 && !isShort ? [`${nameless.join(', ')} is not named`] : []),
    ...(finding.without.length > 0 && without === undefined && !/ instead of | all the same/.test(now)
      ? ['the other run is not told']
      : []),
  ]
}

function numbersIn(claim: Claim, plan: Plan): readonly string[] {
  const [from = 0, to = 0] = 'during' in claim ? (claim.during ?? []) : []
  return [...Object.values(claim), to - from].flatMap((value: unknown) => {
    if (typeof value !== 'number') return Array.isArray(value) ? [String(value.length)] : []
    return [String(value), timeText(value, plan), durationText(value, plan.protocol), countText(value)]
  })
}

/** What somebody has asked for, was told, or has. */
function ownTextIn(claim: Claim): readonly string[] {
  const { op, answer, key, value, values, label, writes, has } = claim as Readonly<Record<string, unknown>>
  const own = JSON.stringify([op, answer, key, value, values, label, writes, has])
  return own.match(/[^\s"[\]{},:]*\d[^\s"[\]{},:]*/g) ?? []
}

const nodesIn = (claim: Claim): readonly string[] => {
  if ('node' in claim) return [claim.node]
  if ('client' in claim) return [claim.client]
  if (claim.is === 'writes' && claim.on) return claim.on
  return 'who' in claim ? [claim.who].flat() : []
}
