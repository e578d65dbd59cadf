import type { StageRenderer } from '../draw/stage-renderer.ts'
import type { StageGestureHandlers } from './fault-gestures.ts'
import { getElementCenter } from './pointer.ts'
import { getElementStageTarget } from './element-targets.ts'

/**
 * Handles keys on the stage, which is a single tab stop from outside. Inside, Tab moves between nodes, messages and
 * links, and Up and Down move within a group. Left and Right are left to the player. Returns a cleanup function.
 */
export function attachKeyboardInput(
  svg: SVGSVGElement,
  renderer: StageRenderer,
  handlers: StageGestureHandlers,
): () => void {
  const controller = new AbortController()
  const { signal } = controller

  function moveFocus(event: KeyboardEvent, element: SVGElement | undefined): void {
    if (!element) return
    event.preventDefault()
    event.stopPropagation()
    element.focus()
  }

  function onKey(event: KeyboardEvent): void {
    const element = document.activeElement
    const target = element && getElementStageTarget(element)
    if (!element || !target || event.ctrlKey || event.metaKey || event.altKey) return
    const groups = renderer.highlighter.getFocusGroups().filter(({ length }) => length > 0)
    const groupIndex = groups.findIndex((elements) => elements.includes(element as SVGElement))
    const group = groups[groupIndex]
    switch (event.key) {
      case 'Tab':
        return moveFocus(event, group && groups[groupIndex + (event.shiftKey ? -1 : 1)]?.[0])
      case 'ArrowDown':
      case 'ArrowUp': {
        const step = event.key === 'ArrowDown' ? 1 : -1
        return moveFocus(event, group?.at((group.indexOf(element as SVGElement) + step) % group.length))
      }
      case 'Enter': {
        event.preventDefault()
        event.stopPropagation()
        const center = getElementCenter(element)
        return handlers.applyTool(target, center) ? undefined : handlers.openMenu(target, center)
      }
      case 'Delete':
      case 'Backspace':
        if (target.kind === 'node') return
        event.preventDefault()
        event.stopPropagation()
        return handlers.toggleFault(target)
    }
  }

  function onFocus(event: FocusEvent): void {
    const element = event.target
    const target = element instanceof SVGElement && svg.contains(element) ? getElementStageTarget(element) : undefined
    if (target) renderer.highlighter.setTabStop(element as SVGElement)
    renderer.highlighter.focus(target)
  }

  function onBlur({ target, relatedTarget }: FocusEvent): void {
    const isInStage = (node: EventTarget | null): boolean => node instanceof Node && svg.contains(node)
    if (isInStage(target) && !isInStage(relatedTarget)) renderer.highlighter.setTabStop(undefined)
    if (!isInStage(relatedTarget)) renderer.highlighter.focus(undefined)
  }

  renderer.addDrawHook(() => {
    renderer.highlighter.ensureTabStop()
    return []
  })
  svg.addEventListener('keydown', onKey, { signal })
  // Listen on the document: a focus listener would make the SVG itself focusable by click.
  document.addEventListener('focusin', onFocus, { signal })
  document.addEventListener('focusout', onBlur, { signal })
  return () => controller.abort()
}
