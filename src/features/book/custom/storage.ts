import { isRecord } from '../../../core/engine/errors.ts'
import { tryParseJson, webStorageItem } from '../../../ui/browser/web-storage.ts'
import { strings } from '../strings.ts'

/** Somebody's own chapter, which this tab keeps: `?essay=own` shows it, also after a reload. */
export interface OwnChapter {
  readonly file: string
  /** Null where it is too large to be kept. */
  readonly markdown: string | null
}

export const OWN = 'own'

/** Far more than the reader accepts, and less than a tab can keep. */
const LARGEST_BYTES = 1_000_000

const kept = webStorageItem('sessionStorage', 'faultline.essay')

export const isChapterFile = ({ name }: File): boolean => /\.(?:md|markdown)$/i.test(name)

/** Leaves for the page that shows it, or says what is wrong with it. Where that cannot be, it stays, and returns why. */
export async function openChapterFile(file: File, lab: string): Promise<string | undefined> {
  const own: OwnChapter = { file: file.name, markdown: file.size > LARGEST_BYTES ? null : await file.text() }
  const text = JSON.stringify(own)
  kept.write(text)
  if (kept.read() !== text) return strings.notKept({ file: file.name })
  // A reload keeps the place at which its author was reading.
  if (location.search === `?essay=${OWN}`) location.reload()
  else location.assign(`${lab}?essay=${OWN}`)
  return undefined
}

export function ownChapter(): OwnChapter | undefined {
  const own = tryParseJson(kept.read())
  if (!isRecord(own)) return undefined
  const { file, markdown } = own
  return { file: String(file), markdown: typeof markdown === 'string' ? markdown : null }
}
