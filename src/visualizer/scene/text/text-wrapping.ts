/** Line break positions in order of preference: after a comma, after `=`, between words. */
const BREAK_POINTS = [/(?<=,) /, /(?<==) /, / /]

/** Returns the whole text in one or two lines, or `undefined` if it does not fit. */
export function fitInTwoLines(
  text: string,
  fits: (line: string, lineCount: 1 | 2) => boolean,
): readonly string[] | undefined {
  if (fits(text, 1)) return [text]
  const parts = text.split(BREAK_POINTS.find((pattern) => pattern.test(text)) ?? ' ')
  return parts
    .slice(1)
    .map((_, i) => [parts.slice(0, i + 1).join(' '), parts.slice(i + 1).join(' ')])
    .find((lines) => lines.every((line) => fits(line, 2)))
}

export function wrapText(text: string, fits: (line: string) => boolean, maxLines: number): readonly string[] {
  const words = text.split(' ')
  const lines: string[] = []
  while (words.length > 0 && lines.length < maxLines) {
    let line = words.shift() ?? ''
    while (words[0] !== undefined && fits(`${line} ${words[0]}`)) line += ` ${words.shift()}`
    lines.push(line)
  }
  if (words.length === 0) return lines
  let last = lines.pop() ?? ''
  while (last.includes(' ') && !fits(`${last} …`)) last = last.slice(0, last.lastIndexOf(' '))
  return [...lines, `${last} …`]
}
