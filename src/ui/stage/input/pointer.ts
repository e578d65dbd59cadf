import { type Point } from '#view-model/scene/layout/geometry.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import type { StageGestureHandlers } from './fault-gestures.ts'
import type { DrawnPartitionStroke } from './partition-stroke.ts'
import type { LinkRenderer } from '../draw/network/link-layer.ts'
import { LongPressAnimation } from '../draw/animations/long-press.ts'
import { findEnclosingStageTarget } from './element-targets.ts'
import { getPageRect, toPagePx } from '#ui/browser/page-scale.ts'

const LONG_PRESS_MS = 500
/** Holding a server this long crashes or restarts it. Releasing earlier cancels. */
const KILL_PRESS_MS = 900
const DRAG_THRESHOLD_PX = 8
/** A press on a message or node becomes a drag after this distance. Larger than usual, to allow for an unsteady hold. */
export const TARGET_DRAG_THRESHOLD_PX = 16
/** The ⋯ button stays this long after the pointer leaves its target, so that it can be reached. */
const HOVER_LINGER_MS = 500

interface Press {
  readonly id: number
  readonly target: StageClickTarget | undefined
  readonly from: Point
  stroke?: Stroke
  isDrag?: boolean
  /** The last pointer position and its time. `velocity` is in pixels per millisecond. */
  last: Point & { readonly at: number }
  velocity: Point
}

export function attachPointerInput(
  svg: SVGSVGElement,
  renderer: StageRenderer,
  handlers: StageGestureHandlers,
): () => void {
  const controller = new AbortController()
  const on = <K extends keyof SVGElementEventMap>(type: K, listener: (event: SVGElementEventMap[K]) => void): void =>
    svg.addEventListener(type, listener, { signal: controller.signal })
  let press: Press | undefined
  const pressEffect = new LongPressAnimation(renderer.calloutLayer, renderer.createAnimator())
  let longPressTimer = 0
  let hoverTimer = 0

  const end = (): void => {
    clearTimeout(longPressTimer)
    pressEffect.end()
    if (press?.target?.kind === 'message') renderer.dragMessage(press.target.messageId, undefined)
    press?.stroke?.clear()
    press = undefined
  }

  const begin = (event: PointerEvent): void => {
    const isPan = event.shiftKey && renderer.view.k > 1
    if (event.button !== 0 || !event.isPrimary || isPan) return end()
    const from = { x: event.clientX, y: event.clientY }
    const hit = findEnclosingStageTarget(event.target)?.target
    const target = handlers.resolvePress?.(hit, from) ?? hit
    const isTouch = event.pointerType !== 'mouse'
    const last = { ...from, at: event.timeStamp }
    press = { id: event.pointerId, target, from, last, velocity: { x: 0, y: 0 } }
    const openMenu = (): void => {
      if (target) handlers.openMenu(target, from)
      // In the introduction, the press can still become a stroke.
      if (!handlers.isIntro()) end()
    }
    if (!target || handlers.getActiveTool()) return
    if (handlers.isIntro()) {
      if (target.kind !== 'message') longPressTimer = window.setTimeout(openMenu, LONG_PRESS_MS)
    } else if (target.kind === 'node' && handlers.canKill(target)) {
      const { layout, positions } = renderer.layoutController
      const position = positions.get(target.id)
      if (position && layout) pressEffect.begin(position, layout.sizes, KILL_PRESS_MS)
      longPressTimer = window.setTimeout(() => {
        end()
        handlers.toggleFault(target)
      }, KILL_PRESS_MS)
    } else if (isTouch) longPressTimer = window.setTimeout(openMenu, LONG_PRESS_MS)
  }
  on('pointerdown', begin)

  // The free space in a row of settings above the graph looks like a part of it, so a line may start there.
  const beginAbove = (event: PointerEvent): void => {
    const { left, right, top } = svg.getBoundingClientRect()
    const isAbove = event.clientY < top && left <= event.clientX && event.clientX <= right
    if (event.target !== event.currentTarget || !isAbove || getComputedStyle(svg).visibility !== 'visible') return
    if (event.isTrusted) svg.setPointerCapture(event.pointerId)
    begin(event)
  }
  svg.closest<HTMLElement>('.page-stage')?.addEventListener('pointerdown', beginAbove, { signal: controller.signal })
  document.addEventListener('selectstart', (event) => press && event.preventDefault(), { signal: controller.signal })

  on('pointermove', (event) => {
    if (!press || press.id !== event.pointerId) return
    const { last } = press
    const elapsedMs = Math.max(1, event.timeStamp - last.at)
    press.velocity = { x: (event.clientX - last.x) / elapsedMs, y: (event.clientY - last.y) / elapsedMs }
    press.last = { x: event.clientX, y: event.clientY, at: event.timeStamp }
    const moved = Math.hypot(event.clientX - press.from.x, event.clientY - press.from.y)
    // With the Cut tool, a stroke may also start on a message or node.
    const kind = press.target?.kind
    const canCut = handlers.isIntro() || handlers.getActiveTool() === 'cut' || (kind !== 'message' && kind !== 'node')
    if (!press.stroke && moved <= (canCut && kind !== 'node' ? DRAG_THRESHOLD_PX : TARGET_DRAG_THRESHOLD_PX)) return
    press.isDrag = true
    clearTimeout(longPressTimer)
    pressEffect.end()
    if (press.target?.kind === 'message' && !canCut && !handlers.isReadOnly?.())
      renderer.dragMessage(press.target.messageId, getOffset(press.from, press.last))
    if (!canCut) return
    if (!press.stroke) {
      // Events replayed from the prerendered page have no active pointer to capture.
      if (event.isTrusted) svg.setPointerCapture(event.pointerId)
      handlers.startStroke?.()
      press.stroke = new Stroke(svg, renderer, press.from)
    }
    press.stroke.extendTo({ x: event.clientX, y: event.clientY })
  })

  on('pointerup', (event) => {
    if (!press || press.id !== event.pointerId) return
    const { target, from, stroke, velocity, isDrag } = press
    const pointer = { x: event.clientX, y: event.clientY }
    const isClick = Math.hypot(pointer.x - from.x, pointer.y - from.y) <= TARGET_DRAG_THRESHOLD_PX
    const finished = stroke?.finish(handlers.isIntro())
    end()
    if (finished) handlers.applyStroke(finished)
    else if ((isDrag && target?.kind === 'node') || handlers.applyTool(target, pointer)) return
    else if (!target) handlers.select(null)
    else if (
      target.kind === 'region' ||
      (isClick && renderer.highlighter.isOnMenuButton(event.target)) ||
      (handlers.isIntro() && target.kind !== 'message')
    )
      handlers.openMenu(target, pointer)
    else if (!isClick) {
      if (target.kind !== 'message') return
      if (!handlers.isReadOnly?.()) renderer.flingMessage(target.messageId, getOffset(from, pointer), velocity)
      handlers.toggleFault(target)
    } else if (target.kind === 'node') handlers.select(target)
    else if (target.kind === 'message' && handlers.deliverMessageManually(target.messageId)) return
    // A copy, so that a second click on the same message opens its card again.
    else if (target.kind === 'message' && handlers.selectsMessages?.()) handlers.select({ ...target })
    else handlers.toggleFault(target)
  })

  on('pointercancel', end)
  // Suppress the click that follows a touch; it would hit the menu that the touch just opened.
  svg.addEventListener('touchend', (event) => event.cancelable && event.preventDefault(), {
    signal: controller.signal,
    passive: false,
  })
  // A click with `detail` 0 comes from a screen reader or voice control.
  on('click', (event) => {
    const hit = event.detail === 0 ? findEnclosingStageTarget(event.target) : undefined
    if (hit) handlers.openMenu(hit.target, getElementCenter(hit.element))
  })

  on('contextmenu', (event) => {
    event.preventDefault()
    const hit = findEnclosingStageTarget(event.target)
    end()
    if (!hit) return
    const isByKey = event.clientX === 0 && event.clientY === 0
    const pointer = isByKey ? getElementCenter(hit.element) : { x: event.clientX, y: event.clientY }
    handlers.openMenu(hit.target, pointer)
  })

  on('pointerover', (event) => {
    const hit = findEnclosingStageTarget(event.target)
    clearTimeout(hoverTimer)
    if (event.pointerType !== 'mouse' || renderer.highlighter.isOnMenuButton(event.target)) return
    if (hit) renderer.highlighter.hover(hit.target)
    else hoverTimer = window.setTimeout(() => renderer.highlighter.hover(undefined), HOVER_LINGER_MS)
  })
  on('pointerleave', () => {
    clearTimeout(hoverTimer)
    renderer.highlighter.hover(undefined)
  })

  return () => {
    controller.abort()
    end()
    clearTimeout(hoverTimer)
  }
}

