import type { NodeId } from '../../../../core/engine/protocol.ts'
import type { World } from '../../../../core/engine/world.ts'
import type { Plan } from '../../../../core/engine/plan.ts'
import { getNodeName } from '../../../../view-model/scene/display-names.ts'
import { arePartitioned } from '../../../../view-model/scene/link-model.ts'
import { isTroubled } from '../intervention-builders.ts'
import type { Action, FieldSpec } from './action.ts'
import { strings } from './strings.ts'

export function linkActions(from: NodeId, to: NodeId, world: World, plan: Plan): readonly Action[] {
  const a = getNodeName(plan, from)
  const b = getNodeName(plan, to)
  const ways: FieldSpec = {
    name: 'oneWay',
    label: strings.onlyFrom({ from: a, to: b }),
    kind: 'toggle',
    value: false,
  }
  const isCut = (x: NodeId, y: NodeId): boolean =>
    world.links.some((link) => link.from === x && link.to === y && link.cut)
  const heal: Action = {
    id: 'heal',
    label: strings.heal(),
    hint: strings.healHint(),
    line: { do: 'heal', from, to },
  }
  return [
    // Where the network is parted, the link alone brings nothing.
    ...(isTroubled(from, to, world) && !arePartitioned(from, to, world) ? [heal] : []),
    ...(isCut(from, to) && isCut(to, from)
      ? []
      : [{ id: 'cut', label: strings.cutBothWays(), line: { do: 'cut', from, to } } as const]),
    ...oneWay(from, to, isCut(from, to), strings.cutOneWay({ from: a, to: b })),
    ...oneWay(to, from, isCut(to, from), strings.cutOneWay({ from: b, to: a })),
    {
      id: 'slow',
      label: strings.slowDown(),
      line: { do: 'slowLink', from, to, delayMs: 100 },
      form: [
        {
          name: 'delayMs',
          label: strings.extraDelay(),
          unit: strings.ms(),
          kind: 'number',
          value: 100,
          min: 0,
        },
        ways,
      ],
    },
    {
      id: 'lossy',
      label: strings.lossy(),
      line: { do: 'lossy', from, to, pct: 30 },
      form: [
        {
          name: 'pct',
          label: strings.lostByChance(),
          unit: strings.percent(),
          kind: 'number',
          value: 30,
          min: 0,
          max: 100,
        },
        ways,
      ],
    },
    {
      id: 'narrow',
      label: strings.narrow(),
      hint: strings.narrowHint(),
      line: { do: 'bandwidth', from, to, kbps: 64 },
      form: [
        {
          name: 'kbps',
          label: strings.bandwidth(),
          unit: strings.kbps(),
          kind: 'number',
          value: 64,
          min: 0.001,
        },
        ways,
      ],
    },
    ...(world.sides.length > 0 ? [{ id: 'healAll', label: strings.healAll(), line: { do: 'heal' } } as const] : []),
  ]
}

const oneWay = (from: NodeId, to: NodeId, done: boolean, label: string): readonly Action[] =>
  done ? [] : [{ id: `cut-${from}-${to}`, label, line: { do: 'cut', from, to, oneWay: true } }]
