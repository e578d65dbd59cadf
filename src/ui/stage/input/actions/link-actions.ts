import type { NodeId } from '../../../../core/engine/protocol.ts'
import type { World } from '../../../../core/engine/world-snapshot-types.ts'
import type { Plan } from '../../../../core/engine/run-plan.ts'
import { getNodeName } from '../../../../view-model/scene/format-names-and-times.ts'
import { arePartitioned } from '../../../../view-model/scene/link-model.ts'
import { hasLinkFault } from '../intervention-builders.ts'
import { createAction, numberField, type InterventionMenuAction, type FormFieldSpec } from './menu-action.ts'
import { strings } from './strings.ts'

export function getLinkMenuActions(
  from: NodeId,
  to: NodeId,
  world: World,
  plan: Plan,
): readonly InterventionMenuAction[] {
  const fromName = getNodeName(plan, from)
  const toName = getNodeName(plan, to)
  const oneWayField: FormFieldSpec = {
    name: 'oneWay',
    label: strings.onlyFrom({ from: fromName, to: toName }),
    kind: 'toggle',
    value: false,
  }
  const isCut = (x: NodeId, y: NodeId): boolean =>
    world.links.some((link) => link.from === x && link.to === y && link.cut)
  const heal = createAction({ do: 'heal', from, to }, strings.heal(), strings.healHint())
  return [
    // Healing one link has no effect across a partition.
    ...(hasLinkFault(from, to, world) && !arePartitioned(from, to, world) ? [heal] : []),
    ...(isCut(from, to) && isCut(to, from)
      ? []
      : [{ id: 'cut', label: strings.cutBothWays(), intervention: { do: 'cut', from, to } } as const]),
    ...oneWayCut(from, to, isCut(from, to), strings.cutOneWay({ from: fromName, to: toName })),
    ...oneWayCut(to, from, isCut(to, from), strings.cutOneWay({ from: toName, to: fromName })),
    {
      id: 'slow',
      label: strings.slowDown(),
      intervention: { do: 'slowLink', from, to, delayMs: 100 },
      form: [numberField('delayMs', strings.extraDelay(), strings.ms(), 100, { min: 0 }), oneWayField],
    },
    {
      id: 'lossy',
      label: strings.lossy(),
      intervention: { do: 'lossy', from, to, pct: 30 },
      form: [numberField('pct', strings.lossRate(), strings.percent(), 30, { min: 0, max: 100 }), oneWayField],
    },
    {
      id: 'narrow',
      label: strings.narrow(),
      hint: strings.narrowHint(),
      intervention: { do: 'bandwidth', from, to, kbps: 64 },
      form: [numberField('kbps', strings.bandwidth(), strings.kbps(), 64, { min: 0.001 }), oneWayField],
    },
    ...(world.sides.length > 0
      ? [{ id: 'healAll', label: strings.healAll(), intervention: { do: 'heal' } } as const]
      : []),
  ]
}

const oneWayCut = (from: NodeId, to: NodeId, isAlreadyCut: boolean, label: string): readonly InterventionMenuAction[] =>
  isAlreadyCut ? [] : [{ id: `cut-${from}-${to}`, label, intervention: { do: 'cut', from, to, oneWay: true } }]
