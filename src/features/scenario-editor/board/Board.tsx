import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import type { Run } from '../../../runtime/run.ts'
import { usesRingLayout } from '../../../view-model/scene/layout/ring-threshold.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import '../../../ui/stage/stage.css'
import { useBuilding, type Pointed } from '../state.ts'
import { strings } from '../strings.ts'
import { actsOn, type Acts } from './commands.ts'
import './board.css'
import { BoardDrawing } from './drawing.ts'
import { listenToHands, type Hands } from './pointer-input.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { ContextMenu } from '../../../ui/stage/menu/ContextMenu.tsx'
import { entriesFor, linkEntriesOf } from './menu-entries.ts'
import { observeStageSize } from '../../../ui/stage/draw/resize-observer.ts'
import { getElementCenter } from '../../../ui/stage/input/pointer.ts'
import { getElementTarget } from '../../../ui/stage/input/hit-test.ts'

const handsOf = (acts: Acts): Hands => ({
  ...acts,
  select: (selected) => useBuilding.setState({ selected }),
  openMenu: (place, anchor, isLinking = false) => useBuilding.setState({ menu: { place, anchor, isLinking } }),
})

/** The cluster as it will stand on the stage: nodes are dragged, links are drawn, and whatever is pointed at has a menu. */
export function Board({ run }: { run: Run }) {
  const svg = useRef<SVGSVGElement>(null)
  const [drawing, setDrawing] = useState<BoardDrawing>()
  const selected = useBuilding((building) => building.selected)
  const acts = useMemo(() => actsOn(run.plan, () => drawing?.shares() ?? new Map()), [run, drawing])

  useLayoutEffect(() => {
    const { current } = svg
    if (!current) return undefined
    const board = new BoardDrawing(current)
    const size = observeStageSize(current, (box) => board.resize(box))
    setDrawing(board)
    return () => {
      size.stop()
      current.replaceChildren()
    }
  }, [])
  useLayoutEffect(() => {
    if (!drawing) return
    drawing.show(run)
    drawing.select(selected ?? undefined)
    makeTabStops(drawing)
  }, [drawing, run, selected])
  useLayoutEffect(() => {
    if (!svg.current || !drawing) return undefined
    const hands = handsOf(acts)
    const stops = [listenToHands(svg.current, drawing, hands), listenToKeys(svg.current, drawing, hands)]
    return () => stops.forEach((stop) => stop())
  }, [drawing, acts])

  return (
    <section className="board" aria-label={strings.board()}>
      {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- SVG has no such tag, and its own role hides the things inside */}
      <svg ref={svg} className="stage" role="group" aria-label={strings.cluster()} />
      <div className="board-tools text-13 text-muted">
        <Button variant="outline" className="text-14 text-ink" onClick={() => acts.add('server')}>
          <Icon name="plus" size={18} />
          {strings.addServer()}
        </Button>
        <Button variant="outline" className="text-14 text-ink" onClick={() => acts.add('client')}>
          <Icon name="plus" size={18} />
          {strings.addClient()}
        </Button>
        <p className="min-w-64 flex-1 py-1">
          {usesRingLayout(run.plan.nodes.length) ? strings.onRing() : strings.hint()}
        </p>
      </div>
      <BoardMenu plan={run.plan} acts={acts} />
    </section>
  )
}

interface BoardMenuProps {
  readonly plan: Plan
  readonly acts: Acts
}

/** The menu of whatever was pointed at on the board. */
function BoardMenu({ plan, acts }: BoardMenuProps) {
  const menu = useBuilding((building) => building.menu)
  if (!menu) return null
  const { place, anchor, isLinking } = menu
  const strangers = isLinking && place.kind === 'node' ? linkEntriesOf(place.id, plan, acts) : []
  return (
    <ContextMenu
      key={JSON.stringify(menu)}
      anchor={anchor}
      title={titleOf(place, plan)}
      entries={strangers.length > 0 ? strangers : entriesFor(place, plan, acts)}
      onClose={() => useBuilding.setState({ menu: null })}
    />
  )
}

function titleOf(place: Pointed, plan: Plan): string {
  switch (place.kind) {
    case 'node':
      return getNodeName(plan, place.id)
    case 'link':
      return strings.between({ a: getNodeName(plan, place.from), b: getNodeName(plan, place.to) })
    case 'ground':
      return strings.empty()
  }
}

/** How far an arrow moves a node, as a share of the board; with Shift, and without. */
const STEP = 0.02
const LEAP = 0.1

const ways: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
}

/** Tab goes to the links, among which the arrows go on, and then from node to node; a node is moved by the arrows. Returns how to stop. */
function listenToKeys(svg: SVGSVGElement, drawing: BoardDrawing, hands: Hands): () => void {
  const stop = new AbortController()
  const { signal } = stop

  function walk(element: Element, by: number): void {
    const links = drawing.links.all().map((link) => link.element)
    const at = links.indexOf(element as SVGElement)
    const next = links[(at + by + links.length) % links.length]
    if (!next) return
    makeTabStops(drawing, next)
    next.focus()
  }

  /** Where the focus goes before what has it goes away. */
  function neighbourOf(element: Element): SVGElement | undefined {
    const links = drawing.links.all().map((link) => link.element)
    const nodes = drawing.nodes.elements()
    const [first, second] = links.some((link) => link === element) ? [links, nodes] : [nodes, links]
    return [...first, ...second].find((other) => other !== element)
  }

  function onKey(event: KeyboardEvent): void {
    const element = document.activeElement
    const thing = element ? getElementTarget(element) : undefined
    if (!element || (thing?.kind !== 'node' && thing?.kind !== 'link')) return
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const way = ways[event.key]
    if (way) {
      if (thing.kind === 'link') walk(element, way[0] + way[1])
      else {
        const [x, y] = drawing.shares().get(thing.id) ?? [0.5, 0.5]
        const step = event.shiftKey ? LEAP : STEP
        if (drawing.canMove) hands.move(thing.id, [x + way[0] * step, y + way[1] * step])
      }
    } else if (event.key === 'Enter' || event.key === ' ') {
      if (thing.kind === 'node') hands.select(thing.id)
      hands.openMenu(thing, getElementCenter(element))
    } else if (event.key === 'Delete' || event.key === 'Backspace') {
      neighbourOf(element)?.focus()
      if (thing.kind === 'node') hands.remove(thing.id)
      else hands.unlink(thing.from, thing.to)
    } else return
    event.preventDefault()
    event.stopPropagation()
  }

  svg.addEventListener('keydown', onKey, { signal })
  svg.addEventListener(
    'focusin',
    ({ target }) => {
      const thing = target instanceof Element ? getElementTarget(target) : undefined
      if (thing?.kind === 'node') drawing.point(thing.id)
    },
    { signal },
  )
  return () => stop.abort()
}

/** Every node is a stop of Tab, and one of the links. */
function makeTabStops(drawing: BoardDrawing, link?: SVGElement): void {
  for (const element of drawing.nodes.elements()) element.setAttribute('tabindex', '0')
  const links = drawing.links.all().map(({ element }) => element)
  const chosen = link ?? links.find((each) => each.getAttribute('tabindex') === '0') ?? links[0]
  for (const each of links) each.setAttribute('tabindex', each === chosen ? '0' : '-1')
}
