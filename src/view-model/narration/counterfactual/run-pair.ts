import {
  findLastEdit,
  getEditTime,
  getEditInterventions,
  type UserScriptEdit,
} from '#core/engine/scenario/user-edits.ts'
import type { Micros } from '#core/engine/protocol.ts'
import { ignoreScenarioError } from '#core/engine/scenario/errors.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import type { Run } from '#runtime/run.ts'
import { createDivergenceCheck, type RunDivergenceCheck } from './divergence.ts'

/** A run and its counterfactual: the same run without one user edit. */
export interface CounterfactualRunPair {
  readonly run: Run
  readonly without: Run
  readonly edit: UserScriptEdit
  /** Checks whether any node's events differ between the two runs. */
  readonly anyNodeDiverged: RunDivergenceCheck
  /** Like `anyNodeDiverged`, but ignores the nodes that the edit targets. */
  readonly otherNodesDiverged: RunDivergenceCheck
}

const cache = new WeakMap<Run, Map<UserScriptEdit, CounterfactualRunPair | undefined>>()

/** Pairs a run with the same run without the user's last edit up to `at`. `undefined` if there is no edit. */
export function getRunPairAt(run: Run, at: Micros, placedAt?: Micros): CounterfactualRunPair | undefined {
  const edit = findLastEdit(run.plan, at, placedAt)
  return edit && getRunPairForEdit(run, edit)
}

/**
 * Pairs a run with the same run without `edit`. Later edits stay in both runs. Returns `undefined` if there is no such
 * run, for example because the edit removed a fault of a server that is now gone. Cached.
 */
export function getRunPairForEdit(run: Run, edit: UserScriptEdit): CounterfactualRunPair | undefined {
  const pairs = cache.get(run) ?? new Map<UserScriptEdit, CounterfactualRunPair | undefined>()
  cache.set(run, pairs)
  if (!pairs.has(edit))
    pairs.set(
      edit,
      ignoreScenarioError(() => createRunPair(run, edit)),
    )
  return pairs.get(edit)
}

function createRunPair(run: Run, edit: UserScriptEdit): CounterfactualRunPair {
  const { script } = run.plan
  const { isRemoved, replaced = [] } = edit
  const interventions = getEditInterventions(edit)
  const rest = isRemoved ? [...script, ...interventions] : script.filter((other) => !interventions.includes(other))
  const without = run.edit([...rest, ...replaced])
  // A request targets only its client and server, not nodes that its arguments mention.
  const getTargets = (part: Intervention) => (part.do === 'op' ? [part.node, part.client] : Object.values(part))
  const touched = new Set(interventions.flatMap((part) => getTargets(part).flatMap(collectStrings)))
  const createCheck = (ignored: ReadonlySet<string>) =>
    createDivergenceCheck(run.timeline, without.timeline, getEditTime(edit), ignored)
  return { run, without, edit, anyNodeDiverged: createCheck(new Set()), otherNodesDiverged: createCheck(touched) }
}

/** Collects the strings in a field of an intervention, such as a node id or the sides of a partition. */
const collectStrings = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.flatMap(collectStrings) : typeof value === 'string' ? [value] : []
