import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { toMessageRef } from '#engine/simulator/network/message-id.ts'
import { getInitialServerIds, getSystemAssumptions, planWithInterventions } from '#engine/simulator/plan.ts'
import { createKeyedRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { microsToMs, msToMicros } from '#engine/simulator/protocol.ts'
import type { BudgetName } from '#engine/simulator/protocol/exploration.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { Simulation } from '#engine/simulator/simulation.ts'
import type { InFlightMessage, NodeSnapshot } from '#engine/simulator/world.ts'
import { createOpening, getRequester, type Problem, type Request } from '../cases/problem.ts'
import { toOutcomeInput } from '../report/run-end.ts'

type Untimed<Entry> = Entry extends unknown ? Omit<Entry, 'atMs'> : never

interface Choice {
  readonly entries: readonly Untimed<Intervention>[]
  readonly uses?: BudgetName | Request
  readonly isFault?: true
}

const FAULT_PROBABILITY = 0.15
const MAX_STEPS = 500
/** Shorter than any timeout, so that the clocks decide nothing. */
const STEP_MS = 0.01

/**
 * Runs the simulator with a random scheduler that keeps to a problem's bounds. It shares no code with the model of the
 * search. The outcome is undefined if the execution does not end.
 */
export function runRandomExecution(
  problem: Problem,
  seed: number,
): { scenario: Scenario; outcome: string | undefined } {
  const { spec, bounds, protocol } = problem
  const opening = createOpening(problem)
  const rng = createKeyedRng(seed)
  const options = { reducers: spec.history ? [spec.history] : [] }
  const left = { ...bounds }
  let requests = opening.requests
  let simulation = new Simulation(opening.plan, options)
  simulation.runTo(opening.at)

  const isActive = ({ state, client }: NodeSnapshot) =>
    client || (spec.roundOf?.(state) ?? 0) <= (bounds.rounds ?? Infinity)

  const canBeMade = (request: Request) =>
    left.restarts > 0 ||
    simulation.world().nodes.some(({ state }) => state.id === getRequester(request) && state.up === 'up')

  function listChoices(): readonly Choice[] {
    const { nodes, inFlight, operations, config } = simulation.world()
    const { fifo } = getSystemAssumptions(protocol, config, getInitialServerIds(opening.plan.nodes).length)
    const isFifo = problem.scenario.network?.fifo ?? fifo
    const findNode = (id: string) => nodes.find(({ state }) => state.id === id) as NodeSnapshot
    const forMessage = (sent: InFlightMessage): readonly Choice[] => {
      const { from, to } = sent.messageId
      const onLink = isFifo
        ? inFlight.filter(({ messageId }) => messageId.from === from && messageId.to === to)
        : [sent]
      const message = toMessageRef(sent.messageId)
      const release = { do: 'release', ...message } as const
      const drop = { do: 'drop', ...message } as const
      const duplicate = { do: 'duplicate', ...message, ...(isFifo && { keepsPlace: true }) } as const
      const lost: Choice[] =
        findNode(from).state.up === 'down' && onLink.at(-1) === sent ? [{ entries: [drop], isFault: true }] : []
      if (onLink[0] !== sent || !isActive(findNode(to))) return lost
      return [
        ...lost,
        { entries: [release] },
        { entries: [drop], uses: 'drops', isFault: true },
        { entries: [duplicate, release], uses: 'duplicates', isFault: true },
      ]
    }
    const forNode = ({ state: { id: node, up }, client, timers }: NodeSnapshot): readonly Choice[] => {
      const crash = { do: 'crash', node } as const
      const restart = { do: 'restart', node } as const
      if (up === 'down') return [{ entries: [restart], uses: 'restarts', isFault: true }]
      const choices: Choice[] = []
      const request = requests.find((other) => getRequester(other) === node)
      const isBusy = operations.some((record) => record.client === node && record.outcome === 'open')
      if (request && !isBusy) choices.push({ entries: [{ do: 'op', ...request }], uses: request })
      for (const { name: timer } of timers) {
        const entries = [{ do: 'timeout', node, timer } as const]
        if (spec.freeTimers?.includes(timer)) choices.push({ entries })
        else if (spec.timers.includes(timer)) choices.push({ entries, uses: 'timeouts' })
      }
      if (client) return choices
      return [
        ...choices,
        { entries: [crash], uses: 'crashes', isFault: true },
        { entries: [crash, restart], uses: 'restarts', isFault: true },
      ]
    }
    const choices = [...inFlight.flatMap(forMessage), ...nodes.filter(isActive).flatMap(forNode)]
    return choices.filter(({ uses }) => typeof uses !== 'string' || left[uses] > 0)
  }

  for (let step = 0; ; step++) {
    const input = toOutcomeInput(problem, simulation, requests.some(canBeMade))
    const choices = listChoices()
    const faults = choices.filter(({ isFault }) => isFault)
    const others = choices.filter(({ isFault }) => !isFault)
    const outcome = spec.findDecision?.(input) ?? (others.length === 0 ? spec.describeEnd(input) : undefined)
    const atMs = microsToMs(simulation.at + msToMicros(STEP_MS))
    if (outcome !== undefined || step === MAX_STEPS)
      return { scenario: { ...simulation.plan.scenario, endMs: atMs }, outcome }
    const isFault = faults.length > 0 && rng.chance(`fault ${step}`, FAULT_PROBABILITY)
    const { entries, uses } = rng.pick(`choice ${step}`, isFault ? faults : others)
    if (typeof uses === 'string') left[uses]--
    requests = requests.filter((request) => request !== uses)
    const script = [...simulation.plan.script, ...entries.map((entry) => ({ ...entry, atMs }))]
    simulation = new Simulation(planWithInterventions(simulation.plan, script), options, simulation.snapshot())
    simulation.runTo(msToMicros(atMs))
  }
}
