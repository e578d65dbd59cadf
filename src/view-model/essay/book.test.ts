import { describe, expect, test } from 'vitest'
import { essayChapters } from './book/chapters.ts'
import { extractEssaySummary } from './book/outline.ts'
import { getNonTextInlineNodes, getEssaySectionTexts } from './ast.ts'
import { parseEssay } from './parser/essay.ts'

/** These tests check the structure of each chapter. `book.figures.test.ts` runs the figures. */

test('chapters are numbered consecutively from 1', () => {
  expect(essayChapters.map(({ number }) => number)).toEqual(essayChapters.map((_, i) => i + 1))
})

/** Chapter 6 covers both Raft and Paxos, so it may be longer than the others. */
const getMaxMinutes = (chapter: number): number => (chapter === 6 ? 16 : 11)

describe.each(essayChapters)('$name', async ({ number, markdown }) => {
  const text = await markdown()
  const { essay } = parseEssay(text)

  test(`takes 8 to ${getMaxMinutes(number)} minutes to read, and its cover matches the parsed essay`, () => {
    expect(essay).toMatchObject(extractEssaySummary(text))
    expect(essay.minutes).toBeGreaterThanOrEqual(8)
    expect(essay.minutes).toBeLessThanOrEqual(getMaxMinutes(number))
  })

  test('ends with a principle, at least two scenario links and a link to the next chapter', () => {
    expect(essay.sections.at(-1)?.blocks.at(-1)?.is).toBe('rule')
    expect(essay.footerLinks.filter(({ is }) => is === 'scenario').length).toBeGreaterThanOrEqual(2)
    const next = essay.footerLinks.flatMap((link) => (link.is === 'essay' ? [link.chapter] : []))
    expect(next).toEqual(number < essayChapters.length ? [number + 1] : [])
  })

  test('lists its sources', () => {
    expect(essay.sources?.blocks).toMatchObject([{ is: 'list' }])
  })

  test('has a link in the prose for every control and action of its figures', () => {
    const offered = essay.sections
      .flatMap(getEssaySectionTexts)
      .flatMap(getNonTextInlineNodes)
      .flatMap((inline) => {
        if (inline.is === 'act') return `${inline.figure} ${inline.act}`
        if (inline.is === 'number') return `${inline.figure} ${inline.number}`
        return inline.is === 'choice' ? `${inline.figure} ${inline.choice}=${inline.option}` : []
      })
    const required = essay.figures.flatMap(({ name, acts, numbers, choices }) =>
      [
        ...Object.keys({ ...acts, ...numbers }),
        ...Object.entries(choices).flatMap(([choice, { of }]) =>
          Object.keys(of).map((option) => `${choice}=${option}`),
        ),
      ].map((control) => `${name} ${control}`),
    )
    expect(required.filter((control) => !offered.includes(control))).toEqual([])
  })
})
