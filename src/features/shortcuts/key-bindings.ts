import type { Player } from '../../runtime/player/player.ts'
import { intervene } from '../../ui/state/intervene.ts'
import { toggleCompare } from '../runs/compare/compared-runs.ts'
import { addStopHere } from '../stop-editor/store.ts'
import { toggleLogs } from '../log-view/log-view-state.ts'
import { presentationKeys } from '../presentation/shortcuts.ts'
import { toggleTimeView } from '../../ui/timeline/views/TimeViewSwitch.tsx'
import { getMenuActions } from '../../ui/stage/input/get-menu-actions.ts'
import { listenForShortcuts, controlHandlesKey, isTextField } from '../../ui/browser/keyboard-shortcuts.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { deactivateTool, activateTool, applyActiveTool } from '../../ui/stage/tools/active-tool.ts'
import { toolShortcuts, faultTools } from '../../ui/stage/tools/fault-tools.ts'
import { setLoopEdge, formatLoop, type LoopEdge } from '../../ui/timeline/stepping/playback-loop.ts'
import { runUntil } from '../../ui/timeline/stepping/run-until.ts'
import { stepSignificant } from '../../ui/timeline/stepping/next-violation.ts'
import { strings } from './strings.ts'
import type { StageTarget } from '../../ui/state/stage-target.ts'
import { getFocusedOrSelectedNode } from '../../ui/stage/input/focused-node.ts'

/** Handler for a presentation clicker's back and forward buttons. */
type Navigate = (direction: 1 | -1) => void
type Handler = (player: Player, navigate: Navigate) => void

/** Keys that work anywhere on the page, unless the focused control handles them itself. */
const playbackKeys: Readonly<Record<string, Handler>> = {
  ' ': (player) => player.toggle(),
  ArrowLeft: (player) => player.stepEvent(-1),
  ArrowRight: (player) => player.stepEvent(1),
  'Shift+ArrowLeft': (player) => stepSignificant(player, -1),
  'Shift+ArrowRight': (player) => stepSignificant(player, 1),
  PageUp: (_, navigate) => navigate(-1),
  PageDown: (_, navigate) => navigate(1),
  Home: (player) => player.seekToStart(),
  End: (player) => player.seekToEnd(),
}

/** Single-key shortcuts. Active only if the stage area or nothing has focus, and can be disabled (WCAG 2.1.4). */
const letterShortcuts: Readonly<Record<string, Handler>> = {
  '.': (player) => player.toggle(),
  h: () => toggleTimeView('calls'),
  x: toggleCompare,
  t: () => toggleTimeView('messages'),
  g: () => toggleTimeView('charts'),
  j: toggleLogs,
  i: () => useUi.setState(({ isInspectorOpen }) => ({ isInspectorOpen: !isInspectorOpen })),
  '?': () => useUi.getState().openDrawer('help'),
  e: () => useUi.getState().openDrawer('qr'),
  u: (player) => player.undo(),
  a: addStopHere,
  f: () => void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen()),
  r: () => useUi.getState().openDrawer('runs'),
  m: (player) => player.step(1, 'message'),
  'Shift+m': (player) => player.step(-1, 'message'),
  n: (player) => stepNodeEvent(player, 1),
  'Shift+n': (player) => stepNodeEvent(player, -1),
  v: (player) => runUntil(player, 'broken'),
  l: (player) => runUntil(player, 'leader'),
  q: (player) => runUntil(player, 'quiet'),
  '[': (player) => setLoopPoint(player, 'from'),
  ']': (player) => setLoopPoint(player, 'to'),
  '\\': (player) => {
    if (!player.getState().loop) return
    player.loop(null)
    useUi.getState().showToast({ text: strings.loopCleared() })
  },
  ...presentationKeys,
  ...Object.fromEntries(
    faultTools.map((tool) => [toolShortcuts[tool], (player: Player) => activateTool(player, tool)]),
  ),
  w: writeToNode,
}

/** Ctrl or ⌘ shortcuts. Inactive in text fields, which have their own undo. */
const modifierShortcuts: Readonly<Record<string, Handler>> = {
  z: (player) => player.undo(),
  'Shift+z': (player) => player.redo(),
}

