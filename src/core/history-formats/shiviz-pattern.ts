/** The optional first line of a ShiViz log: a regular expression with `host`, `clock` and `event` groups. */

/** The captured groups of one event, and the line number of its clock. */
interface PatternMatch {
  readonly host: string
  readonly clock: string
  readonly text: string
  readonly line: number
}

/** Suggests a pattern for a log without one: a TLC pattern for TLA+ traces, otherwise a generic one. */
export const suggestShivizPattern = (text: string): string =>
  /^\/\\ Clock = /m.test(text)
    ? String.raw`^State \d+: <(?<event>\w+).*\n(?:/\\.*\n)*?/\\ Host = (?<host>.*)\n(?:/\\.*\n)*?/\\ Clock = "(?<clock>.*)"`
    : String.raw`(?<host>\S+) (?<clock>{.*}) (?<event>.*)`

/** Returns the pattern in the first line, or `undefined` if there is none or it is not a valid `RegExp`. */
export function parseShivizPattern(text: string): RegExp | undefined {
  const [first = ''] = /^.*/.exec(text) ?? []
  if (!['host', 'clock', 'event'].every((group) => first.includes(`(?<${group}>`))) return undefined
  try {
    return new RegExp(first, 'gmd')
  } catch {
    return undefined
  }
}

/** Matches the log's events. `missed` lists the 1-based numbers of unmatched lines that contain a clock. */
export function matchShivizEvents(
  text: string,
  pattern: RegExp,
): { readonly found: readonly PatternMatch[]; readonly missed: readonly number[] } {
  const found: PatternMatch[] = []
  const missed: number[] = []
  let offset = text.indexOf('\n') + 1
  let line = 2
  const advanceTo = (next: number, isUnmatched: boolean) => {
    const skipped = text.slice(offset, next).split('\n')
    if (isUnmatched) {
      for (const [i, content] of skipped.entries()) {
        if (/\{\s*\\?"[^"{}]+"\s*:\s*\d/.test(content)) missed.push(line + i)
      }
    }
    line += skipped.length - 1
    offset = next
  }
  pattern.lastIndex = offset
  for (const match of text.matchAll(pattern)) {
    const { host = '', clock = '', event = '' } = match.groups ?? {}
    advanceTo(match.index, true)
    advanceTo(match.indices?.groups?.['clock']?.[0] ?? match.index, false)
    found.push({ host, clock, text: event, line })
    advanceTo(match.index + match[0].length, false)
  }
  advanceTo(text.length, true)
  return { found, missed }
}
