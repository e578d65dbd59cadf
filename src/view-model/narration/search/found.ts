import { countChanges } from '../../../core/checkers/learner-changes.ts'
import { isJsonEqual } from '../../../core/engine/user-edits.ts'
import { msToMicros, microsToMs, type Protocol } from '../../../core/engine/protocol.ts'
import { createPlan, type Plan } from '../../../core/engine/plan.ts'
import type { Scenario, Variant } from '../../../core/engine/scenario.ts'
import { withSetting, type Setting } from '../../../core/engine/setting.ts'
import { listOf, timeText } from '../../scene/display-names.ts'
import { forPeople } from '../../scene/narrate.ts'
import { describeIntervention, knobName, settingText } from '../../scene/intervention-labels.ts'
import {
  countFaultsAndCommands,
  getSearchScenario,
  REPRODUCTION_SEEDS,
  type Counterexample,
  type FaultSearchProgress,
  type SearchRequest,
} from '../../../runtime/fault-search/search.ts'
import { getLosslessNetwork, hasRandomLoss } from '../../../runtime/fault-search/network-randomness.ts'
import { isRecurringOp } from '../../../runtime/fault-search/shrink.ts'
import { runToEnd } from '../../../runtime/verdicts.ts'
import { translate } from '../../../lib/i18n.ts'
import { knobDifferences } from '../compare/setting.ts'
import { numberText } from '../measures.ts'
import { strings } from './strings.ts'
import { type RunBudget } from '../../../core/engine/budget.ts'

/** What a search has found, in words. */
export interface Account {
  readonly headline: string
  readonly steps: readonly Step[]
  /** What the check says of it. */
  readonly why: string
  /** Whose fault it is, what is not as in the learner's run, and how much chance it takes. */
  readonly remarks: readonly string[]
  /** A scenario like any other: it expects the promise to break, and its fix takes the suspect back. */
  readonly scenario: Scenario
}

interface Step {
  readonly place: number
  readonly time: string
  readonly what: string
}

/** At 1× the promise breaks within so many seconds. */
const WATCHED_SECONDS = 25

export function accountOf(
  found: Counterexample,
  quest: SearchRequest,
  protocol: Protocol,
  budget?: RunBudget,
): Account {
  const { check } = found
  const { plan, verdicts } = runToEnd(found.scenario, protocol, found.scenario.seed, budget)
  const { title = check, why = '', at = plan.endsAt } = verdicts.find((each) => each.check === check) ?? {}
  const promise = translate(title)
  const { underTest: suspect } = quest
  const pace = Math.ceil(microsToMs(at) / WATCHED_SECONDS)
  return {
    headline: headlineOf(plan.scenario, promise),
    steps: stepsOf(plan),
    why: translate(forPeople(why, plan)),
    remarks: [
      ...blameOf(plan, quest),
      ...elsewhere(found, plan, createPlan(getSearchScenario(quest, protocol), protocol)),
      ...(hasRandomLoss(plan.scenario) ? [strings.byChance()] : []),
      seedsText(found),
      strings.shortest(),
    ],
    scenario: {
      ...plan.scenario,
      id: 'found',
      title: titleOf(protocol, suspect?.current),
      chapter: strings.chapter(),
      question: strings.question({ promise }),
      ...(pace > plan.pace && { pace }),
      expect: [{ check, holds: false }],
      ...(suspect && { variants: [fixOf(plan, suspect.previous, check)] }),
    },
  }
}

/** How much was tried. It never says that there is no way. */
export function triedText(
  { runs, stage, undecided }: Pick<FaultSearchProgress, 'runs'> & Partial<FaultSearchProgress>,
  isOver: boolean,
): string {
  if (isOver && stage === 'shrinking') return strings.interrupted()
  const tried = strings[isOver ? 'nothing' : 'nothingYet']({ count: runs, number: numberText(runs) })
  return undecided && isOver
    ? `${tried} ${strings.undecided({ title: translate(undecided.title), why: undecided.why })}`
    : tried
}

function headlineOf(scenario: Scenario, promise: string): string {
  const { faults } = countChanges(scenario, { ...scenario, script: [] })
  if (faults > 0) return strings.breaks({ count: faults, promise })
  if (hasRandomLoss(scenario)) return strings.breaksOnItsNetwork({ promise })
  return strings[countFaultsAndCommands(scenario) > 0 ? 'breaksByOperator' : 'breaksByItself']({ promise })
}

