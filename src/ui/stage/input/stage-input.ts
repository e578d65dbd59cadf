import { isEndlessRun } from '#core/engine/run/extension.ts'
import type { Player } from '#runtime/player/player.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import { markPagePartLoading } from '#ui/browser/page-ready-marker.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import { openNodeInInspector } from '#ui/state/actions/inspector.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { deactivateFaultTool, applyActiveFaultTool } from '../tools/active-tool.ts'
import { createFaultGestures, type StageGestureHandlers } from './fault-gestures.ts'
import { adaptGesturesForFirstVisit } from './first-visit-gestures.ts'
import { attachKeyboardInput } from './keyboard.ts'
import { highlightToolTargets } from '../tools/target-markers.ts'
import { attachPointerInput } from './pointer.ts'
import { isRecordingShown, showReadOnlyToast } from '#ui/state/selectors/read-only-recording.ts'
import { type StageClickTarget } from '#ui/state/stage-targets.ts'

const isIntroShown = ({ onboardingStep }: ReturnType<typeof useUiStore.getState>) => onboardingStep === 'stage'

/** Attaches pointer and keyboard input to the stage. Returns a cleanup function. */
export function attachStageInput(
  svg: SVGSVGElement,
  renderer: StageRenderer,
  player: Player,
  { hasNavigation = true } = {},
): () => void {
  const attachHandlers = () => {
    const app = createAppGestures(player)
    const isIntro = isIntroShown(useUiStore.getState())
    const handlers = isIntro ? adaptGesturesForFirstVisit(app, renderer, player) : app
    return [
      attachPointerInput(svg, renderer, handlers),
      attachKeyboardInput(svg, renderer, handlers),
      ...(isIntro || !hasNavigation ? [] : [loadNavigation(svg, renderer, player)]),
    ]
  }
  let detachers = attachHandlers()
  const markRecording = () => void svg.toggleAttribute('data-recording', isRecordingShown(player))
  markRecording()
  const cleanups = [
    player.subscribe(markRecording),
    highlightToolTargets(svg, renderer, player),
    useUiStore.subscribe((ui, before) => {
      if (isIntroShown(ui) === isIntroShown(before)) return
      for (const detach of detachers) detach()
      detachers = attachHandlers()
    }),
  ]
  return () => [...detachers, ...cleanups].forEach((cleanup) => cleanup())
}

/** Loads and attaches zooming and node dragging. Returns a cleanup function. */
function loadNavigation(svg: SVGSVGElement, renderer: StageRenderer, player: Player): () => void {
  const controller = new AbortController()
  const { signal } = controller
  void import('./navigation.ts')
    .then(
      ({ attachStageNavigation }) =>
        signal.aborted || signal.addEventListener('abort', attachStageNavigation(svg, renderer, player)),
    )
    .finally(markPagePartLoading())
  return () => controller.abort()
}

function createAppGestures(player: Player): StageGestureHandlers {
  const faultGestures = createFaultGestures(player, (...interventions) =>
    applyUserInterventions(player, ...interventions),
  )
  const isReadOnly = () => isRecordingShown(player)
  const select = (target: StageClickTarget | null) =>
    target?.kind === 'node' ? openNodeInInspector(target.id) : useUiStore.getState().select(target)
  return {
    ...faultGestures,
    isReadOnly,
    select,
    openMenu(target, pointer) {
      if (!isReadOnly()) return useUiStore.getState().openMenu(target, pointer)
      // Every entry of a menu changes the run, so a recording shows the target's details instead.
      return target.kind === 'node' || target.kind === 'message' ? select({ ...target }) : showReadOnlyToast()
    },
    canKill: (target) => !isReadOnly() && faultGestures.canKill(target),
    selectsMessages: () => isReadOnly() || isEndlessRun(player.run().plan),
    applyTool: (target, pointer) => applyActiveFaultTool(player, target, pointer),
    isIntro: () => false,
    getActiveTool: () => useUiStore.getState().tool,
    applyStroke(stroke) {
      faultGestures.applyStroke(stroke)
      deactivateFaultTool(player)
    },
  }
}
