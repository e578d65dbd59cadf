import { useEffect, useState } from 'react'

/** The page's colours, as a canvas needs them: what `light-dark()` and the system have made of them. */
const tokens = [
  'ink',
  'muted',
  'border',
  'line',
  'bg',
  'leader',
  'follower',
  'candidate',
  'client',
  'lost',
  'side-a',
  'side-b',
] as const

export type Palette = Readonly<Record<(typeof tokens)[number], string>>

/** As they are now, within a part of the page. */
function paletteNow(within: Element = document.body): Palette {
  const probe = document.createElement('span')
  within.append(probe)
  const entries = tokens.map((token) => {
    probe.style.color = `var(--${token})`
    return [token, getComputedStyle(probe).color] as const
  })
  probe.remove()
  return Object.fromEntries(entries) as Palette
}

/** As they are in the light or in the dark, whatever the page is. */
export function paletteOf(theme: 'light' | 'dark'): Palette {
  const box = document.createElement('div')
  box.dataset['theme'] = theme
  document.body.append(box)
  const palette = paletteNow(box)
  box.remove()
  return palette
}

/** The page's colours; another object whenever anything has changed about how the page looks, letters and pixels included. */
export function usePalette(): Palette | undefined {
  const [palette, setPalette] = useState<Palette>()
  useEffect(() => {
    const look = () => setPalette(paletteNow())
    const controller = new AbortController()
    const { signal } = controller
    const observer = new MutationObserver(look)
    observer.observe(document.documentElement, {
      attributes: true,
      attributeFilter: ['data-theme', 'data-dim'],
    })
    const looks = ['(prefers-color-scheme: dark)', '(forced-colors: active)', `(resolution: ${devicePixelRatio}dppx)`]
    for (const query of looks) matchMedia(query).addEventListener('change', look, { signal })
    document.fonts.addEventListener('loadingdone', look, { signal })
    look()
    return () => {
      observer.disconnect()
      controller.abort()
    }
  }, [])
  return palette
}
