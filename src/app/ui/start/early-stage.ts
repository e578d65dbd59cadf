import { isUneditedRun } from '#engine/simulator/scenario/user-edits.ts'
import { hasMainDiagram, hasTwoFigures } from '#engine/simulator/scenario/main-diagram.ts'
import { startOnboarding } from '#visualizer/lessons/ui/onboarding/onboarding.ts'
import { loadTabAutosaveSlot } from '#visualizer/share/ui/saved-work/reload-state.ts'
import type { Player } from '#visualizer/player/player.ts'
import { getEarlyInput, type EarlyInput } from '#visualizer/base/ui/browser/prerendered-page.ts'
import { bindStageToPlayer } from '#visualizer/drawing/ui/stage/player-binding.ts'
import { attachStageInput } from '#visualizer/gestures/ui/input/stage-input.ts'
import { runOffers } from '#visualizer/player/ui/state/selectors/capabilities.ts'
import { tickWhilePlaying } from '#visualizer/player/ui/state/scheduling/playback-ticks.ts'
import { showGraphAsMain } from '#visualizer/player/ui/state/actions/figure.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'
import {
  getDefaultStateTableSize,
  opensWithStateTable,
} from '#visualizer/player/ui/state/selectors/state-table-size.ts'
import { getShownRulesLabel } from '#visualizer/captions/rules-label.ts'
import { getRunTitle } from '#visualizer/captions/run-title.ts'

/** If a link's run takes longer to simulate, the app is loaded meanwhile, for its progress bar and Cancel button. */
const LONG_TASK_MS = 1000
/**
 * The app is requested after this many frames without a pressed pointer. Even its download would delay a gesture's effect,
 * because the browser compiles a script while it arrives.
 */
const FRAMES_BEFORE_APP = 5
/** A hidden tab gets no frames. */
const FRAME_TIMEOUT_MS = 1000

/**
 * Runs the stage in `slot` of the prerendered page, without React, until the app replaces that page. Resolves when the
 * app should be loaded.
 */
export async function startEarlyStage(slot: Element, opening: Promise<Workspace | undefined>): Promise<void> {
  const input = getEarlyInput()
  if (!input || loadTabAutosaveSlot() !== undefined) return

  // The app reports a run that fails to open.
  const workspace = await Promise.race([opening.catch(() => undefined), waitForLongTask()])
  if (!workspace || !canShowWithoutApp(workspace)) return

  try {
    showWorkspace(workspace, slot, input)
  } catch (error) {
    // The app's stage has an error boundary, which shows the failure.
    reportError(error)
  }

  // This small file names the run's parts, so it should arrive first. The app reports a failure.
  import('../run/page-loader.ts').catch(() => undefined)
  await waitForIdlePointer(input)
}

async function waitForIdlePointer(input: EarlyInput): Promise<void> {
  let idleFrames = 0
  while (idleFrames < FRAMES_BEFORE_APP && !document.hidden) {
    await new Promise((resolve) => {
      requestAnimationFrame(resolve)
      setTimeout(resolve, FRAME_TIMEOUT_MS)
    })
    idleFrames = input.isPressed ? 0 : idleFrames + 1
  }
}

const waitForLongTask = () =>
  new Promise<undefined>((resolve) => {
    const check = () => {
      if (!useUiStore.getState().longTask) return
      unsubscribe()
      setTimeout(() => resolve(undefined), LONG_TASK_MS)
    }
    const unsubscribe = useUiStore.subscribe(check)
    check()
  })

/** Returns false if the run needs a notice, an explanation or the toolbar, or if it shows logs or a link's own figures. */
function canShowWithoutApp({ player, shareLinkHasCustomText, origin, notice, view, linkedTool }: Workspace): boolean {
  const ui = useUiStore.getState()
  const needsText = Boolean(notice ?? ui.notice ?? shareLinkHasCustomText) || !runOffers(player, 'editing')
  const showsLogs = player.run().plan.scenario.logs !== undefined
  const hasOtherFigures = Boolean(view?.comparison ?? view?.figure ?? view?.table ?? view?.logs ?? view?.timeline)
  return !needsText && !showsLogs && !hasOtherFigures && !linkedTool && !origin.program && !ui.isPresenting
}

