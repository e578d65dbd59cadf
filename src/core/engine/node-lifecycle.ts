import { newClock } from './clock.ts'
import { ScheduledEvent, type SimulationState, type NodeRuntime } from './simulation-state.ts'
import { booted, change, crash } from './crash.ts'
import { hashType, plainEvent } from './machine-events.ts'
import { handle } from './dispatch.ts'
import { allOff } from './interventions.ts'
import type { PlannedNode } from './plan.ts'
import { draw, purpose } from './random.ts'
import { postpone } from './timers.ts'

/** How a node begins, ends, sleeps and wakes. */

/** How a machine is that nothing has happened to. */
const blank = {
  disk: undefined,
  synced: undefined,
  ...allOff,
  slowBy: 0,
  removed: false,
}

function stepperOf({ plan }: SimulationState, { role }: PlannedNode): NodeRuntime['stepper'] {
  const stepper = plan.steppers[role]
  if (!stepper) throw new RangeError(`no role ${role}`)
  return stepper
}

export function newShell(core: SimulationState, planned: PlannedNode): NodeRuntime {
  const stepper = stepperOf(core, planned)
  const shell: NodeRuntime = {
    index: core.nodes.length,
    planned,
    stepper,
    now: { id: planned.id, role: planned.role, up: 'up', leaf: stepper.initial, context: undefined },
    clock: newClock(planned.offset, planned.driftPpm),
    timers: [],
    ...blank,
    disk: planned.disk,
    synced: planned.disk,
    busyUntil: 0,
    waiting: [],
    boots: 0,
    queue: [],
    open: -1,
    life: 0,
    lastRequestAt: -1,
    requestsThen: 0,
  }
  core.nodes.push(shell)
  core.index.set(planned.id, shell.index)
  return shell
}

/** A scenario gives a disk in short. What its node makes of it is what is on it, and what a crash would leave. */
export function bootFirst(core: SimulationState, shell: NodeRuntime): void {
  shell.now = booted(core, shell, 'up')
  if (shell.disk === undefined) return
  const { disk = shell.disk } = (shell.now.context ?? {}) as { readonly disk?: unknown }
  shell.disk = disk
  shell.synced = disk
}

/** The `start` event. */
export function start(core: SimulationState, shell: NodeRuntime, cause: number): void {
  const again = shell.boots > 0
  shell.boots++
  core.trace?.push({
    id: core.traced,
    at: core.at,
    step: core.steps,
    cause,
    kind: 'start',
    node: shell.planned.id,
    again,
  })
  const trace = core.traced++
  const { at } = core
  const { boots, planned } = shell
  const random = () => draw(core.plan.seed, purpose.randomOfStart, planned.hash, 0, 0, at, boots, 0)
  handle(core, shell, plainEvent(core, shell, random, 'start'), hashType('start'), trace)
}

/** The disk is gone too. */
export function wipe(core: SimulationState, shell: NodeRuntime, trace: number): void {
  if (shell.now.up !== 'down') crash(core, shell, trace)
  shell.disk = undefined
  shell.synced = undefined
  change(core, shell, booted(core, shell, 'down'), 'wipe', trace)
}

export function restart(core: SimulationState, shell: NodeRuntime, trace: number): void {
  change(core, shell, booted(core, shell, 'up'), 'restart', trace)
  start(core, shell, trace)
  if (shell.queue.length > 0) core.agenda.push(new ScheduledEvent(core.at, core.seq++, 'nextOp', shell.index, trace))
}

/** A new machine of that name: nothing of an earlier one is left. */
export function add(core: SimulationState, planned: PlannedNode, trace: number): void {
  const index = core.index.get(planned.id)
  const shell = index === undefined ? newShell(core, planned) : core.nodeAt(index)
  Object.assign(shell, blank, { planned, stepper: stepperOf(core, planned) })
  shell.clock = newClock(0, 0)
  shell.now = booted(core, shell, 'down')
  restart(core, shell, trace)
}

export function remove(core: SimulationState, shell: NodeRuntime, trace: number): void {
  if (shell.now.up !== 'down') crash(core, shell, trace, true)
  shell.queue = []
  shell.removed = true
}

export function pause(core: SimulationState, shell: NodeRuntime, trace: number): void {
  change(core, shell, { ...shell.now, up: 'paused' }, 'pause', trace)
}

/** What waited is handled in a burst, in due order. */
export function resume(core: SimulationState, shell: NodeRuntime, trace: number): void {
  change(core, shell, { ...shell.now, up: 'up' }, 'resume', trace)
  const { waiting } = shell
  shell.waiting = []
  for (const due of waiting) postpone(core, shell, due, due.moved(core.at, core.seq++))
}

/** All nodes boot at time 0, in scenario order. */
export function scheduleStart(core: SimulationState, shell: NodeRuntime): void {
  core.agenda.push(new ScheduledEvent(0, core.seq++, 'start', shell.index, -1))
}
