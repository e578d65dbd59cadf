import { select } from 'd3-selection'
import './zoom-controls.css'

interface ZoomControlsState {
  readonly isZoomed: boolean
  readonly hasMovedNodes: boolean
  readonly isCrowded: boolean
}

/** Adds the zoom and reset buttons to the stage's lower corner. Each is shown only while it is useful. */
export function addStageZoomControls(svg: SVGSVGElement, actions: Record<'zoomIn' | 'zoomOut' | 'reset', () => void>) {
  const frame = select(svg).append('foreignObject').attr('width', '100%').attr('height', '100%')
  const bar = frame.append<HTMLElement>('xhtml:div').attr('class', 'zoom-controls')
  // A press on a button must not start a gesture on the stage.
  bar.on('pointerdown mousedown touchstart touchend', (event: Event) => event.stopPropagation())
  const hint = bar
    .append('span')
    .text(matchMedia('(pointer: coarse)').matches ? 'Pan with two fingers' : 'Shift + drag to pan')
  const addButton = (action: () => void) => bar.append('button').attr('type', 'button').on('click', action)
  const reset = addButton(actions.reset)
  const zoomOut = addButton(actions.zoomOut).text('−').attr('aria-label', 'Zoom out')
  const zoomIn = addButton(actions.zoomIn).text('+').attr('aria-label', 'Zoom in')
  let shown = ''
  return {
    update(state: ZoomControlsState): void {
      if (JSON.stringify(state) === shown) return
      shown = JSON.stringify(state)
      const { isZoomed, hasMovedNodes, isCrowded } = state
      const focused = frame.node()?.querySelector<HTMLElement>(':focus')
      reset.text(isZoomed ? 'Reset zoom' : 'Reset layout').property('hidden', !isZoomed && !hasMovedNodes)
      hint.property('hidden', !isZoomed)
      zoomOut.property('hidden', !isZoomed)
      zoomIn.property('hidden', !isZoomed && !hasMovedNodes && !isCrowded)
      if (focused?.hidden) svg.querySelector<SVGElement | HTMLElement>('.node[tabindex="0"]')?.focus()
    },
    remove: () => void frame.remove(),
  }
}
