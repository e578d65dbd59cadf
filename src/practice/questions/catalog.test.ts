import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { algorithmCatalog } from '../../content/algorithms.ts'
import { scenarioIds } from '../../content/scenario-registry.ts'
import { getQuestionUrlPath, parseQuestionFragment } from './url.ts'
import { questionCatalog } from './catalog.ts'

test('the catalog lists exactly the types that have a file', () => {
  const ids = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' }).flatMap(
    (path) => /([\w-]+)\.v1\.ts$/.exec(path)?.[1] ?? [],
  )
  expect(questionCatalog.map(({ id }) => id).toSorted()).toEqual(ids.toSorted())
})

test('the catalog names only existing algorithms and scenarios', () => {
  const slugs = algorithmCatalog.map(({ slug }) => slug)
  expect(slugs).toEqual(expect.arrayContaining(questionCatalog.flatMap(({ algorithms }) => algorithms)))
  expect(scenarioIds).toEqual(expect.arrayContaining(questionCatalog.map(({ scenario }) => scenario)))
})

test('a link names a type, a version and a seed', () => {
  const address = { type: 'lamport', version: 1, seed: 4_294_967_295 }
  expect(getQuestionUrlPath(address)).toBe('/practice/lamport/#v1/4294967295')
  expect(parseQuestionFragment('lamport', 'v1/4294967295')).toEqual(address)
  for (const fragment of ['', 'v1', 'v1/', 'v1/-1', 'v1/1.5', 'v1/1e3', 'v1/4294967296', '1/2', 'v1/2/3'])
    expect(parseQuestionFragment('lamport', fragment), fragment).toBeUndefined()
})
