import { useEffect } from 'react'

const SHOWN_MS = 3000

/** These keys turn slides, play, answer or blank the screen. None of them needs a control. */
const SLIDE_KEYS = /^(Page(Up|Down)|Arrow\w+|Enter|Escape|F\d+|[ .b\d])$/

/** Sets `data-controls` on the root element for a few seconds after the pointer moves, or a key needs the controls. */
export function useFadingControls(isEnabled: boolean): void {
  useEffect(() => {
    if (!isEnabled) return undefined
    const root = document.documentElement
    let timer = 0

    const hide = () => {
      clearTimeout(timer)
      root.toggleAttribute('data-controls', false)
    }
    const show = () => {
      clearTimeout(timer)
      root.toggleAttribute('data-controls', true)
      timer = window.setTimeout(hide, SHOWN_MS)
    }
    const onKey = ({ key, shiftKey }: KeyboardEvent) => {
      if (shiftKey || !SLIDE_KEYS.test(key)) show()
    }

    const listeners = new AbortController()
    const options = { signal: listeners.signal, capture: true }
    addEventListener('pointermove', show, options)
    addEventListener('pointerdown', show, options)
    addEventListener('keydown', onKey, options)
    return () => {
      listeners.abort()
      hide()
    }
  }, [isEnabled])
}
