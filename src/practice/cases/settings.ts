import { NotationError, parseNotationLine, splitListItems, type NotationLine } from './notation.ts'

/** Helpers of the kinds whose lines are all settings, such as `bits 4`. */

export interface NotationSetting {
  readonly line: NotationLine
  readonly items: readonly string[]
}

/** Groups the lines by keyword. `example` is a valid line, for the error about any other line. */
export function groupLinesByKeyword<Keyword extends string>(
  lines: readonly NotationLine[],
  keywords: readonly Keyword[],
  example: string,
): Record<Keyword, NotationSetting[]> {
  const groups = Object.fromEntries(keywords.map((keyword) => [keyword, [] as NotationSetting[]]))
  for (const line of lines) {
    const statement = parseNotationLine(line, keywords)
    if (statement.type !== 'setting') {
      const remedy = `Start it with one of: ${keywords.join(', ')}. For example: ${example}.`
      throw new NotationError(line.number, 'syntax', 'This line cannot be read.', remedy)
    }
    groups[statement.keyword]?.push({ line, items: splitListItems(statement.rest.replace(/^=/, '')) })
  }
  return groups as Record<Keyword, NotationSetting[]>
}

/** Returns the line and the value of an optional setting that takes one value. */
export function readSingleValueSetting([first, second]: readonly NotationSetting[], keyword: string) {
  if (second)
    throw new NotationError(
      second.line.number,
      'duplicate',
      `'${keyword}' is given twice.`,
      'Remove one of the two lines.',
    )
  if (!first) return undefined
  const [item, extra] = first.items
  if (item !== undefined && extra === undefined) return { line: first.line, item }
  throw new NotationError(first.line.number, 'syntax', `'${keyword}' takes one value.`, 'Give exactly one number.')
}

/** Returns the choice that a setting such as `ticks sends` names. */
export function readChoice<Choice extends string>(
  { line, items }: NotationSetting,
  keyword: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((candidate) => candidate === items.join(' ').toLowerCase())
  if (choice) return choice
  const remedy = `Write ${choices.map((candidate) => `'${keyword} ${candidate}'`).join(' or ')}.`
  throw new NotationError(line.number, 'syntax', `'${keyword}' needs one rule.`, remedy)
}
