/** Finds a partition's cracks, in the diagram and on the stage. */
import type { Page } from '@playwright/test'
import type { Point } from '#visualizer/scene/layout/geometry.ts'

type RecordingCanvas = HTMLCanvasElement & { lines?: Point[][] }

/** Makes the lines on canvases available to `measureCanvasCracks`. Call it before opening the page. */
export async function recordCanvasLines(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const { prototype } = CanvasRenderingContext2D
    // oxlint-disable-next-line typescript/unbound-method -- all are applied to their context
    const { clearRect, moveTo, lineTo } = prototype
    prototype.clearRect = function (...area) {
      Object.assign(this.canvas, { lines: [] })
      clearRect.apply(this, area)
    }
    prototype.moveTo = function (x, y) {
      const canvas: RecordingCanvas = this.canvas
      canvas.lines?.push([this.getTransform().transformPoint({ x, y })])
      moveTo.call(this, x, y)
    }
    prototype.lineTo = function (x, y) {
      const canvas: RecordingCanvas = this.canvas
      canvas.lines?.at(-1)?.push(this.getTransform().transformPoint({ x, y }))
      lineTo.call(this, x, y)
    }
  })
}

/** Runs in the page. Returns the segments of the lines that zigzag from left to right, in window pixels. */
export function measureCanvasCracks(): (readonly [Point, Point])[] {
  const MIN_TEETH = 2

  return [...document.querySelectorAll<RecordingCanvas>('#root canvas')].flatMap((canvas) => {
    const { left, top, width } = canvas.getBoundingClientRect()
    const ratio = width / canvas.width

    return (canvas.lines ?? []).flatMap((line) => {
      const points = line.map(({ x, y }) => ({ x: left + x * ratio, y: top + y * ratio }))
      const segments = points.slice(1).map((to, i) => [points[i]!, to] as const)
      const teeth = segments.filter(([from, to], i) => to.y < from.y && to.y < (points[i + 2] ?? to).y)
      return teeth.length >= MIN_TEETH && segments.every(([from, to]) => from.x <= to.x) ? segments : []
    })
  })
}

/** Runs in the page. Returns the texts that a crack or the line of a conflict shows through. */
export function findCrossedStageTexts(): string[] {
  const LINES = '.crack, .conflict-line'

  return [...document.querySelectorAll('svg.stage')].flatMap((stage) => {
    const shown = [...stage.querySelectorAll('.graph *')].filter((part) =>
      part.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
    )
    const shapes = shown.filter((part) => part instanceof SVGGeometryElement)
    const lines = shapes.filter((shape) => shape.matches(LINES))

    function isPaintedAt(shape: SVGGeometryElement, point: DOMPoint): boolean {
      const local = point.matrixTransform(shape.getScreenCTM()?.inverse())
      if (lines.includes(shape)) return shape.isPointInStroke(local)

      const { fill, fillOpacity } = getComputedStyle(shape)
      return !/^(?:none|url|rgba)/.test(fill) && fillOpacity === '1' && shape.isPointInFill(local)
    }

    function isCrossed(text: Element): boolean {
      const { left, top, width, height } = text.getBoundingClientRect()
      return Array.from({ length: width - 2 }, (_, i) => new DOMPoint(left + 1 + i, top + height / 2))
        .filter((point) => lines.some((line) => isPaintedAt(line, point)))
        .some((point) => shapes.findLast((shape) => isPaintedAt(shape, point))?.matches(LINES))
    }

    return shown.filter((part) => part.tagName === 'text' && isCrossed(part)).map(({ textContent }) => textContent)
  })
}
