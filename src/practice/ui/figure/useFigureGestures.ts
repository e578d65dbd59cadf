import { useEffect, useRef, useState, type KeyboardEvent, type MouseEvent, type PointerEvent } from 'react'
import type { FigureGesture, FigurePoint, FigureClickTarget } from '#practice/figure/figure.ts'

export type FigureDrag = Extract<FigureGesture, { type: 'drag' }>

/** A pointer that moves less than this taps. */
const DRAG_THRESHOLD_PX = 7

const arrowKeys: Readonly<Record<string, readonly [dx: -1 | 0 | 1, dy: -1 | 0 | 1]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
}

interface Press {
  readonly target: string
  readonly start: PointerEvent
  readonly from: FigurePoint
}

/** Turns input on a figure's targets into gestures. `drag` is the drag in progress, which Escape cancels. */
export function useFigureGestures(onGesture: (gesture: FigureGesture) => void) {
  const svg = useRef<SVGSVGElement>(null)
  const press = useRef<Press>(undefined)
  const hasDragged = useRef(false)
  const [drag, setDrag] = useState<FigureDrag>()

  useEffect(() => {
    const element = svg.current
    // Safari ignores `touch-action` on SVG shapes, and React's touch listeners are passive.
    const preventScroll = (event: TouchEvent) => {
      if (press.current && event.cancelable) event.preventDefault()
    }
    element?.addEventListener('touchmove', preventScroll, { passive: false })
    return () => element?.removeEventListener('touchmove', preventScroll)
  }, [])

  function toFigurePoint({ clientX, clientY }: MouseEvent): FigurePoint {
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(svg.current?.getScreenCTM()?.inverse())
    return [x, y]
  }

  function readDrag(event: PointerEvent): FigureDrag | undefined {
    if (press.current?.start.pointerId !== event.pointerId) return undefined
    const { target, start, from } = press.current
    const distance = Math.hypot(event.clientX - start.clientX, event.clientY - start.clientY)
    if (!hasDragged.current && distance < DRAG_THRESHOLD_PX) return undefined

    hasDragged.current = true
    const over = listTargetsAt(event, svg.current).find((id) => id !== target)
    return { type: 'drag', target, from, to: toFigurePoint(event), ...(over !== undefined && { over }) }
  }

  function endPress() {
    press.current = undefined
    setDrag(undefined)
  }

  function findKeyAction(event: KeyboardEvent, { id, isDraggable }: FigureClickTarget): (() => void) | undefined {
    const { key, currentTarget } = event
    if (event.ctrlKey || event.metaKey || event.altKey) return undefined
    if (key === 'Escape' && press.current) return endPress
    if (key === 'Enter' || key === ' ') return () => onGesture({ type: 'tap', target: id })
    if (key === 'Delete' || key === 'Backspace') return () => onGesture({ type: 'delete', target: id })

    const arrow = arrowKeys[key]
    if (!arrow) return undefined

    const [dx, dy] = arrow
    if (isDraggable) return () => onGesture({ type: 'nudge', target: id, dx, dy })
    return () => focusSibling(currentTarget, dx + dy)
  }

  const svgProps = {
    ref: svg,
    onPointerMove(event: PointerEvent) {
      const moved = readDrag(event)
      if (moved) setDrag(moved)
    },
    onPointerUp(event: PointerEvent) {
      const finished = readDrag(event)
      endPress()
      if (finished) onGesture(finished)
    },
    onPointerCancel: endPress,
  }

  const getTargetProps = (target: FigureClickTarget) => ({
    role: 'button',
    tabIndex: 0,
    'aria-label': target.label,
    'aria-pressed': target.isPressed,
    'data-target': target.id,
    'data-draggable': target.isDraggable || undefined,
    'data-over': drag?.over === target.id || undefined,
    onKeyDown(event: KeyboardEvent) {
      const action = findKeyAction(event, target)
      if (!action) return
      action()
      event.preventDefault()
    },
    onPointerDown(event: PointerEvent) {
      hasDragged.current = false
      if (!target.isDraggable || event.button !== 0 || !event.isPrimary) return
      event.currentTarget.setPointerCapture(event.pointerId)
      press.current = { target: target.id, start: event, from: toFigurePoint(event) }
    },
    onClick(event: MouseEvent) {
      // A click from a screen reader has no position.
      if (event.detail === 0) onGesture({ type: 'tap', target: target.id })
      else if (!hasDragged.current) onGesture({ type: 'tap', target: target.id, at: toFigurePoint(event) })
    },
  })

  return { drag, svgProps, getTargetProps }
}

/** Returns the ids of the figure's targets under the pointer, topmost first. */
const listTargetsAt = ({ clientX, clientY }: PointerEvent, figure: SVGSVGElement | null): readonly string[] =>
  document
    .elementsFromPoint(clientX, clientY)
    .filter((element) => figure?.contains(element))
    .map((element) => element.getAttribute('data-target'))
    .filter((id) => id !== null)

function focusSibling(element: Element, direction: number): void {
  const sibling = direction > 0 ? element.nextElementSibling : element.previousElementSibling
  if (sibling instanceof SVGElement) sibling.focus()
}
