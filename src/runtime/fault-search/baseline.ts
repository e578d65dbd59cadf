import { toNodeSpecs } from '../../core/engine/display-names.ts'
import { microsToMs, type OpSemantics, type NodeId, type Protocol } from '../../core/engine/protocol.ts'
import type { FaultTargets } from '../../core/engine/random-faults.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { TraceEvent } from '../../core/engine/trace.ts'

/** A run that storms are let loose on, and what one calm play of it has shown. */
export interface Baseline extends FaultTargets {
  readonly protocol: Protocol
  readonly scenario: Scenario
  /** Those that its clients use. */
  readonly keys: readonly string[]
  /** Those of them that are added or appended to, by what is done. */
  readonly collections: ReadonlyMap<string, OpSemantics>
  /** Its timeouts and leases: a fault that is over before them shows nothing. */
  readonly spansMs: readonly number[]
  readonly anchors: readonly Anchor[]
}

/** Where and when something happened: faults are put next to it. */
export interface Anchor {
  readonly atMs: number
  readonly node: NodeId
  readonly message?: { readonly from: NodeId; readonly to: NodeId; readonly type: string }
  /** Of this one and all before it. */
  readonly weightSoFar: number
}

export const collects = (does: OpSemantics | undefined): does is 'add' | 'append' => does === 'add' || does === 'append'

export function runBaseline(protocol: Protocol, scenario: Scenario, trace: readonly TraceEvent[] = []): Baseline {
  const asked = [...(scenario.workload ?? []), ...scenario.script.filter((line) => line.do === 'op')]
  const servers = toNodeSpecs('n', scenario.nodes).map(({ id }) => id)
  const plain = asked.filter(({ op }) => !protocol.operations.some((each) => each.op === op && each.serverArgument))
  const keys = new Set(
    plain.flatMap(({ key, txn = [] }) => [key, ...txn.map((step) => step.key)].flatMap((each) => each ?? [])),
  )
  return {
    protocol,
    scenario,
    servers,
    clients: toNodeSpecs('c', scenario.clients ?? 1).map(({ id }) => id),
    timers: protocol.timers.filter((timer) => timer !== 'request'),
    keys: keys.size > 0 ? [...keys] : ['x', 'y'],
    collections: new Map(
      plain.flatMap(({ op, key }) => {
        const { semantics: does } = protocol.operations.find((each) => each.op === op) ?? {}
        return key !== undefined && collects(does) ? [[key, does] as const] : []
      }),
    ),
    spansMs: spansOf(protocol, scenario.knobs).filter((ms) => ms < scenario.endMs),
    anchors: anchorsOf(trace),
  }
}

const BURST_MS = 30

/** The same with only what happens about then: some rules matter only where several faults meet one request. */
export function around(ground: Baseline, { atMs }: Anchor): Baseline {
  const near = ground.anchors.filter((each) => Math.abs(each.atMs - atMs) <= BURST_MS)
  return { ...ground, anchors: near.map((each, i) => ({ ...each, weightSoFar: i + 1 })) }
}

/** The durations that a protocol lives by under these settings, in ms. */
export const spansOf = ({ knobs }: Protocol, set: Scenario['knobs'] = {}): readonly number[] =>
  Object.entries(knobs)
    .filter(([, { unit }]) => unit === 'ms')
    .map(([name, knob]) => [set[name] ?? knob.default].flat().at(-1))
    .filter((ms): ms is number => typeof ms === 'number' && ms > 0)

/** The first few of a kind matter more than the hundredth heartbeat. */
function anchorsOf(trace: readonly TraceEvent[]): readonly Anchor[] {
  const anchors: Anchor[] = []
  const seen = new Map<string, number>()
  let weightSoFar = 0
  for (const event of trace) {
    const kind = kindOf(event)
    if (kind === undefined || event.kind === 'script') continue
    const count = (seen.get(kind) ?? 0) + 1
    seen.set(kind, count)
    weightSoFar += (event.kind === 'send' ? 1 : 1.5) / count
    anchors.push({
      atMs: microsToMs(event.at),
      node: event.node,
      weightSoFar,
      ...(event.kind === 'send' && { message: event.birth }),
    })
  }
  return anchors
}

function kindOf(event: TraceEvent): string | undefined {
  if (event.kind === 'send') return `${event.birth.from}>${event.birth.to}/${event.birth.type}`
  if (event.kind === 'note') return event.note
  if (event.kind === 'state') return event.to
  return event.kind === 'return' ? event.kind : undefined
}
