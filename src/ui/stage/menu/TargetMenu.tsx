import type { Plan } from '../../../core/engine/plan.ts'
import { getNodeName } from '../../../view-model/scene/display-names.ts'
import { intervene } from '../../state/intervene.ts'
import { actionsFor } from '../input/actions.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { fill, type Answers } from '../input/actions/action.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '../../state/usePlayer.ts'
import { EntryMenu } from './EntryMenu.tsx'

/** The one menu of whatever was pointed at: beside the pointer, or a sheet from below on a phone. */
export function TargetMenu() {
  const menu = useUi((ui) => ui.menu)
  return menu && <OpenMenu key={JSON.stringify(menu)} {...menu} />
}

function OpenMenu({ target, anchor, action: wanted }: NonNullable<ReturnType<typeof useUi.getState>['menu']>) {
  const player = usePlayer()
  const close = useUi((ui) => ui.closeMenu)
  const { plan } = player.run()
  const actions = usePlayerSelector(() => actionsFor(target, player.world(), plan))
  const entries = actions.map((action) => ({
    ...action,
    go: (answers: Answers) => intervene(player, fill(action, answers)),
  }))
  return <EntryMenu anchor={anchor} title={titleOf(target, plan)} entries={entries} wanted={wanted} onClose={close} />
}

function titleOf(target: StageTarget, plan: Plan): string {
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
