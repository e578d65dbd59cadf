import { useLayoutEffect } from 'react'
import { create } from 'zustand'
import { questionCatalog, type QuestionCatalogEntry } from '../../../practice/questions/catalog.ts'
import {
  getLatestQuestionVersion,
  loadQuestionType,
  type LoadedQuestionType,
} from '../../../practice/questions/question-registry.ts'
import type { QuestionType } from '../../../practice/questions/question-type.ts'
import { markPagePartLoading } from '../../../ui/browser/page-ready-marker.ts'
import { useAttemptLog } from './attempt-store.ts'

/** The loaded types by `<id>/<version>`. `null` marks a version that does not exist. */
const useTypeCache = create<Readonly<Record<string, QuestionType | null>>>()(() => ({}))

async function loadIntoCache(keys: readonly string[]): Promise<void> {
  const markLoaded = markPagePartLoading()
  try {
    const types = keys.map(async (key) => {
      const [id = '', version] = key.split('/')
      return [key, (await loadQuestionType(id, Number(version))) ?? null] as const
    })
    useTypeCache.setState(Object.fromEntries(await Promise.all(types)))
  } finally {
    markLoaded()
  }
}

/** Loads versions of question types. `types` omits those that are still loading or do not exist. */
export function useQuestionTypes(wanted: readonly { entry: QuestionCatalogEntry; version?: number | undefined }[]) {
  const cache = useTypeCache()
  const requests = wanted.map(({ entry, version = getLatestQuestionVersion(entry.id) }) => ({
    entry,
    version,
    key: `${entry.id}/${version}`,
  }))
  const missing = requests.flatMap(({ key }) => (key in cache ? [] : key)).join()
  useLayoutEffect(() => {
    if (missing !== '') void loadIntoCache(missing.split(','))
  }, [missing])
  const types = requests.flatMap(({ entry, version, key }): LoadedQuestionType[] => {
    const type = cache[key]
    return type ? [{ entry, version, type }] : []
  })
  return { types, isLoading: missing !== '' }
}

/** Returns the attempt log, and loads the latest version of only the question types that occur in it. */
export function usePracticeProgress() {
  const { log } = useAttemptLog()
  const attempted = questionCatalog.filter(({ id }) => log.some(({ type }) => type === id))
  return { log, ...useQuestionTypes(attempted.map((entry) => ({ entry }))) }
}

export const describeUnknownVersion = ({ version }: { readonly version: number }): string =>
  `This link needs version ${version} of these questions, which this copy of Faultline does not have. Check the link, or reload to update Faultline.`
