import { useEffect, useState } from 'react'

/**
 * Returns the focus to the previously focused element on unmount. Does nothing after a click or tap, so that letter
 * shortcuts go to the stage again.
 */
export function useReturnFocus(): void {
  // Read during the first render, before a child takes the focus.
  const [previous] = useState(() => document.activeElement)
  useEffect(() => {
    let wasPointer = false
    const onInput = ({ type }: Event): void => {
      wasPointer = type === 'pointerdown'
    }
    addEventListener('keydown', onInput, { capture: true })
    addEventListener('pointerdown', onInput, { capture: true })
    return () => {
      removeEventListener('keydown', onInput, { capture: true })
      removeEventListener('pointerdown', onInput, { capture: true })
      const isLost = document.activeElement === null || document.activeElement === document.body
      if (wasPointer || !isLost || !previous?.isConnected) return
      if (previous instanceof HTMLElement || previous instanceof SVGElement) previous.focus()
    }
  }, [previous])
}
