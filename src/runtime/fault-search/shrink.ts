import { startsFault, getInterventionTarget } from '../../core/checkers/learner-changes.ts'
import { isJsonEqual } from '../../core/engine/user-edits.ts'
import { toNodeSpecs } from '../../core/engine/display-names.ts'
import { microsToMs, type Protocol } from '../../core/engine/protocol.ts'
import { getInterventionTraits, type Intervention } from '../../core/engine/interventions.ts'
import { createPlan } from '../../core/engine/plan.ts'
import type { OpSpec, Scenario } from '../../core/engine/scenario.ts'
import { withSetting } from '../../core/engine/setting.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import { omit } from '../../lib/omit.ts'
import { hasChance, withChanceAsLines } from './network-randomness.ts'
import { ddmin, NUMBERS, plainer, roundedIn, type Holds } from './ddmin.ts'

/** The fewest and plainest faults and requests that still do it, at times that can be read. */

interface Shrinking {
  readonly protocol: Protocol
  /** Its settings, rules, cluster, network and seed are the plainest there are. */
  readonly home: Scenario
  readonly holds: Holds<Scenario>
}
type Pass = (story: Scenario, shrinking: Shrinking) => Scenario

const ROUNDS_MOST = 4

/** `holds` is true of `story`, and of what is returned. Greedy: a shorter story of another kind may exist. */
export function shrink(story: Scenario, shrinking: Shrinking): Scenario {
  const through = (passes: readonly Pass[], from: Scenario) => passes.reduce((now, pass) => pass(now, shrinking), from)
  let best = through([endsSooner, withoutChance], story)
  for (let round = 0, before; round < ROUNDS_MOST && best !== before; round++) {
    before = best
    best = through([endsSooner, fewerLines, fewerRequests, asAtHome, fewerClients, plainerFaults], best)
  }
  return through([beginsSooner, rounder, fewerLines, fewerRequests, endsSooner], best)
}

/** A pass over one of a story's lists. */
const over =
  <Field extends 'script' | 'workload'>(
    field: Field,
    change: (
      items: NonNullable<Scenario[Field]>,
      holds: Holds<NonNullable<Scenario[Field]>>,
    ) => NonNullable<Scenario[Field]>,
  ): Pass =>
  (story, { holds }) => {
    const items = story[field]
    const best = items && change(items, (each) => holds({ ...story, [field]: each }))
    return best === items ? story : { ...story, [field]: best }
  }

const firstOf = (story: Scenario, candidates: readonly Scenario[], holds: Holds<Scenario>): Scenario =>
  candidates.find((each) => holds(each)) ?? story

const CHANCES_MOST = 8

/** Unless it takes so many of them that the story is better told by its network. */
const withoutChance: Pass = (story, shrinking) => {
  if (!hasChance(story)) return story
  const spelt = withChanceAsLines(story, shrinking.protocol)
  const least = shrinking.holds(spelt) ? fewerLines(spelt, shrinking) : story
  return least.script.length <= story.script.length + CHANCES_MOST ? least : story
}

/** First all that is done to one node or link: a crash goes with its restart. */
const fewerLines = over('script', (lines, holds) => {
  const at = (places: readonly string[]) => lines.filter((line) => places.includes(getInterventionTarget(line)))
  const all = [...new Set(lines.map(getInterventionTarget))]
  const needed = all.length < lines.length ? ddmin(all, (places) => holds(at(places))) : all
  return ddmin(needed === all ? lines : at(needed), holds)
})

export const isStream = ({ every, poissonPerSecond }: OpSpec): boolean =>
  every !== undefined || poissonPerSecond !== undefined

const fewerSteps = over('workload', (requests, holds) =>
  requests.reduce((best, request, i) => {
    const txn =
      request.txn && ddmin(request.txn, (steps) => steps.length > 0 && holds(best.with(i, { ...request, txn: steps })))
    return txn && txn !== request.txn ? best.with(i, { ...request, txn }) : best
  }, requests),
)

