import type { DraggedNodePosition } from '#engine/simulator/scenario/node-position.ts'
import { createActor } from 'xstate'
import { microsToMs, type Micros } from '#engine/simulator/protocol.ts'
import type { Intervention, InterventionKind, InterventionOf } from '#engine/simulator/faults/interventions.ts'
import type { RunAnnotations, RunPlan } from '#engine/simulator/plan.ts'
import { isEndlessRun } from '#engine/simulator/run/extension.ts'
import type { PausePoint, Scenario } from '#engine/simulator/scenario/schema.ts'
import type { RunMoment, Timeline } from '#engine/simulator/timeline.ts'
import type { WorldSnapshot } from '#engine/simulator/world.ts'
import type { Run } from '#engine/run/run.ts'
import {
  getComparedMoment,
  getShownRunEntry,
  type SideBySideRun,
  type RunListEntry,
  type RunListEntryMetadata,
} from './run-list.ts'
import { endOpening } from './opening.ts'
import {
  showRunWithIntervention,
  getNewInterventionTime,
  addRunToSession,
  setSideBySideRun,
  showRunAfterScriptEdit,
  showRunWithNewSetup,
  hideRunListEntry,
  redoEdit,
  renameRun,
  unhideRunListEntry,
  applyTitleOrStopsEdit,
  switchShownRun,
  undoEdit,
} from './edits.ts'
import { isUneditedRun } from '#engine/simulator/scenario/user-edits.ts'
import { findNextByzantineTurn, findSyncSandboxEndTime } from './byzantine-turns.ts'
import { PlayerCommandQueue } from './command-queue.ts'
import { playerMachine, type PlayerMachineEvent } from './machine.ts'
import type { SteppingEventFilter } from './stepping.ts'
import { Pacer, type FrameAdvance, type Playback, type StepSource, type ToldSteps } from './pacer.ts'
import {
  createPlayerSession,
  continueAfterRunEnd,
  advancePlayhead,
  stepPlayhead,
  stepToPausePoint,
  seekToTime,
  seekToMoment,
  seekToResult,
  simulateToTime,
  getPlacedFault,
  type PausePointAnswer,
  type PlaybackLoopInterval,
  type PlayerOptions,
  type PlayerSession,
  type ShownPausePoint,
  extendShownRunPastScript,
} from './session.ts'
import { getPausePointAnswerKey, type PausingMode } from './pause-points.ts'
import { findManualDeliveryPause, withoutStaleDeliveries, extendRunForManualDelivery } from './manual-delivery.ts'
import { findStepAt, type PlaybackStep } from './steps.ts'

export type UntimedIntervention = {
  [K in InterventionKind]: Omit<InterventionOf<K>, 'atMs'>
}[InterventionKind]

const MIN_SPEED = 0.001
const MAX_SPEED = 100

export type PlayerStatus = 'paused' | 'playing' | 'asking' | 'ended'

export interface PlayerState {
  readonly status: PlayerStatus
  /** The playhead time, which also advances between events during playback. */
  readonly at: Micros
  /** The last simulation step at or before the playhead. */
  readonly moment: RunMoment
  readonly speed: number
  readonly runs: readonly RunListEntry[]
  readonly shown: number
  readonly beside?: SideBySideRun
  readonly loop?: PlaybackLoopInterval
  readonly stop?: ShownPausePoint
  readonly narration: PausingMode
  readonly canUndo: boolean
  readonly canRedo: boolean
  /** True while the shown run is a step of a drag. Nothing that happens in it may be saved or counted as done. */
  readonly isPreview: boolean
  /** A counter that increases on every change except a preview and the playhead's motion during playback. */
  readonly version: number
}

