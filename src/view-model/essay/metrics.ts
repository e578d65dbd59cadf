import { getUserEditsUpTo, getEditInterventions, type UserEdit } from '../../core/engine/user-edits.ts'
import { findClosestMatch } from '../../lib/closest-match.ts'
import { msToMicros, type Value } from '../../core/engine/protocol.ts'
import { formatChoices, ScenarioError, formatValue } from '../../core/engine/errors.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { NodeView, OperationRecord, World } from '../../core/engine/world.ts'
import { nameOf } from '../scene/display-names.ts'
import { answerText } from '../scene/requests.ts'
import type { Run } from '../../runtime/run.ts'
import { metricAt } from '../../runtime/verdicts.ts'
import { reignsUpTo } from '../narration/counterfactual/observable-state.ts'
import type { Figure, Setting } from './figure.ts'
import { startOf } from './setting.ts'
import { verbOf } from './action-key.ts'

/** What the names in a figure's sentences and conditions stand for. `src/content/essays/README.md` lists them. */

/** null: there is nothing to measure. */
export type Reading = number | string | null
export type Readings = (name: string) => Reading

/** A figure's run at the moment of which it speaks. */
export interface Seen {
  readonly figure: Figure
  readonly setting: Setting
  readonly run: Run
  readonly moment: Moment
}

const worldOf = ({ run, moment }: Seen): World => run.timeline.worldAt(moment)
const actsOf = ({ run, moment }: Seen): readonly UserEdit[] => getUserEditsUpTo(run.plan, moment.at)
const leadersOf = ({ run, moment }: Seen): readonly string[] => reignsUpTo(run, moment).at(-1)?.leaders ?? []
const thatAre = (up: NodeView['state']['up'], seen: Seen): number =>
  worldOf(seen).nodes.filter(({ state: now }) => now.up === up).length

/** `now.cut`: what is so at this moment, whatever was before. */
const present = {
  cut: (seen) => Number(worldOf(seen).sides.length > 0 || worldOf(seen).links.some(({ cut }) => cut)),
  down: (seen) => thatAre('down', seen),
  paused: (seen) => thatAre('paused', seen),
  leaders: (seen) => leadersOf(seen).length,
  leader(seen) {
    const [leader, rival] = leadersOf(seen)
    return leader === undefined || rival !== undefined ? null : nameOf(seen.run.plan, leader)
  },
  atRisk: ({ run, moment }) => [...run.writeStatusesAt(moment).values()].filter(({ fate }) => fate === 'atRisk').length,
  acts: (seen) => actsOf(seen).length,
  act(seen) {
    const lines = actsOf(seen).flatMap(getEditInterventions)
    const last = lines.filter(({ atMs }) => atMs === lines.at(-1)?.atMs)
    return (last.length > 0 ? verbOf(seen.figure, last) : undefined) ?? null
  },
} satisfies Record<string, (seen: Seen) => Reading>

/** Its requests that are over, the latest last. */
const endedBy = ({ state: now }: NodeView, seen: Seen): readonly OperationRecord[] =>
  worldOf(seen)
    .operations.filter(({ client, returnedAt }) => client === now.id && returnedAt !== undefined)
    .toSorted((a, b) => (a.returnedAt ?? 0) - (b.returnedAt ?? 0))

const asReading = (value: Value | undefined): Reading =>
  value === undefined || value === null ? null : typeof value === 'number' ? value : answerText(value)

/** `n1.is`, `c1.told`, `n1.has.dinner`: of one node. Any other word is a measure, as if only that client had asked. */
const ofNode = {
  is: ({ state: now }) => now.up,
  waits: ({ state: now }, seen) =>
    worldOf(seen).operations.filter(({ client, outcome }) => client === now.id && outcome === 'open').length,
  heard: (node, seen) => endedBy(node, seen).at(-1)?.outcome ?? null,
  told: (node, seen) => asReading(endedBy(node, seen).at(-1)?.value),
  label: ({ state: now, client }, { run }) => (client ? null : run.plan.protocol.view(now).label),
  has({ state: now, client }, { run }, key) {
    const copies = client ? [] : run.plan.protocol.replica(now)
    return asReading(copies.findLast((each) => each.key === key && each.state !== 'undone')?.value)
  },
} satisfies Record<string, (node: NodeView, seen: Seen, key: string) => Reading>

/** By how much a measure has grown since the reader's last act; since the beginning, if there was none. */
function grown(seen: Seen, measure: string): Reading {
  const { run, moment } = seen
  const act = actsOf(seen).at(-1)
  const before = act ? metricAt(run, run.timeline.momentAt(msToMicros(act.intervention.atMs) - 1), measure) : 0
  const now = metricAt(run, moment, measure)
  return now === null ? null : now - (before ?? 0)
}

const isIn = <T extends object>(all: T, name: string): name is keyof T & string => Object.hasOwn(all, name)

/** Each is worked out when it is first asked for. */
export function readingsOf(seen: Seen): Readings {
  const known = new Map<string, Reading>()
  return (name) => {
    if (!known.has(name)) known.set(name, readingOf(seen, name))
    return known.get(name) ?? null
  }
}

function readingOf(seen: Seen, name: string): Reading {
  const [first = '', second, key = ''] = name.split('.')
  if (second === undefined) return metricAt(seen.run, seen.moment, first)
  if (first === 'new') return grown(seen, second)
  if (first === 'set') return { ...startOf(seen.figure), ...seen.setting }[second] ?? null
  if (first === 'now') return isIn(present, second) ? present[second](seen) : null
  const node = worldOf(seen).nodes.find(({ state: now }) => now.id === first)
  if (!node) return null
  if (isIn(ofNode, second)) return ofNode[second](node, seen, key)
  return metricAt(seen.run, seen.moment, second, { client: first, op: key || undefined })
}

/** What a figure's run has, by name. */
interface Known {
  readonly measures: readonly string[]
  readonly nodes: readonly string[]
}

/** Throws a `ScenarioError` for a name that would stand for nothing, whatever happens. */
export function refuseUnknownReading(name: string, figure: Figure, { measures, nodes }: Known, path: string): void {
  const [first = '', second] = name.split('.')
  const families = new Map<string, readonly string[]>([
    ...nodes.map((id) => [id, [...Object.keys(ofNode), ...measures]] as const),
    ['now', Object.keys(present)],
    ['new', measures],
    ['set', Object.keys(startOf(figure))],
    ...(figure.over === undefined ? [] : (['mean', 'runs'] as const).map((each) => [each, measures] as const)),
  ])
  const names = second === undefined ? measures : families.get(first)
  if (!names)
    throw new ScenarioError(
      path,
      formatValue(name),
      `before the dot ${formatChoices([...families.keys()].toReversed())}`,
    )
  const wanted = second ?? first
  if (names.includes(wanted)) return
  const likely = findClosestMatch(wanted, names)
  throw new ScenarioError(
    path,
    formatValue(name),
    formatChoices(likely ? [likely, ...names.filter((each) => each !== likely)] : names),
  )
}
