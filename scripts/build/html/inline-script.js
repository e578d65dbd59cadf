/// <reference lib="dom" />
/** The script in the head of every prerendered page. Each function is serialized to text, so it must be self-contained. */
import { freezeBase, toInlineScript } from './page-head.js'

/** @typedef {{ withoutLink: string[], withLink: string[] }} Preloads script URLs, by whether the URL has a link to a run */

/**
 * Sets `data-opens` if the app will show something else than the prerendered markup: another `run`, a page `elsewhere`
 * on the site, or an `other` layout.
 */
function hideStaleMarkup() {
  const { dataset } = document.documentElement
  const query = new URLSearchParams(location.search)
  const hasAny = (/** @type {string[]} */ ...names) => names.some((name) => query.has(name))
  const theme = query.get('theme')
  const isPresenting = theme === 'projector'
  if (theme) dataset['theme'] = isPresenting ? 'light' : theme
  if (isPresenting) dataset['presenting'] = ''
  // Some mail and chat clients encode a link's # as %23.
  const [, fragment] = /(?:#|%23)(.+)/.exec(location.href) ?? []
  if (hasAny('embed', 'speaker', 'essay', 'room', 'page')) dataset['opens'] = 'other'
  else if (isPresenting || hasAny('workshop', 'recording')) dataset['opens'] ??= 'elsewhere'
  else if (fragment !== undefined) dataset['opens'] ??= /^(A|v\d)/.test(fragment) ? 'run' : 'elsewhere'
  else if (hasAny('scenario')) dataset['opens'] ??= 'elsewhere'
  else if (hasAny('variant')) dataset['opens'] ??= 'run'
}

/** Sets `data-has-progress` if the course's prerendered progress, which is a new student's, would be wrong. */
function hideStaleProgress() {
  try {
    const hasProgress = ['faultline.path', 'faultline.progress'].some((key) => localStorage.getItem(key) !== null)
    document.documentElement.toggleAttribute('data-has-progress', hasProgress)
  } catch {
    // Storage is unavailable, so there is no progress.
  }
}

/** For a returning visitor, replaces the home page's markup with that of the page that the app will open. */
function showReturningVisitorsPage() {
  const { dataset } = document.documentElement
  if (dataset['opens'] || new URLSearchParams(location.search).has('welcome')) return
  let page = ''
  try {
    const isReturning = localStorage.getItem('faultline.visited') !== null
    if (isReturning || sessionStorage.length > 0) dataset['opens'] = 'elsewhere'
    // A reload restores the tab's saved work.
    if (!isReturning || sessionStorage.getItem('faultline.autosave')?.endsWith(` ${location.pathname}`)) return
    page = localStorage.getItem('faultline.teach') === null ? 'course/' : 'teach/'
  } catch {
    // Storage is unavailable, so treat this as a first visit.
    return
  }
  const show = async () => {
    // The policy of this document forbids the other's style element, but allows a constructed style sheet.
    const [head, css = '', body] = (await (await fetch(page)).text()).split(/<\/?style>/, 3)
    const other = new DOMParser().parseFromString(`${head}${body}`, 'text/html')
    const markup = other.querySelector('.prerender-page')
    if (!markup) return
    const links = [...other.querySelectorAll('link[rel=stylesheet]')]
    await Promise.all(
      links.map((link) => new Promise((resolve) => document.head.appendChild(link).addEventListener('load', resolve))),
    )
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(css)
    document.adoptedStyleSheets = [sheet]
    document.getElementById('prerender')?.replaceWith(markup)
  }
  // The app shows the page anyway.
  show().catch(() => undefined)
}

/**
 * Requests the entry script and the scripts of the run. A `<link>` in the markup would wait for the rest of this script.
 * @param {Preloads} preloads
 */
function preloadScripts({ withoutLink, withLink }) {
  const hasLink = document.documentElement.dataset['opens'] === 'run' && /#|%23/.test(location.href)
  for (const href of hasLink ? withLink : withoutLink)
    document.head.append(Object.assign(document.createElement('link'), { rel: 'modulepreload', crossOrigin: '', href }))
}

/** Records input and shows feedback to it until the app is ready. See `EarlyInput` in `src/ui/browser/early-input.ts`. */
function recordInput() {
  const controller = new AbortController()
  /** @type {{ gestures: Event[], commands: (Event | Element)[], isPressed: boolean, onRecorded?: () => void }} */
  const early = { gestures: [], commands: [], isPressed: false }
  Object.assign(window, { early: Object.assign(early, { controller }) })
  const listen = (/** @type {string} */ type, /** @type {(event: any, target: Element) => void} */ listener) =>
    addEventListener(
      type,
      (event) => {
        listener(event, event.target instanceof Element ? event.target : document.body)
        early.onRecorded?.()
      },
      { capture: true, signal: controller.signal },
    )
  /** @param {Event} event */
  const consume = (event) => {
    event.preventDefault()
    event.stopPropagation()
    return event
  }
  /** @param {Element} parent @param {string} tag */
  const addSvg = (parent, tag) => parent.appendChild(document.createElementNS('http://www.w3.org/2000/svg', tag))
  // If the markup is stale, the user cannot see what they hit. A stage that runs handles its own pointer events.
  const isPicture = (/** @type {Element} */ target) =>
    target.closest('html:not([data-opens]) #prerender [data-stage-slot]') && !target.closest('.early-stage, button')

  /** The line that shows the gesture that is being recorded. @type {Element | undefined} */
  let line
  /** @param {PointerEvent} event */
  const extendLine = (event) => {
    if (!line || !event.isPrimary) return
    const point = `${event.clientX},${event.clientY}`
    line.setAttribute('points', `${line.getAttribute('points') ?? point} ${point}`)
    early.gestures.push(consume(event))
  }
  /** @param {PointerEvent} event */
  const release = (event) => {
    if (!event.isPrimary) return
    extendLine(event)
    line = undefined
    early.isPressed = false
  }
  listen('pointerdown', (event, target) => {
    if (event.button !== 0 || !event.isPrimary) return
    early.isPressed = true
    if (!isPicture(target)) return
    const svg = document.querySelector('.recorded-strokes') ?? addSvg(target.closest('#prerender') ?? target, 'svg')
    svg.classList.add('recorded-strokes')
    line = addSvg(svg, 'polyline')
    extendLine(event)
  })
  listen('pointermove', (event) => (event.buttons > 0 ? extendLine(event) : release(event)))
  listen('pointerup', release)
  listen('pointercancel', release)
  /** True if the keys are text for the search field, which only the app has. */
  let isSearching = location.pathname.endsWith('/search/')
  const hasFailed = () => 'loadError' in document.documentElement.dataset
  listen('click', (event, target) => {
    // Following the link would lose the keys that are typed until the next document arrives.
    const isPlainClick = !(event.ctrlKey || event.metaKey || event.shiftKey || event.altKey)
    const searchLink = isPlainClick && !hasFailed() ? target.closest('#prerender .site-search') : null
    if (searchLink) {
      event.preventDefault()
      isSearching = true
    }
    const button = searchLink ?? target.closest('#prerender button:not([aria-busy])')
    button?.setAttribute('aria-busy', 'true')
    if (button) early.commands.push(button)
    // A screen reader clicks without pointer events.
    else if (event.detail === 0 && isPicture(target)) early.gestures.push(event)
  })
  listen('keydown', (event, target) => {
    const { key, ctrlKey, metaKey, altKey } = event
    const isCommand = (ctrlKey || metaKey || altKey) && !event.getModifierState('AltGraph')
    if (isCommand || hasFailed() || /^F\d+$/.test(key)) return
    if (key === 'Tab') return void (isSearching = false)
    if (key === '/' && isSearching && early.commands.length === 0) return
    if (key === 'Escape') isSearching = false
    if (key === '/' && !target.closest('#root')) isSearching = true
    const isScrollable = document.querySelector('#prerender .site-page') !== null
    // Links and buttons work without the app, and elements that React has rendered handle their own events.
    const isHandled = target.closest('#root, a[href]') ?? (/^(Enter| )$/.test(key) && target.closest('button'))
    if (isSearching || !(isHandled || isScrollable)) early.commands.push(consume(event))
  })
}

/** @param {boolean} isHomePage @param {Preloads} preloads */
export const renderInlineScript = (isHomePage, preloads) =>
  [
    toInlineScript(freezeBase, hideStaleMarkup, hideStaleProgress),
    `(${preloadScripts.toString()})(${JSON.stringify(preloads)})`,
    toInlineScript(...(isHomePage ? [showReturningVisitorsPage] : []), recordInput),
  ].join(';')
