import { useEffect, useRef, type ReactNode } from 'react'
import { chapterCovers } from '../../view-model/essay/chapter-covers.ts'
import { EssayError } from '../../view-model/essay/essay-error.ts'
import type { Essay } from '../../view-model/essay/essay.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { yieldToBrowser } from '../../ui/state/time-slicing.ts'
import { readInlinedAsset } from '../../ui/browser/inlined-asset.ts'
import { markPagePartLoading } from '../../ui/browser/prerender-handoff.ts'
import { useTheme } from '../../ui/state/theme.ts'
import { fromLab, labFrom } from './addresses.ts'
import { hydrateFigures } from './interactive/hydrate.ts'
import { castOf } from './figure-data.ts'
import type { FigureData, ReadChapter } from './chapter.ts'
import { Article, Head } from './components/Article.tsx'
import { Book, ChooseChapter, Contents, OtherChapters } from './components/Book.tsx'
import { takeChapters } from './custom/files.ts'
import { OWN, ownChapter } from './custom/storage.ts'
import { strings } from './strings.ts'
import { runLongTask, isAbortError } from '../../ui/state/long-task.ts'

/** In the lab's place, what has no page of its own: somebody's own chapter, and the whole book where the page is one file. */
export async function essayPage(asked: string): Promise<ReactNode> {
  takeChapters(fromLab().lab)
  // The lab's opening picture holds keys back until the page is ready.
  markPagePartLoading()()
  if (asked === OWN) return ownPage()
  const chapter = (await readInlinedAsset<readonly ReadChapter[]>('book'))?.find(
    ({ number }) => String(number) === asked,
  )
  if (chapter) return shown(chapter.essay, chapter.number)
  return pageWith(strings.bookTitle(), <Contents lead={asked === '' ? undefined : strings.noChapter({ asked })} />)
}

async function ownPage(): Promise<ReactNode> {
  const own = ownChapter()
  if (!own) return asking(strings.theBook(), strings.dropOne(), strings.dropWhat())
  const refused = (why: string) => asking(own.file, strings.notOpened(), why)
  if (own.markdown === null) return refused(strings.tooLarge())
  const { openEssay } = await import('../../view-model/essay/open-essay.ts')
  const { markdown } = own
  try {
    const essay = await runLongTask(strings.checkingFigures(), (signal) =>
      openEssay(markdown, () => yieldToBrowser().then(() => signal.throwIfAborted())),
    )
    return await shown(essay, undefined)
  } catch (error) {
    if (isAbortError(error)) return refused(strings.cancelled())
    if (error instanceof EssayError) return refused(error.message)
    throw error
  }
}

const asking = (kicker: string, title: string, question: string): ReactNode =>
  pageWith(title, <Head kicker={kicker} title={title} question={question} />, <ChooseChapter />)

async function shown(essay: Essay, number: number | undefined): Promise<ReactNode> {
  const alive = (
    <Alive cast={await castOf(essay)} lab={labFrom(fromLab(), number)}>
      <Article essay={essay} number={number} />
    </Alive>
  )
  const foot = number === undefined ? <ChooseChapter /> : <OtherChapters current={number} />
  return pageWith(essay.title, alive, foot, essay.figures)
}

function pageWith(title: string, main: ReactNode, foot?: ReactNode, figures: Essay['figures'] = []): ReactNode {
  document.title = strings.title({ title })
  return (
    <Book around={{ addresses: fromLab(), covers: chapterCovers, figures }} foot={foot}>
      {main}
    </Book>
  )
}

function Alive({ cast, lab, children }: { cast: FigureData; lab: string; children: ReactNode }) {
  const box = useRef<HTMLDivElement>(null)
  useTheme()
  useEffect(() => {
    if (box.current) return hydrateFigures(box.current, cast, { lab, protocolOf: loadProtocolFor })
  }, [cast, lab])
  return <div ref={box}>{children}</div>
}
