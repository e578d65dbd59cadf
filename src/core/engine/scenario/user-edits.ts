import { msToMicros, type Micros, type NodeId } from '../protocol.ts'
import type { Intervention, InterventionOf } from '../faults/interventions.ts'
import { applyFaultJitter } from '../faults/jitter.ts'
import type { RunPlan } from '../plan.ts'
import { groupBy } from '../../../lib/lists.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { Scenario } from './schema.ts'

/** A user's change to the authored script: an intervention that was added or removed. */
export interface UserScriptEdit {
  readonly intervention: Intervention
  readonly isRemoved: boolean
  /** The edit's other interventions: links cut or healed in one gesture, or nodes stopped or started together. */
  readonly grouped?: readonly Intervention[]
  /** The authored intervention that this one replaces, by moving it earlier or changing its value. */
  readonly replaced?: Intervention
}

export const getEditInterventions = ({
  intervention,
  grouped = [],
}: Pick<UserScriptEdit, 'intervention' | 'grouped'>): readonly Intervention[] => [intervention, ...grouped]

/** Compares plain data by its JSON text, so key order matters. */
export const hasSameJsonText = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/** Returns the interventions of `script` that are not in `other` (a multiset difference). */
export function subtractInterventions(
  script: readonly Intervention[],
  other: readonly Intervention[],
): readonly Intervention[] {
  const unmatched = [...other]
  return script.filter((intervention) => {
    const index = unmatched.findIndex((candidate) => hasSameJsonText(candidate, intervention))
    if (index >= 0) unmatched.splice(index, 1)
    return index < 0
  })
}

/** Returns the entries of a run's script that the user has added. */
export const getAddedInterventions = ({ script, authored }: RunPlan): readonly Intervention[] =>
  subtractInterventions(script, authored.script)

type LinkEdit = InterventionOf<'cut' | 'heal'> & { readonly from: NodeId; readonly to: NodeId }

const isLinkEdit = (intervention: Intervention): intervention is LinkEdit =>
  (intervention.do === 'cut' && intervention.type === undefined && intervention.oneWay !== true) ||
  (intervention.do === 'heal' && intervention.from !== undefined && intervention.to !== undefined)

/** Converts interventions to edits. Links that are cut, or healed, at the same instant form one edit. */
export function toUserEdits(script: readonly Intervention[]): readonly UserScriptEdit[] {
  const edits: UserScriptEdit[] = []
  for (const intervention of script) {
    const isSimultaneous = ({ intervention: first }: UserScriptEdit) =>
      isLinkEdit(first) && first.do === intervention.do && first.atMs === intervention.atMs
    const index = isLinkEdit(intervention) ? edits.findIndex(isSimultaneous) : -1
    const group = edits[index]
    if (group) edits[index] = { ...group, grouped: [...(group.grouped ?? []), intervention] }
    else edits.push({ intervention, isRemoved: false })
  }
  return edits
}

const LIFECYCLE_KINDS = ['crash', 'restart', 'wipe', 'pause', 'resume'] as const

/** Returns true if the intervention stops or starts a node. */
export const isLifecycleIntervention = (
  intervention: Intervention,
): intervention is InterventionOf<(typeof LIFECYCLE_KINDS)[number]> =>
  LIFECYCLE_KINDS.some((kind) => kind === intervention.do)

/** Merges simultaneous edits of one kind, such as crashing three nodes at once, into a single edit. */
function joinSimultaneous(edits: readonly UserScriptEdit[]): readonly UserScriptEdit[] {
  const groups = groupBy(edits, (edit) => {
    const { intervention, isRemoved, replaced } = edit
    return isLifecycleIntervention(intervention) && !replaced
      ? `${intervention.do} ${intervention.atMs} ${isRemoved}`
      : edit
  })
  return [...groups.values()].flatMap(([first, ...others]) =>
    first && others.length > 0 ? { ...first, grouped: others.map(({ intervention }) => intervention) } : (first ?? []),
  )
}