/** The interface through which the UI plays and edits runs. It has no clock; the page must call `tick`. */
export interface Player {
  getState(): PlayerState
  /** Subscribes to discrete state changes. The listener is not called on every frame. */
  readonly subscribe: (listener: () => void) => () => void
  /** Subscribes to every change of the playhead or the world. */
  readonly onFrame: (listener: (at: Micros) => void) => () => void
  run(): Run
  /** Returns the world at the playhead. The same object is returned until the next simulation step. */
  world(): WorldSnapshot
  tick(elapsedMs: number): void
  /** Almost pauses playback for `durationMs` of real time, so that an unexpected event can be animated. */
  holdPlayback(durationMs: number): void
  /** Sets where the steps come from if the run has no captions of its own. Without a source, it plays evenly. */
  setStepSource(source: StepSource | undefined): void
  /** Sets the steps from an action to its results, until the run changes. They replace those of the source. */
  tell(told: ToldSteps): void
  /**
   * Says that a consequence of the user's last action becomes visible at time `at`. Where no step sets the pace,
   * playback fast-forwards to it. An edit or a rewind cancels this, and so does `undefined`. After a fault that was
   * placed at another time than the playhead, jumps there instead.
   */
  expect(at: Micros | undefined): void
  playback(): Playback
  /** Returns the steps around the playhead, as far as they are known. Those of a source are known once the run has played. */
  steps(): readonly PlaybackStep[]
  /** Returns the step at the playhead, also while paused. It is the same object in every frame of the step. */
  currentStep(): PlaybackStep | undefined
  play(): void
  pause(): void
  /** Makes the current playback pause at a later time. Any command that changes the player cancels this. */
  pauseAt(at: Micros): void
  toggle(): void
  seek(at: Micros): void
  /** Seeks to a moment that the shown run has already simulated. */
  seekToMoment(moment: RunMoment): void
  step(direction: 1 | -1, filter: SteppingEventFilter): void
  stepEvent(direction: 1 | -1): void
  stepSignificant(direction: 1 | -1): void
  stepStop(direction: 1 | -1): void
  seekToStart(): void
  seekToEnd(): void
  /** Sets the playback speed, clamped to between 0.001 and 100. */
  setSpeed(speed: number): void
  /**
   * Adds interventions at the playhead as one undo step. After a rewind, forks a new run. Under manual delivery, also
   * plays until no message is moving. Throws `ScenarioError`.
   */
  intervene(...interventions: readonly UntimedIntervention[]): void
  /** Replaces the shown run's interventions. Pass the same objects for those that are unchanged. */
  editScript(interventions: readonly Intervention[]): void
  /** Restarts the shown run with a changed scenario of the same protocol. Throws `ScenarioError`. */
  editSetup(scenario: Scenario): void
  /** Changes the shown run's title and stops, but not its events. Throws `ScenarioError` if a stop is invalid. */
  annotate(annotations: RunAnnotations): void
  undo(): void
  redo(): void
  /** Adds and shows another run at the same playhead. */
  addRun(run: Run, added?: RunListEntryMetadata): void
  show(runIndex: number): void
  /** Compares a run with the shown one under one playhead. `null` ends the comparison. */
  compare(runIndex: number | null): void
  /** Names a run. With an empty name, the run is shown by its letter. */
  rename(runIndex: number, name: string): void
  /** Hides a run until it is restored. */
  hide(runIndex: number): void
  restore(runIndex: number): void
  loop(interval: PlaybackLoopInterval | null): void
  /** Sets the nodes that the user has moved in the graph. This is not an edit of the run, so it is not undone. */
  moveNodes(movedNodes: readonly DraggedNodePosition[]): void
  /** Draws a run to its end, so that the user can edit all of it without playing it. `undefined` ends this. */
  reveal(run: Run | undefined): void
  answer(option: PausePointAnswer): void
  /** Records the user's answer to a lesson question that is no longer asked, because the run was edited. */
  answerAuthored(stop: PausePoint, answer: PausePointAnswer): void
  continueFromStop(): void
  /** Sets which lesson stops pause playback from now on. */
  setNarration(narration: PausingMode): void
  /** Sets when the verdicts on a demo's questions come, or whether a class votes on the questions. */
  configureQuestions(settings: Partial<Pick<PlayerSession, 'verdictTimes' | 'hasVoting'>>): void
  /** Returns the complete session. A modified copy can be applied with `setSession`. */
  session(): PlayerSession
  setSession(session: PlayerSession, isPlaying: boolean): void
  /** Shows a session as one step of a drag. Like playback, this calls only the frame listeners. */
  preview(session: PlayerSession): void
}

