import { getUserEditsUpTo, getEditInterventions, type UserEdit } from '../../../core/engine/user-edits.ts'
import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { Run } from '../../../runtime/run.ts'
import { partingOf, type Divergence } from './divergence.ts'

/** A run, and the same run without one act. */
export interface RunPair {
  readonly run: Run
  readonly without: Run
  readonly act: UserEdit
  /** Of all nodes, and of those that the act does not name. */
  readonly anybody: Divergence
  readonly others: Divergence
}

const known = new WeakMap<Run, Map<UserEdit, RunPair>>()

/** Compared with the run without its last act up to `at`; undefined where nobody has acted by then. */
export function twinsAt(run: Run, at: Micros): RunPair | undefined {
  const act = getUserEditsUpTo(run.plan, at).at(-1)
  return act && twinsBy(run, act)
}

/** Compared with the run without this act, whatever was done after it. */
export function twinsBy(run: Run, act: UserEdit): RunPair {
  const ofRun = known.get(run) ?? new Map<UserEdit, RunPair>()
  known.set(run, ofRun)
  const found = ofRun.get(act) ?? twinsOf(run, act)
  ofRun.set(act, found)
  return found
}

function twinsOf(run: Run, act: UserEdit): RunPair {
  const { script } = run.plan
  const { intervention: line, isRemoved: isTakenAway, replaced: was } = act
  const lines = getEditInterventions(act)
  const rest = isTakenAway ? [...script, ...lines] : script.filter((each) => !lines.includes(each))
  const without = run.edit(was ? [...rest, was] : rest)
  // Whom a request names hears of it like everybody else.
  const named = (each: Intervention) => (each.do === 'op' ? [each.node, each.client] : Object.values(each))
  const touched = new Set(lines.flatMap((each) => named(each).flatMap(namesIn)))
  const parting = (but: ReadonlySet<string>) => partingOf(run.timeline, without.timeline, msToMicros(line.atMs), but)
  return { run, without, act, anybody: parting(new Set()), others: parting(touched) }
}

/** A node by its id, or the sides of a split. */
const namesIn = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.flatMap(namesIn) : typeof value === 'string' ? [value] : []
