import { drag, type D3DragEvent } from 'd3-drag'
import { select } from 'd3-selection'
import { zoom, zoomIdentity, zoomTransform, type D3ZoomEvent } from 'd3-zoom'
import { MAX_NODE_COORDINATE, type DraggedNodePosition } from '#core/engine/scenario/node-position.ts'
import type { NodeId } from '#core/engine/protocol.ts'
import type { Player } from '#runtime/player/player.ts'
import { clamp, distance, type Point } from '#view-model/scene/layout/geometry.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import { attachBatchedMessageDots } from '../draw/network/message-dots.ts'
import { findEnclosingStageTarget } from './element-targets.ts'
import { TARGET_DRAG_THRESHOLD_PX } from './gesture.ts'
import { getPageRect, pageScale } from '#ui/browser/page-scale.ts'
import './zoom-controls.css'

const MAX_ZOOM = 6
const ZOOM_STEP = 1.5
/** The distance in pixels by which one key press moves a node or pans the view. */
const KEY_STEP_PX = { move: 16, pan: 60 }
const ARROWS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
}

type DraggedNode = Point & { readonly id: NodeId }
type Extent = [[number, number], [number, number]]

/** D3 locates the pointer with `getScreenCTM`, which in WebKit leaves out the scale of a slide. */
function correctScreenMatrix(svg: SVGSVGElement): void {
  svg.getScreenCTM = () => {
    const { left, top } = svg.getBoundingClientRect()
    return svg.createSVGMatrix().translate(left, top).scale(pageScale.getState())
  }
}

/**
 * Adds zooming, panning and moving nodes to the stage. It uses only input that the fault gestures leave free: a plain
 * drag on the background still draws a line. Returns a cleanup function.
 */
