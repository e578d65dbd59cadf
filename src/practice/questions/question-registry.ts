import type { QuestionCatalogEntry } from './catalog.ts'
import type { QuestionType } from './question-type.ts'

/** Each file is named `<type>.v<version>.ts`. A published version never changes its questions; add a new one instead. */
const modules = import.meta.glob<QuestionType>(['./*/*.v*.ts', '!**/*.test.ts'], { import: 'questionType' })

const versions = Object.entries(modules).map(([path, load]) => {
  const [, id = '', version] = /([\w-]+)\.v(\d+)\.ts$/.exec(path) ?? []
  return { id, version: Number(version), load }
})

/** Returns the version that new questions of a type use, or 0 for an unknown type. */
export const getLatestQuestionVersion = (id: string): number =>
  Math.max(0, ...versions.filter((entry) => entry.id === id).map(({ version }) => version))

/** Returns `undefined` for an unknown type or version. */
export const loadQuestionType = async (id: string, version: number): Promise<QuestionType | undefined> =>
  versions.find((entry) => entry.id === id && entry.version === version)?.load()

/** A version of a question type, with its entry in the catalog. */
export interface LoadedQuestionType {
  readonly entry: QuestionCatalogEntry
  readonly version: number
  readonly type: QuestionType
}

export async function loadLatestQuestionType(entry: QuestionCatalogEntry): Promise<LoadedQuestionType> {
  const version = getLatestQuestionVersion(entry.id)
  const type = await loadQuestionType(entry.id, version)
  if (!type) throw new Error(`The question type '${entry.id}' is in the catalog but has no file.`)
  return { entry, version, type }
}