export const isSameInterventionLater = (a: Intervention, b: Intervention): boolean =>
  a.atMs > b.atMs && hasSameJsonText({ ...a, atMs: b.atMs }, b)

/** Overrides for every value field, so that two interventions can be compared by kind and target alone. */
const BLANK_VALUES = { sides: 0, reaching: 0, offsetMs: 0, driftPpm: 0, delayMs: 0, pct: 0, kbps: 0, value: 0, on: 0 }

const hasSameTarget = (a: Intervention, b: Intervention): boolean =>
  hasSameJsonText({ ...a, ...BLANK_VALUES, atMs: 0 }, { ...b, ...BLANK_VALUES, atMs: 0 })

/**
 * Links an added intervention to the removed one that it replaces, such as the same crash at a later time. The pair
 * then counts as one user edit.
 */
function withReplaced(edit: UserScriptEdit, removed: readonly Intervention[]): UserScriptEdit {
  const { intervention } = edit
  const replaced =
    removed.find((old) => isSameInterventionLater(old, intervention)) ??
    removed.find((old) => old.atMs >= intervention.atMs && hasSameTarget(old, intervention))
  return replaced ? { ...edit, replaced } : edit
}

/** Returns the user's edits to the authored script, in time order. */
export const getUserScriptEdits = memoizeWeak((plan: RunPlan): readonly UserScriptEdit[] => {
  // Apply the same jitter to the authored script, so that it does not count as an edit.
  const authored = applyFaultJitter(plan.authored.script, plan.seed)
  const removed = subtractInterventions(authored, plan.script)
  const added = toUserEdits(subtractInterventions(plan.script, authored)).map((edit) => withReplaced(edit, removed))
  return joinSimultaneous([
    // Removals go first, so that a postponed intervention is described by its new time, not by its removal.
    ...removed
      .filter((intervention) => added.every(({ replaced }) => replaced !== intervention))
      .map((intervention) => ({ intervention, isRemoved: true })),
    ...added,
  ]).toSorted((a, b) => a.intervention.atMs - b.intervention.atMs)
})

export const getUserEditsUpTo = (plan: RunPlan, at: Micros): readonly UserScriptEdit[] =>
  getUserScriptEdits(plan).filter(({ intervention }) => msToMicros(intervention.atMs) <= at)

/** Returns everything that determines a run, except its script and end time. */
const getRunSettings = ({ protocol, knobs, rulesOff, nodes, clients, network, workload, seed }: Scenario) => [
  protocol,
  knobs ?? {},
  rulesOff ?? [],
  nodes,
  clients,
  network,
  workload,
  seed,
]

/** Returns true if two scenarios produce the same events, ignoring their text and end time. */
export const scenariosProduceSameRun = (a: Scenario, b: Scenario): boolean =>
  hasSameJsonText([getRunSettings(a), a.script], [getRunSettings(b), b.script])

const hasAuthoredSettings = memoizeWeak(({ scenario, authored }: RunPlan) =>
  hasSameJsonText(getRunSettings(scenario), getRunSettings(authored)),
)

export const isUneditedRun = (plan: RunPlan): boolean =>
  getUserScriptEdits(plan).length === 0 && hasAuthoredSettings(plan)

/** Returns when the run first differs from the authored run: 0 if settings differ, Infinity if nothing does. */
export const getFirstEditTime = (plan: RunPlan): Micros => {
  if (!hasAuthoredSettings(plan)) return 0
  const [first] = getUserScriptEdits(plan)
  return first ? msToMicros(first.intervention.atMs) : Infinity
}

/** Returns true if the run equals the authored run up to and including `at`. */
export const isRunUneditedUpTo = (plan: RunPlan, at: Micros): boolean =>
  getUserEditsUpTo(plan, at).length === 0 && hasAuthoredSettings(plan)

export const hasExactlyOneEdit = (plan: RunPlan, at: Micros): boolean =>
  getUserEditsUpTo(plan, at).length === 1 && hasAuthoredSettings(plan)
