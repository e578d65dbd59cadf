import { expect, test } from 'vitest'
import { chapters } from '../../../view-model/essay/chapters.ts'
import type { EssayBlock } from '../../../view-model/essay/essay.ts'
import { parseEssay } from '../../../view-model/essay/parser/parse-essay.ts'
import { scenesOf } from './scenes.ts'

test.each(chapters)('the scenes of $name hold each block once, in its order', async ({ markdown }) => {
  const { essay } = parseEssay(await markdown())
  const { scenes, rule } = scenesOf(essay)
  const shown = scenes.flatMap(({ before, figure, held, after }) =>
    before.concat(figure === undefined ? [] : [{ is: 'figure', figure }], held, after),
  )
  expect([...shown, { is: 'rule', words: rule }]).toEqual(essay.sections.flatMap(({ blocks }) => blocks))
})

test('each of two figures under one heading is held for its own words, and for one paragraph more', () => {
  const plain: EssayBlock = { is: 'paragraph', words: ['So it is.'] }
  const verb = (figure: string): EssayBlock => ({
    is: 'paragraph',
    words: [{ is: 'act', act: 'cut', figure, words: ['Cut'] }],
  })
  const [a, b] = ['a', 'b'].map((figure): EssayBlock => ({ is: 'figure', figure })) as [EssayBlock, EssayBlock]
  const blocks = [plain, a, plain, verb('a'), plain, plain, verb('b'), b, plain, plain]
  const { scenes } = scenesOf({
    title: '',
    question: '',
    minutes: 1,
    footerLinks: [],
    figures: [],
    sections: [{ blocks }],
  })
  expect(scenes.map(({ before, figure, held, after }) => [before.length, figure, held.length, after.length])).toEqual([
    [1, 'a', 3, 1],
    [1, 'b', 1, 1],
  ])
})
