import type { Intervention, InterventionKind, InterventionOf } from '#engine/simulator/faults/interventions.ts'
import type { RunAnnotations, RunPlan } from '#engine/simulator/plan.ts'
import { microsToMs, type Micros } from '#engine/simulator/protocol.ts'
import { isEndlessRun } from '#engine/simulator/run/extension.ts'
import type { DraggedNodePosition } from '#engine/simulator/scenario/node-position.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { Run } from '#engine/run/run.ts'
import type { PlayerCore } from '../core.ts'
import {
  applyTitleOrStopsEdit,
  getNewInterventionTime,
  redoEdit,
  showRunAfterScriptEdit,
  showRunWithIntervention,
  showRunWithNewSetup,
  undoEdit,
} from '../edits.ts'
import { extendRunForManualDelivery, withoutStaleDeliveries } from '../manual-delivery.ts'
import { endOpening } from '../opening.ts'
import { getShownRunEntry, replaceRunListEntry } from '../run-list.ts'
import { extendShownRunPastScript, simulateToTime, type PlayerSession } from '../session.ts'

export type UntimedIntervention = {
  [K in InterventionKind]: Omit<InterventionOf<K>, 'atMs'>
}[InterventionKind]

interface AmendOptions {
  /** Moves the playhead back to this time. The rest of the run then counts as unseen. */
  readonly rewindTo?: Micros
  /** Merges the last two undo steps into one. */
  readonly mergesUndoSteps?: boolean
  /** By default, the player plays on if it is playing. */
  readonly isPlaying?: boolean
}

/** Changes the shown run. */
export interface Editing {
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
  /** Replaces the shown run without a new undo step. Up to the playhead, `run` must have the same events. */
  amend(run: Run, options?: AmendOptions): void
  /** Sets the nodes that the user has moved in the graph. This is not an edit of the run, so it is not undone. */
  moveNodes(movedNodes: readonly DraggedNodePosition[]): void
  /** Draws a run to its end, so that the user can edit all of it without playing it. `undefined` ends this. */
  reveal(run: Run | undefined): void
  setSession(session: PlayerSession, isPlaying: boolean): void
  /** Shows a session as one step of a drag. Like playback, this calls only the frame listeners. */
  preview(session: PlayerSession): void
}

export function createEditing(core: PlayerCore): Editing {
  const { queue, change, move } = core
  return {
    intervene: (...interventions) => intervene(core, interventions),
    editScript: (interventions) => {
      const run = getRunForEdit(core).edit(interventions)
      move((session) => extendShownRunPastScript(showRunAfterScriptEdit(session, run)))
    },
    editSetup: (scenario) => editSetup(core, scenario),
    annotate: (annotations) => {
      const run = getRunForEdit(core).annotate(annotations)
      move((session) => applyTitleOrStopsEdit(session, run))
    },
    undo: () => move(undoEdit),
    redo: () => move(redoEdit),
    amend: (run, options = {}) =>
      core.moveNow((session) => amendShownRun(session, run, options), options.isPlaying ?? isPlaying(core)),
    moveNodes: (movedNodes) => change((session) => ({ ...session, movedNodes })),
    reveal: (run) => change((session) => reveal(session, run)),
    setSession: (session, plays) => move(() => session, plays),
    preview: (session) => queue.send({ type: 'move', change: () => session, isPlaying: false, isPreview: true }),
  }
}

const isPlaying = ({ view }: PlayerCore): boolean => view.getState().status === 'playing'

/** Returns the shown run and drops pending commands, so that an edit applies to the visible playhead. */
function getRunForEdit({ view, queue }: PlayerCore): Run {
  queue.clear()
  return view.run()
}

function intervene(core: PlayerCore, interventions: readonly UntimedIntervention[]): void {
  const { view, change, move } = core
  const { moment } = view.getState()
  const at = getNewInterventionTime(view.session())
  const original = withoutStaleDeliveries(getRunForEdit(core), view.world(), interventions)
  const timed = interventions.map((intervention) => ({ ...intervention, atMs: microsToMs(at) }))
  const placed = endOpening(timed, original.plan)
  const run = placed.reduce((before, entry) => before.intervene({ ...moment, at }, entry), original)

  const isManual = view.world().isManual === true || placed.some((entry) => entry.do === 'manual')
  if (!isManual) return change((session) => showRunWithIntervention(session, run))

  const extended = extendRunForManualDelivery(run)
  move((session) => showRunWithIntervention(session, extended), true)
}

function editSetup(core: PlayerCore, scenario: Scenario): void {
  const before = getRunForEdit(core)
  const run = before.derive({ ...scenario, endMs: getRerunEndMs(before.plan, scenario) }, before.plan.authored)

  const keepsPlaying = isEndlessRun(before.plan) && isPlaying(core)
  core.move((session) => extendShownRunPastScript(showRunWithNewSetup(session, run)), keepsPlaying)
}

/** Returns the end of a run that restarts with `scenario`. A sandbox's timeline has grown, and can start short again. */
export const getRerunEndMs = (before: RunPlan, scenario: Scenario): number =>
  isEndlessRun(before) ? Math.max(before.authored.endMs, scenario.script.at(-1)?.atMs ?? 0) : scenario.endMs

function amendShownRun(session: PlayerSession, run: Run, { rewindTo, mergesUndoSteps }: AmendOptions): PlayerSession {
  const entry = { ...getShownRunEntry(session), run }
  const past = mergesUndoSteps ? session.past.slice(0, -1) : session.past
  if (rewindTo === undefined) return replaceRunListEntry({ ...session, past }, entry)

  const moment = simulateToTime(run.timeline, rewindTo)
  return replaceRunListEntry({ ...session, past, exactAt: moment.at, moment }, { ...entry, frontier: moment })
}

function reveal(session: PlayerSession, run: Run | undefined): PlayerSession {
  if (run === session.revealed?.run) return session

  const revealed = run && { run, end: simulateToTime(run.timeline, run.plan.endsAt), exactAt: session.exactAt }
  return { ...session, revealed }
}
