/**
 * Scrolls to the sentence that a link names in `?find=`, and marks it. The browser's text fragments cannot do this for
 * text that a script renders, or for a sentence with a formula.
 */

/** Only these are compared, because the page may lay out punctuation, spaces and formulas in its own way. */
const LETTER_OR_DIGIT = /[a-z\d]/gi

interface Letter {
  readonly node: Text
  readonly offset: number
}

function listLetters(node: Node): readonly Letter[] {
  if (node instanceof Text)
    return [...node.data.matchAll(LETTER_OR_DIGIT)].map(({ index }) => ({ node, offset: index }))
  return node instanceof SVGElement ? [] : [...node.childNodes].flatMap(listLetters)
}

/** Prefers a whole heading or line to the same words inside a longer one. */
function findText(root: Element, text: string): Range | undefined {
  const wanted = text.match(LETTER_OR_DIGIT)?.join('')
  if (wanted === undefined) return undefined

  const letters = listLetters(root)
  const content = letters.map(({ node, offset }) => node.data[offset]).join('')
  const starts = [...content.matchAll(new RegExp(wanted, 'g'))].map(({ index }) => index)
  const startsNode = (index: number) => letters[index]?.node !== letters[index - 1]?.node
  const start = starts.find((index) => startsNode(index) && startsNode(index + wanted.length)) ?? starts[0] ?? -1
  const first = letters[start]
  const last = letters[start + wanted.length - 1]
  if (!first || !last) return undefined

  const range = new Range()
  range.setStart(first.node, first.offset)
  range.setEnd(last.node, last.offset + 1)
  return range
}

function findScrollingPanel(element: Element | null): Element | undefined {
  if (!element || element === document.body) return undefined

  const scrolls = getComputedStyle(element).overflowY === 'auto' && element.scrollHeight > element.clientHeight
  return scrolls ? element : findScrollingPanel(element.parentElement)
}

/** Returns false if `root` does not contain the text. */
export function revealText(root: Element, text: string): boolean {
  const range = findText(root, text)
  const element = range?.startContainer.parentElement
  if (!range || !element) return false

  document.documentElement.toggleAttribute('data-linked-text', true)
  if ('highlights' in CSS) CSS.highlights.set('linked-text', new Highlight(range))
  else getSelection()?.addRange(range)

  element.closest('details')?.toggleAttribute('open', true)

  // `scrollIntoView` would also move the ancestors that the user cannot scroll back.
  const panel = findScrollingPanel(element)
  const { top, height } = panel?.getBoundingClientRect() ?? { top: 0, height: innerHeight }
  // On a phone, a chapter's figure covers the upper half.
  const targetTop = top + height * (element.closest('.essay-figure-row') ? 0.6 : 0.3)
  const scroller = panel ?? window
  scroller.scrollBy({ top: range.getBoundingClientRect().top - targetTop, behavior: 'instant' })
  return true
}

/** Reveals the linked sentence of a chapter or of notes. After Back or a reload, the reader keeps their position. */
export async function revealLinkedText(): Promise<void> {
  const text = new URLSearchParams(location.search).get('find')
  const article = document.querySelector('article')
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  if (text === null || !article || (visit && visit.type !== 'navigate')) return

  // The first layout requests the fonts, which then move the text.
  await new Promise(requestAnimationFrame)
  await document.fonts.ready
  revealText(article, text)
}
