/** Between the things of a list, else between a key and its value, else between words. */
const JOINTS = [/(?<=,) /, /(?<==) /, / /]

/** A short text whole, in one line or else in two; undefined: it does not fit. */
export function inTwo(text: string, fits: (line: string, of: 1 | 2) => boolean): readonly string[] | undefined {
  if (fits(text, 1)) return [text]
  const parts = text.split(JOINTS.find((joint) => joint.test(text)) ?? ' ')
  return parts
    .slice(1)
    .map((_, i) => [parts.slice(0, i + 1).join(' '), parts.slice(i + 1).join(' ')])
    .find((lines) => lines.every((line) => fits(line, 2)))
}

/** A text in at most `most` lines that fit; what is left over is cut off with an ellipsis. */
export function wrapped(text: string, fits: (line: string) => boolean, most: number): readonly string[] {
  const words = text.split(' ')
  const lines: string[] = []
  while (words.length > 0 && lines.length < most) {
    let line = words.shift() ?? ''
    while (words[0] !== undefined && fits(`${line} ${words[0]}`)) line += ` ${words.shift()}`
    lines.push(line)
  }
  if (words.length === 0) return lines
  let last = lines.pop() ?? ''
  while (last.includes(' ') && !fits(`${last} …`)) last = last.slice(0, last.lastIndexOf(' '))
  return [...lines, `${last} …`]
}
