import type { Step } from '#visualizer/results/why/steps.ts'
import type { Excerpt } from './excerpt.ts'

/** Returns the numbered lines that the command prints, and that the page copies. */
export const formatSteps = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap(({ text, contrast, excerpts }, index) => {
    const number = `${index + 1}. `
    const code = (excerpts ?? []).flatMap(formatExcerpt)
    const details = contrast ? [`${excerpts ? '▶ ' : ''}${contrast}`, ...code] : []
    return [number + text, ...details.map((detail) => ' '.repeat(number.length) + detail)]
  })

const formatExcerpt = ({ title, lines }: Excerpt) => [title, ...lines.map(({ sign, text }) => `${sign} ${text}`)]
