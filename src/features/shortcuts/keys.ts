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

/** `turn`: what a clicker's two buttons do. */
type Turn = (by: 1 | -1) => void
type Handler = (player: Player, turn: Turn) => void

/** Everywhere on the page, except where the focused control has its own use for the key. */
const moves: Readonly<Record<string, Handler>> = {
  ' ': (player) => player.toggle(),
  ArrowLeft: (player) => player.stepEvent(-1),
  ArrowRight: (player) => player.stepEvent(1),
  'Shift+ArrowLeft': (player) => stepSignificant(player, -1),
  'Shift+ArrowRight': (player) => stepSignificant(player, 1),
  PageUp: (_, turn) => turn(-1),
  PageDown: (_, turn) => turn(1),
  Home: (player) => player.seekToStart(),
  End: (player) => player.seekToEnd(),
}

/** Only while the stage, what stands around it, or nothing has the focus; and they can be switched off (WCAG 2.1.4). */
const letters: Readonly<Record<string, Handler>> = {
  '.': (player) => player.toggle(),
  h: () => toggleTimeView('calls'),
  x: toggleCompare,
  t: () => toggleTimeView('messages'),
  g: () => toggleTimeView('charts'),
  j: toggleLogs,
  i: () => useUi.setState(({ isInspectorOpen: hasDetails }) => ({ isInspectorOpen: !hasDetails })),
  '?': () => useUi.getState().openDrawer('help'),
  e: () => useUi.getState().openDrawer('qr'),
  u: (player) => player.undo(),
  a: addStopHere,
  f: () => void (document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen()),
  r: () => useUi.getState().openDrawer('runs'),
  m: (player) => player.step(1, 'message'),
  'Shift+m': (player) => player.step(-1, 'message'),
  n: (player) => stepOfNode(player, 1),
  'Shift+n': (player) => stepOfNode(player, -1),
  v: (player) => runUntil(player, 'broken'),
  l: (player) => runUntil(player, 'leader'),
  q: (player) => runUntil(player, 'quiet'),
  '[': (player) => loop(player, 'from'),
  ']': (player) => loop(player, 'to'),
  '\\': (player) => {
    if (!player.getState().loop) return
    player.loop(null)
    useUi.getState().showToast({ text: strings.loopCleared() })
  },
  ...presentationKeys,
  ...Object.fromEntries(
    faultTools.map((tool) => [toolShortcuts[tool], (player: Player) => activateTool(player, tool)]),
  ),
  w: write,
}

/** With Ctrl or ⌘, everywhere but where a text is written, which has an undo of its own. */
const chords: Readonly<Record<string, Handler>> = {
  z: (player) => player.undo(),
  'Shift+z': (player) => player.redo(),
}

export const listenToKeys = (player: Player, turn: Turn): (() => void) =>
  listenForShortcuts((event, focused) => {
    const handler = event.ctrlKey || event.metaKey ? chordOf(event, focused) : handlerOf(event, focused)
    return handler && (() => handler(player, turn))
  })

/** As the tables above call it. Which of the other signs take Shift is up to the keyboard. */
function nameOf({ key, shiftKey }: KeyboardEvent): string {
  if (key.startsWith('Arrow')) return shiftKey ? `Shift+${key}` : key
  if (!/^[a-z]$/i.test(key)) return key
  return shiftKey ? `Shift+${key.toLowerCase()}` : key.toLowerCase()
}

const chordOf = (event: KeyboardEvent, focused: Element): Handler | undefined =>
  isTextField(focused) ? undefined : chords[nameOf(event)]

function handlerOf(event: KeyboardEvent, focused: Element): Handler | undefined {
  const name = nameOf(event)
  const { tool, toolTargets: reach, theme, setTheme } = useUi.getState()
  // Digits belong to the tool in the hand, then to the question, then to the stops.
  const target = tool && reach[Number(name) - 1]
  if (target) return (player) => void applyActiveTool(player, target, middleOfFocus())
  if (tool && /^\d$/.test(name)) return undefined
  const answer = /^[1-9]$/.test(name) && document.querySelectorAll<HTMLElement>('.answer')[Number(name) - 1]
  if (answer && !isTextField(focused)) return () => answer.click()
  if (tool && name === 'Escape') return deactivateTool
  // As in any slide program.
  if (theme === 'projector' && name === 'Escape' && isOnStage(focused)) return () => setTheme('system')
  const move = moves[name]
  if (move && !controlHandlesKey(focused, event.key)) return move
  return isOnStage(focused) && useUi.getState().letterKeys ? letters[name] : undefined
}

/** Wherever a menu that is closed gives the focus back to, and where it is left by a click. */
const keyed =
  '.page-header, .page-stage, .page-tools, .page-caption, .page-moment, .page-timeline, .page-step, .page-verdict, .hall-menu, .wall button'

const isOnStage = (focused: Element) => focused === document.body || focused.closest(keyed) !== null

/** To the node in question, as in its menu: at once, or by its form. */
function write(player: Player): void {
  const target = nodeInQuestion(player)
  if (!target) return
  const { plan } = player.run()
  const action = getMenuActions(target, player.world(), plan).find(({ id }) => id === 'op-write')
  if (!action) return
  if (!action.form) {
    intervene(player, action.intervention)
    return
  }
  useUi.getState().openMenu(target, middleOfFocus(), action.id)
}

function middleOfFocus(): { readonly x: number; readonly y: number } {
  const { left, top, width, height } = (document.activeElement ?? document.body).getBoundingClientRect()
  return { x: left + width / 2, y: top + height / 2 }
}

function loop(player: Player, edge: LoopEdge): void {
  setLoopEdge(player, edge)
  if (player.getState().loop) useUi.getState().showToast({ text: strings.loops({ stretch: formatLoop(player) }) })
}

/** To what happens next, or happened last, to the focused or selected node. */
function stepOfNode(player: Player, by: 1 | -1): void {
  const node = getFocusedOrSelectedNode()
  if (node) player.step(by, { node: node.id })
  else useUi.getState().showToast({ text: strings.selectNode() })
}

/** Where none is chosen, the first. */
function nodeInQuestion(player: Player): Node | undefined {
  const first = player.run().plan.nodes[0]
  return getFocusedOrSelectedNode() ?? (first && { kind: 'node', id: first.id })
}

type Node = Extract<StageTarget, { kind: 'node' }>
