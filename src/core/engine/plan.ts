import { calledIn, numbered, shownName } from './display-names.ts'
import { compile, type Stepper } from './statechart.ts'
import { micros, type Config, type Micros, type NodeId, type Protocol } from './protocol.ts'
import { oneOf, ScenarioError, formatValue } from './errors.ts'
import type { Intervention } from './interventions.ts'
import { checkKnob } from './knobs.ts'
import { drawnIn } from './fault-jitter.ts'
import { linkParams, usualTime, type LinkParams } from './network.ts'
import { hashId } from './random.ts'
import { among, readIntervention, readScenario, withoutBeats, wordsElsewhere } from './parse-scenario.ts'
import type { LinkSpec, NetworkSpec, NodeSpec, OpSpec, Scenario } from './scenario.ts'
import { checkDisk, checkRole, checkWorkload, idOf, resolveLine, unknownNode, type Names } from './references.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { defaultBudget, type Budget } from './budget.ts'

/** A scenario made ready to run: every reference checked, ids in one spelling, knobs complete. */
export interface Plan {
  readonly scenario: Scenario
  /**
   * The run that its words were written for: what its stops, notes and prices say is true of that. A stop of `scenario` that it has not is
   * somebody's own, and stays whatever is done.
   */
  readonly authored: Scenario
  readonly protocol: Protocol
  /** Servers first, then clients, in scenario order. */
  readonly nodes: readonly PlannedNode[]
  readonly config: Config
  readonly workload: readonly OpSpec[]
  /** By time; lines of one instant in the order in which they were written. Where the seed draws a time, it has been drawn. */
  readonly script: readonly Intervention[]
  readonly seed: number
  readonly endsAt: Micros
  readonly quiet: Micros
  /** Virtual milliseconds a second at 1×. */
  readonly pace: number
  readonly steppers: Readonly<Record<string, Stepper<unknown>>>
  readonly budget: Budget
}

export interface PlannedNode {
  readonly id: NodeId
  /** What people call it: Ana, S1. */
  readonly name: string
  readonly client: boolean
  readonly role: string
  readonly hash: number
  readonly region?: string
  readonly at?: readonly [number, number]
  readonly upright?: readonly [number, number]
  readonly disk?: unknown
  readonly offset: Micros
  readonly driftPpm: number
}

/** With all that are added in the course of a run. */
export const NODES_EVER = 2048

const HOP_MS = 700
const QUIET_MS = 1000

/**
 * Checks everything: shape, knobs, rules, nodes, timers, operations, disks, script. Throws a `ScenarioError` for the first thing
 * that is wrong, and a `StatechartRefusal` for a machine that the stepper does not support. `told`: see `Plan`; left out, it is the run itself.
 */
export function makePlan(input: Scenario, protocol: Protocol, told?: Scenario, budget = defaultBudget): Plan {
  const scenario = readScenario(input)
  if (scenario.protocol.toLowerCase() !== protocol.id.toLowerCase()) {
    throw new ScenarioError('protocol', formatValue(scenario.protocol), oneOf([protocol.id]))
  }
  const nodes = planNodes(scenario, protocol)
  const names = namesOf(nodes, scenario.script, protocol)
  const workload = (scenario.workload ?? []).map((op, i) => checkWorkload(op, `workload[${i}]`, names))
  const script = byTime(scenario.script.map((line, i) => resolveLine(line, `script[${i}]`, names)))
  checkNetwork(scenario, names)
  checkBeats(scenario, names)
  checkGoal(scenario, names)
  const whole = { ...scenario, script }
  return {
    scenario: whole,
    authored: told === undefined ? whole : makePlan(told, protocol).scenario,
    protocol,
    nodes,
    config: planConfig(scenario, protocol),
    workload,
    script: drawnIn(script, scenario.seed),
    seed: scenario.seed,
    endsAt: micros(scenario.endMs),
    quiet: micros(scenario.quietMs ?? QUIET_MS),
    pace: scenario.pace ?? paceOf(scenario, nodes),
    steppers: steppersOf(protocol),
    budget,
  }
}

