import type { CheckInput } from '../core/checkers/checker.ts'
import { whyNotQuiescent } from '../core/checkers/quiescence.ts'
import type { CheckerSuite } from '../core/checkers/checker-suite.ts'
import { getWriteDurability } from '../core/checkers/write-status.ts'
import { inputLimits } from '../core/engine/input-limits.ts'
import { msToMicros, microsToMs, type Reducer, type Micros, type NodeId } from '../core/engine/protocol.ts'
import { getExtendedEnd } from '../core/engine/extend-run.ts'
import { withScript, type Plan } from '../core/engine/plan.ts'
import { Simulation, type SimulationSnapshot } from '../core/engine/simulation.ts'
import type { World } from '../core/engine/world.ts'

/** A world as the checks see it. */
export function factsOf(plan: Plan, world: World, recall: <H>(fold: Reducer<H>) => H): CheckInput {
  const { at, nodes, operations, messagesSent, bytesSent, inFlight: flights } = world
  const { protocol } = plan
  const servers = nodes.filter(({ client }) => !client).map(({ state: now }) => now)
  const keeping = servers.filter((node) => protocol.isReplica?.(node, undefined, servers) ?? true)
  const keeps = (id: NodeId): boolean => keeping.some((node) => node.id === id)
  // A server that was added but has not joined does not count as separated.
  const divided = dividedAt(world, (id) => keeps(id) || plan.nodes.some((node) => node.id === id))
  const isServer = (id: NodeId): boolean => servers.some((node) => node.id === id)
  return {
    protocol,
    plan,
    at,
    endsAt: plan.endsAt,
    quietUs: plan.quietUs,
    config: world.config,
    partitionedAt: divided,
    hasActiveFault:
      divided !== undefined ||
      servers.some(({ up }) => up !== 'up') ||
      world.links.some(({ from, to }) => isServer(from) && isServer(to)),
    nodes: keeping,
    operations,
    messagesSent,
    bytesSent,
    inFlight: [
      ...flights.flatMap(({ messageId: birth, message }) => (keeps(birth.to) ? [message] : [])),
      ...nodes.flatMap(({ state: now, inbox }) => (keeps(now.id) ? inbox : [])),
    ],
    timers: nodes.flatMap(({ state: now, timers }) =>
      keeps(now.id) ? timers.map(({ startedAt, dueAt }) => ({ node: now.id, startedAt, dueAt })) : [],
    ),
    stateOf: recall,
  }
}

/** Since when some servers cannot reach each other. */
function dividedAt({ nodes, links, sides, partitionedAt }: World, counts: (id: NodeId) => boolean): Micros | undefined {
  const servers = new Set(
    nodes.filter(({ client, state: now }) => !client && counts(now.id)).map(({ state: now }) => now.id),
  )
  const isSplit = sides.filter((side) => side.some((id) => servers.has(id))).length > 1
  const cuts = links.filter(({ cut, from, to }) => cut && servers.has(from) && servers.has(to))
  const since = [...cuts.map((link) => link.since), ...(isSplit ? [partitionedAt ?? 0] : [])]
  return since.length === 0 ? undefined : Math.min(...since)
}

/** The facts at the end of a run that was played to it. */
export function factsAtEnd(plan: Plan, suite: CheckerSuite, simulation: Simulation): CheckInput {
  return {
    ...factsOf(plan, simulation.world(), (fold) => simulation.getReducerState(fold)),
    afterRecovery: () => checkInputAfterRecovery(plan, suite, simulation.snapshot(), plan.endsAt),
  }
}

/** Elections, catching up and rolling back are over by then, or never will be. */
const TURNS = 4

/** Replicas that still differ get this many periods of their slowest timer or message to exchange their writes. */
const ROUNDS = 3

/** The longest duration of a server's running timer or of a message in flight. */
function slowestIn({ timers }: CheckInput, { inFlight: flights }: World): Micros {
  const durations = [
    ...timers.map(({ startedAt, dueAt }) => dueAt - startedAt),
    ...flights.flatMap(({ messageId: birth, arrivesAt, heldAt }) =>
      heldAt === undefined ? arrivesAt - birth.sentAt : [],
    ),
  ]
  return durations.reduce((a, b) => Math.max(a, b), 0)
}

/**
 * What is there once every server was restarted and the network healed at the end of a run: a write that stays away then is one that
 * nobody can bring back. `from`: the run at its end, with the memories of the suite's folds.
 */
export function checkInputAfterRecovery(
  plan: Plan,
  { reducers: folds, copyChanges: discards }: CheckerSuite,
  from: SimulationSnapshot,
  over: Micros,
): CheckInput {
  // Who compares runs plays them on past their end: there a line of the script that comes before is never carried out.
  const endsAt = Math.max(over, from.at)
  const heal = { atMs: microsToMs(endsAt + 1), do: 'heal', all: true } as const
  const past = plan.script.filter(({ atMs }) => msToMicros(atMs) <= endsAt)
  // The run may have used up its budget. `lastStep` limits this simulation instead.
  const mended = { ...withScript(plan, [...past, heal]), budget: { ...plan.budget, maxSteps: Infinity } }
  const simulation = new Simulation(mended, { reducers: folds }, from)
  // Nobody can stop this. Cut short, it is judged as a run that is not over: what may yet come back is not called lost.
  const lastStep = simulation.steps + inputLimits.recoveryNodeSteps / plan.nodes.length
  const playOn = (end: Micros, turns: number, atLeast = 0): CheckInput => {
    const next = Math.max(atLeast, getExtendedEnd({ endsAt: end, pace: plan.pace }))
    while (simulation.steps < lastStep && simulation.step(next));
    const isSpent = simulation.steps >= lastStep
    if (!isSpent) simulation.runTo(next)
    const now = { ...mended, endsAt: next }
    const world = simulation.world()
    const facts = factsOf(now, world, (fold) => simulation.getReducerState(fold))
    if (isSpent || turns === 1) return facts
    const changes = facts.stateOf(discards)
    const settlesAt = Math.max(endsAt, changes.changedAt) + ROUNDS * slowestIn(facts, world)
    const isWaiting =
      settlesAt > next &&
      [...getWriteDurability(facts, discards).values()].some(
        ({ copies, targetCopies: of }) => copies > 0 && copies < of,
      )
    if (isWaiting) return playOn(next, turns - 1, settlesAt)
    return whyNotQuiescent(facts, changes) === undefined ? facts : playOn(next, turns - 1)
  }
  return playOn(endsAt, TURNS)
}