const getOffset = (from: Point, to: Point): Point => ({ x: toPagePx(to.x - from.x), y: toPagePx(to.y - from.y) })

export function getElementCenter(element: Element): Point {
  const { left, top, width, height } = element.getBoundingClientRect()
  return { x: left + width / 2, y: top + height / 2 }
}

/** A line drawn across the stage, and the links that it crosses. */
class Stroke {
  private readonly crossed = new Set<LinkRenderer>()
  private readonly points: Point[]
  private readonly renderer: StageRenderer
  private readonly origin: Point

  constructor(svg: SVGSVGElement, renderer: StageRenderer, from: Point) {
    const { left, top } = getPageRect(svg)
    this.origin = { x: left + renderer.view.x, y: top + renderer.view.y }
    this.renderer = renderer
    this.points = [this.toStage(from)]
  }

  finish(isExtended: boolean): DrawnPartitionStroke | undefined {
    const { layout, positions } = this.renderer.layoutController
    const { points } = this
    const visible = this.renderer.links.all()
    const links = visible.map(({ model }) => model)
    // During playback, a link may have appeared after the pointer passed it.
    const isCrossed = (link: LinkRenderer) => points.some((point, i) => link.isCrossedBy(points[i - 1] ?? point, point))
    const crossed = new Set(visible.filter(isCrossed).map(({ model }) => model.key))
    return layout && { points, box: layout.box, positions, links, crossed, isExtended }
  }

  extendTo(pointer: Point): void {
    const last = this.points.at(-1)
    const next = this.toStage(pointer)
    if (!last) return
    this.points.push(next)
    for (const link of this.renderer.links.all()) {
      if (!link.isCrossedBy(last, next)) continue
      this.crossed.add(link)
      link.setHighlighted(link.isIntact)
    }
    this.renderer.stroke.show(true).set('points', this.points.map(({ x, y }) => `${x},${y}`).join(' '))
  }

  clear(): void {
    this.renderer.stroke.show(false)
    for (const link of this.crossed) link.setHighlighted(false)
  }

  private toStage({ x, y }: Point): Point {
    return { x: toPagePx(x) - this.origin.x, y: toPagePx(y) - this.origin.y }
  }
}
