import type { ReactNode } from 'react'
import { chapterCovers } from '../../view-model/essay/chapter-covers.ts'
import { fromLab, isOneFile } from './addresses.ts'

/** What `?essay=5` comes to: on to the chapter's own page where it has one, and then nothing is shown here. `?essay` is the list of all. */
export async function enterEssay(asked: string): Promise<ReactNode> {
  const cover = chapterCovers.find(({ number }) => String(number) === asked)
  if (isOneFile || (!cover && asked !== '')) return (await import('./page.tsx')).essayPage(asked)
  const { chapter, contents } = fromLab()
  const rest = new URLSearchParams(location.search)
  rest.delete('essay')
  const address = new URL(cover ? chapter(cover) : contents, location.href)
  address.search = rest.toString()
  address.hash = location.hash
  location.replace(address)
  return null
}
