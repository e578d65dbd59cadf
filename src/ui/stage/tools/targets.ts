import type { Player } from '../../../runtime/player/player.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { SvgNode } from '../draw/svg-node.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import { thingOf } from '../input/hit-test.ts'
import { useUi } from '../../state/ui-store.ts'
import { fits } from './tool.ts'

/** How far a number reaches beyond what it is on. */
const GROUND = 8
/** As many as there are digits. */
const MOST = 9

/** Rings and numbers on whatever the tool in the hand is for. Returns how to stop. */
export function markTargets(svg: SVGSVGElement, drawing: StageRenderer, player: Player): () => void {
  let numbers: readonly SvgNode<'g'>[] = []
  let marked: readonly SVGElement[] = []

  const mark = (): void => {
    for (const number of numbers) number.node.remove()
    for (const element of marked) element.removeAttribute('data-target')
    const { tool } = useUi.getState()
    svg.toggleAttribute('data-aiming', tool !== null)
    const world = player.world()
    const found = !tool
      ? []
      : drawing.pointing
          .groups()
          .flat()
          .flatMap((element): readonly [SVGElement, StageTarget][] => {
            const target = thingOf(element)
            return target && fits(tool, target, world, player.run().plan) ? [[element, target]] : []
          })
    marked = found.map(([element]) => element)
    for (const element of marked) element.setAttribute('data-target', 'true')
    numbers = marked.slice(0, MOST).map((element, place) => numberOn(element, place + 1, svg))
    useUi.setState({ toolTargets: found.map(([, target]) => target) })
  }

  // After each drawing: what the world has and what is drawn part while a crack runs through the stage. And the tool may have brought
  // the stage back, which had made room for the logs.
  drawing.bring(() => {
    if (useUi.getState().tool) mark()
    return []
  })
  const stops = [
    player.subscribe(() => {
      // Time stands while something is in the hand: whoever lets it run has put that back.
      if (useUi.getState().tool && player.getState().status === 'playing') useUi.setState({ tool: null })
    }),
    useUi.subscribe((ui, before) => {
      if (ui.tool !== before.tool) mark()
    }),
  ]
  return () => {
    stops.forEach((stop) => stop())
    // It was for what is no longer on the stage.
    useUi.setState({ tool: null })
  }
}

/** At its upper right corner, within the stage; on a link, in the middle; after a region's name. */
function numberOn(element: SVGElement, number: number, svg: SVGSVGElement): SvgNode<'g'> {
  const group = new SvgNode('g', 'number').set('aria-hidden', 'true')
  const { x, y, width, height } = (element as SVGGraphicsElement).getBBox()
  const kind = thingOf(element)?.kind
  const isLink = kind === 'link'
  const beyond = element.getBoundingClientRect().right + GROUND - svg.getBoundingClientRect().right
  const corner = kind === 'region' ? x + width + GROUND : x + width - 6 - Math.max(0, beyond)
  group.moveTo(isLink ? x + width / 2 : corner, isLink ? y + height / 2 : y + 6)
  group.add('circle', 'ground')
  group.add('text', 'digit').setText(String(number))
  element.append(group.node)
  return group
}
