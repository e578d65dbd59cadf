import { createActor } from 'xstate'
import { microsToMs, type Micros } from '../../core/engine/protocol.ts'
import type { Intervention, InterventionKind, InterventionOf } from '../../core/engine/interventions.ts'
import type { Annotations } from '../../core/engine/plan.ts'
import type { Stop } from '../../core/engine/scenario.ts'
import type { Moment, Timeline } from '../../core/engine/timeline.ts'
import type { World } from '../../core/engine/world.ts'
import type { Run } from '../run.ts'
import { besideOf, shownEntry, type Beside, type RunEntry, type Added } from './run-list.ts'
import {
  acted,
  actingAt,
  addRun,
  compare,
  edited,
  prune,
  redo,
  rename,
  restore,
  retold,
  showRun,
  undo,
} from './undo-history.ts'
import { InOrder } from './command-queue.ts'
import { playerMachine, type PlayerEvent } from './machine.ts'
import type { Stride } from './moments.ts'
import { playedIn } from './pace.ts'
import {
  begin,
  extend,
  playOn,
  step,
  stepStop,
  travel,
  travelTo,
  type Answer,
  type Loop,
  type Opening,
  type Session,
  type ShownStop,
} from './session.ts'
import { keyOf, type Narration } from './stops.ts'
import { overSince } from './auto-stops.ts'
import { flightsOf, standsOf, STANDING } from './slow-motion.ts'

/** A line of the script before it has a time. */
export type UntimedIntervention = {
  [K in InterventionKind]: Omit<InterventionOf<K>, 'atMs'>
}[InterventionKind]

const SLOWEST = 0.001
const FASTEST = 100

export type Status = 'paused' | 'playing' | 'asking' | 'ended'

export interface PlayerState {
  readonly status: Status
  /** The playhead; it moves on between events while playing. */
  readonly at: Micros
  /** The last engine step at or before it. */
  readonly moment: Moment
  readonly speed: number
  readonly runs: readonly RunEntry[]
  readonly shown: number
  /** The run that is compared with the shown one, and where it is. */
  readonly beside?: Beside
  readonly loop?: Loop
  readonly stop?: ShownStop
  readonly narration: Narration
  readonly canUndo: boolean
  readonly canRedo: boolean
  /** Raised by everything but the playhead's motion while playing. */
  readonly version: number
}

/** Plays runs: the one door between what people do and what runs are. It has no clock; the page calls `tick`. */
export interface Player {
  getState(): PlayerState
  /** Calls back after discrete changes, never once a frame. */
  readonly subscribe: (listener: () => void) => () => void
  /** Calls back whenever the playhead has moved or the world has changed. */
  readonly onFrame: (listener: (at: Micros) => void) => () => void
  run(): Run
  /** At the playhead; the same object until the next engine step. */
  world(): World
  tick(elapsedMs: number): void
  /** For so many ms of watching the run stands, while it plays: something is shown that nobody knew beforehand. */
  linger(lastsMs: number): void
  play(): void
  pause(): void
  toggle(): void
  seek(at: Micros): void
  /** To a moment that the shown run's timeline has reached. */
  travelTo(moment: Moment): void
  step(by: 1 | -1, stride: Stride): void
  stepEvent(by: 1 | -1): void
  stepSignificant(by: 1 | -1): void
  stepStop(by: 1 | -1): void
  home(): void
  end(): void
  /** 0.001 to 100. */
  setSpeed(x: number): void
  /** One act at the playhead, of several lines maybe; behind the frontier it starts another run. A malformed line throws a `ScenarioError`. */
  act(...lines: readonly UntimedIntervention[]): void
  /** Deletes or moves lines, and keeps the others as the objects they are. */
  editScript(lines: readonly Intervention[]): void
  /** Changes what the shown run tells and where it stops, and nothing that happens in it. A malformed stop throws a `ScenarioError`. */
  retell(telling: Annotations): void
  undo(): void
  redo(): void
  /** Puts another run beside the present one, at the same time. */
  addRun(run: Run, added?: Added): void
  show(runIndex: number): void
  /** Two runs under one playhead; null ends it. */
  compare(runIndex: number | null): void
  /** Without a name it is known by its letter alone. */
  rename(runIndex: number, name: string): void
  /** Puts a run out of sight until it is restored. */
  prune(runIndex: number): void
  restore(runIndex: number): void
  loop(stretch: Loop | null): void
  answer(option: Answer): void
  /** Answers a question of the story that this run, acted upon, does not ask. */
  answerTold(stop: Stop, given: Answer): void
  continueFromStop(): void
  /** How much a lesson tells by itself from here on. */
  narrate(narration: Narration): void
  /** All that it knows; what is made of it is put back by `stand`. */
  session(): Session
  stand(session: Session, isPlaying: boolean): void
}