function showWorkspace(workspace: Workspace, slot: Element, input: EarlyInput): void {
  const { player, origin, isWelcome } = workspace
  const { signal } = input.controller
  const untilReplaced = (cleanup: () => void) => signal.addEventListener('abort', cleanup)
  const page = slot.closest('.page') ?? slot
  if (isWelcome) untilReplaced(startOnboarding(player))
  else layOutPage(page, workspace)

  untilReplaced(showRulesLabel(slot, player))

  const hasDiagram = hasTwoFigures(origin)
  if (hasDiagram) void showDiagram(workspace, slot, signal)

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

  showStatus(page, player)
  untilReplaced(player.subscribe(() => showStatus(page, player)))

  const showGraph = () => {
    showGraphAsMain(player)
    page.setAttribute('data-figure', 'graph')
    // Only the app can show the diagram again.
    page.querySelector('.figure-swap')?.setAttribute('disabled', '')
    measure()
  }
  enableButton(page.querySelector('.figure-swap'), showGraph)
  enableButton(page.querySelector('.big-play'), () => player.play())

  input.onStroke = () => {
    if (hasDiagram) showGraph()
    for (const event of input.strokes.splice(0)) svg.dispatchEvent(new PointerEvent(event.type, event))
    document.querySelector('.recorded-strokes')?.replaceChildren()
  }
  if (input.strokes.length > 0) input.onStroke()
}

/** Gives the prerendered page the layout of this run, so that the graph stays in place when the app appears. */
function layOutPage(page: Element, { player, origin }: Workspace): void {
  const { plan } = player.run()
  page.toggleAttribute('data-authored', isUneditedRun(plan))
  page.querySelector('h1')?.replaceChildren(getRunTitle(plan))

  if (opensWithStateTable(plan)) page.setAttribute('data-table', getDefaultStateTableSize(plan))
  if (hasTwoFigures(origin)) page.setAttribute('data-figure', 'diagram')
  else page.removeAttribute('data-figure')
}

function showRulesLabel(slot: Element, player: Player): () => void {
  const label = Object.assign(document.createElement('p'), { className: 'rules-label' })
  const update = () => void (label.textContent = getShownRulesLabel(player))
  update()
  slot.after(label)
  return player.subscribe(update)
}

function showStatus(page: Element, player: Player): void {
  const { status, stop, canUndo } = player.getState()
  // Only the app can show the text of a pause point.
  page.toggleAttribute('data-can-play', status === 'paused' && !stop)
  page.toggleAttribute('data-edited', canUndo)
  if (status === 'playing') page.setAttribute('data-played', '')
}

function enableButton(button: Element | null, onClick: () => void): void {
  button?.removeAttribute('disabled')
  button?.addEventListener('click', onClick)
}

function createSvg(...classes: string[]): SVGSVGElement {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
  svg.classList.add(...classes)
  return svg
}

/** Draws the figure that is not the graph. Its tools come with the app, and a gesture on the graph does not wait for it. */
async function showDiagram({ player, origin }: Workspace, slot: Element, signal: AbortSignal): Promise<void> {
  const spaceTime = hasMainDiagram(origin) && (await import('#visualizer/timeline/ui/spacetime/svg-diagram.ts'))
  if (signal.aborted) return
  const svg = createSvg(spaceTime ? 'early-diagram' : 'stage', 'early-stage')
  slot.querySelector('.page-diagram')?.prepend(svg)
  const { dispose } = spaceTime ? spaceTime.bindEarlyDiagram(svg, player) : bindStageToPlayer(svg, player, reportError)
  signal.addEventListener('abort', dispose)
}
