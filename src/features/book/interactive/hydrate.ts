import { originOf, type FigureData } from '../chapter.ts'
import { FigureView, type Page } from './FigureView.ts'
import { handleWords } from './handles.ts'
import { fitForPrint } from './print.ts'
import { voiceIn } from './announcer.ts'
import '../essay.css'
import '../figure.css'

/** Of a figure, so much is in sight while it plays. */
const SEEN = 0.35
const BETWEEN_WAKING_MS = 1200

/** Brings the figures of an `Article` to life, each when it comes near, until the returned function is called. */
export function hydrateFigures(
  article: HTMLElement,
  cast: FigureData,
  from: Pick<Page, 'lab' | 'protocolOf'>,
): () => void {
  const stopping = new AbortController()
  const { signal } = stopping
  const reduced = matchMedia('(prefers-reduced-motion: reduce)')
  const speak = voiceIn(article, signal)
  const showing = new Map<FigureView, readonly (() => void)[]>()
  let touched: FigureView | undefined
  const onTouch = (view: FigureView) => {
    touched = view
    speak(view.sentence, true)
  }
  const onChange = (view: FigureView) => {
    for (const show of showing.get(view) ?? []) show()
    if (view === touched && isInSight(view.box)) speak(view.sentence, false)
  }
  const page = { ...from, isStill: () => reduced.matches, onChange, onTouch, signal }

  for (const figure of cast.figures) {
    const box = article.querySelector<HTMLElement>(`[data-name="${figure.name}"]`)
    if (!box) continue
    const view = new FigureView(box, figure, { ...page, origin: originOf(cast, figure) })
    const touch = () => {
      onTouch(view)
      if (!isInSight(box) || isSentenceBelow(box)) bringIntoSight(box, reduced.matches)
    }
    const words = [...article.querySelectorAll<HTMLElement>(`[data-of="${figure.name}"]`)]
    showing.set(
      view,
      words.flatMap((element) => handleWords({ element, view, touch, signal }) ?? []),
    )
    onChange(view)
    watch(view, signal)
  }

  const takeBack = (event: KeyboardEvent) => {
    const isAsked = event.key.toLowerCase() === (event.ctrlKey || event.metaKey ? 'z' : 'u')
    if (!isAsked || !touched || !isInSight(touched.box)) return
    event.preventDefault()
    touched.running.undo()
    onTouch(touched)
  }
  addEventListener('keydown', takeBack, { signal })
  const tellAll = (what: 'attend' | 'stand') => () => showing.forEach((_, { running }) => running[what]())
  addEventListener('scroll', tellAll('attend'), { signal, passive: true })
  addEventListener('beforeprint', tellAll('stand'), { signal })
  fitForPrint(article, signal)
  void wakeInTurn([...showing.keys()], signal)
  return () => stopping.abort()
}

/** While the beginning is read, so that little is left to be done during a scroll. */
async function wakeInTurn(views: readonly FigureView[], signal: AbortSignal): Promise<void> {
  for (const { running } of views) {
    await new Promise((resolve) => {
      setTimeout(resolve, BETWEEN_WAKING_MS)
    })
    if (signal.aborted) return
    await running.wake()
  }
}

/** Its run is made a screen ahead at the latest, and plays while it is in sight. */
function watch({ box, running }: FigureView, signal: AbortSignal): void {
  const near = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return
      near.disconnect()
      void running.wake()
    },
    { rootMargin: '100% 0px' },
  )
  const seen = new IntersectionObserver((entries) => running.see((entries.at(-1)?.intersectionRatio ?? 0) >= SEEN), {
    threshold: SEEN,
  })
  for (const observer of [near, seen]) {
    observer.observe(box)
    signal.addEventListener('abort', () => observer.disconnect())
  }
}

function isInSight(box: HTMLElement): boolean {
  const { top, bottom, height } = box.getBoundingClientRect()
  return Math.min(bottom, innerHeight) - Math.max(top, 0) >= 0.75 * Math.min(height, innerHeight)
}

const isSentenceBelow = (box: HTMLElement): boolean =>
  (box.querySelector('.essay-said')?.getBoundingClientRect().bottom ?? 0) > innerHeight

const bringIntoSight = (box: HTMLElement, isAtOnce: boolean): void =>
  box.scrollIntoView({ block: 'nearest', behavior: isAtOnce ? 'instant' : 'smooth' })
