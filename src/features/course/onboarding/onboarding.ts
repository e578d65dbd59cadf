import { msToMicros } from '#core/engine/protocol.ts'
import { getUserScriptEdits } from '#core/engine/scenario/user-edits.ts'
import type { Player } from '#runtime/player/player.ts'
import type { PlayerSession } from '#runtime/player/session.ts'
import { endOnboarding, clearMissedGestures, setOnboardingStep } from '#ui/state/actions/page-mode.ts'
import { clearSelection } from '#ui/state/actions/overlays.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { skipOnboardingFlag } from './skip-onboarding-flag.ts'

/** The home page's demo restarts at this time if the visitor has added no fault, so that it never ends. */
const IDLE_RESTART_TIME = msToMicros(15_000)
/** Once the visitor adds a fault, the home page's demo plays on by itself until this time. */
const MAX_UNATTENDED_TIME = msToMicros(120_000)

const firstSessions = new WeakMap<Player, PlayerSession>()

/** Returns the session with which onboarding began, which may be earlier than the app's first render. */
export function getFirstSession(player: Player): PlayerSession {
  const session = firstSessions.get(player) ?? player.session()
  firstSessions.set(player, session)
  return session
}

/** Keeps the welcome run playing, and reveals the tools and the side panel when needed. Returns a cleanup function. */
export function startOnboarding(player: Player): () => void {
  const countEdits = () => getUserScriptEdits(player.run().plan).length
  let { script } = player.run().plan
  const updateStep = (): void => {
    const { onboardingStep } = useUiStore.getState()
    const { at, beside, status } = player.getState()
    const growth = player.run().plan.script.length - script.length
    script = player.run().plan.script
    if (growth > 0) skipOnboardingFlag.write('yes')
    if (beside || (onboardingStep === 'tools' && growth > 0)) return endOnboarding()
    if (onboardingStep !== 'stage') return
    if (growth !== 0) clearMissedGestures()
    // Resume automatically, because the Play button is not shown yet.
    if (growth !== 0 || (status === 'ended' && at < MAX_UNATTENDED_TIME)) player.play()
  }
  const start = getFirstSession(player)
  player.play()
  const unsubscribes = [
    player.onFrame((at) => {
      if (at >= IDLE_RESTART_TIME && countEdits() === 0 && useUiStore.getState().onboardingStep === 'stage')
        player.setSession(start, true)
    }),
    player.subscribe(updateStep),
    useUiStore.subscribe(
      ({ onboardingStep, tool, isPresenting, timeView, isInspectorOpen, drawer, menu }, previous) => {
        if (onboardingStep === null) return
        // Opening a drawer paused the run, and there is no Play button yet.
        if (previous.drawer && !drawer && countEdits() === 0) player.play()
        if (onboardingStep === 'stage' && previous.menu && !menu) clearSelection()
        if (isPresenting || isInspectorOpen) endOnboarding()
        else if (onboardingStep !== 'tools' && (tool || timeView !== 'lanes')) setOnboardingStep('tools')
      },
    ),
  ]
  return () => unsubscribes.forEach((unsubscribe) => unsubscribe())
}