function fewerRequests(story: Scenario, shrinking: Shrinking): Scenario {
  const fewerOf = over('workload', ddmin)
  const less = fewerOf(story, shrinking)
  const single = less.workload?.some(isStream)
    ? firstOf(less, [oneByOne(less, shrinking.protocol)], shrinking.holds)
    : less
  return fewerSteps(single === less ? less : fewerOf(single, shrinking), shrinking)
}

/** What its clients asked for, as single requests: of a stream few are needed. */
function oneByOne(story: Scenario, protocol: Protocol): Scenario {
  const simulation = new Simulation(createPlan(story, protocol))
  simulation.runTo(simulation.plan.endsAt)
  const asked = simulation.world().operations.map(({ op, client, calledAt }): OpSpec => ({
    atMs: microsToMs(calledAt),
    client,
    ...omit(op, 'id'),
  }))
  return {
    ...story,
    workload: [...(story.workload ?? []).filter(({ node }) => node !== undefined), ...asked],
    script: story.script.filter((line) => line.do !== 'op' || line.client === undefined),
  }
}

/** Whatever is not needed is as the learner has it, and other rules are on again. */
function asAtHome(story: Scenario, { protocol, home, holds }: Shrinking): Scenario {
  const taken =
    (...fields: readonly ('nodes' | 'clients' | 'network' | 'stakes' | 'seed' | 'quietMs')[]) =>
    (now: Scenario) =>
      ({
        ...omit(now, ...fields),
        ...Object.fromEntries(fields.filter((field) => field in home).map((field) => [field, home[field]])),
      }) as Scenario
  const knobOf =
    (name: string) =>
    (now: Scenario): Scenario => ({
      ...now,
      knobs: {
        ...omit(now.knobs ?? {}, name),
        ...(home.knobs && name in home.knobs && { [name]: home.knobs[name] }),
      },
    })
  const valuesOf = (now: Scenario) =>
    Object.entries(protocol.knobs).map(([name, knob]) => now.knobs?.[name] ?? knob.default)
  const runOf = (now: Scenario) => [
    valuesOf(now),
    now.rulesOff ?? [],
    now.nodes,
    now.clients,
    now.network,
    now.seed,
    now.quietMs,
  ]
  const changes = [
    ...(story.rulesOff ?? []).map((rule) => (now: Scenario) => withSetting(now, { do: 'set', rule, on: true })),
    (now: Scenario) => ({ ...now, knobs: home.knobs ?? {} }),
    ...Object.keys(protocol.knobs).map(knobOf),
    taken('nodes', 'clients', 'network', 'stakes'),
    taken('network'),
    taken('clients'),
    taken('seed'),
    taken('quietMs'),
  ]
  return changes.reduce((best, change) => {
    const changed = change(best)
    const isPlainer = !isJsonEqual(runOf(changed), runOf(best)) && (hasChance(best) || !hasChance(changed))
    return isPlainer && holds(changed) ? changed : best
  }, story)
}

/** Clients that were drawn and ask for nothing leave the stage. */
export function fewerClients(story: Scenario, { home, holds }: Shrinking): Scenario {
  const { clients, script, workload = [] } = story
  if (typeof clients !== 'number' || clients === home.clients) return story
  const asks = ({ id }: { readonly id: string }) =>
    [...script, ...workload].some((each) => 'client' in each && each.client === id)
  const kept = toNodeSpecs('c', clients).slice(
    0,
    Math.max(home.clients === 0 ? 0 : 1, toNodeSpecs('c', clients).findLastIndex(asks) + 1),
  )
  const isThere = (id: string) => [...kept, ...toNodeSpecs('n', story.nodes)].some((each) => each.id === id)
  const lines = script.map((line) =>
    line.do === 'partition' ? { ...line, sides: line.sides.map((side) => side.filter(isThere)) } : line,
  )
  return kept.length < clients ? firstOf(story, [{ ...story, clients: kept.length, script: lines }], holds) : story
}

