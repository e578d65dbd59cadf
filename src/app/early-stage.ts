import { isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { hasMainDiagram, hasTwoFigures } from '#core/engine/scenario/main-diagram.ts'
import { startOnboarding } from '#features/course/onboarding/onboarding.ts'
import { loadTabAutosaveSlot } from '#features/share/saved-work/reload-state.ts'
import type { Player } from '#runtime/player/player.ts'
import { getEarlyInput, type EarlyInput } from '#ui/browser/early-input.ts'
import { markPagePartLoading } from '#ui/browser/page-ready-marker.ts'
import { bindStageToPlayer } from '#ui/stage/player-binding.ts'
import { attachStageInput } from '#ui/stage/input/stage-input.ts'
import { WIDE_SCREEN_QUERY } from '#ui/state/actions/inspector.ts'
import { isRecordingShown } from '#ui/state/selectors/read-only-recording.ts'
import { tickWhilePlaying } from '#ui/state/scheduling/playback-ticks.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { getDefaultStateTableSize, TALL_SCREEN_QUERY } from './state-table-size.ts'

/** If a link's run takes longer to simulate, the app is loaded meanwhile, for its progress bar and Cancel button. */
const LONG_TASK_MS = 1000
/** The app is requested after this many frames without a pressed pointer, so that it does not delay a gesture's effect. */
const FRAMES_BEFORE_APP = 5
/** A hidden tab gets no frames. */
const FRAME_TIMEOUT_MS = 1000

/**
 * Runs the stage inside the prerendered page, without React, until the app replaces that page. Resolves when the app
 * should be loaded. If the stage has started, the result is a function to call after the app's first render.
 */
export async function startEarlyStage(opening: Promise<Workspace | undefined>): Promise<(() => void) | undefined> {
  const input = getEarlyInput()
  const slot = [...document.querySelectorAll('#prerender [data-stage-slot]')].find(
    (element) => element.getClientRects().length > 0,
  )
  const needsApp = document.documentElement.dataset['opens'] === 'elsewhere' || loadTabAutosaveSlot() !== undefined
  if (!input || !slot || needsApp) return undefined
  const workspace = await Promise.race([opening, waitForLongTask()])
  if (!workspace || !canShowWithoutApp(workspace)) return undefined
  const markLoaded = markPagePartLoading()
  try {
    showWorkspace(workspace, slot, input)
  } catch (error) {
    // The app's stage has an error boundary, which shows the failure.
    reportError(error)
  }
  for (let frame = 0; frame < FRAMES_BEFORE_APP && !document.hidden; frame = input.isPressed ? 0 : frame + 1)
    await new Promise((resolve) => {
      requestAnimationFrame(resolve)
      setTimeout(resolve, FRAME_TIMEOUT_MS)
    })
  return markLoaded
}

const waitForLongTask = () =>
  new Promise<undefined>((resolve) => {
    const unsubscribe = useUiStore.subscribe(({ longTask }) => {
      if (!longTask) return
      unsubscribe()
      setTimeout(() => resolve(undefined), LONG_TASK_MS)
    })
  })

/** Returns false if the run needs a notice or an explanation, or if it shows logs instead of a figure. */
function canShowWithoutApp({ player, shareLinkHasCustomText, origin, notice }: Workspace): boolean {
  const ui = useUiStore.getState()
  const needsText = Boolean(notice ?? ui.notice ?? shareLinkHasCustomText) || isRecordingShown(player)
  const showsLogs = player.run().plan.scenario.logs !== undefined
  return !needsText && !showsLogs && !origin.program && !ui.isPresenting
}

function showWorkspace(workspace: Workspace, slot: Element, input: EarlyInput): void {
  const { player, origin, isWelcome } = workspace
  const { signal } = input.controller
  const untilReplaced = (cleanup: () => void) => signal.addEventListener('abort', cleanup)
  const page = slot.closest('.page') ?? slot
  const { plan } = player.run()
  if (isWelcome) untilReplaced(startOnboarding(player))
  else {
    page.toggleAttribute('data-authored', isUneditedRun(plan))
    page.querySelector('h1')?.replaceChildren(plan.scenario.title)
    // Leave room for the state table, so that the graph stays in place when the app appears.
    const tableSize = getDefaultStateTableSize(plan)
    const hasRoom = matchMedia(WIDE_SCREEN_QUERY).matches || (origin.sandbox && matchMedia(TALL_SCREEN_QUERY).matches)
    if (tableSize !== 'closed' && hasRoom) page.setAttribute('data-table', tableSize)
  }

  const hasDiagram = hasTwoFigures(origin)
  if (hasDiagram) {
    page.setAttribute('data-figure', 'diagram')
    void showDiagram(workspace, slot, signal)
  } else page.removeAttribute('data-figure')

  const svg = createSvg('stage', 'early-stage')
  svg.setAttribute('role', 'group')
  svg.setAttribute('aria-label', 'Graph of nodes, messages and links')
  slot.prepend(svg)
  const { renderer, measure, dispose } = bindStageToPlayer(svg, player, reportError, { keepsGraph: true })
  untilReplaced(dispose)
  untilReplaced(attachStageInput(svg, renderer, player, { hasNavigation: false }))
  untilReplaced(useUiStore.subscribe(({ selection }) => renderer.highlighter.select(selection)))
  // The app's loop replaces this one.
  untilReplaced(tickWhilePlaying(player))

  const showStatus = () => {
    page.toggleAttribute('data-can-play', canPlay(player))
    if (player.getState().status === 'playing') page.setAttribute('data-played', '')
    page.toggleAttribute('data-edited', player.getState().canUndo)
  }
  showStatus()
  untilReplaced(player.subscribe(showStatus))
  input.onRecorded = () => {
    if (hasDiagram && needsGraph(input)) {
      page.setAttribute('data-figure', 'graph')
      measure()
    }
    applyRecordedInput(input, svg, player, isWelcome === true)
  }
  input.onRecorded()
}

function createSvg(...classes: string[]): SVGSVGElement {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  svg.classList.add(...classes)
  return svg
}

/** Draws the figure that is not the graph. Its tools come with the app, and a gesture on the graph does not wait for it. */
async function showDiagram({ player, origin }: Workspace, slot: Element, signal: AbortSignal): Promise<void> {
  const spaceTime = hasMainDiagram(origin) && (await import('#ui/timeline/spacetime/svg-diagram.ts'))
  if (signal.aborted) return
  const svg = createSvg(spaceTime ? 'early-diagram' : 'stage', 'early-stage')
  slot.querySelector('.page-diagram')?.prepend(svg)
  const { dispose } = spaceTime ? spaceTime.bindEarlyDiagram(svg, player) : bindStageToPlayer(svg, player, reportError)
  signal.addEventListener('abort', dispose)
}

/** The click on "Show graph" stays recorded, so that the app shows the graph too. */
const isFigureSwap = (command: EarlyInput['commands'][number]): boolean =>
  command instanceof Element && command.matches('.figure-swap')

/** Returns true if the user has asked for the graph, or has drawn a stroke before there was any figure. */
const needsGraph = ({ commands, gestures }: EarlyInput): boolean =>
  commands.some(isFigureSwap) || gestures.some(({ type }) => type === 'pointermove')

/** Returns false at a lesson stop, whose text only the app can show. */
const canPlay = (player: Player): boolean => player.getState().status === 'paused' && !player.getState().stop

/**
 * Applies the recorded gestures, and Play. Other input stays recorded for the app. Unless the prerendered picture has
 * the same layout as the stage, only strokes have an effect, because a tap would hit something that the user did not see.
 */
function applyRecordedInput(input: EarlyInput, svg: SVGSVGElement, player: Player, isSameLayout: boolean): void {
  if (input.isPressed) return
  for (const event of input.gestures.splice(0)) {
    const hit = isSameLayout && event.type !== 'pointermove' && document.elementFromPoint(event.clientX, event.clientY)
    ;(hit && svg.contains(hit) ? hit : svg).dispatchEvent(new PointerEvent(event.type, event))
  }
  document.querySelector('.recorded-strokes')?.replaceChildren()
  const index = input.commands.findIndex((recorded) => !isFigureSwap(recorded))
  const command = input.commands[index]
  const isPlay =
    command instanceof KeyboardEvent
      ? command.key === ' ' && command.target === document.body
      : command?.classList.contains('big-play')
  if (!isPlay || !canPlay(player)) return
  if (command instanceof Element) command.removeAttribute('aria-busy')
  input.commands.splice(index, 1)
  player.play()
}
