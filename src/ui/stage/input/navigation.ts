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
const ZOOM_KEYS: Readonly<Record<string, keyof ZoomActions>> = {
  '+': 'zoomIn',
  '=': 'zoomIn',
  '-': 'zoomOut',
  '0': 'reset',
}

type ZoomActions = Record<'zoomIn' | 'zoomOut' | 'reset', () => void>
type DraggedNode = Point & { readonly id: NodeId }
type NodeDragEvent = D3DragEvent<SVGSVGElement, unknown, DraggedNode>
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
  const nodes = createNodeMover(svg, renderer, player)
  const view = createStageZoom(svg, renderer, nodes.endDrag)

  const actions: ZoomActions = {
    zoomIn: () => view.zoomBy(ZOOM_STEP, nodes.find(document.activeElement)),
    zoomOut: () => view.zoomBy(1 / ZOOM_STEP, nodes.find(document.activeElement)),
    reset: () => (view.isZoomed() ? view.reset() : player.moveNodes([])),
  }
  const controls = addStageZoomControls(svg, actions)

  const onKey = (event: KeyboardEvent): void => {
    const action = findKeyAction(event, nodes, view, actions)
    if (!action) return
    event.preventDefault()
    event.stopPropagation()
    action()
  }
  const onFocus = ({ target }: FocusEvent): void => {
    const isOnStage = target instanceof SVGElement && svg.contains(target)
    if (view.isZoomed() && isOnStage && target.matches(':focus-visible')) view.reveal(target)
  }

  const stage = select(svg)
  const controller = new AbortController()
  const { signal } = controller
  const observer = new ResizeObserver(view.resize)

  // Zoom comes first, so that a second finger takes over from a node drag.
  stage.call(view.zooming).on('dblclick.zoom', null).call(nodes.dragging)
  svg.addEventListener('keydown', onKey, { signal, capture: true })
  // A wheel gesture ends after a delay, and a press before that needs the final positions.
  svg.addEventListener('pointerdown', view.endZoom, { signal, capture: true })
  attachBatchedMessageDots(svg, renderer, player, signal)
  document.addEventListener('focusin', onFocus, { signal })
  observer.observe(svg)
  renderer.addDrawHook(() => {
    controls.update({
      isZoomed: view.isZoomed(),
      hasMovedNodes: player.session().movedNodes.length > 0,
      isCrowded: renderer.layoutController.layout?.sizes.crowded ?? false,
    })
    return []
  })

  return () => {
    controller.abort()
    observer.disconnect()
    controls.remove()
    view.endZoom()
    stage.on('.zoom .drag', null).property('__zoom', null)
  }
}

function findKeyAction(
  { key, altKey, ctrlKey, metaKey, target }: KeyboardEvent,
  nodes: NodeMover,
  view: StageZoom,
  actions: ZoomActions,
): (() => void) | undefined {
  if (ctrlKey || metaKey) return undefined

  const zoomAction = ZOOM_KEYS[key]
  if (zoomAction) return altKey ? undefined : actions[zoomAction]

  const arrow = ARROWS[key]
  if (!arrow) return undefined

  const { move, pan } = KEY_STEP_PX
  const node = nodes.find(target)
  if (altKey && node) return () => nodes.move({ id: node.id, x: node.x + arrow.x * move, y: node.y + arrow.y * move })

  const canPan = view.isZoomed() && target instanceof HTMLButtonElement
  return canPan ? () => view.panBy(-arrow.x * pan, -arrow.y * pan) : undefined
}

type NodeMover = ReturnType<typeof createNodeMover>