export const installKeyBindings = (player: Player, navigate: Navigate): (() => void) =>
  listenForShortcuts((event, focused) => {
    const handler = event.ctrlKey || event.metaKey ? findModifierHandler(event, focused) : findHandler(event, focused)
    return handler && (() => handler(player, navigate))
  })

/** Returns the name under which a key is bound, such as `Shift+m`. Ignores Shift for symbols (layout-dependent). */
function getKeyName({ key, shiftKey }: KeyboardEvent): string {
  if (key.startsWith('Arrow')) return shiftKey ? `Shift+${key}` : key
  if (!/^[a-z]$/i.test(key)) return key
  return shiftKey ? `Shift+${key.toLowerCase()}` : key.toLowerCase()
}

const findModifierHandler = (event: KeyboardEvent, focused: Element): Handler | undefined =>
  isTextField(focused) ? undefined : modifierShortcuts[getKeyName(event)]

function findHandler(event: KeyboardEvent, focused: Element): Handler | undefined {
  const name = getKeyName(event)
  const { tool, toolTargets, theme, setTheme } = useUi.getState()
  // A digit selects a tool target if a tool is active, otherwise a quiz answer, otherwise a stop.
  const target = tool && toolTargets[Number(name) - 1]
  if (target) return (player) => void applyActiveTool(player, target, getFocusCenter())
  if (tool && /^\d$/.test(name)) return undefined
  const answer = /^[1-9]$/.test(name) && document.querySelectorAll<HTMLElement>('.answer')[Number(name) - 1]
  if (answer && !isTextField(focused)) return () => answer.click()
  if (tool && name === 'Escape') return deactivateTool
  // Escape ends the presentation, as in slide software.
  if (theme === 'projector' && name === 'Escape' && isInStageArea(focused)) return () => setTheme('system')
  const playbackHandler = playbackKeys[name]
  if (playbackHandler && !controlHandlesKey(focused, event.key)) return playbackHandler
  return isInStageArea(focused) && useUi.getState().letterKeys ? letterShortcuts[name] : undefined
}

/** Regions where letter shortcuts work: everywhere that focus may land after a click or after a menu closes. */
const STAGE_AREA_SELECTOR =
  '.page-header, .page-stage, .page-tools, .page-caption, .page-moment, .page-timeline, .page-step, .page-verdict, .hall-menu, .wall button'

const isInStageArea = (focused: Element) => focused === document.body || focused.closest(STAGE_AREA_SELECTOR) !== null

/** Sends a write to the target node, or opens the write form if it needs input. */
function writeToNode(player: Player): void {
  const target = getTargetNode(player)
  if (!target) return
  const { plan } = player.run()
  const action = getMenuActions(target, player.world(), plan).find(({ id }) => id === 'op-write')
  if (!action) return
  if (!action.form) {
    intervene(player, action.intervention)
    return
  }
  useUi.getState().openMenu(target, getFocusCenter(), action.id)
}

function getFocusCenter(): { readonly x: number; readonly y: number } {
  const { left, top, width, height } = (document.activeElement ?? document.body).getBoundingClientRect()
  return { x: left + width / 2, y: top + height / 2 }
}

function setLoopPoint(player: Player, edge: LoopEdge): void {
  setLoopEdge(player, edge)
  if (player.getState().loop) useUi.getState().showToast({ text: strings.loopSet({ stretch: formatLoop(player) }) })
}

/** Steps to the next or previous event of the focused or selected node. */
function stepNodeEvent(player: Player, direction: 1 | -1): void {
  const node = getFocusedOrSelectedNode()
  if (node) player.step(direction, { node: node.id })
  else useUi.getState().showToast({ text: strings.selectNode() })
}

/** Returns the focused or selected node, or else the first node. */
function getTargetNode(player: Player): NodeTarget | undefined {
  const first = player.run().plan.nodes[0]
  return getFocusedOrSelectedNode() ?? (first && { kind: 'node', id: first.id })
}

type NodeTarget = Extract<StageTarget, { kind: 'node' }>
