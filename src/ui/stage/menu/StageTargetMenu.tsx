import { useEffect, useState } from 'react'
import type { RunPlan } from '#core/engine/plan.ts'
import { getNodeName, joinWithCommas } from '#view-model/scene/text/format.ts'
import { getIdLabel } from '#core/engine/protocol/labels.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import { getFirstVisitActions } from '../input/actions/first-visit-actions.ts'
import { getMenuActions } from '../input/actions/target-actions.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import { buildInterventionFromForm, type FormValues } from '../input/actions/menu-action.ts'
import { useUiStore, type StageMenuState } from '#ui/state/ui-store.ts'
import { usePlayer, usePlayerSelector, usePlayerState } from '#ui/state/usePlayer.ts'
import { ContextMenu } from './ContextMenu.tsx'
import { messageWaitReasonLabels } from '#view-model/scene/network/packet-model.ts'
import { findDroppableMessage } from '../input/interventions.ts'

/** How long playback waits for the user to choose an action that is possible only for a moment. */
const TRANSIENT_HOLD_MS = 5000

export function StageTargetMenu() {
  const menu = useUiStore((ui) => ui.menu)
  return menu && <OpenMenu key={JSON.stringify(menu)} {...menu} />
}

function OpenMenu({ target, anchor, action: initialEntryId }: StageMenuState) {
  const player = usePlayer()
  const onClose = useUiStore((ui) => ui.closeMenu)
  const { plan } = player.run()
  const isIntro = useUiStore((ui) => ui.onboardingStep === 'stage')
  const actions = usePlayerSelector(() =>
    (isIntro ? getFirstVisitActions : getMenuActions)(target, player.world(), plan),
  )
  // An entry that came and went during playback would move the others away from the pointer.
  const [wasTransientOffered] = useState(() => actions.some(({ isTransient }) => isTransient))
  const showsTransient = usePlayerState().status !== 'playing' || wasTransientOffered
  useEffect(() => {
    if (!wasTransientOffered) return undefined
    player.holdPlayback(TRANSIENT_HOLD_MS)
    return () => player.holdPlayback(0)
  }, [player, wasTransientOffered])
  const waitsFor = usePlayerSelector(() =>
    target.kind === 'message' ? findDroppableMessage(target.messageId, player.world())?.waitsFor : undefined,
  )
  const title = joinWithCommas([getMenuTitle(target, plan), ...(waitsFor ? [messageWaitReasonLabels[waitsFor]] : [])])
  const entries = actions
    .filter(({ isTransient }) => showsTransient || !isTransient)
    .map((action) => ({
      ...action,
      onOpenForm: () => action.isTransient && player.pause(),
      onSelect: (values: FormValues) => applyUserInterventions(player, buildInterventionFromForm(action, values)),
    }))
  return <ContextMenu {...{ anchor, title, entries, initialEntryId, onClose }} />
}

function getMenuTitle(target: StageClickTarget, plan: RunPlan): string {
  const name = (id: string) => getNodeName(plan, id)
  switch (target.kind) {
    case 'node':
      return name(target.id)
    case 'link':
      return `${name(target.from)} ↔ ${name(target.to)}`
    case 'region':
      return target.name
    case 'message':
      return `${getIdLabel(plan.protocol, 'messages', target.messageId.type)}, ${name(target.messageId.from)} → ${name(target.messageId.to)}`
  }
}
