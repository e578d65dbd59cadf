/**
 * A presentation scales the page to fit the window. Events, `getBoundingClientRect` and `matchMedia` still use the
 * window's pixels, and these functions convert them to the page's.
 */
import { createStore } from 'zustand/vanilla'
import type { Point } from '#visualizer/scene/layout/geometry.ts'

/** The number of window pixels per page pixel. It is 1 outside a presentation. */
export const pageScale = createStore(() => 1)

export const toPagePx = (windowPx: number): number => windowPx / pageScale.getState()

/** Returns an element's bounds in page pixels. */
export function getPageRect(element: Element): DOMRect {
  const { x, y, width, height } = element.getBoundingClientRect()
  return new DOMRect(toPagePx(x), toPagePx(y), toPagePx(width), toPagePx(height))
}

/** Returns the pointer's position from an element's upper left corner, in page pixels. */
export function getLocalPoint({ clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>, element: Element): Point {
  const { left, top } = element.getBoundingClientRect()
  return { x: toPagePx(clientX - left), y: toPagePx(clientY - top) }
}

/** Converts a media query about the page's size to the equivalent query about the window's size. */
export const toWindowQuery = (query: string): string =>
  query.replaceAll(/[\d.]+(?=px)/g, (px) => String(Number(px) * pageScale.getState()))

export const matchesPage = (query: string): boolean => matchMedia(toWindowQuery(query)).matches
