import { expect, test } from 'vitest'
import { loadQuestionType } from '#practice/questions/question-registry.ts'
import { parseAuthoredFragment } from '#practice/questions/url.ts'
import { TextIndex } from '../text-index.ts'
import { readWrittenQuestionText } from './questions.ts'

test('a search result opens the written question that it quotes', async () => {
  const index = new TextIndex()
  index.add(await readWrittenQuestionText({ id: 'raft', title: 'Raft', summary: '' }), 'Raft')

  const [match] = index.search('prove log matching')
  const [path, fragment = ''] = match?.excerpt.link.split('#') ?? []
  const loaded = await loadQuestionType(parseAuthoredFragment('raft', fragment)?.type ?? '')
  expect(path).toBe('/practice/topics/raft/')
  expect(loaded?.type.written?.question).toContain(match?.excerpt.text)
})
