import { startsFault } from '../../core/checkers/learner-changes.ts'
import type { Verdict } from '../../core/checkers/verdict.ts'
import { isJsonEqual } from '../../core/engine/user-edits.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { createPlan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { withSetting } from '../../core/engine/setting.ts'
import { bare, TrialRunner, isCheaper, SECOND } from './trial-runner.ts'
import { breaks, isToBlame, NEAR_IN_HASTE, NEAR_KEPT } from './blame.ts'
import type { Suspect } from './suspect.ts'
import { shelvedOf } from './config-generator.ts'
import { shrink } from './shrink.ts'
import { roundsOf, type Origin, type Start } from './generator.ts'

/** Finds a short story in which a promise breaks. Pure: the same quest and seed give the same story on every machine. */

export interface SearchRequest {
  /** The learner's run. */
  readonly scenario: Scenario
  /** What is to be blamed. Left out: any broken promise will do, under the settings as they are. */
  readonly suspect?: Suspect | undefined
}

export interface Found {
  /** Nothing is said in it. */
  readonly scenario: Scenario
  readonly check: string
  /** Where the search came upon it; what it did not need of that setting is as in the learner's run. */
  readonly origin: Origin
  /** Of `OTHER_SEEDS`, those under which the same script breaks the same promise. */
  readonly seedsBroken: number
}

export const OTHER_SEEDS = 10

export interface Progress {
  /** Tried so far; not those that it takes to blame and shrink. */
  readonly runs: number
  /** `elsewhere`: in other settings than the learner's, too. `shrinking`: something is found. */
  readonly stage: 'own' | 'elsewhere' | 'shrinking'
  /** A check that lacked its data in a run, and so could not have found a violation there. */
  readonly undecided?: Pick<Verdict, 'title' | 'why'> | undefined
}

interface Options {
  /** Those of another protocol are left out. */
  readonly library: readonly Scenario[]
  /** Searches with different seeds try different runs. */
  readonly seed?: number
  /** Left out: it goes on until it has found something. */
  readonly runsMost?: number
  /** Is told after every run. */
  readonly onProgress?: (progress: Progress) => void
  /** Once it says so, no shorter story is looked for than the one that there is. Left out, the search is the same on every machine. */
  readonly isImpatient?: () => boolean
}

/** For so long most runs are asked only for the protocol's invariants. */
const INVARIANTS_WORK = 6 * SECOND
/** For taking out of a storm what hides whose fault it is. */
const CALM_WORK = 0.15 * SECOND

/** From the first find on: for shrinking it, and for looking whether another is shorter, which is worth more where it is long. */
const SHRINK_WORK = 1.2 * SECOND
const betterWork = ({ scenario }: Found): number => (actsIn(scenario) > 1 ? 1.6 : 0.8) * SECOND

/** Throws a `ScenarioError` where the quest's own scenario is wrong. That nothing is found proves nothing. */
export function search(
  quest: SearchRequest,
  protocol: Protocol,
  { library, seed = 0, runsMost = Infinity, onProgress, isImpatient }: Options,
): { readonly found?: Found; readonly runs: number } {
  const bench = new TrialRunner(protocol)
  const start: Start = {
    home: homeOf(quest, protocol),
    suspect: quest.suspect,
    shelf: shelvedOf(library.filter((each) => each.protocol === protocol.id)),
    seed,
  }
  let best: Found | undefined
  let [runs, until, isElsewhere] = [0, Infinity, false]
  const isOver = () => bench.work > until || (best !== undefined && isImpatient?.() === true)
  for (const { origin, runs: round } of roundsOf(bench, start)) {
    isElsewhere ||= origin.is !== 'own'
    // Promises that have broken in this setting whatever is set.
    const cleared = new Set<string>()
    let place = 0
    for (const scenario of round) {
      if (runs >= runsMost || isOver() || (best && isPlain(best))) return { ...(best && { found: best }), runs }
      runs++
      // The general checks cost as much as the run. Where no invariant has broken for long, they may be the only ones that can.
      const asked =
        place++ % 3 === 0 || protocol.invariants.length === 0 || bench.work > INVARIANTS_WORK ? 'all' : 'invariants'
      const blamed = blamedIn(bench, scenario, asked, start, cleared)
      const stage = best || blamed ? 'shrinking' : isElsewhere ? 'elsewhere' : 'own'
      onProgress?.({ runs, stage, ...(bench.undecided && { undecided: bench.undecided }) })
      if (!blamed) continue
      const begun = bench.work
      const found = shortened(bench, { ...blamed, origin }, start, best && isOver)
      if (!best) [best, until] = [found, begun + betterWork(found)]
      else if (isCheaper(costsOf(found, bench), costsOf(best, bench))) best = found
    }
  }
  return { runs }
}