/**
 * The same plan with another script. Lines that are kept must be the same objects: that is how a fork knows them. Throws a
 * `ScenarioError` for a new line that is wrong.
 */
export function withScript(plan: Plan, script: readonly Intervention[], endsAt = plan.endsAt): Plan {
  const names = namesOf(plan.nodes, [...plan.script, ...script], plan.protocol)
  const known = new Set(plan.script)
  const checked = byTime(script.map((line, i) => (known.has(line) ? line : checkedLine(line, `script[${i}]`, names))))
  return {
    ...plan,
    script: checked,
    endsAt,
    scenario: { ...plan.scenario, script: checked, endMs: endsAt / 1000 },
  }
}

/** The same scenario under another seed: nothing of it need be read again. */
export function withSeed(plan: Plan, seed: number): Plan {
  if (seed === plan.seed) return plan
  const scenario = { ...plan.scenario, seed }
  const script = drawnIn(scenario.script, seed)
  return {
    ...plan,
    seed,
    scenario,
    script,
    authored: plan.authored === plan.scenario ? scenario : plan.authored,
  }
}

/** What is said of a run, which never changes what happens in it. `isElsewhere`: the run is not the one that it was a story of. */
export type Annotations = Partial<Pick<Scenario, 'title' | 'stops'>> & { readonly isElsewhere?: boolean }

/**
 * The same plan, told otherwise: new stops are about the run as it is now, and take the place of the story's own sentences. Throws a
 * `ScenarioError` for what no scenario can have.
 */
export function withAnnotations(plan: Plan, { isElsewhere = false, ...telling }: Annotations): Plan {
  const { title, stops } = readScenario({ ...plan.scenario, ...telling })
  if (telling.stops === undefined) return { ...plan, scenario: { ...plan.scenario, title } }
  const scenario = { ...withoutBeats(plan.scenario), title, ...(stops && { stops }) }
  const { endMs, question, lesson } = plan.authored
  const words = isElsewhere || !lesson ? wordsElsewhere(scenario) : { ...scenario, question, lesson }
  return {
    ...plan,
    scenario,
    authored: { ...words, endMs, stops: plan.authored.stops?.filter(among(stops)) },
  }
}

const checkedLine = (line: Intervention, path: string, names: Names): Intervention =>
  resolveLine(readIntervention(line, path), path, names)

/** The parameters of every link between planned nodes, and of links to nodes that are added later. */
export function linkBetween(plan: Plan, from: PlannedNode, to: PlannedNode): LinkParams {
  return linkParams(plan.scenario.network ?? {}, from, to)
}

/** A node that the script adds: no place, region or disk of its own. */
export const addedNode = (id: NodeId, role: string): PlannedNode => ({
  id,
  name: id.toUpperCase(),
  client: role === 'client',
  role,
  hash: hashId(id),
  offset: 0,
  driftPpm: 0,
})

/** Lines of one instant keep their order. */
export const byTime = (script: readonly Intervention[]): readonly Intervention[] =>
  script.toSorted((a, b) => a.atMs - b.atMs)

const steppersOf = memoizeWeak((protocol: Protocol): Plan['steppers'] => {
  return Object.fromEntries(
    Object.entries(protocol.roles).map(([role, { machine }]) => [role, compile<unknown>(machine)]),
  )
})

export const firstRole = (protocol: Protocol): string =>
  Object.keys(protocol.roles).find((role) => role !== 'client') ?? 'client'

/**
 * What a server is that the script adds. Under a name that there was before, the others would take it for the old one, which has promised
 * them things that it knows nothing of.
 */
export function roleOfAdded({ roles, takesIn }: Protocol, asked: string, hadName: boolean): string {
  const canJoin = takesIn === 'all' || (takesIn === 'new' && !hadName)
  return canJoin || !('newcomer' in roles) ? asked : 'newcomer'
}

