import { isRecord } from '#engine/simulator/scenario/errors.ts'
import { tryParseJson, webStorageItem } from '#visualizer/base/ui/browser/web-storage.ts'
import { describeBinaryFile } from '#engine/lib/binary-file.ts'

/** A user's own chapter, saved in session storage. `?essay=own` shows it, even after a reload. */
export interface CustomChapter {
  readonly file: string
  /** The file's text, or `null` if the file is too large to store. */
  readonly markdown: string | null
}

export const CUSTOM_ESSAY_ID = 'own'

/** The largest chapter file that is stored: above the parser's own limit, and below the storage quota. */
const MAX_FILE_BYTES = 1_000_000

const stored = webStorageItem('sessionStorage', 'faultline.essay')

export const isChapterFile = ({ name }: File): boolean => /\.(?:md|markdown)$/i.test(name)

/** Stores a chapter file and navigates to the page that shows it. Returns an error message if it is not text, or storage fails. */
export async function openChapterFile(file: File): Promise<string | undefined> {
  const chapter: CustomChapter = { file: file.name, markdown: file.size > MAX_FILE_BYTES ? null : await file.text() }
  const problem = describeBinaryFile(`“${file.name}”`, chapter.markdown ?? '')
  if (problem) return problem
  if (stored.write(JSON.stringify(chapter)))
    return `Cannot open “${file.name}” because browser storage is full or blocked. Allow this site to store data, or try again in a new tab.`
  // Reloading preserves the author's scroll position.
  if (location.search === `?essay=${CUSTOM_ESSAY_ID}`) location.reload()
  else location.assign(`?essay=${CUSTOM_ESSAY_ID}`)
  return undefined
}

export function loadCustomChapter(): CustomChapter | undefined {
  const chapter = tryParseJson(stored.read())
  if (!isRecord(chapter)) return undefined
  const { file, markdown } = chapter
  return { file: String(file), markdown: typeof markdown === 'string' ? markdown : null }
}
