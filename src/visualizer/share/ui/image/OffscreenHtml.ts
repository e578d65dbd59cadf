import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot, type Root } from 'react-dom/client'
import { serializeHtml } from './html-serializer.ts'

/** A part of an image, with its top left corner at the origin. */
export interface ImagePart {
  readonly markup: string
  readonly height: number
}

/** Lays out the page's own components off screen, and returns them as SVG. */
export class OffscreenHtml {
  private readonly element = document.createElement('div')
  private readonly root: Root

  constructor(container: Element) {
    container.append(this.element)
    this.root = createRoot(this.element)
  }

  /** Draws `content` at the given width. Content that would scroll is scaled down instead. */
  draw(content: ReactNode, width: number, maxHeight: number): ImagePart {
    const { element, root } = this
    element.style.width = `${width}px`
    // Mount again, so that the components measure their new area.
    flushSync(() => root.render(null))
    flushSync(() => root.render(content))

    const { x, y, height } = element.getBoundingClientRect()
    const scale = Math.min(1, width / element.scrollWidth, maxHeight / height)
    const markup = `<g transform="scale(${scale}) translate(${-x} ${-y})">${serializeHtml(element)}</g>`
    return { markup, height: height * scale }
  }

  close(): void {
    this.root.unmount()
  }
}
