import { setLocale, type Locale } from '../../lib/i18n.ts'

const localeLoaders: Readonly<Record<string, () => Promise<Locale>>> = {
  'en-XA': async () => (await import('./pseudo-locales.ts')).longPseudoLocale,
  'ar-XB': async () => (await import('./pseudo-locales.ts')).rtlPseudoLocale,
}

/** Applies the locale named by `?lang=`. Call it before the first render. Unknown languages stay English. */
export async function loadLocaleFromQuery(query: string): Promise<void> {
  const locale = await localeLoaders[new URLSearchParams(query).get('lang') ?? '']?.()
  if (!locale) return
  setLocale(locale)
  document.documentElement.lang = locale.lang
  document.documentElement.dir = locale.dir
}