/** The servers and clients of a scenario, with their disks not checked yet. */
export function listNodes(scenario: Scenario, protocol: Protocol): readonly PlannedNode[] {
  const seen = new Map<string, string>()
  const planned = (spec: NodeSpec, path: string, client: boolean): PlannedNode => {
    const earlier = seen.get(spec.id.toLowerCase())
    if (earlier)
      throw new ScenarioError(`${path}.id`, formatValue(spec.id), `an id that ${earlier} does not have already`)
    if (spec.id.startsWith('@')) throw new ScenarioError(`${path}.id`, formatValue(spec.id), 'an id without @')
    seen.set(spec.id.toLowerCase(), path)
    const role = spec.role ?? (client ? 'client' : firstRole(protocol))
    checkRole(role, `${path}.role`, protocol)
    return {
      id: spec.id,
      name: shownName(spec, client),
      client,
      role,
      hash: hashId(spec.id),
      ...(spec.region !== undefined && { region: spec.region }),
      ...(spec.at && { at: spec.at }),
      ...(spec.upright && { upright: spec.upright }),
      ...(spec.disk !== undefined && { disk: spec.disk }),
      offset: micros(spec.clock?.offsetMs ?? 0),
      driftPpm: spec.clock?.driftPpm ?? 0,
    }
  }
  return [
    ...numbered('n', scenario.nodes).map((spec, i) => planned(spec, `nodes[${i}]`, false)),
    ...numbered('c', scenario.clients ?? 1).map((spec, i) => planned(spec, `clients[${i}]`, true)),
  ]
}

function planNodes(scenario: Scenario, protocol: Protocol): readonly PlannedNode[] {
  const nodes = listNodes(scenario, protocol)
  const deleted = new Set(scenario.deletedServers)
  // A disk may name nodes that come after its own.
  const names = namesOf(nodes, scenario.script, protocol)
  const members = nodes.flatMap(({ id, client }) => (client ? [] : [id]))
  return nodes.map((node, i) => {
    const role = protocol.roles[node.role]
    if (node.disk === undefined || !role) return node
    const path = node.client ? `clients[${i - members.length}].disk` : `nodes[${i}].disk`
    return { ...node, disk: checkDisk(node.disk, role, { self: node.id, members }, path, names, deleted) }
  })
}

export function namesOf(nodes: readonly PlannedNode[], script: readonly Intervention[], protocol: Protocol): Names {
  const added = script.flatMap((line) => (line.do === 'add' ? [{ id: line.node, client: line.role === 'client' }] : []))
  const ids = new Map<string, NodeId>()
  const clients: NodeId[] = []
  for (const { id, client } of [...nodes, ...added]) {
    // A node that comes back keeps its spelling.
    if (ids.has(id.toLowerCase())) continue
    ids.set(id.toLowerCase(), id)
    if (client) clients.push(id)
  }
  if (ids.size > NODES_EVER) {
    throw new ScenarioError('script', `${ids.size} nodes with those that are added`, `at most ${NODES_EVER}`)
  }
  return { ids, called: calledIn(nodes, ids.values()), clients, protocol }
}

function planConfig(scenario: Scenario, protocol: Protocol): Config {
  const config: Record<string, unknown> = {}
  for (const [name, knob] of Object.entries(protocol.knobs)) config[name] = knob.default
  for (const [name, value] of Object.entries(scenario.knobs ?? {})) {
    const path = `knobs.${name}`
    config[name] = checkKnob(protocol, name, value, { name: path, value: path })
  }
  const off = scenario.rulesOff ?? []
  for (const [i, rule] of off.entries()) {
    if (!protocol.rules.some((each) => each.id === rule)) {
      throw new ScenarioError(`rulesOff[${i}]`, formatValue(rule), oneOf(protocol.rules.map((each) => each.id)))
    }
  }
  const rules = Object.fromEntries(protocol.rules.map((rule) => [rule.id, !off.includes(rule.id)]))
  return { ...config, rules }
}

