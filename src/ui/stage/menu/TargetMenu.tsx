import type { Plan } from '../../../core/engine/plan.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { intervene } from '../../state/intervene.ts'
import { getMenuActions } from '../input/get-menu-actions.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { buildInterventionFromForm, type FormValues } from '../input/actions/menu-action.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '../../state/usePlayer.ts'
import { ContextMenu } from './ContextMenu.tsx'

export function TargetMenu() {
  const menu = useUi((ui) => ui.menu)
  return menu && <OpenMenu key={JSON.stringify(menu)} {...menu} />
}

function OpenMenu({ target, anchor, action: initialEntryId }: NonNullable<ReturnType<typeof useUi.getState>['menu']>) {
  const player = usePlayer()
  const close = useUi((ui) => ui.closeMenu)
  const { plan } = player.run()
  const actions = usePlayerSelector(() => getMenuActions(target, player.world(), plan))
  const entries = actions.map((action) => ({
    ...action,
    onSelect: (values: FormValues) => intervene(player, buildInterventionFromForm(action, values)),
  }))
  return (
    <ContextMenu
      anchor={anchor}
      title={getMenuTitle(target, plan)}
      entries={entries}
      initialEntryId={initialEntryId}
      onClose={close}
    />
  )
}

function getMenuTitle(target: StageTarget, plan: Plan): string {
  const name = (id: string) => getNodeName(plan, id)
  switch (target.kind) {
    case 'node':
      return name(target.id)
    case 'link':
      return `${name(target.from)} ↔ ${name(target.to)}`
    case 'region':
      return target.name
    case 'message':
      return `${target.messageId.type}, ${name(target.messageId.from)} → ${name(target.messageId.to)}`
  }
}
