import type { Player } from '#runtime/player/player.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import { CachedSvgElement } from '../draw/svg/cached-element.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import { getElementStageTarget } from '../input/element-targets.ts'
import { setToolTargets, clearTool } from '#ui/state/actions/overlays.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { canApplyFaultTool } from './fault-tools.ts'
import { getPageRect } from '#ui/browser/page-scale.ts'
import { addShownTextToLabel } from '../draw/aria-labels.ts'

const BADGE_OVERHANG_PX = 8
/** Maximum number of numbered targets: one for each of the keys 1 to 9. */
const MAX_NUMBERED = 9

/** Outlines and numbers everything that the selected fault tool can act on. Returns a cleanup function. */
export function highlightToolTargets(svg: SVGSVGElement, renderer: StageRenderer, player: Player): () => void {
  let numbers: readonly CachedSvgElement<'g'>[] = []
  let marked: readonly SVGElement[] = []

  const mark = (): void => {
    for (const number of numbers) number.node.remove()
    for (const element of marked) element.removeAttribute('data-target')
    const { tool } = useUiStore.getState()
    svg.toggleAttribute('data-tool-active', tool !== null)
    const world = player.world()
    // During a drag, the tool has its target. Measuring the others would force a layout in each step.
    const isAiming = tool !== null && !player.getState().isPreview
    const elements = isAiming ? renderer.highlighter.getFocusGroups().flat() : []
    const found = elements.flatMap((element): readonly [SVGElement, StageClickTarget][] => {
      const target = getElementStageTarget(element)
      return tool && target && canApplyFaultTool(tool, target, world, player.run().plan) ? [[element, target]] : []
    })
    const previous = marked
    marked = found.map(([element]) => element)
    for (const element of marked) element.setAttribute('data-target', 'true')
    numbers = marked.slice(0, MAX_NUMBERED).map((element, index) => addNumberBadge(element, index + 1, svg))
    for (const element of new Set([...previous, ...marked])) addShownTextToLabel(element)
    setToolTargets(found.map(([, target]) => target))
  }

  // Update after each paint: the drawn elements lag behind the world while a crack spreads, and activating the tool may
  // have switched back from the logs to the stage.
  renderer.addDrawHook(() => {
    if (useUiStore.getState().tool) mark()
    return []
  })
  const cleanups = [
    player.subscribe(() => {
      // The run is paused while a tool is active, so resuming playback deactivates the tool.
      if (useUiStore.getState().tool && player.getState().status === 'playing') clearTool()
    }),
    useUiStore.subscribe((ui, before) => {
      if (ui.tool === before.tool) return
      renderer.links.showIdle(ui.tool === 'cut')
      // In a large cluster, painting gives each message an element.
      renderer.paint()
      mark()
    }),
  ]
  return () => {
    cleanups.forEach((cleanup) => cleanup())
    // The tool's targets are gone with the stage.
    clearTool()
  }
}

/** Adds a number badge at an element's upper right corner, in the middle of a link, or after a region name. */
function addNumberBadge(element: SVGElement, number: number, svg: SVGSVGElement): CachedSvgElement<'g'> {
  const group = new CachedSvgElement('g', 'number').set('aria-hidden', 'true')
  const { x, y, width, height } = (element as SVGGraphicsElement).getBBox()
  const kind = getElementStageTarget(element)?.kind
  const isLink = kind === 'link'
  const overflow = getPageRect(element).right + BADGE_OVERHANG_PX - getPageRect(svg).right
  const corner = kind === 'region' ? x + width + BADGE_OVERHANG_PX : x + width - 6 - Math.max(0, overflow)
  group.moveTo(isLink ? x + width / 2 : corner, isLink ? y + height / 2 : y + 6)
  group.add('circle', 'background')
  group.add('text', 'digit').setText(String(number))
  element.append(group.node)
  return group
}
