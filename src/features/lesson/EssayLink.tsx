import { findChapterCover } from '../../view-model/essay/chapter-covers.ts'
import { Section } from '../../ui/components/Section.tsx'
import { translate } from '../../lib/i18n.ts'
import { getUrlsFromLab } from '../book/urls.ts'
import { strings } from './strings.ts'

/** A link to the essay of a chapter, given the chapter's title (e.g. `5 · Leaders and replicas`). */
export function EssayLink({ chapter }: { chapter: string }) {
  const cover = findChapterCover(chapter)
  if (!cover) return null
  return (
    <Section title={strings.essay()}>
      <a href={getUrlsFromLab().chapter(cover)} className="block min-h-11 text-14">
        <span className="block underline underline-offset-4">{translate(cover.title)}</span>{' '}
        <span className="text-muted">{translate(cover.question)}</span>
      </a>
    </Section>
  )
}