/** All that is asked and done, by time. */
function stepsOf(plan: Plan): readonly Step[] {
  const asked = plan.workload.map((spec) => {
    const { atMs = 0 } = spec
    const request = describeIntervention({ ...spec, atMs, do: 'op' }, plan)
    return { atMs, what: isRecurringOp(spec) ? strings.again({ request }) : request }
  })
  return [...asked, ...plan.script.map((line) => ({ atMs: line.atMs, what: describeIntervention(line, plan) }))]
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ atMs, what }, place) => ({ place, time: timeText(msToMicros(atMs), plan), what }))
}

const ruleText = ({ rules }: Protocol, id: string): string =>
  translate(rules.find((each) => each.id === id)?.title ?? id)

/** Undefined of a rule. */
function knobSet({ knobs }: Protocol, { knob: name = '', value }: Setting) {
  const knob = knobs[name]
  return knob && { knob: knobName(knob), value: settingText(knob, value) }
}

function titleOf(protocol: Protocol, now: Setting | undefined): string {
  if (!now) return strings.asItIs({ protocol: translate(protocol.title) })
  const set = knobSet(protocol, now)
  return set ? strings.withKnob(set) : strings.withoutRule({ rule: ruleText(protocol, now.rule ?? '') })
}

function blameOf({ scenario, protocol }: Plan, { underTest: suspect }: SearchRequest): readonly string[] {
  const off = (scenario.rulesOff ?? []).filter((id) => id !== suspect?.current.rule)
  const rules = listOf(off.map((id) => `“${ruleText(protocol, id)}”`))
  const others = off.length > 0 ? [strings.alsoOff({ count: off.length, rules })] : []
  if (suspect) {
    const set = knobSet(protocol, suspect.previous)
    return [set ? strings.keptWithKnob(set) : strings.keptWithRule(), ...others]
  }
  const isSwitched = scenario.script.some((line) => line.do === 'set' && line.rule !== undefined)
  return off.length > 0 || isSwitched || protocol.rules.length === 0 ? others : [strings.allRulesOn()]
}

/** Nothing where all that it needed of another setting is as in the learner's. */
function elsewhere({ origin }: Counterexample, plan: Plan, home: Plan): readonly string[] {
  const differs = (part: (each: Plan) => unknown) => !isJsonEqual(part(plan), part(home))
  const nodesOf =
    (areClients: boolean) =>
    ({ nodes }: Plan) =>
      nodes.filter(({ client }) => client === areClients)
  const serversOf = (each: Plan) => nodesOf(false)(each).length
  const differences = [
    ...(home.scenario.rulesOff ?? [])
      .filter((id) => plan.config.rules[id])
      .map((id) => strings.ruleIsOn({ rule: ruleText(plan.protocol, id) })),
    ...knobDifferences(plan, home).flatMap(({ what, a, b }) => (a === b ? [] : [strings.setSo({ what, value: a })])),
    differs(serversOf) && strings.servers({ count: serversOf(plan) }),
    !differs(serversOf) && differs(nodesOf(false)) && strings.otherServers(),
    differs(nodesOf(true)) && strings.otherClients(),
    differs(({ scenario }) => getLosslessNetwork(scenario))
      ? strings.otherNetwork()
      : hasRandomLoss(home.scenario) && !hasRandomLoss(plan.scenario) && strings.noChance(),
  ].filter((each) => each !== false)
  if (differences.length === 0) return []
  const all = { differences: differences.join('; ') }
  if (origin.is === 'library') return [strings.fromLibrary({ id: origin.id, ...all })]
  return [strings[origin.is === 'own' ? 'fromOwn' : 'fromDrawn'](all)]
}

function seedsText({ failingSeeds: count }: Counterexample): string {
  if (count === 0) return strings.noSeed({ of: REPRODUCTION_SEEDS })
  return count === REPRODUCTION_SEEDS
    ? strings.everySeed({ of: count })
    : strings.someSeeds({ count, of: REPRODUCTION_SEEDS })
}

function fixOf({ scenario, protocol, budget }: Plan, before: Setting, check: string): Variant {
  const mended = withSetting(scenario, before)
  const set = knobSet(protocol, before)
  // With the rule on there may be nothing left to judge: nobody is told OK, say.
  const isKept = runToEnd(mended, protocol, mended.seed, budget).verdicts.some(
    (each) => each.check === check && each.holds === true,
  )
  return {
    id: 'fixed',
    title: set ? strings.knobBack(set) : strings.ruleOn(),
    patch: set ? { knobs: mended.knobs } : { rulesOff: mended.rulesOff ?? null },
    expect: isKept ? [{ check, holds: true }] : [],
  }
}
