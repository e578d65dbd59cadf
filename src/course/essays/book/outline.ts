/** The summary shown on an essay's card. Keep this module free of imports: the build config loads it. */
export interface EssaySummary {
  readonly title: string
  readonly question: string
  /** Estimated reading time, including the figures but not the sources. */
  readonly minutes: number
}

const WORDS_PER_MINUTE = 180
const MINUTES_PER_FIGURE = 0.75

/** Extracts the title, opening question and reading time of a valid essay. The first two must not have links. */
export function extractEssaySummary(markdown: string): EssaySummary {
  const parts = markdown.split(/^```.*$/m)
  const prose = parts.filter((_, i) => i % 2 === 0).join('')
  const [title = '', question = ''] = prose.trim().split(/\s*\n\s*\n/, 2)
  const figures = (parts.length - 1) / 2
  const [body = ''] = prose.split(/^## Sources$/m)
  const minutes = body.split(/\s+/).length / WORDS_PER_MINUTE + figures * MINUTES_PER_FIGURE
  return {
    title: title.replace(/^# /, ''),
    question: question.replace(/^([*_])(.*)\1$/s, '$2'),
    minutes: Math.max(1, Math.round(minutes)),
  }
}

/** Extracts the section headings of a valid essay, except that of its list of sources. */
export const extractEssayHeadings = (markdown: string): readonly string[] =>
  (markdown.match(/(?<=^## ).+/gm) ?? []).filter((heading) => heading !== 'Sources')
