import { microsToMs, type NodeId } from '../../../../core/engine/protocol.ts'
import { toggleFaultKinds } from '../../../../core/engine/interventions.ts'
import type { Plan } from '../../../../core/engine/plan.ts'
import type { NodeView, World } from '../../../../core/engine/world.ts'
import { separating } from '../intervention-builders.ts'
import type { Action } from './action.ts'
import { camelCaseToWords } from '../../../../view-model/scene/display-names.ts'
import { toggleFaultStrings } from '../../../../view-model/scene/fault-strings.ts'
import { clientRequests, operatorActs, requestsTo } from './request.ts'
import { strings } from './strings.ts'

export function nodeActions(node: NodeId, world: World, plan: Plan): readonly Action[] {
  const view = world.nodes.find((each) => each.state.id === node)
  if (!view) return []
  if (view.client) return clientActions(node, view, world, plan)
  return [
    ...lifeActions(node, view),
    ...timerActions(node, view),
    ...networkActions(node, world),
    ...requestsTo(node, world, plan),
    ...(view.state.up === 'up' ? operatorActs(view, world, plan) : []),
    ...clockActions(node, view),
    ...switchActions(node, view),
  ]
}

/** People are neither killed nor cut off, but what runs for them can stand still, and go by a wrong clock. */
function clientActions(node: NodeId, view: NodeView, world: World, plan: Plan): readonly Action[] {
  const clocks: readonly string[] = plan.protocol.clientClockFaults?.(world.config) ?? []
  return [
    ...clientRequests(node, world, plan),
    ...lifeActions(node, view).filter(({ id }) => id === 'pause' || id === 'resume' || id === 'restart'),
    ...clockActions(node, view).filter(({ id }) => clocks.includes(id)),
  ]
}

function lifeActions(node: NodeId, { state: now }: NodeView): readonly Action[] {
  const crash: Action = {
    id: 'crash',
    label: strings.crash(),
    hint: strings.crashHint(),
    line: { do: 'crash', node },
  }
  const wipe: Action = {
    id: 'wipe',
    label: strings.wipe(),
    hint: strings.wipeHint(),
    danger: true,
    line: { do: 'wipe', node },
  }
  switch (now.up) {
    case 'down':
      return [
        {
          id: 'restart',
          label: strings.restart(),
          hint: strings.restartHint(),
          line: { do: 'restart', node },
        },
        wipe,
      ]
    case 'paused':
      return [
        {
          id: 'resume',
          label: strings.resume(),
          hint: strings.resumeHint(),
          line: { do: 'resume', node },
        },
        crash,
        wipe,
      ]
    case 'up':
      return [
        crash,
        { id: 'pause', label: strings.pause(), hint: strings.pauseHint(), line: { do: 'pause', node } },
        wipe,
      ]
  }
}

const timerActions = (node: NodeId, { state: now, timers }: NodeView): readonly Action[] =>
  now.up !== 'up'
    ? []
    : timers.map(({ name }) => ({
        id: `timeout-${name}`,
        label: strings.timeout({ timer: camelCaseToWords(name) }),
        line: { do: 'timeout', node, timer: name },
      }))

function networkActions(node: NodeId, world: World): readonly Action[] {
  const others = world.nodes.filter((each) => each.state.id !== node)
  const servers = others.filter((each) => !each.client).map((each) => each.state.id)
  const cutOff: Action = {
    id: 'cutOff',
    label: strings.cutOff(),
    hint: strings.cutOffHint(),
    // Whom something parts already stays parted.
    line: { do: 'partition', sides: [[node], ...partsOf(node, servers, world)] },
  }
  const isolate: Action = {
    id: 'isolate',
    label: strings.isolate(),
    line: separating([node], world),
  }
  const heal: Action = { id: 'heal', label: strings.healAll(), line: { do: 'heal' } }
  const isTroubled = world.sides.length > 0 || world.links.length > 0
  return [...(servers.length > 0 ? [cutOff] : []), isolate, ...(isTroubled ? [heal] : [])]
}

/** The sides without `node`. A client that is partitioned from `node` stays on its side; the others keep reaching it. */
function partsOf(node: NodeId, servers: readonly NodeId[], { sides }: World): NodeId[][] {
  const parted = sides.map((side) => side.filter((id) => servers.includes(id) || !side.includes(node)))
  const others = servers.filter((id) => !parted.flat().includes(id))
  return [...parted, others].filter((part) => part.length > 0)
}

const clockActions = (node: NodeId, { slowUs, clock }: NodeView): readonly Action[] => [
  {
    id: 'slow',
    label: strings.slow(),
    hint: strings.slowHint(),
    line: { do: 'slow', node, delayMs: 50 },
    form: [
      {
        name: 'delayMs',
        label: strings.morePerEvent(),
        unit: strings.ms(),
        kind: 'number',
        value: slowUs > 0 ? microsToMs(slowUs) : 50,
        min: 0,
      },
    ],
  },
  {
    id: 'skew',
    label: strings.skew(),
    line: { do: 'skew', node, offsetMs: 5000 },
    form: [
      {
        name: 'offsetMs',
        label: strings.aheadBy(),
        unit: strings.ms(),
        kind: 'number',
        value: clock.offset === 0 ? 5000 : Math.round(microsToMs(clock.offset)),
      },
    ],
  },
  {
    id: 'drift',
    label: strings.drift(),
    hint: strings.driftHint(),
    line: { do: 'drift', node, driftPpm: 10_000 },
    form: [
      {
        name: 'driftPpm',
        label: strings.fastBy(),
        unit: strings.ppm(),
        kind: 'number',
        value: clock.driftPpm === 0 ? 10_000 : clock.driftPpm,
        min: -500_000,
        max: 1_000_000,
      },
    ],
  },
]

const switchActions = (node: NodeId, view: NodeView): readonly Action[] =>
  toggleFaultKinds.map((kind) => {
    const words = toggleFaultStrings[kind]
    const isOn = view[kind]
    return {
      id: kind,
      label: isOn ? words.end() : words.start(),
      hint: isOn ? words.endHint() : words.startHint(),
      line: { do: kind, node, on: !isOn },
    }
  })
