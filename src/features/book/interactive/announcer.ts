import type { FigureCaption } from '../../../view-model/essay/figure.ts'

const DEBOUNCE_MS = 700

/** Announces captions to screen readers after an interaction, or when more than their numbers change. */
export function createCaptionAnnouncer(parent: HTMLElement, signal: AbortSignal) {
  const output = Object.assign(document.createElement('output'), { className: 'sr-only' })
  parent.append(output)
  signal.addEventListener('abort', () => output.remove())
  let lastShape: string | undefined
  let latest = ''
  let timer: ReturnType<typeof setTimeout> | undefined
  return ({ lead, rest }: FigureCaption, isInteraction: boolean): void => {
    latest = lead + rest
    const shape = latest.replaceAll(/[\d,.]+/g, '')
    if (shape === lastShape && !isInteraction) return
    lastShape = shape
    clearTimeout(timer)
    timer = setTimeout(() => output.replaceChildren(latest), DEBOUNCE_MS)
  }
}
