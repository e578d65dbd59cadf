import type { NodeId } from '../../../core/engine/protocol.ts'
import { getItemContent } from '../../../core/engine/visuals.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { NodeView } from '../../../core/engine/world.ts'
import type { Run } from '../../../runtime/run.ts'
import { translate } from '../../../lib/i18n.ts'
import { nameOf } from '../../scene/display-names.ts'
import { faceOf, placesOf } from '../../scene/node-face.ts'
import { upText } from '../../scene/nodes.ts'
import { inState } from '../../scene/strings.ts'
import { offsetText } from '../../scene/units.ts'
import { strings } from './strings.ts'

/** Something that is one thing in run A and another in run B, in words. */
export interface Difference {
  readonly what: string
  readonly a: string
  readonly b: string
}

export interface NodeDifferences {
  readonly node: NodeId
  readonly name: string
  readonly differences: readonly Difference[]
}

/** A run at a moment. */
export interface Side {
  readonly run: Pick<Run, 'plan' | 'timeline'>
  readonly moment: Moment
}

/** Where the nodes of two runs are not in the same state, node by node in the order of the scenario. */
export function differencesOf(a: Side, b: Side): readonly NodeDifferences[] {
  const [here, there] = [a, b].map(({ run, moment }) => run.timeline.worldAt(moment).nodes)
  const ids = new Set([...(here ?? []), ...(there ?? [])].map(({ state: now }) => now.id))
  return [...ids].flatMap((node) => {
    const isHere = here?.some(({ state: now }) => now.id === node)
    const differences = between(aspectsOf(a, node), aspectsOf(b, node))
    const name = nameOf((isHere ? a : b).run.plan, node)
    return differences.length === 0 ? [] : [{ node, name, differences }]
  })
}

type Aspects = ReadonlyMap<string, string>

function between(a: Aspects, b: Aspects): readonly Difference[] {
  const names = new Set([...a.keys(), ...b.keys()])
  return [...names]
    .map((what) => ({ what, a: a.get(what) ?? strings.absent(), b: b.get(what) ?? strings.absent() }))
    .filter((one) => one.a !== one.b)
}

function aspectsOf({ run: { plan, timeline }, moment }: Side, node: NodeId): Aspects {
  const view = timeline.worldAt(moment).nodes.find(({ state: now }) => now.id === node)
  if (!view) return new Map([[strings.state(), strings.notThere()]])
  const face = faceOf(plan.protocol, view.state)
  const held = placesOf(plan.protocol, view.state).flatMap(({ name, items: things }) =>
    things.map((thing, i): [string, string] => [
      strings.thing({ place: translate(name), column: nameOf(plan, String(thing.at ?? i + 1)) }),
      inState[thing.state ?? 'plain']({ text: getItemContent(thing) }),
    ]),
  )
  return new Map([
    [strings.state(), stateText(view, face.label)],
    [strings.clock(), view.clock.offset === 0 ? strings.exact() : offsetText(view.clock.offset, plan.protocol)],
    ...held,
  ])
}

function stateText({ state: now }: NodeView, label: string): string {
  const up = upText(now.up)
  if (now.up === 'down') return up
  return up === '' ? translate(label) : strings.stateAnd({ up, label: translate(label) })
}