export function createPlayer(opening: Opening): Player {
  const actor = createActor(playerMachine, { input: begin(opening) }).start()
  const { scheduler } = opening.run.plan.budget
  const listeners = new Set<() => void>()
  const frameListeners = new Set<(at: Micros) => void>()
  // `arriving` is left at once, so nobody ever sees it.
  const statusOf = () => actor.getSnapshot().value as Status
  const shownRun = () => shownEntry(actor.getSnapshot().context).run
  let state = present(actor.getSnapshot().context, statusOf(), 0)
  let lingersMs = 0
  let last: { readonly timeline: Timeline; readonly world: World } | undefined

  /** A simulation may be interrupted or exceed its budget, and an error would stop the actor. So an event is simulated beforehand. */
  function prepare(event: PlayerEvent): void {
    const session = foreseen(actor.getSnapshot().context, state.status, event)
    besideOf(session, session.beside)
  }
  const events = new InOrder(scheduler, prepare, deliver)
  const send = (event: PlayerEvent) => events.send(event)

  function deliver(event: PlayerEvent): void {
    const before = state
    const was = actor.getSnapshot().context
    scheduler.withoutYielding(() => actor.send(event))
    const session = actor.getSnapshot().context
    const status = statusOf()
    if (session === was && status === before.status) return
    const isMotion = event.type === 'tick' && status === before.status && session.stop === was.stop
    scheduler.withoutYielding(() => (state = present(session, status, isMotion ? before.version : before.version + 1)))
    const errors: unknown[] = []
    const tell = (listener: (at: Micros) => void) => {
      try {
        scheduler.outsideAttempt(() => listener(state.at))
      } catch (error) {
        errors.push(error)
      }
    }
    if (state.at !== before.at || state.moment !== before.moment || session.runs !== was.runs) {
      frameListeners.forEach(tell)
    }
    if (!isMotion) {
      lingersMs = 0
      listeners.forEach(tell)
    }
    // A listener that fails keeps nobody else from hearing.
    if (errors.length > 0) throw errors[0]
  }

  const change = (how: (session: Session) => Session) => send({ type: 'change', change: how })
  const move = (how: (session: Session) => Session, isPlaying = false) => send({ type: 'move', change: how, isPlaying })

  function world(): World {
    const { timeline } = shownRun()
    if (last && last.timeline === timeline && last.world.step === state.moment.step) return last.world
    const now = timeline.worldAt(state.moment)
    last = { timeline, world: now }
    return now
  }

  /** How far the playhead moves in so many ms of watching. */
  function usIn(elapsedMs: number): number {
    if (lingersMs > 0) {
      lingersMs -= elapsedMs
      return elapsedMs * STANDING
    }
    const { exactAt, isGiven } = actor.getSnapshot().context
    const run = shownRun()
    const { timeline } = run
    const { plan } = timeline
    const { speed } = state
    // What sets out on the way may be worth seeing: then it does not go as far.
    const over = isGiven ? overSince(run) : Infinity
    const us = playedIn(plan, exactAt, elapsedMs, { speed, over })
    timeline.advanceTo(Math.min(Math.floor(exactAt + us), plan.endsAt))
    const unhurried = [...standsOf(plan), ...flightsOf(timeline)]
    return playedIn(plan, exactAt, elapsedMs, { speed, unhurried, over })
  }

  /** Another script is made for the playhead that is shown, not for one that is still waited for. */
  const runNow = () => {
    events.forget()
    return shownRun()
  }

  return {
    getState: () => state,
    subscribe: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    onFrame: (listener) => {
      frameListeners.add(listener)
      return () => frameListeners.delete(listener)
    },
    run: shownRun,
    world,
    tick: (elapsedMs) => {
      if (state.status !== 'playing' || events.isWaiting) return
      const tick = { type: 'tick' as const, us: 0 }
      const playAhead = () => {
        tick.us = usIn(elapsedMs)
        prepare(tick)
      }
      // Else the playhead stands for this frame, and the run is played further in the next.
      if (scheduler.attempt(playAhead)) deliver(tick)
    },
    linger: (lastsMs) => {
      lingersMs = lastsMs
    },
    play: () => send({ type: 'play' }),
    pause: () => send({ type: 'pause' }),
    toggle: () => send({ type: state.status === 'playing' ? 'pause' : 'play' }),
    seek: (to) => move((session) => travel(session, to)),
    travelTo: (moment) => move((session) => travelTo(session, moment)),
    step: (by, stride) => move((session) => step(session, by, stride)),
    stepEvent: (by) => move((session) => step(session, by, 'event')),
    stepSignificant: (by) => move((session) => step(session, by, 'significant')),
    stepStop: (by) => move((session) => stepStop(session, by)),
    home: () => move((session) => travel(session, 0)),
    end: () => move((session) => travel(session, Infinity)),
    setSpeed: (x) => change((session) => ({ ...session, speed: Math.min(Math.max(x, SLOWEST), FASTEST) })),
    act: (...lines) => {
      const at = actingAt(actor.getSnapshot().context)
      const placed = lines.map((line) => ({ ...line, atMs: microsToMs(at) }))
      const run = placed.reduce((before, line) => before.intervene({ ...state.moment, at }, line), runNow())
      change((session) => acted(session, run))
    },
    editScript: (lines) => {
      const run = runNow().edit(lines)
      move((session) => edited(session, run))
    },
    retell: (telling) => {
      const run = runNow().annotate(telling)
      move((session) => retold(session, run))
    },
    undo: () => move(undo),
    redo: () => move(redo),
    addRun: (run, added) => move((session) => addRun(session, run, added)),
    // Of two compared runs that play, the other one goes on.
    show: (index) =>
      move((session) => showRun(session, index), state.status === 'playing' && state.beside?.index === index),
    compare: (index) => move((session) => compare(session, index)),
    rename: (index, name) => change((session) => rename(session, index, name)),
    prune: (index) => move((session) => prune(session, index)),
    restore: (index) => change((session) => restore(session, index)),
    loop: (loop) => change((session) => ({ ...session, loop })),
    answer: (given) => send({ type: 'answer', given }),
    answerTold: (stop, given) =>
      change((session) => ({ ...session, answers: new Map(session.answers).set(keyOf(stop), given) })),
    continueFromStop: () => send({ type: 'leaveStop' }),
    narrate: (narration) => change((session) => ({ ...session, narration })),
    session: () => actor.getSnapshot().context,
    stand: (session, isPlaying) => move(() => session, isPlaying),
  }
}

function foreseen(session: Session, status: Status, event: PlayerEvent): Session {
  if (event.type === 'move' || event.type === 'change') return event.change(session)
  if (event.type === 'tick') return playOn(session, event.us)
  return event.type === 'play' && status === 'ended' ? extend(session) : session
}

function present(session: Session, status: Status, version: number): PlayerState {
  const beside = besideOf(session, session.beside)
  return {
    status,
    at: Math.floor(session.exactAt),
    moment: session.moment,
    speed: session.speed,
    runs: session.runs,
    shown: session.shown,
    ...(beside && { beside }),
    ...(session.loop && { loop: session.loop }),
    ...(session.stop && { stop: session.stop }),
    narration: session.narration,
    canUndo: session.past.length > 0,
    canRedo: session.future.length > 0,
    version,
  }
}