/** The suspect is as it is now from the beginning to the end. */
export function homeOf({ scenario, suspect }: SearchRequest, protocol: Protocol): Scenario {
  const run = bare(scenario)
  if (!suspect) return createPlan(run, protocol).scenario
  const { knob, rule } = suspect.now
  const script = run.script.filter((line) => line.do !== 'set' || line.knob !== knob || line.rule !== rule)
  return createPlan(withSetting({ ...run, script }, suspect.now), protocol).scenario
}

type Blamed = Pick<Found, 'scenario' | 'check'>

/** The gravest promise that is broken through the suspect. `cleared` grows by those of which that was not so. */
function blamedIn(
  bench: TrialRunner,
  scenario: Scenario,
  asked: 'all' | 'invariants',
  start: Start,
  cleared: Set<string>,
): Blamed | undefined {
  const { suspect } = start
  for (const { check } of bench.broken(scenario, asked) ?? []) {
    if (!suspect) return { scenario, check }
    if (cleared.has(check) || !isToBlame(bench, scenario, check, suspect, 0)) continue
    if (isToBlame(bench, scenario, check, suspect)) return { scenario, check }
    // In a storm, other faults may break the same promise by chance: without them it may be clear.
    const calmer = shrunk(bench, { scenario, check }, start, after(bench, CALM_WORK), 0)
    if (calmer !== scenario && isToBlame(bench, calmer, check, suspect)) return { scenario: calmer, check }
    cleared.add(check)
  }
  return undefined
}

/** Says when so much more work has been done. */
function after(bench: TrialRunner, work: number): () => boolean {
  const until = bench.work + work
  return () => bench.work >= until
}

function shrunk(
  bench: TrialRunner,
  { scenario, check }: Blamed,
  { home, suspect }: Start,
  isOver: () => boolean,
  nearKept: number,
): Scenario {
  const holds = (story: Scenario) =>
    !isOver() &&
    (!suspect || isSetSo(story, suspect)) &&
    breaks(bench, story, check) === true &&
    (!suspect || isToBlame(bench, story, check, suspect, nearKept))
  return shrink(scenario, { protocol: bench.protocol, home, holds })
}

/** `isOver` left out: it is the first story, and each try at it has the work that it needs. */
function shortened(bench: TrialRunner, first: Omit<Found, 'seedsBroken'>, start: Start, isOver?: () => boolean): Found {
  const { check } = first
  const { suspect } = start
  const quick = shrunk(bench, first, start, isOver ?? after(bench, SHRINK_WORK), NEAR_IN_HASTE)
  const isSound = !suspect || isToBlame(bench, quick, check, suspect)
  const scenario = isSound ? quick : shrunk(bench, first, start, isOver ?? after(bench, SHRINK_WORK), NEAR_KEPT)
  const others = Array.from({ length: OTHER_SEEDS }, (_, i) => ({ ...scenario, seed: scenario.seed + i + 1 }))
  return { ...first, scenario, seedsBroken: others.filter((each) => breaks(bench, each, check)).length }
}

function isSetSo({ rulesOff = [], knobs = {} }: Scenario, { now: { rule, knob = '', value } }: Suspect): boolean {
  return rule === undefined ? isJsonEqual(knobs[knob], value) : rulesOff.includes(rule)
}

/** Faults, and what operators do. */
export const actsIn = ({ script, workload = [] }: Scenario): number =>
  script.filter(
    (line) =>
      startsFault(line) || (line.do === 'op' ? line.client === undefined : ['add', 'remove', 'set'].includes(line.do)),
  ).length + workload.filter(({ node }) => node !== undefined).length

/** Nothing much shorter can come. */
const isPlain = ({ scenario, seedsBroken }: Found): boolean =>
  actsIn(scenario) === 0 && seedsBroken === OTHER_SEEDS && (scenario.rulesOff?.length ?? 0) <= 1

/**
 * Better is, in this order: fewer rules off; fewer acts; the protocol's own promise; faults in place of an operator's acts; breaking under
 * other seeds; the learner's own setting; fewer lines.
 */
const costsOf = ({ scenario, check, origin, seedsBroken }: Found, bench: TrialRunner): readonly number[] => [
  scenario.rulesOff?.length ?? 0,
  actsIn(scenario),
  Number(!bench.isInvariant(check)),
  -scenario.script.filter(startsFault).length,
  Number(seedsBroken < OTHER_SEEDS / 2),
  Number(origin.is !== 'own'),
  scenario.script.length + (scenario.workload?.length ?? 0),
]