/** A link that is cut is easier told than one that is slow, lossy or narrow; a crash than a full disk or a slow server. */
function plainerFaults(story: Scenario, shrinking: Shrinking): Scenario {
  let whole = story
  for (const line of story.script.filter((each) => startsFault(each) && getInterventionTraits(each.do).lasting)) {
    const isOfIt = (each: Intervention) =>
      each.do === line.do && getInterventionTarget(each) === getInterventionTarget(line)
    const script = whole.script.map((each) => (isOfIt(each) ? blunt(each) : each))
    if (!isJsonEqual(script, whole.script)) whole = firstOf(whole, [{ ...whole, script }], shrinking.holds)
  }
  return over('script', (lines, holds) => plainer(lines, plainerFormsOf, holds))(whole, shrinking)
}

function blunt(line: Intervention): Intervention {
  const { atMs } = line
  if (line.do === 'lossy' || line.do === 'slowLink' || line.do === 'bandwidth') {
    return { atMs, do: startsFault(line) ? 'cut' : 'heal', from: line.from, to: line.to }
  }
  if (line.do !== 'slow' && line.do !== 'diskFull') return line
  return { atMs, do: startsFault(line) ? 'crash' : 'restart', node: line.node }
}

function plainerFormsOf(line: Intervention): readonly Intervention[] {
  // The next one of its kind is also there under another seed.
  if ('sentAtMs' in line)
    return [{ ...omit(line, 'sentAtMs', 'k', 'copy'), atMs: Math.floor(line.sentAtMs ?? 0) } as Intervention]
  if (line.do === 'hold') return [{ ...omit(line, 'forMs'), do: 'drop' }]
  if (line.do === 'wipe') return [{ ...line, do: 'crash' }]
  if ('oneWay' in line) return [omit(line, 'oneWay') as Intervention]
  return line.do === 'op' && line.to !== undefined ? [omit(line, 'to')] : []
}

function rounder(story: Scenario, shrinking: Shrinking): Scenario {
  const passes = [
    over('workload', (requests, holds) =>
      plainer(requests, (each) => (each.to === undefined ? [] : [omit(each, 'to')]), holds),
    ),
    over('workload', (requests, holds) => plainer(requests, roundedIn('atMs'), holds)),
    ...NUMBERS.map((field) => over('script', (lines, holds) => plainer(lines, roundedIn(field), holds))),
  ]
  return passes.reduce((now, pass) => pass(now, shrinking), story)
}

const timesOf = ({ script, workload = [] }: Scenario): readonly number[] =>
  [...script, ...workload, ...workload.flatMap(({ txn = [] }) => txn.filter(({ atMs }) => atMs !== undefined))].map(
    ({ atMs = 0 }) => atMs,
  )

/** Nobody wants to watch a cluster to which nothing happens. */
function beginsSooner(story: Scenario, { holds }: Shrinking): Scenario {
  const firstMs = Math.min(...timesOf(story))
  const sooner = (byMs: number): Scenario => {
    const moved = <T extends { readonly atMs?: number | undefined }>(each: T): T =>
      each.atMs === undefined ? each : { ...each, atMs: Number((each.atMs - byMs).toFixed(3)) }
    const workload = (story.workload ?? []).map((each) => ({
      ...moved(each),
      ...(each.txn && { txn: each.txn.map(moved) }),
    }))
    return { ...story, script: story.script.map(moved), workload, endMs: story.endMs - byMs }
  }
  const by = [100, 500, 1000].map((leftMs) => Math.floor((firstMs - leftMs) / 100) * 100)
  return firstOf(story, by.filter((ms) => ms > 0 && ms < story.endMs).map(sooner), holds)
}

function endsSooner(story: Scenario, { holds }: Shrinking): Scenario {
  const lastMs = Math.max(0, ...timesOf(story))
  const ends = [lastMs + 500, lastMs + 1000, lastMs + 2000, story.endMs / 4, story.endMs / 2].map(
    (ms) => Math.ceil(ms / 500) * 500,
  )
  const sooner = [...new Set(ends)].filter((ms) => ms < story.endMs).toSorted((a, b) => a - b)
  const until = (endMs: number): Scenario => ({
    ...story,
    endMs,
    script: story.script.filter(({ atMs }) => atMs <= endMs),
  })
  return firstOf(story, sooner.map(until), holds)
}
