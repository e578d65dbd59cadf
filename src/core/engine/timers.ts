import { monoAt, whenMono, withDrift } from './clock.ts'
import type { Clock } from './clock.ts'
import type { EventContext, Micros } from './protocol.ts'
import { ScheduledEvent, type SimulationState, type NodeRuntime, type Timer } from './simulation-state.ts'
import { between, drawFrom, hashId, lanesOf, purpose } from './random.ts'

const UNDRAWN: Micros = -1

/** Timers run on the node's monotonic clock. Their durations are drawn by node, name, start and count within the instant. */
export function startTimer(
  core: SimulationState,
  shell: NodeRuntime,
  name: string,
  min: Micros,
  max: Micros,
  cause: number,
): void {
  const timer = slotOf(core, shell, name)
  timer.k = timer.startedAt === core.at ? timer.k + 1 : 0
  timer.startedAt = core.at
  timer.running = true
  timer.cause = cause
  timer.seq = core.seq++
  const mono = monoAt(shell.clock, core.at)
  timer.firstMono = mono + min
  timer.lastMono = mono + max
  timer.due = UNDRAWN
  // Most timers of a quiet cluster are started anew many times before they fire once: how long they run need not be known till then.
  if (timer.queued === null || timer.queued.at > whenMono(shell.clock, timer.firstMono)) queue(core, shell, timer)
}

/** When a timer that runs fires. Its length is drawn when somebody first asks. */
export function dueOf(clock: Clock, timer: Timer): Micros {
  if (timer.due === UNDRAWN) {
    const { firstMono, lastMono } = timer
    timer.dueMono =
      firstMono >= lastMono
        ? firstMono
        : between(drawFrom(timer.lengths, timer.startedAt, timer.k, 0), firstMono, lastMono)
    timer.due = whenMono(clock, timer.dueMono)
  }
  return timer.due
}

/** What the event of a timer brings. */
export function randomOfTimer({ randoms, startedAt, k }: Timer): EventContext['random'] {
  return () => drawFrom(randoms, startedAt, k, 0)
}

/** Stopping leaves the entry on the agenda, where it will find nothing to fire. */
export function stopTimer(shell: NodeRuntime, name: string): void {
  const timer = shell.timers.find((each) => each.name === name)
  if (timer) timer.running = false
}

/**
 * What an entry that has come due means: the timer, if its time has come. Restarting a timer leaves its earlier entry where it is,
 * and that entry is moved here: most timers of a quiet cluster are restarted many times before they fire once.
 */
export function ripe(core: SimulationState, shell: NodeRuntime, due: ScheduledEvent): Timer | null {
  const timer = queuedFor(shell, due)
  if (!timer) return null
  if (timer.running) {
    const at = dueOf(shell.clock, timer)
    if (at < due.at || (at === due.at && timer.seq <= due.seq)) return timer
  }
  timer.queued = null
  if (timer.running) queue(core, shell, timer)
  return null
}

/** Puts a timer's entry off, for a node that is slow or has just been resumed. */
export function postpone(core: SimulationState, shell: NodeRuntime, due: ScheduledEvent, moved: ScheduledEvent): void {
  const timer = queuedFor(shell, due)
  if (timer) timer.queued = moved
  core.agenda.push(moved)
}

function queuedFor(shell: NodeRuntime, due: ScheduledEvent): Timer | null {
  for (const timer of shell.timers) if (timer.queued === due) return timer
  return null
}

/** A clock that runs at another rate moves every timer that is not due yet. */
export function setDrift(core: SimulationState, shell: NodeRuntime, driftPpm: number): void {
  const { clock } = shell
  shell.clock = withDrift(clock, core.at, driftPpm)
  for (const timer of shell.timers) {
    if (!timer.running || dueOf(clock, timer) <= core.at) continue
    timer.due = Math.max(core.at, whenMono(shell.clock, timer.dueMono))
    queue(core, shell, timer)
  }
}

function queue(core: SimulationState, shell: NodeRuntime, timer: Timer): void {
  const { queued } = timer
  const due = dueOf(shell.clock, timer)
  if (queued && queued.at <= due) return
  timer.queued = new ScheduledEvent(due, timer.seq, 'timer', shell.index, timer.cause, null, timer.name)
  core.agenda.push(timer.queued)
}

function slotOf(core: SimulationState, shell: NodeRuntime, name: string): Timer {
  for (const timer of shell.timers) if (timer.name === name) return timer
  const event = `${name}Timeout`
  const lanesFor = (what: number) => lanesOf(core.plan.seed, what, shell.planned.hash, 0, hashId(name))
  const timer: Timer = {
    name,
    event,
    eventHash: hashId(event),
    lengths: lanesFor(purpose.timer),
    randoms: lanesFor(purpose.randomOfTimer),
    running: false,
    due: 0,
    seq: 0,
    startedAt: -1,
    firstMono: 0,
    lastMono: 0,
    dueMono: 0,
    k: 0,
    cause: -1,
    queued: null,
  }
  shell.timers.push(timer)
  return timer
}