export function createPlayer(options: PlayerOptions): Player {
  const actor = createActor(playerMachine, { input: createPlayerSession(options) }).start()
  const { scheduler } = options.run.plan.budget
  const listeners = new Set<() => void>()
  const frameListeners = new Set<(at: Micros) => void>()

  const getSession = () => actor.getSnapshot().context
  // The `resolving` state is transient, so it is never observed here.
  const getStatus = () => actor.getSnapshot().value as PlayerStatus
  const shownRun = () => getShownRunEntry(getSession()).run

  let state = toPlayerState(getSession(), getStatus(), 0, false)
  const pacer = new Pacer(getSession())
  /** The time at which playback pauses: on request, or for the user's next move under manual delivery. */
  let pauseAt: Micros | undefined
  let worldCache: { readonly timeline: Timeline; readonly world: WorldSnapshot } | undefined

  /** Runs the simulation that `event` needs in advance, because an error inside the state machine would stop it. */
  function prepare(event: PlayerMachineEvent): void {
    const session = previewEvent(getSession(), state.status, event)
    getComparedMoment(session, session.beside)
  }

  const events = new PlayerCommandQueue(scheduler, prepare, deliver)
  const send = (event: PlayerMachineEvent) => events.send(event)

  function deliver(event: PlayerMachineEvent): void {
    const before = state
    const previous = getSession()
    scheduler.withoutYielding(() => actor.send(event))

    const session = getSession()
    const status = getStatus()
    const isPreview = event.type === 'move' && event.isPreview === true
    const isUnchanged = session === previous && status === before.status && isPreview === before.isPreview
    if (isUnchanged) return

    const keepsPlaying = status === 'playing' && before.status === 'playing'
    pacer.follow(previous, session, keepsPlaying)

    const isSameRun = getShownRunEntry(session).run === getShownRunEntry(previous).run
    // The caption of a request must not wait for the next frame.
    if (keepsPlaying && !isSameRun) scheduler.attempt(() => pacer.updateSteps(session))

    const isPlayback = event.type === 'tick' && status === before.status && session.stop === previous.stop && isSameRun
    const isMotion = isPlayback || isPreview
    const version = isMotion ? before.version : before.version + 1
    scheduler.withoutYielding(() => (state = toPlayerState(session, status, version, isPreview)))

    const isNewFrame = state.at !== before.at || state.moment !== before.moment || session.runs !== previous.runs
    publish(isNewFrame, isMotion)
  }

  /** Calls the listeners. Any change other than motion also ends a hold and a pending pause. */
  function publish(isNewFrame: boolean, isMotion: boolean): void {
    const errors: unknown[] = []
    const notify = (listener: (at: Micros) => void) => {
      try {
        scheduler.outsideAttempt(() => listener(state.at))
      } catch (error) {
        errors.push(error)
      }
    }

    if (isNewFrame) frameListeners.forEach(notify)
    if (!isMotion) {
      pacer.hold(0)
      pauseAt = undefined
      listeners.forEach(notify)
    }

    // Rethrow only now, so that one failing listener does not block the others.
    if (errors.length > 0) throw errors[0]
  }

  const change = (update: (session: PlayerSession) => PlayerSession) => send({ type: 'change', change: update })
  const move = (update: (session: PlayerSession) => PlayerSession, isPlaying = false) =>
    send({ type: 'move', change: update, isPlaying })

  function world(): WorldSnapshot {
    const { timeline } = shownRun()

    if (worldCache?.timeline !== timeline || worldCache.world.step !== state.moment.step) {
      worldCache = { timeline, world: timeline.worldAt(state.moment) }
    }

    return worldCache.world
  }

  /** Returns the shown run and drops pending commands, so that an edit applies to the visible playhead. */
  function getRunForEdit(): Run {
    events.clear()
    return shownRun()
  }

  /** Returns the time, up to `until`, at which playback stops for the user's next move. */
  function findUserTurn(until: Micros): Micros | undefined {
    const session = getSession()
    const entry = getShownRunEntry(session)
    const { plan, timeline } = entry.run

    // A lesson plays through, and the user's own run waits for each move of a traitor.
    const waitsForTraitor = isEndlessRun(plan) || !isUneditedRun(plan)
    const traitorAt = waitsForTraitor ? findNextByzantineTurn(timeline, state.moment, until) : undefined
    const turnAt = traitorAt ?? findSyncSandboxEndTime(plan, state.at, until)

    if (!session.loop) pauseAt ??= findManualDeliveryPause(entry, state.at, world)
    const pausesFirst = pauseAt !== undefined && pauseAt <= Math.min(until, turnAt ?? until)
    return pausesFirst ? pauseAt : turnAt
  }

  function tick(elapsedMs: number): void {
    if (state.status !== 'playing' || events.hasPending) return

    const event = { type: 'tick' as const, us: 0 }
    let frame: FrameAdvance | undefined
    let turnAt: Micros | undefined
    const playAhead = () => {
      frame = pacer.planFrame(getSession(), elapsedMs)
      event.us = frame.us
      turnAt = findUserTurn(Math.floor(getSession().exactAt + frame.us))
      if (turnAt === undefined) prepare(event)
    }

    // If the simulation is interrupted, the playhead waits and the next frame continues it.
    if (!scheduler.attempt(playAhead) || !frame) return

    pacer.countFrame(frame)
    if (turnAt === undefined) deliver(event)
    else move((session) => seekToTime(session, turnAt ?? 0))
  }

  /** During playback and a drag, the next frame shows the new steps. A paused run has no next frame. */
  function tell(told: ToldSteps): void {
    pacer.tell(told)
    if (state.status === 'playing' || state.isPreview) return

    state = { ...state, version: state.version + 1 }
    publish(true, false)
  }

  function expect(at: Micros | undefined): void {
    const placed = getPlacedFault(getSession())
    if (!placed || state.status === 'playing') return pacer.expect(getSession(), at)
    if (at === undefined || at <= state.at) return

    const seek = (session: PlayerSession) => seekToResult(session, { ...placed, resultAt: at })
    send({ type: 'move', change: seek, isPlaying: false, isPreview: state.isPreview })
  }

  function intervene(...interventions: readonly UntimedIntervention[]): void {
    const at = getNewInterventionTime(getSession())
    const original = withoutStaleDeliveries(getRunForEdit(), world(), interventions)
    const timed = interventions.map((intervention) => ({ ...intervention, atMs: microsToMs(at) }))
    const placed = endOpening(timed, original.plan)
    const run = placed.reduce((before, entry) => before.intervene({ ...state.moment, at }, entry), original)

    const isManual = world().isManual === true || placed.some((entry) => entry.do === 'manual')
    if (!isManual) return change((session) => showRunWithIntervention(session, run))

    const extended = extendRunForManualDelivery(run)
    move((session) => showRunWithIntervention(session, extended), true)
  }

  function editSetup(scenario: Scenario): void {
    const before = getRunForEdit()
    const run = before.derive({ ...scenario, endMs: getRerunEndMs(before.plan, scenario) }, before.plan.authored)

    const keepsPlaying = isEndlessRun(before.plan) && state.status === 'playing'
    move((session) => extendShownRunPastScript(showRunWithNewSetup(session, run)), keepsPlaying)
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
    tick,
    holdPlayback: (durationMs) => pacer.hold(durationMs),
    setStepSource: (source) => pacer.setSource(source),
    tell,
    expect,
    playback: () => pacer.playback,
    steps: () => pacer.steps,
    currentStep: () => findStepAt(pacer.steps, state.at),

    play: () => send({ type: 'play' }),
    pause: () => send({ type: 'pause' }),
    pauseAt: (at) => void (pauseAt = at),
    toggle: () => send({ type: state.status === 'playing' ? 'pause' : 'play' }),
    seek: (to) => move((session) => seekToTime(session, to)),
    seekToMoment: (moment) => move((session) => seekToMoment(session, moment)),
    step: (direction, filter) => move((session) => stepPlayhead(session, direction, filter)),
    stepEvent: (direction) => move((session) => stepPlayhead(session, direction, 'event')),
    stepSignificant: (direction) => move((session) => stepPlayhead(session, direction, 'significant')),
    stepStop: (direction) => move((session) => stepToPausePoint(session, direction)),
    seekToStart: () => move((session) => seekToTime(session, 0)),
    seekToEnd: () => move((session) => seekToTime(extendShownRunPastScript(session), Infinity)),
    setSpeed: (speed) => change((session) => ({ ...session, speed: Math.min(Math.max(speed, MIN_SPEED), MAX_SPEED) })),

    intervene,
    editScript: (interventions) => {
      const run = getRunForEdit().edit(interventions)
      move((session) => extendShownRunPastScript(showRunAfterScriptEdit(session, run)))
    },
    editSetup,
    annotate: (annotations) => {
      const run = getRunForEdit().annotate(annotations)
      move((session) => applyTitleOrStopsEdit(session, run))
    },
    undo: () => move(undoEdit),
    redo: () => move(redoEdit),

    addRun: (run, added) => move((session) => addRunToSession(session, run, added)),
    show: (index) => {
      // Switching between two compared runs keeps playing.
      const keepsPlaying = state.status === 'playing' && state.beside?.index === index
      move((session) => switchShownRun(session, index), keepsPlaying)
    },
    compare: (index) => move((session) => setSideBySideRun(session, index)),
    rename: (index, name) => change((session) => renameRun(session, index, name)),
    hide: (index) => move((session) => hideRunListEntry(session, index)),
    restore: (index) => change((session) => unhideRunListEntry(session, index)),

    loop: (loop) => change((session) => ({ ...session, loop })),
    moveNodes: (movedNodes) => change((session) => ({ ...session, movedNodes })),
    reveal: (run) =>
      change((session) => {
        if (run === session.revealed?.run) return session
        const revealed = run && { run, end: simulateToTime(run.timeline, run.plan.endsAt), exactAt: session.exactAt }
        return { ...session, revealed }
      }),
    answer: (answer) => send({ type: 'answer', answer }),
    answerAuthored: (stop, answer) =>
      change((session) => ({
        ...session,
        answers: new Map(session.answers).set(getPausePointAnswerKey(stop), answer),
      })),
    continueFromStop: () => send({ type: 'leaveStop' }),
    setNarration: (narration) => change((session) => ({ ...session, narration })),
    configureQuestions: (settings) => change((session) => ({ ...session, ...settings })),

    session: getSession,
    setSession: (session, isPlaying) => move(() => session, isPlaying),
    preview: (session) => send({ type: 'move', change: () => session, isPlaying: false, isPreview: true }),
  }
}

/** Returns the end of a run that restarts with `scenario`. A sandbox's timeline has grown, and can start short again. */
export const getRerunEndMs = (before: RunPlan, scenario: Scenario): number =>
  isEndlessRun(before) ? Math.max(before.authored.endMs, scenario.script.at(-1)?.atMs ?? 0) : scenario.endMs

function previewEvent(session: PlayerSession, status: PlayerStatus, event: PlayerMachineEvent): PlayerSession {
  if (event.type === 'move' || event.type === 'change') return event.change(session)
  if (event.type === 'tick') return advancePlayhead(session, event.us)
  if (event.type === 'play' && status === 'ended') return continueAfterRunEnd(session)
  return session
}

function toPlayerState(session: PlayerSession, status: PlayerStatus, version: number, isPreview: boolean): PlayerState {
  const beside = getComparedMoment(session, session.beside)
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
    isPreview,
    version,
  }
}
