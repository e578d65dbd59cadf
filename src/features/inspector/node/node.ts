import type { Plan } from '../../../core/engine/plan.ts'
import type { NodeState } from '../../../core/engine/protocol.ts'
import type { World } from '../../../core/engine/world.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getNodeName, formatTime } from '../../../view-model/scene/display-names.ts'
import { getNodeView, getCollections } from '../../../view-model/scene/protocol-view-cache.ts'
import { withNodeNames } from '../../../view-model/scene/narrate.ts'
import { formatRole, describeNodeFaults } from '../../../view-model/scene/node-model.ts'
import { itemStateStrings } from '../../../view-model/scene/strings.ts'
import { buildCollectionModels } from '../../../view-model/scene/node-storage.ts'
import { formatDuration, formatTimeOffset } from '../../../view-model/scene/format-duration.ts'
import { splitCamelCase } from '../../../view-model/narration/format-metrics.ts'
import { translate } from '../../../lib/i18n.ts'
import { strings } from './strings.ts'

/** A part of a node's state: in memory, and what a crash would leave of it. */
export interface StateRow {
  readonly name: string
  readonly memory: string
  readonly disk?: string
  readonly differs: boolean
}

export interface NodeSummary {
  readonly id: string
  readonly name: string
  readonly label: string
  readonly up: string
  readonly clock: string
  readonly timers: readonly string[]
  /** What is wrong with it: slow, disk full, … */
  readonly troubles: readonly string[]
  readonly rows: readonly StateRow[]
  /** It runs somebody's program: its machine only passes events on, and tells nothing. */
  readonly isProgram: boolean
}

export function summaryOf(player: Player, id: string): NodeSummary | undefined {
  const { plan } = player.run()
  const { at } = player.getState()
  const world = player.world()
  const view = world.nodes.find(({ state: now }) => now.id === id)
  if (!view) return undefined
  const isProgram = plan.protocol.source !== undefined && !view.client
  const { state: now, clock, timers } = view
  const face = getNodeView(plan.protocol, now)
  const { epoch } = face
  const clockFacts = [
    formatTime(clock.wall + (at - world.at), plan),
    ...(clock.offset === 0 ? [] : [formatTimeOffset(clock.offset, plan.protocol)]),
    ...(clock.driftPpm === 0 ? [] : [strings.drifts({ ppm: clock.driftPpm })]),
  ]
  return {
    id,
    name: getNodeName(plan, id),
    label: epoch === undefined ? formatRole(face) : strings.ofTerm({ role: formatRole(face), term: epoch }),
    up: now.up,
    clock: clockFacts.join(', '),
    timers: timers.map(({ name, dueAt }) =>
      strings.timer({
        timer: translate(splitCamelCase(name)),
        duration: formatDuration(Math.max(0, dueAt - at), plan.protocol),
      }),
    ),
    troubles: describeNodeFaults(view),
    isProgram,
    rows: (isProgram ? programRows : rowsOf)(now.context, view.disk ?? initialDisk(now, plan, world)).map(
      ({ memory, disk, ...row }) => ({
        ...row,
        memory: withNodeNames(memory, plan),
        ...(disk !== undefined && { disk: withNodeNames(disk, plan) }),
      }),
    ),
  }
}

/** What lies on it, place by place: `Log: 1–51, confirmed; 52–61, told OK, gone`. */
export function holdingsOf(player: Player, id: string): readonly string[] {
  const { plan } = player.run()
  const now = player.world().nodes.find((node) => node.state.id === id)?.state
  if (!now) return []
  return getCollections(plan.protocol, now).flatMap((place) =>
    buildCollectionModels([place], new Map(), (each) => getNodeName(plan, each)).map(({ name, groups: bundles }) =>
      strings.holds({
        place: name,
        things: bundles.map(({ text, state }) => itemStateStrings[state]({ text })).join('; '),
      }),
    ),
  )
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null

/** The persistent fields of a node that boots from an empty disk. A crash restores them until the node first writes to its disk. */
function initialDisk({ id, role }: NodeState, plan: Plan, { config }: World): unknown {
  if (plan.protocol.source !== undefined) return undefined
  const idsOf = (areClients: boolean) => plan.nodes.flatMap((node) => (node.client === areClients ? node.id : []))
  const boot = { self: id, members: idsOf(false), clients: idsOf(true), disk: undefined, run: plan, config }
  const context = plan.protocol.roles[role]?.start(boot as never)
  return isRecord(context) ? context['disk'] : undefined
}

/** What is on disk first, memory beside it; then what a crash would take. */
function rowsOf(context: unknown, disk: unknown): readonly StateRow[] {
  if (!isRecord(context)) return []
  const { disk: inMemory, ...volatile } = context
  const stored = isRecord(disk) ? disk : {}
  const persistent = isRecord(inMemory) ? inMemory : {}
  const kept = Object.keys(persistent).map((name) => {
    // Some protocols work on a field of the same name outside `disk`, such as Raft's `log`. That field is the copy in memory.
    const value = name in volatile ? volatile[name] : persistent[name]
    return {
      name: translate(splitCamelCase(name)),
      memory: shortText(value),
      disk: shortText(stored[name]),
      differs: stored[name] !== value && shortText(stored[name]) !== shortText(value),
    }
  })
  const lost = Object.entries(volatile)
    .filter(([name]) => !fixed.has(name) && !(name in persistent))
    .map(([name, value]) => ({ name: translate(splitCamelCase(name)), memory: shortText(value), differs: false }))
  return [...kept, ...lost]
}

/** What its program keeps, by the names that it has there. */
function programRows(context: unknown): readonly StateRow[] {
  const { disk, state } = isRecord(context) ? context : {}
  const rows = (place: string, fields: unknown) =>
    Object.entries(isRecord(fields) ? fields : {}).map(([name, value]) => ({
      name: `${place}.${name}`,
      memory: shortText(value),
      differs: false,
    }))
  return [...rows('disk', disk), ...rows('state', state)]
}

/** Who a node is and whom it knows never changes; nor does anybody learn from the copies that it has turned away. */
const fixed = new Set([
  'self',
  'members',
  'peers',
  'others',
  'clients',
  'attempts',
  'present',
  'place',
  'servers',
  'near',
  'serials',
])

const LONGEST = 48

/** A part of a node's state, short enough for a row: chunked and long lists by their length. */
export function shortText(value: unknown): string {
  if (value === null || value === undefined) return '–'
  if (typeof value === 'string') return value
  if (Array.isArray(value)) return listText(value)
  if (typeof value === 'object') {
    if ('length' in value && typeof value.length === 'number') return entriesText(value.length)
    const parts = Object.entries(value).map(([name, part]) => `${name} ${shortText(part)}`)
    return cut(parts.join(', ') || '–')
  }
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : '–'
}

function listText(list: readonly unknown[]): string {
  if (list.length === 0) return strings.none()
  const text = list.map(shortText).join(', ')
  return text.length > LONGEST ? entriesText(list.length) : text
}

const entriesText = (count: number) => strings.entries({ count })

const cut = (text: string) => (text.length > LONGEST ? `${text.slice(0, LONGEST - 1)}…` : text)