/** A goal names nodes and settings that there are, with values that they take. */
function checkGoal({ lesson }: Scenario, names: Names): void {
  const { protocol } = names
  for (const [i, id] of (lesson?.reached?.keepsApart ?? []).entries())
    checkNode(id, `lesson.reached.keepsApart[${i}]`, names)
  for (const [name, value] of Object.entries(lesson?.reached?.settings ?? {})) {
    const path = `lesson.reached.settings.${name}`
    if (protocol.rules.some(({ id }) => id === name)) {
      if (value !== null && typeof value !== 'boolean')
        throw new ScenarioError(path, formatValue(value), 'true, false or null')
    } else {
      const set = value ?? protocol.knobs[name]?.default
      checkKnob(protocol, name, set, { name: path, value: path })
    }
  }
}

/** A delay for a type of message that nobody listens to would be left out in silence. A program listens to all (`*`). */
function checkDelayed(link: NetworkSpec | LinkSpec | undefined, path: string, protocol: Protocol): void {
  for (const [i, { type }] of (link?.extraDelays ?? []).entries()) {
    if (type === undefined) continue
    const heard = new Set(Object.values(protocol.roles).flatMap(({ machine }) => machine.events))
    const types = [...heard].filter((each) => each !== 'start' && !each.endsWith('Timeout'))
    if (!heard.has(type) && !heard.has('*'))
      throw new ScenarioError(`${path}.extraDelays[${i}].type`, formatValue(type), oneOf(types))
  }
}

function checkNetwork(scenario: Scenario, names: Names): void {
  const delayed = [
    ['network', scenario.network] as const,
    ...(scenario.network?.links ?? []).map((link, i) => [`network.links[${i}]`, link] as const),
  ]
  for (const [path, link] of delayed) checkDelayed(link, path, names.protocol)
  for (const [i, link] of (scenario.network?.links ?? []).entries()) {
    checkNode(link.from, `network.links[${i}].from`, names)
    checkNode(link.to, `network.links[${i}].to`, names)
  }
  for (const [i, pair] of (scenario.network?.topology ?? []).entries()) {
    for (const [j, id] of pair.entries()) checkNode(id, `network.topology[${i}][${j}]`, names)
  }
}

function checkBeats({ beats = [], stage }: Scenario, names: Names): void {
  for (const [i, id] of (stage?.covered ?? []).entries()) checkNode(id, `stage.covered[${i}]`, names)
  for (const [i, { hides = [], eye }] of beats.entries()) {
    for (const [j, id] of hides.entries()) checkNode(id, `beats[${i}].hides[${j}]`, names)
    for (const [j, id] of (eye?.nodes ?? []).entries()) checkNode(id, `beats[${i}].eye.nodes[${j}]`, names)
  }
}

function checkNode(id: string, path: string, names: Names): void {
  if (idOf(id, names) === undefined) throw unknownNode(id, path, names, [...names.ids.values()])
}

/** Among a thousand there are a million links, and their median is that of any of them. */
const SAMPLE = 64

/** By default the median delay takes 700 ms of the viewer's time. */
function paceOf(scenario: Scenario, nodes: readonly PlannedNode[]): number {
  const servers = nodes.filter((node) => !node.client).slice(0, SAMPLE)
  const delays: number[] = []
  for (const from of servers.length > 1 ? servers : nodes) {
    for (const to of servers.length > 1 ? servers : nodes) {
      if (from === to) continue
      delays.push(usualTime(linkParams(scenario.network ?? {}, from, to)) / 1000)
    }
  }
  delays.sort((a, b) => a - b)
  const median = delays[Math.floor(delays.length / 2)] ?? 10
  return (Math.max(median, 0.001) * 1000) / HOP_MS
}
