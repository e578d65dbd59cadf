import type { InFlightMessage, World } from '../../../../core/engine/world-snapshot-types.ts'
import { isLinkBlocked } from '../../../../view-model/scene/link-model.ts'
import { toMessageRef } from '../intervention-builders.ts'
import { createAction, type InterventionMenuAction, type FormFieldSpec } from './menu-action.ts'
import { strings } from './strings.ts'

export function getMessageMenuActions(message: InFlightMessage, world: World): readonly InterventionMenuAction[] {
  const ref = toMessageRef(message.messageId)
  const drop = createAction({ do: 'drop', ...ref }, strings.drop(), strings.dropHint())
  // A message on a blocked link will be lost anyway, so only Drop is offered.
  if (isLinkBlocked(message.messageId.from, message.messageId.to, world)) return [drop]
  const release: InterventionMenuAction = {
    id: 'release',
    label: strings.deliver(),
    intervention: { do: 'release', ...ref },
  }
  const hold = createAction({ do: 'hold', ...ref }, strings.hold(), strings.holdHint())
  const duplicate = createAction({ do: 'duplicate', ...ref }, strings.duplicate(), strings.duplicateHint())
  const form = buildTamperForm(message)
  const tamper: InterventionMenuAction = {
    id: 'tamper',
    label: strings.tamper(),
    hint: strings.tamperHint(),
    intervention: { do: 'tamper', ...ref, patch: {} },
    form,
  }
  return [
    drop,
    ...(message.heldAt === undefined ? [release, hold] : [{ ...release, label: strings.release() }]),
    duplicate,
    ...(form.length > 0 ? [tamper] : []),
  ]
}

function buildTamperForm({ message }: InFlightMessage): readonly FormFieldSpec[] {
  return Object.entries(message).flatMap(([name, value]: [string, unknown]): FormFieldSpec[] => {
    if (name === 'type') return []
    const field = { name: `patch.${name}`, label: name }
    if (typeof value === 'number') return [{ ...field, kind: 'number', value }]
    if (typeof value === 'string') return [{ ...field, kind: 'value', value }]
    if (typeof value === 'boolean') return [{ ...field, kind: 'toggle', value }]
    return []
  })
}
