import { intersectSegments, type Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import type { SvgNode } from '../draw/svg-node.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import type { GestureHandlers } from './gestures.ts'
import type { FinishedStroke } from './stroke.ts'
import type { LinkDrawing } from '../draw/links.ts'
import { HoldEffect } from '../draw/hold-effect.ts'
import { thingAt } from './hit-test.ts'

const LONG_PRESS_MS = 500
/** A server that is held for so long breaks; whoever lets go early has spared it. */
const BREAK_MS = 900
/** Farther than this a press becomes a stroke. */
const SLACK = 8
/** A packet moves on under a finger that holds still. */
const SLACK_ON_PACKET = 16
/** The ⋯ of what the pointer has left stays long enough to be reached. */
const LINGER_MS = 500

interface Press {
  readonly id: number
  readonly target: StageTarget | undefined
  readonly from: Point
  stroke: Stroke | undefined
  /** Where it was last, and how fast it went there, in pixels a millisecond. */
  last: Point & { readonly at: number }
  speed: Point
}

/** Mouse, pen and finger on the stage. Returns how to stop listening. */
export function listenToPointers(svg: SVGSVGElement, drawing: StageRenderer, grammar: GestureHandlers): () => void {
  const stop = new AbortController()
  const on = <K extends keyof SVGElementEventMap>(type: K, listener: (event: SVGElementEventMap[K]) => void): void =>
    svg.addEventListener(type, listener, { signal: stop.signal })
  let press: Press | undefined
  const strain = new HoldEffect(drawing.calls, drawing.motion())
  let longPress = 0
  let linger = 0

  const end = (): void => {
    clearTimeout(longPress)
    strain.end()
    if (press?.target?.kind === 'message') drawing.leads(press.target.messageId, undefined)
    press?.stroke?.clear()
    press = undefined
  }

  on('pointerdown', (event) => {
    if (event.button !== 0 || !event.isPrimary) return end()
    const target = thingAt(event.target)?.target
    const byTouch = event.pointerType !== 'mouse'
    press = {
      id: event.pointerId,
      target,
      from: { x: event.clientX, y: event.clientY },
      stroke: undefined,
      last: { x: event.clientX, y: event.clientY, at: event.timeStamp },
      speed: { x: 0, y: 0 },
    }
    const menu = (): void => {
      if (target) grammar.openMenu(target, { x: event.clientX, y: event.clientY })
      end()
    }
    if (!target || grammar.held()) return
    if (target.kind === 'node' && grammar.breaks(target)) {
      const { layout, places } = drawing.arrangement
      const place = places.get(target.id)
      if (place && layout) strain.begin(place, layout.sizes, BREAK_MS)
      longPress = window.setTimeout(() => {
        end()
        grammar.strike(target)
      }, BREAK_MS)
    } else if (byTouch) longPress = window.setTimeout(menu, LONG_PRESS_MS)
  })

  on('pointermove', (event) => {
    if (!press || press.id !== event.pointerId) return
    const { last } = press
    const lastedMs = Math.max(1, event.timeStamp - last.at)
    press.speed = { x: (event.clientX - last.x) / lastedMs, y: (event.clientY - last.y) / lastedMs }
    press.last = { x: event.clientX, y: event.clientY, at: event.timeStamp }
    const moved = Math.hypot(event.clientX - press.from.x, event.clientY - press.from.y)
    // What is on its way is not in the way of whoever has come to cut.
    const canCut = press.target?.kind === 'message' ? grammar.held() === 'cut' : press.target?.kind !== 'node'
    if (!press.stroke && moved <= (canCut ? SLACK : SLACK_ON_PACKET)) return
    clearTimeout(longPress)
    strain.end()
    if (press.target?.kind === 'message' && !canCut)
      drawing.leads(press.target.messageId, { x: event.clientX - press.from.x, y: event.clientY - press.from.y })
    if (!canCut) return
    if (!press.stroke) {
      // What was drawn before the page was ready is replayed, and its finger is gone.
      if (event.isTrusted) svg.setPointerCapture(event.pointerId)
      press.stroke = new Stroke(svg, drawing, press.from)
    }
    press.stroke.to({ x: event.clientX, y: event.clientY })
  })

  on('pointerup', (event) => {
    if (!press || press.id !== event.pointerId) return
    const { target, from, stroke, speed } = press
    const client = { x: event.clientX, y: event.clientY }
    const isClick = Math.hypot(client.x - from.x, client.y - from.y) <= SLACK_ON_PACKET
    const finished = stroke?.finish(grammar.isForgiving())
    end()
    if (finished) grammar.cutAll(finished)
    else if (grammar.use(target, client)) return
    else if (!target) grammar.select(null)
    else if (target.kind === 'region' || drawing.pointing.isOnHandle(event.target)) grammar.openMenu(target, client)
    else if (!isClick) {
      if (target.kind !== 'message') return
      drawing.throws(target.messageId, { x: client.x - from.x, y: client.y - from.y }, speed)
      grammar.strike(target)
    } else if (target.kind !== 'node') grammar.strike(target)
    else grammar.select(target)
  })

  on('pointercancel', end)
  // A finger's press is complete: the click that follows it would hit the menu that it opened.
  svg.addEventListener('touchend', (event) => event.cancelable && event.preventDefault(), {
    signal: stop.signal,
    passive: false,
  })
  // A click without a press comes from a screen reader or a voice.
  on('click', (event) => {
    const thing = event.detail === 0 ? thingAt(event.target) : undefined
    if (thing) grammar.openMenu(thing.target, middleOf(thing.element))
  })

  on('contextmenu', (event) => {
    event.preventDefault()
    const thing = thingAt(event.target)
    end()
    if (!thing) return
    const isByKey = event.clientX === 0 && event.clientY === 0
    const client = isByKey ? middleOf(thing.element) : { x: event.clientX, y: event.clientY }
    grammar.openMenu(thing.target, client)
  })

  on('pointerover', (event) => {
    const thing = thingAt(event.target)
    if (event.pointerType !== 'mouse' || drawing.pointing.isOnHandle(event.target)) return clearTimeout(linger)
    clearTimeout(linger)
    if (thing) drawing.pointing.hover(thing.target)
    else linger = window.setTimeout(() => drawing.pointing.hover(undefined), LINGER_MS)
  })
  on('pointerleave', () => {
    clearTimeout(linger)
    drawing.pointing.hover(undefined)
  })

  return () => {
    stop.abort()
    end()
    clearTimeout(linger)
  }
}

/** In the window's pixels. */
export function middleOf(element: Element): Point {
  const { left, top, width, height } = element.getBoundingClientRect()
  return { x: left + width / 2, y: top + height / 2 }
}

/** A line drawn across the stage, and the links that it crosses. */
class Stroke {
  private readonly chosen = new Set<LinkDrawing>()
  private readonly points: Point[]
  private readonly drawing: StageRenderer
  private readonly line: SvgNode
  private readonly origin: Point

  constructor(svg: SVGSVGElement, drawing: StageRenderer, from: Point) {
    const { left, top } = svg.getBoundingClientRect()
    this.origin = { x: left, y: top }
    this.drawing = drawing
    this.points = [this.inStage(from)]
    this.line = drawing.stroke
  }

  finish(isForgiving: boolean): FinishedStroke | undefined {
    const { layout, places } = this.drawing.arrangement
    const links = this.drawing.links.all().map(({ look }) => look)
    return layout && { points: this.points, box: layout.box, places, links, isForgiving }
  }

  to(client: Point): void {
    const [last, next] = [this.points.at(-1), this.inStage(client)]
    if (!last) return
    this.points.push(next)
    for (const link of this.drawing.links.all()) {
      if (intersectSegments(last, next, link.a, link.b) === undefined) continue
      this.chosen.add(link)
      link.mark(link.isWhole)
    }
    this.line.show(true).set('points', this.points.map(({ x, y }) => `${x},${y}`).join(' '))
  }

  clear(): void {
    this.line.show(false)
    for (const link of this.chosen) link.mark(false)
  }

  private inStage({ x, y }: Point): Point {
    return { x: x - this.origin.x, y: y - this.origin.y }
  }
}
