import { micros, type Micros, type NodeId } from './protocol.ts'
import type { Intervention, InterventionOf } from './interventions.ts'
import { drawnIn } from './fault-jitter.ts'
import type { Plan } from './plan.ts'
import { groupBy } from '../../lib/lists.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { Scenario } from './scenario.ts'

/** What a learner did to the run that is told: a line more in its script, or one less. */
export interface UserEdit {
  readonly line: Intervention
  readonly isTakenAway: boolean
  /** The other lines of the same action: links that one stroke cuts or heals, or nodes that crash, restart, … at the same time. */
  readonly also?: readonly Intervention[]
  /** The line as it was told: the same, but later, as this one was brought forward; or one that set the same otherwise, then or later. */
  readonly was?: Intervention
}

export const linesOf = ({ line, also = [] }: Pick<UserEdit, 'line' | 'also'>): readonly Intervention[] => [
  line,
  ...also,
]

/** Of plain data, with its fields in the same order. */
export const isSame = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b)

/** The lines of `script` that `other` has not, equal ones counted. */
export function beyond(script: readonly Intervention[], other: readonly Intervention[]): readonly Intervention[] {
  const left = [...other]
  return script.filter((line) => {
    const place = left.findIndex((each) => isSame(each, line))
    if (place >= 0) left.splice(place, 1)
    return place < 0
  })
}

type Stroke = InterventionOf<'cut' | 'heal'> & { readonly from: NodeId; readonly to: NodeId }

const isStroke = (line: Intervention): line is Stroke =>
  (line.do === 'cut' && line.type === undefined && line.oneWay !== true) ||
  (line.do === 'heal' && line.from !== undefined && line.to !== undefined)

/** Links that were cut at one instant were cut by one act, and so were those that were healed. */
export function strokesIn(script: readonly Intervention[]): readonly UserEdit[] {
  const acts: UserEdit[] = []
  for (const line of script) {
    const place = isStroke(line)
      ? acts.findIndex((act) => isStroke(act.line) && act.line.do === line.do && act.line.atMs === line.atMs)
      : -1
    const stroke = acts[place]
    if (stroke && isStroke(line)) acts[place] = { ...stroke, also: [...(stroke.also ?? []), line] }
    else acts.push({ line, isTakenAway: false })
  }
  return acts
}

const LIFECYCLE_KINDS = ['crash', 'restart', 'wipe', 'pause', 'resume'] as const

/** Whether the line stops or starts a node. Simultaneous lines of one such kind are described together. */
export const isLifecycleLine = (line: Intervention): line is InterventionOf<(typeof LIFECYCLE_KINDS)[number]> =>
  LIFECYCLE_KINDS.some((kind) => kind === line.do)

/** Joins edits that stop or start several nodes in the same way at the same time. A line that was moved stays an edit of its own. */
function joinSimultaneous(edits: readonly UserEdit[]): readonly UserEdit[] {
  const groups = groupBy(edits, (edit) => {
    const { line, isTakenAway, was } = edit
    return isLifecycleLine(line) && !was ? `${line.do} ${line.atMs} ${isTakenAway}` : edit
  })
  return [...groups.values()].flatMap(([first, ...others]) =>
    first && others.length > 0 ? { ...first, also: others.map(({ line }) => line) } : (first ?? []),
  )
}

export const isSameLater = (one: Intervention, other: Intervention): boolean =>
  one.atMs > other.atMs && isSame({ ...one, atMs: other.atMs }, other)

/** All that a line can set about whatever it names. */
const VALUES = { sides: 0, offsetMs: 0, driftPpm: 0, delayMs: 0, pct: 0, kbps: 0, value: 0, on: 0 }

const isOfSame = (one: Intervention, other: Intervention): boolean =>
  isSame({ ...one, ...VALUES, atMs: 0 }, { ...other, ...VALUES, atMs: 0 })

/**
 * One that was brought forward is one act; from the old time on nothing has changed once more. So is one that was replaced: what comes of
 * the new one would else be told as if it came of taking the old one away.
 */
function inPlaceOf(act: UserEdit, gone: readonly Intervention[]): UserEdit {
  const { line } = act
  const was =
    gone.find((old) => isSameLater(old, line)) ?? gone.find((old) => old.atMs >= line.atMs && isOfSame(old, line))
  return was ? { ...act, was } : act
}

/** By time; empty where nobody has touched the run since its words were written. */
export const getUserEdits = memoizeWeak((plan: Plan): readonly UserEdit[] => {
  // A time that the seed has drawn is nobody's act.
  const told = drawnIn(plan.authored.script, plan.seed)
  const gone = beyond(told, plan.script)
  const done = strokesIn(beyond(plan.script, told)).map((act) => inPlaceOf(act, gone))
  return joinSimultaneous([
    // What was put off is told as what was done last: as the new line, not as the old one that is gone.
    ...gone.filter((line) => done.every(({ was }) => was !== line)).map((line) => ({ line, isTakenAway: true })),
    ...done,
  ]).toSorted((a, b) => a.line.atMs - b.line.atMs)
})

/** Those that had been done by then. */
export const getUserEditsUpTo = (plan: Plan, at: Micros): readonly UserEdit[] =>
  getUserEdits(plan).filter(({ line }) => micros(line.atMs) <= at)

/** All that decides what happens, but for the script and the end. */
const settingsOf = ({ protocol, knobs, rulesOff, nodes, clients, network, workload, seed }: Scenario) => [
  protocol,
  knobs ?? {},
  rulesOff ?? [],
  nodes,
  clients,
  network,
  workload,
  seed,
]

/** Whether the same happens in both, whatever is said of it and when they end. */
export const isSameRun = (one: Scenario, other: Scenario): boolean =>
  isSame([settingsOf(one), one.script], [settingsOf(other), other.script])

const isSetAsTold = memoizeWeak(({ scenario, authored: told }: Plan) => isSame(settingsOf(scenario), settingsOf(told)))

/** Whether it is the very run that its words were written for: only then they are true of it. */
export const isAuthoredRun = (plan: Plan): boolean => getUserEdits(plan).length === 0 && isSetAsTold(plan)

/** From when on it is another one: what was written before for a later moment may not be true of it. */
export const changedAt = (plan: Plan): Micros => {
  if (!isSetAsTold(plan)) return 0
  const [first] = getUserEdits(plan)
  return first ? micros(first.line.atMs) : Infinity
}

/** Whether nobody had touched it by then. */
export const isAuthoredUpTo = (plan: Plan, at: Micros): boolean =>
  getUserEditsUpTo(plan, at).length === 0 && isSetAsTold(plan)

/** Whether by then one act is all that parts it from that run: what would be so without the act is so in the story. */
export const isAsToldButForOne = (plan: Plan, at: Micros): boolean =>
  getUserEditsUpTo(plan, at).length === 1 && isSetAsTold(plan)
