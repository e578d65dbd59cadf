import type { RunPlan } from '#core/engine/plan.ts'
import type { WorldSnapshot, InFlightMessage } from '#core/engine/world.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import {
  createMenuAction,
  createNumberFormField,
  type InterventionMenuAction,
  type FormFieldSpec,
} from './menu-action.ts'
import type { NodeId } from '#core/engine/protocol.ts'
import { getNodeName } from '#view-model/scene/text/format.ts'
import { arePartitioned, isLinkBlocked } from '#view-model/scene/network/link-model.ts'
import { toMessageRef } from '#core/engine/network/message-id.ts'
import { hasLinkFault, buildRegionIsolationToggle, findDroppableMessage, isRegionIsolated } from '../interventions.ts'
import { getNodeMenuActions } from './node-actions.ts'
import type { Player } from '#runtime/player/player.ts'

/** Returns the context menu entries for a node, message, link or region. Empty if it no longer exists. */
export function getMenuActions(
  target: StageClickTarget,
  world: WorldSnapshot,
  plan: RunPlan,
): readonly InterventionMenuAction[] {
  switch (target.kind) {
    case 'node':
      return getNodeMenuActions(target.id, world, plan)
    case 'message': {
      const message = findDroppableMessage(target.messageId, world)
      return message ? getMessageMenuActions(message, world) : []
    }
    case 'link':
      return getLinkMenuActions(target.from, target.to, world, plan)
    case 'region': {
      const label = isRegionIsolated(target.nodes, world) ? 'Reconnect this region' : 'Isolate this region'
      return [{ id: 'region', label, intervention: buildRegionIsolationToggle(target.nodes, world) }]
    }
  }
}

/** Returns the actions for a panel. Omits transient ones during playback, because the list would keep changing. */
export const getPanelActions = (target: StageClickTarget, player: Player): readonly InterventionMenuAction[] =>
  getMenuActions(target, player.world(), player.run().plan).filter(
    ({ isTransient }) => !isTransient || player.getState().status !== 'playing',
  )

function getLinkMenuActions(
  from: NodeId,
  to: NodeId,
  world: WorldSnapshot,
  plan: RunPlan,
): readonly InterventionMenuAction[] {
  const fromName = getNodeName(plan, from)
  const toName = getNodeName(plan, to)
  const label = `Only from ${fromName} to ${toName}`
  const oneWayField: FormFieldSpec = { name: 'oneWay', label, kind: 'toggle', value: false }
  const isCut = (x: NodeId, y: NodeId): boolean =>
    world.links.some((link) => link.from === x && link.to === y && link.cut)
  const heal = createMenuAction({ do: 'heal', from, to }, 'Heal', 'Restores the link to its original state.')
  return [
    // Healing one link has no effect across a partition.
    ...(hasLinkFault(from, to, world) && !arePartitioned(from, to, world) ? [heal] : []),
    ...(isCut(from, to) && isCut(to, from)
      ? []
      : [{ id: 'cut', label: 'Cut both directions', intervention: { do: 'cut', from, to } } as const]),
    ...oneWayCut(from, to, isCut(from, to), `Cut ${fromName} → ${toName} only`),
    ...oneWayCut(to, from, isCut(to, from), `Cut ${toName} → ${fromName} only`),
    {
      id: 'slow',
      label: 'Add delay…',
      intervention: { do: 'slowLink', from, to, delayMs: 100 },
      form: [createNumberFormField('delayMs', 'Extra delay', 'ms', 100, { min: 0 }), oneWayField],
    },
    {
      id: 'lossy',
      label: 'Add message loss…',
      intervention: { do: 'lossy', from, to, pct: 30 },
      form: [createNumberFormField('pct', 'Loss rate', '%', 30, { min: 0, max: 100 }), oneWayField],
    },
    {
      id: 'narrow',
      label: 'Limit bandwidth…',
      hint: 'Messages queue up when the link is busy.',
      intervention: { do: 'bandwidth', from, to, kbps: 64 },
      form: [createNumberFormField('kbps', 'Bandwidth', 'kbit/s', 64, { min: 0.001 }), oneWayField],
    },
    ...(world.sides.length > 0
      ? [{ id: 'healAll', label: 'Heal the whole network', intervention: { do: 'heal' } } as const]
      : []),
  ]
}

const oneWayCut = (from: NodeId, to: NodeId, isAlreadyCut: boolean, label: string): readonly InterventionMenuAction[] =>
  isAlreadyCut ? [] : [{ id: `cut-${from}-${to}`, label, intervention: { do: 'cut', from, to, oneWay: true } }]

function getMessageMenuActions(message: InFlightMessage, world: WorldSnapshot): readonly InterventionMenuAction[] {
  const ref = toMessageRef(message.messageId)
  const drop = createMenuAction({ do: 'drop', ...ref }, 'Drop', 'The message is silently lost.')
  // A message cannot cross a blocked link, so only Drop is offered.
  if (message.waitsFor === 'link' || isLinkBlocked(message.messageId.from, message.messageId.to, world)) return [drop]
  const release = { id: 'release', label: 'Deliver now', intervention: { do: 'release', ...ref } } as const
  const hold = createMenuAction({ do: 'hold', ...ref }, 'Hold', 'The message waits until you release it.')
  const duplicate = createMenuAction({ do: 'duplicate', ...ref }, 'Duplicate', 'The message is delivered twice.')
  const form = buildTamperForm(message)
  const tamper = {
    ...createMenuAction({ do: 'tamper', ...ref, patch: {} }, 'Tamper…', 'Change the contents of the message.'),
    form,
  }
  if (world.isManual) return [release, drop, duplicate, ...(form.length > 0 ? [tamper] : [])]
  return [
    drop,
    ...(message.heldAt === undefined
      ? [release, hold]
      : [
          {
            ...release,
            label: 'Release',
            ...(message.waitsFor && { hint: 'Also releases the earlier messages on this FIFO link.' }),
          },
        ]),
    duplicate,
    ...(form.length > 0 ? [tamper] : []),
  ]
}

function buildTamperForm({ message }: InFlightMessage): readonly FormFieldSpec[] {
  return Object.entries(message).flatMap(([name, value]: [string, unknown]): FormFieldSpec[] => {
    if (name === 'type') return []
    const field = { name: `patch.${name}`, label: name }
    if (typeof value === 'number') return [{ ...field, kind: 'number', value }]
    if (typeof value === 'string') return [{ ...field, kind: name === 'value' ? 'value' : 'text', value }]
    if (typeof value === 'boolean') return [{ ...field, kind: 'toggle', value }]
    return []
  })
}