export function attachStageNavigation(svg: SVGSVGElement, renderer: StageRenderer, player: Player): () => void {
  correctScreenMatrix(svg)
  const stage = select(svg)
  const controller = new AbortController()
  const { signal } = controller
  let size = { width: svg.clientWidth, height: svg.clientHeight }
  const getExtent = (): Extent => [
    [0, 0],
    [size.width, size.height],
  ]
  const isZoomed = () => zoomTransform(svg).k > 1
  let dragged: DraggedNode | undefined

  const findNode = (element: EventTarget | null): DraggedNode | undefined => {
    const target = findEnclosingStageTarget(element)?.target
    if (target?.kind !== 'node') return undefined
    const position = renderer.layoutController.positions.get(target.id)
    return position && { id: target.id, x: position.x, y: position.y }
  }
  const withNodeAt = ({ id, x, y }: DraggedNode): readonly DraggedNodePosition[] => {
    const { width = 1, height = 1 } = renderer.layoutController.layout?.box ?? {}
    const toRange = (fraction: number) => Math.round(clamp(fraction, 0, 1) * MAX_NODE_COORDINATE)
    const others = player.session().movedNodes.filter((node) => node.id !== id)
    return [...others, { id, x: toRange(x / width), y: toRange(y / height) }]
  }
  const endDrag = (): void => {
    dragged = undefined
    svg.removeAttribute('data-dragging')
    renderer.previewMovedNodes(undefined)
  }

  const endZoom = () => renderer.setView(zoomTransform(svg))
  const zooming = zoom<SVGSVGElement, unknown>()
    .scaleExtent([1, MAX_ZOOM])
    .extent(getExtent)
    .translateExtent(getExtent())
    .filter((event: MouseEvent | TouchEvent) => {
      if ('touches' in event) return event.touches.length > 1
      if (event.type === 'wheel') return event.ctrlKey || event.metaKey || !canScrollPage(svg)
      return isZoomed() && (event.button === 1 || (event.button === 0 && event.shiftKey))
    })
    // D3's default is ten times faster with Ctrl, which suits a trackpad pinch but not a mouse wheel.
    .wheelDelta(({ deltaY, deltaMode, ctrlKey }: WheelEvent) =>
      clamp(-deltaY * (deltaMode ? 0.05 : ctrlKey ? 0.02 : 0.003), -0.4, 0.4),
    )
    .on('start', endDrag)
    .on('zoom', ({ transform }: D3ZoomEvent<SVGSVGElement, unknown>) => renderer.setView(transform, true))
    .on('end', endZoom)

  type NodeDragEvent = D3DragEvent<SVGSVGElement, unknown, DraggedNode>
  const dragging = drag<SVGSVGElement, unknown, DraggedNode | undefined>()
    .container(svg)
    .filter((event: MouseEvent | TouchEvent) => {
      const isPrimary = 'touches' in event ? event.touches.length === 1 : event.button === 0 && !event.ctrlKey
      return isPrimary && useUiStore.getState().tool !== 'cut'
    })
    .subject(({ sourceEvent }: NodeDragEvent) => findNode((sourceEvent as Event).target))
    .on('start', ({ subject }: NodeDragEvent) => (dragged = subject))
    .on('drag', ({ subject, x, y }: NodeDragEvent) => {
      const isMoving = svg.hasAttribute('data-dragging') || distance(subject, { x, y }) > TARGET_DRAG_THRESHOLD_PX
      if (subject !== dragged || !isMoving) return
      svg.toggleAttribute('data-dragging', true)
      renderer.previewMovedNodes(withNodeAt({ id: subject.id, x, y }))
    })
    .on('end', ({ subject, x, y }: NodeDragEvent) => {
      if (subject === dragged && svg.hasAttribute('data-dragging'))
        player.moveNodes(withNodeAt({ id: subject.id, x, y }))
      endDrag()
    })

  /** Zooms around the focused node, or else around the center. */
  const zoomBy = (factor: number): void => {
    const node = findNode(document.activeElement)
    const { x, y } = zoomTransform(svg)
    zooming.scaleBy(stage, factor, node && [node.x + x, node.y + y])
  }
  const actions = {
    zoomIn: () => zoomBy(ZOOM_STEP),
    zoomOut: () => zoomBy(1 / ZOOM_STEP),
    reset: () => (isZoomed() ? zooming.transform(stage, zoomIdentity) : player.moveNodes([])),
  }
  const keys: Readonly<Record<string, () => void>> = {
    '+': actions.zoomIn,
    '=': actions.zoomIn,
    '-': actions.zoomOut,
    '0': actions.reset,
  }
  const controls = addStageZoomControls(svg, actions)
  const updateControls = () =>
    controls.update({
      isZoomed: isZoomed(),
      hasMovedNodes: player.session().movedNodes.length > 0,
      isCrowded: renderer.layoutController.layout?.sizes.crowded ?? false,
    })

  function findKeyAction({ key, altKey, ctrlKey, metaKey, target }: KeyboardEvent): (() => void) | undefined {
    const arrow = ARROWS[key]
    const node = findNode(target)
    const { k } = zoomTransform(svg)
    if (ctrlKey || metaKey) return undefined
    if (!arrow) return altKey ? undefined : keys[key]
    const { move, pan } = KEY_STEP_PX
    if (altKey && node)
      return () => player.moveNodes(withNodeAt({ id: node.id, x: node.x + arrow.x * move, y: node.y + arrow.y * move }))
    if (!isZoomed() || !(target instanceof HTMLButtonElement)) return undefined
    return () => zooming.translateBy(stage, (-arrow.x * pan) / k, (-arrow.y * pan) / k)
  }
  const onKey = (event: KeyboardEvent): void => {
    const action = findKeyAction(event)
    if (!action) return
    event.preventDefault()
    event.stopPropagation()
    action()
  }
  /** Pans to an element that gets the keyboard focus outside the visible area. */
  const onFocus = ({ target }: FocusEvent): void => {
    if (!isZoomed() || !(target instanceof SVGElement) || !svg.contains(target) || !target.matches(':focus-visible'))
      return
    const view = getPageRect(svg)
    const { x, y, width, height } = getPageRect(target)
    const dx = view.x + view.width / 2 - x - width / 2
    const dy = view.y + view.height / 2 - y - height / 2
    const { k } = zoomTransform(svg)
    if (Math.abs(dx) > view.width * 0.45 || Math.abs(dy) > view.height * 0.45)
      zooming.translateBy(stage, dx / k, dy / k)
  }
  // Keep the same part of the graph in view when the stage is resized.
  const observer = new ResizeObserver(() => {
    const before = size
    const { x, y, k } = zoomTransform(svg)
    if (svg.clientWidth === 0 || svg.clientHeight === 0) return
    size = { width: svg.clientWidth, height: svg.clientHeight }
    zooming.translateExtent(getExtent())
    if (k > 1)
      zooming.transform(
        stage,
        zoomIdentity.translate((x * size.width) / before.width, (y * size.height) / before.height).scale(k),
      )
  })

  // Zoom comes first, so that a second finger takes over from a node drag.
  stage.call(zooming).on('dblclick.zoom', null).call(dragging)
  svg.addEventListener('keydown', onKey, { signal, capture: true })
  // A wheel gesture ends after a delay, and a press before that needs the final positions.
  svg.addEventListener('pointerdown', endZoom, { signal, capture: true })
  attachBatchedMessageDots(svg, renderer, player, signal)
  document.addEventListener('focusin', onFocus, { signal })
  observer.observe(svg)
  renderer.addDrawHook(() => {
    updateControls()
    return []
  })
  return () => {
    controller.abort()
    observer.disconnect()
    controls.remove()
    endZoom()
    stage.on('.zoom .drag', null).property('__zoom', null)
  }
}

/** Returns true if the wheel over `element` would scroll something, including the page around an embedded simulator. */
function canScrollPage(element: Element): boolean {
  for (let parent = element.parentElement; parent; parent = parent.parentElement) {
    const isScroller = parent === document.scrollingElement || /auto|scroll/.test(getComputedStyle(parent).overflowY)
    if (isScroller && parent.scrollHeight > parent.clientHeight + 1) return true
  }
  return window.parent !== window
}

interface ZoomControlsState {
  readonly isZoomed: boolean
  readonly hasMovedNodes: boolean
  readonly isCrowded: boolean
}

/** Adds the zoom and reset buttons to the stage's lower corner. Each is shown only while it is useful. */
function addStageZoomControls(svg: SVGSVGElement, actions: Record<'zoomIn' | 'zoomOut' | 'reset', () => void>) {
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
