import type { InFlightMessage, World } from '../../../../core/engine/world.ts'
import { isLinkBlocked } from '../../../../view-model/scene/link-model.ts'
import { refOf } from '../intervention-builders.ts'
import type { Action, FieldSpec } from './action.ts'
import { strings } from './strings.ts'

export function messageActions(flight: InFlightMessage, world: World): readonly Action[] {
  const ref = refOf(flight.messageId)
  const drop: Action = {
    id: 'drop',
    label: strings.drop(),
    hint: strings.dropHint(),
    line: { do: 'drop', ...ref },
  }
  // It ends at the cut: nothing else can be done to it.
  if (isLinkBlocked(flight.messageId.from, flight.messageId.to, world)) return [drop]
  const release: Action = { id: 'release', label: strings.deliver(), line: { do: 'release', ...ref } }
  const hold: Action = {
    id: 'hold',
    label: strings.hold(),
    hint: strings.holdHint(),
    line: { do: 'hold', ...ref },
  }
  const duplicate: Action = {
    id: 'duplicate',
    label: strings.duplicate(),
    hint: strings.duplicateHint(),
    line: { do: 'duplicate', ...ref },
  }
  const form = tamperForm(flight)
  const tamper: Action = {
    id: 'tamper',
    label: strings.tamper(),
    hint: strings.tamperHint(),
    line: { do: 'tamper', ...ref, patch: {} },
    form,
  }
  return [
    drop,
    ...(flight.heldAt === undefined ? [release, hold] : [{ ...release, label: strings.release() }]),
    duplicate,
    ...(form.length > 0 ? [tamper] : []),
  ]
}

/** The message's plain parts, each ready to be changed. */
function tamperForm({ message }: InFlightMessage): readonly FieldSpec[] {
  return Object.entries(message).flatMap(([name, value]: [string, unknown]): FieldSpec[] => {
    if (name === 'type') return []
    const field = { name: `patch.${name}`, label: name }
    if (typeof value === 'number') return [{ ...field, kind: 'number', value }]
    if (typeof value === 'string') return [{ ...field, kind: 'value', value }]
    if (typeof value === 'boolean') return [{ ...field, kind: 'toggle', value }]
    return []
  })
}