function createNodeMover(svg: SVGSVGElement, renderer: StageRenderer, player: Player) {
  let dragged: DraggedNode | undefined

  const find = (element: EventTarget | null): DraggedNode | undefined => {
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

  const move = (node: DraggedNode) => player.moveNodes(withNodeAt(node))

  const endDrag = (): void => {
    dragged = undefined
    svg.removeAttribute('data-dragging')
    renderer.previewMovedNodes(undefined)
  }

  const dragging = drag<SVGSVGElement, unknown, DraggedNode | undefined>()
    .container(svg)
    .filter((event: MouseEvent | TouchEvent) => {
      const isPrimary = 'touches' in event ? event.touches.length === 1 : event.button === 0 && !event.ctrlKey
      return isPrimary && useUiStore.getState().tool !== 'cut'
    })
    .subject(({ sourceEvent }: NodeDragEvent) => find((sourceEvent as Event).target))
    .on('start', ({ subject }: NodeDragEvent) => (dragged = subject))
    .on('drag', ({ subject, x, y }: NodeDragEvent) => {
      const isMoving = svg.hasAttribute('data-dragging') || distance(subject, { x, y }) > TARGET_DRAG_THRESHOLD_PX
      if (subject !== dragged || !isMoving) return
      svg.toggleAttribute('data-dragging', true)
      renderer.previewMovedNodes(withNodeAt({ id: subject.id, x, y }))
    })
    .on('end', ({ subject, x, y }: NodeDragEvent) => {
      if (subject === dragged && svg.hasAttribute('data-dragging')) move({ id: subject.id, x, y })
      endDrag()
    })

  return { dragging, find, move, endDrag }
}

type StageZoom = ReturnType<typeof createStageZoom>

function createStageZoom(svg: SVGSVGElement, renderer: StageRenderer, onStart: () => void) {
  const stage = select(svg)
  let size = { width: svg.clientWidth, height: svg.clientHeight }
  const getExtent = (): Extent => [
    [0, 0],
    [size.width, size.height],
  ]
  const isZoomed = () => zoomTransform(svg).k > 1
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
    .wheelDelta(getWheelDelta)
    .on('start', onStart)
    .on('zoom', ({ transform }: D3ZoomEvent<SVGSVGElement, unknown>) => renderer.setView(transform, true))
    .on('end', endZoom)

  const reset = () => zooming.transform(stage, zoomIdentity)

  /** Zooms around `node`, or else around the center. */
  const zoomBy = (factor: number, node: Point | undefined): void => {
    const { x, y } = zoomTransform(svg)
    zooming.scaleBy(stage, factor, node && [node.x + x, node.y + y])
  }

  const panBy = (dxPx: number, dyPx: number): void => {
    const { k } = zoomTransform(svg)
    zooming.translateBy(stage, dxPx / k, dyPx / k)
  }

  /** Pans to an element that is outside the visible area. */
  const reveal = (element: SVGElement): void => {
    const view = getPageRect(svg)
    const { x, y, width, height } = getPageRect(element)
    const dx = view.x + view.width / 2 - x - width / 2
    const dy = view.y + view.height / 2 - y - height / 2
    if (Math.abs(dx) > view.width * 0.45 || Math.abs(dy) > view.height * 0.45) panBy(dx, dy)
  }

  /** Adopts the stage's new size, and keeps the same part of the graph in view. */
  const resize = (): void => {
    if (svg.clientWidth === 0 || svg.clientHeight === 0) return

    const before = size
    size = { width: svg.clientWidth, height: svg.clientHeight }
    zooming.translateExtent(getExtent())
    if (!isZoomed()) return

    const { x, y, k } = zoomTransform(svg)
    const moved = zoomIdentity.translate((x * size.width) / before.width, (y * size.height) / before.height)
    zooming.transform(stage, moved.scale(k))
  }

  return { zooming, isZoomed, zoomBy, panBy, reset, reveal, resize, endZoom }
}

/** D3's default is ten times faster with Ctrl, which suits a trackpad pinch but not a mouse wheel. */
function getWheelDelta({ deltaY, deltaMode, ctrlKey }: WheelEvent): number {
  const perPixel = ctrlKey ? 0.02 : 0.003
  const perUnit = deltaMode === WheelEvent.DOM_DELTA_PIXEL ? perPixel : 0.05
  return clamp(-deltaY * perUnit, -0.4, 0.4)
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
function addStageZoomControls(svg: SVGSVGElement, actions: ZoomActions) {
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
