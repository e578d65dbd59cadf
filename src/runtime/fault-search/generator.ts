import { startsFault } from '../../core/checkers/learner-changes.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { createKeyedRng, type KeyedRng } from '../../core/engine/keyed-rng.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { sortByTime } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { withSetting } from '../../core/engine/setting.ts'
import { SECOND, type TrialRunner } from './trial-runner.ts'
import { hasChance } from './network-randomness.ts'
import type { Suspect } from './suspect.ts'
import { drawAnchor, drawFault, someOf, type Kinds } from './fault-generator.ts'
import { around, runBaseline, type Baseline } from './baseline.ts'
import { askedBy, drawLooks, drawOrder, drawRequests, drawWorkload } from './workload-generator.ts'
import { drawSetting, type Shelved } from './config-generator.ts'

/** The runs that a search tries, without guidance: a setting, one calm run of it to see what happens when, then storms next to that. */

/** Whose setting a run has: the learner's, that of one of the library's scenarios, or one that was drawn. */
export type Origin = { readonly is: 'own' | 'drawn' } | { readonly is: 'library'; readonly id: string }

export interface Round {
  readonly origin: Origin
  /** The first is the calm one. Each is made when it is asked for. */
  readonly runs: Iterable<Scenario>
}

export interface Start {
  /** The learner's run, with the suspect as it is now from the beginning. */
  readonly home: Scenario
  /** Left out: nothing but the learner's own settings is tried. */
  readonly suspect?: Suspect | undefined
  readonly shelf: readonly Shelved[]
  readonly seed: number
}

const STORMS = 40
const FAULTS_MOST = 6
/** A setting whose runs are long gets fewer storms. */
const ROUND_WORK = 0.25 * SECOND
/** For so long only the learner's own setting is tried. */
const OWN_WORK = 2 * SECOND
/** From then on a second rule may go: some cover for one another. */
const ALONE_WORK = 5 * SECOND
/** Runs of the library are cut off there. */
const LONGEST_MS = 12_000

/** Without an end. Before each new stage the library's runs are played once as they are: they were written to show what rules are for. */
export function* roundsOf(bench: TrialRunner, { home, suspect, shelf, seed }: Start): Generator<Round> {
  const { protocol } = bench
  let round = 0
  function* until(work: number, draw: (dice: KeyedRng) => Placed): Generator<Round> {
    while (bench.work < work) {
      const dice = createKeyedRng(seed).scope(++round)
      const { origin, scenario } = draw(dice.scope('setting'))
      yield { origin, runs: stormsOn(bench, varied(protocol, scenario, dice), dice) }
    }
  }
  const own: Placed = { origin: { is: 'own' }, scenario: home }
  yield { origin: own.origin, runs: stormsOn(bench, home, createKeyedRng(seed)) }
  if (!suspect) return yield* until(Infinity, () => own)

  const shelved = shelf.map(({ id, scenario }): Placed => ({
    origin: { is: 'library', id },
    scenario: cutOff(scenario, protocol),
  }))
  const suspected = ({ origin, scenario }: Placed, also: readonly string[] = []): Placed => ({
    origin,
    scenario: withSetting({ ...scenario, rulesOff: [...also] }, suspect.now),
  })
  // Another rule that is off may hide what this one is for, or be needed to show it.
  const ownEitherWay = (dice: KeyedRng): Placed => (dice.chance('others', 0.5) ? own : suspected(own))
  yield* until(OWN_WORK, ownEitherWay)

  const once = ({ origin, scenario }: Placed): Round => ({ origin, runs: [scenario] })
  const anywhere = (dice: KeyedRng, also?: readonly string[]): Placed => {
    const turn = dice.fraction('turn')
    if (turn < 0.15) return also ? suspected(own, also) : ownEitherWay(dice)
    if (turn < 0.55 && shelved.length > 0) return suspected(dice.pick('shelved', shelved), also)
    return suspected({ origin: { is: 'drawn' }, scenario: drawSetting(protocol, home, dice) }, also)
  }
  yield* shelved.map((each) => once(suspected(each)))
  yield* until(ALONE_WORK, anywhere)

  const others = protocol.rules.map(({ id }) => id).filter((id) => id !== suspect.now.rule)
  yield* shelved.flatMap((each) => (each.scenario.rulesOff ? [once(suspected(each, each.scenario.rulesOff))] : []))
  yield* until(Infinity, (dice) =>
    anywhere(dice, others.length > 0 && dice.chance('second', 0.3) ? [dice.pick('rule', others)] : undefined),
  )
}

interface Placed {
  readonly origin: Origin
  readonly scenario: Scenario
}

function cutOff(scenario: Scenario, { timeUnit: secondIs }: Protocol): Scenario {
  const endMs = secondIs ? scenario.endMs : Math.min(scenario.endMs, LONGEST_MS)
  return {
    ...scenario,
    endMs,
    script: scenario.script.filter((line) => line.atMs < endMs && line.do !== 'set'),
  }
}

/** Mostly without its own faults, under another seed now and then, and with some more requests. */
function varied(protocol: Protocol, scenario: Scenario, dice: KeyedRng): Scenario {
  const { script, workload = [] } = scenario
  const isAsked = workload.length > 0 || script.some((line) => line.do === 'op' && line.client !== undefined)
  const count = isAsked ? dice.pick('more', [0, 0, 1, 2, 4]) : dice.integer('requests', 1, 7)
  const isBusy = dice.chance('busy', hasChance(scenario) ? 0.8 : 0.3)
  return {
    ...scenario,
    seed: dice.chance('reseeds', 0.5) ? dice.integer('seed', 1, 999) : scenario.seed,
    script: dice.chance('faults', 0.3) ? script : script.filter((line) => !startsFault(line)),
    workload: [...workload, ...drawWorkload(runBaseline(protocol, scenario), count, isBusy, dice.scope('requests'))],
  }
}

function* stormsOn(bench: TrialRunner, scenario: Scenario, dice: KeyedRng): Generator<Scenario> {
  const { protocol, work: begun } = bench
  const trace = bench.traceOf(scenario)
  yield scenario
  if (!trace) return
  const ground = runBaseline(protocol, scenario, trace)
  const kinds = someOf(protocol.tolerates, dice.scope('kinds'))
  for (let i = 1; i < STORMS && bench.work - begun < ROUND_WORK; i++)
    yield stormOn(ground, kinds, dice.scope(`storm${i}`))
}

function stormOn(whole: Baseline, kinds: Kinds, dice: KeyedRng): Scenario {
  const ground = dice.chance('burst', 0.4) ? around(whole, drawAnchor(whole, dice)) : whole
  const { protocol, scenario } = ground
  const orders = askedBy(protocol, 'operator')
  const lines = Array.from({ length: dice.integer('faults', 1, FAULTS_MOST) }, (_, i): readonly Intervention[] => {
    const own = dice.scope(i)
    return orders.length > 0 && own.chance('order', 0.25)
      ? [drawOrder(ground, orders, own)]
      : drawFault(ground, kinds, own)
  })
  const more = drawRequests(
    ground,
    askedBy(protocol, 'client'),
    dice.pick('more', [0, 0, 0, 0, 1, 2]),
    dice.scope('requests'),
  )
  return {
    ...scenario,
    workload: [...(scenario.workload ?? []), ...more, ...drawLooks(ground, lines.flat(), dice.scope('looks'))],
    script: sortByTime([...scenario.script, ...lines.flat()]),
  }
}
