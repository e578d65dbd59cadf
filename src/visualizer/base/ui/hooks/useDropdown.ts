import { useRef, useState } from 'react'

const REFOCUS_TIMEOUT_MS = 400

/** Holds a dropdown menu's open state. After a choice, blurs its button so that keys control playback again. */
export function useDropdown() {
  const [isOpen, setOpen] = useState(false)
  /** Wraps the menu button, which gets the focus when the menu closes. */
  const wrapperRef = useRef<HTMLDivElement>(null)
  const choose = (action: () => void) => () => {
    setOpen(false)
    // The menu refocuses its button, possibly with a delay. Blur only once: a panel that closes may refocus it too.
    const options = { signal: AbortSignal.timeout(REFOCUS_TIMEOUT_MS), once: true }
    wrapperRef.current?.addEventListener('focusin', ({ target }) => (target as HTMLElement).blur(), options)
    requestAnimationFrame(() => {
      if (wrapperRef.current?.contains(document.activeElement)) (document.activeElement as HTMLElement).blur()
      action()
    })
  }
  return { isOpen, setOpen, wrapperRef, choose }
}
