import { useRef, type PointerEvent } from 'react'
import { createPortal } from 'react-dom'
import { Button } from '#visualizer/base/ui/components/Button.tsx'
import { useDismiss } from '#visualizer/base/ui/hooks/useDismiss.ts'
import { presentationStore } from './store.ts'

const stopDrawing = () => presentationStore.setState({ isDrawing: false })

/** Lets the presenter draw over the stage. Strokes fade out, and the stage receives no pointer events. */
export function DrawingCanvas() {
  const box = useRef<HTMLDivElement>(null)
  useDismiss(box, true, stopDrawing, { ignoreOutside: true })
  const stage = document.querySelector('.page-stage')
  if (!stage) return null
  return createPortal(
    <div ref={box} className="absolute inset-0 z-10">
      <DrawingSurface />
      <div className="absolute inset-x-0 top-3 mx-auto flex w-fit max-w-full items-center gap-2 rounded-card bg-ink py-0.5 ps-4 pe-1 text-14 text-bg">
        <output>Draw with the mouse or a finger</output>
        <Button variant="bare" className="font-bold underline underline-offset-4" onClick={stopDrawing}>
          Stop drawing
        </Button>
      </div>
    </div>,
    stage,
  )
}

/** The SVG that the presenter draws on. Strokes bypass React, because they change on every pointer move. */
function DrawingSurface() {
  const stroke = useRef<SVGPathElement>(null)
  const pointOf = ({ nativeEvent: { offsetX, offsetY } }: PointerEvent) => `${offsetX},${offsetY}`
  const startStroke = (event: PointerEvent<SVGSVGElement>) => {
    const path = document.createElementNS('http://www.w3.org/2000/svg', 'path')
    // A zero-length segment makes a tap draw a dot.
    path.setAttribute('d', `M${pointOf(event)}l0,0`)
    path.addEventListener('animationend', () => path.remove())
    event.currentTarget.append(path)
    event.currentTarget.setPointerCapture(event.pointerId)
    stroke.current = path
  }
  const extendStroke = (event: PointerEvent) => {
    const path = stroke.current
    path?.setAttribute('d', `${path.getAttribute('d')}L${pointOf(event)}`)
  }
  const endStroke = () => {
    stroke.current?.classList.add('fading')
    stroke.current = null
  }
  return (
    <svg
      aria-hidden="true"
      className="pen-canvas"
      onPointerDown={startStroke}
      onPointerMove={extendStroke}
      onPointerUp={endStroke}
      onPointerCancel={endStroke}
    />
  )
}
