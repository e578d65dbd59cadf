import { transition } from 'xstate'
import type { NodeState } from '../../core/engine/protocol.ts'
import { createPlan, type Plan } from '../../core/engine/plan.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import type { MachineState, Stepper } from '../../core/engine/statechart.ts'
import { compileStatechart } from '../../core/engine/statechart.ts'
import { seconds } from './clock.ts'
import { cluster, raft } from './raft.ts'
import type { Row } from './table.ts'
import {
  stepBenchmarkByHand,
  benchmarkMachine,
  benchmarkContext,
  createBenchmarkEvents,
  type BenchmarkState,
} from '../../core/engine/testing/benchmark-machine.ts'

/** Which of the servers got what, in order. */
interface Step {
  readonly server: number
  readonly event: { readonly type: string }
}

interface Played {
  /** As each server was when its first event came. */
  readonly first: readonly MachineState<unknown>[]
  readonly steps: readonly Step[]
}

/** Every event that the servers of a short run get, through the stepper and through XState's `transition()`. */
export function* machineRows(): Generator<Row> {
  yield* rowsOf('idle', createPlan(cluster(5, 60_000, 0), raft))
  yield* rowsOf('10 writes/s', createPlan(cluster(5, 20_000, 10), raft))
}

function* rowsOf(load: string, plan: Plan): Generator<Row> {
  const machine = raft.roles['server']?.machine
  const stepper = plan.steppers['server']
  if (!machine || !stepper) throw new Error('raft has no servers')
  const { first, steps } = playedBy(plan, stepper)

  const ours = seconds(30, () => {
    const states = [...first]
    for (const { server, event } of steps) {
      states[server] = stepper.step(states[server] as MachineState<unknown>, event)
    }
  })

  const theirs = seconds(3, () => {
    const snapshots = first.map(({ leaf, context }) => machine.resolveState({ value: leaf.value, context }))
    for (const { server, event } of steps) {
      ;[snapshots[server]] = transition(machine, snapshots[server] as (typeof snapshots)[number], event)
    }
  })

  yield { what: `${load}, stepper`, value: steps.length / ours, unit: 'events/s' }
  yield { what: `${load}, XState's transition()`, value: steps.length / theirs, unit: 'events/s' }
  yield { what: `${load}, the one by the other`, value: theirs / ours, unit: '×', atLeast: 20, floor: 4 }
}

function playedBy(plan: Plan, server: Stepper<unknown>): Played {
  const first: MachineState<unknown>[] = []
  const steps: Step[] = []
  const places = new Map<string, number>()
  const recording: Stepper<unknown> = {
    ...server,
    step(state, event) {
      const { id } = state as NodeState
      const place = places.get(id) ?? first.push(state) - 1
      places.set(id, place)
      steps.push({ server: place, event })
      return server.step(state, event)
    },
  }
  new Simulation({ ...plan, steppers: { ...plan.steppers, server: recording } }).runTo(plan.endsAt)
  return { first, steps }
}

const events = createBenchmarkEvents(5000)
const rounds = 400

/** A machine whose rules do nothing: the stepper, XState's `transition()`, and a reducer written by hand. */
export function* stepperRows(): Generator<Row> {
  const { stepper, xstate, reducer } = benchStepper()
  yield { what: 'stepper', value: stepper, unit: 'events/s' }
  yield { what: "XState's transition()", value: xstate, unit: 'events/s' }
  yield { what: 'a reducer written by hand', value: reducer, unit: 'events/s' }
  yield { what: 'stepper / transition()', value: stepper / xstate, unit: '×', atLeast: 50, floor: 10 }
  yield { what: 'stepper / reducer', value: stepper / reducer, unit: '×', atLeast: 0.5, floor: 0.1 }
}

/** Events a second. As in a simulation there are five nodes. */
function benchStepper() {
  const stepper = compileStatechart(benchmarkMachine)
  // Whoever steps a machine reads what it asks for: what nobody reads, the compiler does not make.
  let asked = 0
  const stepped = seconds(rounds, () => {
    const start: MachineState<unknown> = { leaf: stepper.initial, context: benchmarkContext }
    const nodes = Array.from({ length: 5 }, () => start)
    let i = 0
    for (const event of events) {
      const node = i++ % 5
      const step = stepper.step(nodes[node] ?? start, event)
      nodes[node] = step
      asked += step.effects.length
    }
  })

  const reduced = seconds(rounds, () => {
    const start: BenchmarkState = { value: 'booting', context: benchmarkContext }
    const nodes = Array.from({ length: 5 }, () => start)
    let i = 0
    for (const event of events) {
      const node = i++ % 5
      const [state, effects] = stepBenchmarkByHand(nodes[node] ?? start, event)
      nodes[node] = state
      asked += effects.length
    }
  })

  const few = events.slice(0, 500)
  const transitioned = seconds(rounds / 40, () => {
    let snapshot = benchmarkMachine.resolveState({ value: 'booting', context: benchmarkContext })
    for (const event of few) [snapshot] = transition(benchmarkMachine, snapshot, event)
  })

  if (asked > 0) throw new Error(`rules that do nothing have asked for ${asked} effects`)
  return {
    stepper: events.length / stepped,
    reducer: events.length / reduced,
    xstate: few.length / transitioned,
  }
}
