import { isRecord } from '../../core/engine/errors.ts'
import { tryParseJson, webStorageItem } from '../../ui/browser/web-storage.ts'
import { useUi, type Theme } from '../../ui/state/ui-store.ts'
import { parseThemeParam } from '../../ui/state/theme.ts'

/** What this tab remembers across a reload. Where nothing can be kept, the address is what a reload goes by. */
const left = webStorageItem('sessionStorage', 'faultline')

/** The run that the address names: by a link, or else by its scenario, as an essay's doors do. */
const named = (): string => location.hash || (/[?&]scenario=[^&]*/.exec(location.search)?.[0].slice(1) ?? '')

/** Where its work was kept, and which address it had then. */
export const rememberLeft = (slot: string | undefined): void => left.write(slot && `${slot} ${named()}`)

/** Undefined where the address has become another since: that goes before what was here. */
export function slotLeft(): string | undefined {
  const [slot, address] = left.read()?.split(' ') ?? []
  return address === named() ? slot : undefined
}

/** What this tab goes on with when it is loaded again, or comes back after a crash: its view, and where the lecture stands. */
interface Given {
  readonly theme: Theme
  readonly going?: unknown
}

const given = webStorageItem('sessionStorage', 'faultline.given')

export function keepGiven(going: unknown): void {
  const { theme } = useUi.getState()
  // The page may then show what it opens on at once.
  const isUsual = going === undefined && theme === parseThemeParam('')
  given.write(isUsual ? undefined : JSON.stringify({ theme, going }))
}

/** Undefined where somebody has come by an address: that goes before what was here. */
export function givenBefore(): Given | undefined {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  // A browser that brings its tabs back after a crash may call that a new visit; but the page has written into the tab's history.
  if (navigation?.type === 'navigate' && history.state === null) return undefined
  // A speaker's window and a page within another one share what the tab keeps, and are something else.
  if (/[?&](?:speaker|embed)=/.test(location.search)) return undefined
  const kept = tryParseJson(given.read())
  return isRecord(kept) ? { theme: parseThemeParam(`theme=${String(kept['theme'])}`), going: kept['going'] } : undefined
}
