import { inputLimits } from '../../core/engine/input-limits.ts'
import { statedIn, unseal } from './envelope.ts'
import { LinkError } from './error.ts'

const beginning = /(?:#|%23)([A-Z][\w-]{8,})/g
/** What mail programs put between two pieces of a long address. */
const broken = /^=?[ \t]*\r?\n[> \t]*([\w-]+)/
/** Between an address and the same once more: as what it leads to, and as what is read. */
const isTwofold = /^"?[ \t]*(?:>|\]\(|<)[^\n]*$/

/** A link from # on, and what else stands in its line: often a name. */
export interface Found {
  readonly link: string
  readonly beside: string
}

/** The links in a text, whatever is around them; also those that have come to harm. */
export function linksIn(text: string): readonly Found[] {
  const found: { readonly link: string; readonly from: number; readonly to: number }[] = []
  for (const match of text.matchAll(beginning)) {
    const last = found.at(-1)
    if (last && match.index < last.to) continue
    const next = wholeFrom(match[1] ?? '', text, match.index + match[0].length)
    const isAgain = last?.link === next.link && isTwofold.test(text.slice(last.to, match.index))
    if (isAgain) found.pop()
    found.push({ ...next, from: match.index })
  }
  return found.map(({ link, from, to }, at) => {
    const before = text.slice(found[at - 1]?.to ?? 0, from)
    const next = found[at + 1]
    const after = text.slice(to, next?.from)
    const newline = after.indexOf('\n')
    // What stands before another link of the line is that one's.
    const rest = newline >= 0 ? after.slice(0, newline) : next ? '' : after
    return { link, beside: besideIn(before.slice(before.lastIndexOf('\n') + 1), rest) }
  })
}

const BESIDE_LONGEST = 100
/** The address before a link is shorter, and so is what stands beside it. */
const LOOKED_THROUGH = 1000

/** Without the address that leads to the link, and what parts the cells of a table. */
const besideIn = (before: string, after: string): string =>
  `${before.slice(-LOOKED_THROUGH).replace(/[^\s"'<>(;,|]*$/, '')} ${after.slice(0, LOOKED_THROUGH)}`
    .replaceAll(/[\s"'<>()[\];,|]+/g, ' ')
    .trim()
    .slice(0, BESIDE_LONGEST)

/** No link ends in one of these. */
const withoutEnd = (link: string): string => link.replace(/(?<![-_])[-_]+$/, '')

/** Puts together what a mail has broken over several lines, if a whole link comes of it. */
function wholeFrom(begun: string, text: string, end: number): { readonly link: string; readonly to: number } {
  const asItIs = { link: `#${begun}`, to: end }
  const length = (statedIn(begun.slice(1))?.whole ?? Infinity) + '#C'.length
  if (length > inputLimits.linkChars || asItIs.link.length === length) return asItIs
  let { link, to } = asItIs
  while (link.length < length) {
    const [gap, more] = broken.exec(text.slice(to, to + 400)) ?? []
    if (gap === undefined || more === undefined) return asItIs
    link += more
    to += gap.length
  }
  const whole = withoutEnd(link)
  return whole.length === length && isWhole(whole) ? { link: whole, to } : asItIs
}

function isWhole(link: string): boolean {
  try {
    unseal(link)
    return true
  } catch (error) {
    if (error instanceof LinkError) return false
    throw error
  }
}
