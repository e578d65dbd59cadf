import { quoteValue } from '../../../core/checkers/response-checkers.ts'
import { startsFault } from '../../../core/checkers/learner-changes.ts'
import type { Verdict } from '../../../core/checkers/verdict.ts'
import { msToMicros, type Micros, type Protocol } from '../../../core/engine/protocol.ts'
import { ignoreScenarioError } from '../../../core/engine/errors.ts'
import { NO_ERRORS_INVARIANT_ID } from '../../../core/engine/user-program.ts'
import { getRoleChanges } from '../../../core/engine/role-history.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import type { OperationRecord } from '../../../core/engine/world.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { Challenge } from '../../../content/challenges/challenge.ts'
import { nameOf, timeText } from '../../scene/display-names.ts'
import { forPeople } from '../../scene/narrate.ts'
import { describeIntervention } from '../../scene/intervention-labels.ts'
import { requestText } from '../../scene/requests.ts'
import { simulateToTime } from '../../../runtime/player/session.ts'
import { Run } from '../../../runtime/run.ts'
import { hasRandomLoss } from '../../../runtime/fault-search/network-randomness.ts'
import { gradeScenario, type GradedRun } from '../../../runtime/challenge-grading/grade.ts'
import { shrinkFailure } from '../../../runtime/challenge-grading/shrink.ts'
import { translate } from '../../../lib/i18n.ts'
import { overtakenBehind, type Retrial } from './reordered-messages.ts'
import { strings } from './strings.ts'

/** How a program has failed, in words. */
export interface Failure {
  /** `Your program lost Ben’s write of 4.` */
  readonly headline: string
  /** `Shortest story: one fault, 3 requests`; empty where the program could not be asked anything. */
  readonly size: string
  /** What the check says of it. */
  readonly why: string
  /** By time. */
  readonly steps: readonly Step[]
  /** The run that all of this is true of. */
  readonly scenario: Scenario
}

export interface Step {
  /** Its moment in the story's scenario. */
  readonly at: Micros
  readonly time: string
  readonly what: string
  /** `request`: also what becomes of one. The one that is `broken` says `why`. */
  readonly kind: 'request' | 'fault' | 'mending' | 'leader' | 'overtaken' | 'broken'
}
type Untimed = Omit<Step, 'time'>

/** The shortest story of a run that broke a promise; undefined if it broke none. It plays many runs: up to some seconds. */
export function shortestFailure(rung: Challenge, protocol: Protocol, trial: GradedRun): Failure | undefined {
  const shortest = shrinkFailure(rung, protocol, trial)
  const { scenario } = shortest
  const retried: Retrial = (changed) => {
    const other = { ...scenario, network: { ...scenario.network, ...changed } }
    // A run that cannot be played to its end shows no difference.
    return (ignoreScenarioError(() => gradeScenario(rung, protocol, other)) ?? shortest).violation
  }
  return failureOf(protocol, shortest, retried)
}

/**
 * A run as it is, however long: its headline and `why` can be shown while the shortest story is looked for. With `retried` it also tells of
 * messages that were overtaken.
 */
export function failureOf(
  protocol: Protocol,
  { violation: broken, scenario, steps: played }: GradedRun,
  retried?: Retrial,
): Failure | undefined {
  if (!broken) return undefined
  const { plan, timeline } = Run.create(scenario, protocol)
  const end = simulateToTime(timeline, plan.endsAt)
  const { operations } = timeline.worldAt(end)
  const why = translate(forPeople(broken.why, plan))
  const leaders = getRoleChanges(timeline, end)
    .filter(({ kind, up }) => kind === 'leader' && up === 'up')
    .filter(({ node, epoch }, i, all) => all.findIndex((each) => each.node === node && each.epoch === epoch) === i)
    .map(({ at, node, epoch }): Untimed => {
      const server = nameOf(plan, node)
      return {
        at,
        kind: 'leader',
        what: epoch === undefined ? strings.leads({ server }) : strings.leadsTerm({ server, term: epoch }),
      }
    })
  const overtaken = (retried ? overtakenBehind(broken, timeline, retried) : []).map(
    ({ at, birth: { from, to, type } }): Untimed => {
      const what = strings.overtaken({ server: nameOf(plan, to), sender: nameOf(plan, from), type })
      return { at, kind: 'overtaken', what }
    },
  )
  const steps: readonly Untimed[] = [
    ...faultsIn(plan),
    ...operations.flatMap((record) => stepsOf(record, plan)),
    ...leaders,
    ...overtaken,
    { at: broken.at ?? plan.endsAt, kind: 'broken', what: why },
  ]
  return {
    headline: headlineOf(broken, operations, plan),
    size: played === 0 ? '' : sizeOf(scenario, operations.length),
    why,
    steps: steps.toSorted((a, b) => a.at - b.at).map((step) => ({ ...step, time: timeText(step.at, plan, 1000) })),
    scenario,
  }
}

const faultsIn = (plan: Plan): readonly Untimed[] =>
  plan.script
    .filter((line) => line.do !== 'op')
    .map((line) => ({
      at: msToMicros(line.atMs),
      what: describeIntervention(line, plan),
      kind: startsFault(line) || line.do === 'remove' ? 'fault' : 'mending',
    }))

function stepsOf(
  { op, client: id, calledAt, returnedAt, outcome, value }: OperationRecord,
  plan: Plan,
): readonly Untimed[] {
  const client = nameOf(plan, id)
  const { to = '', ...request } = op
  const asks = strings.asks({ client, server: nameOf(plan, to), request: requestText(request, plan) })
  const asksForValue =
    op.op === 'read' || plan.protocol.operations.some((each) => each.op === op.op && each.changes === false)
  const isTold = asksForValue || (value !== undefined && value !== null)
  const ok = isTold ? strings.told({ client, value: quoteValue(value) }) : strings.confirmed({ client })
  const end = outcome === 'ok' ? ok : strings[outcome === 'failed' ? 'refused' : 'givesUp']({ client })
  return [
    { at: calledAt, what: asks, kind: 'request' },
    ...(returnedAt === undefined ? [] : [{ at: returnedAt, what: end, kind: 'request' } as const]),
  ]
}

function sizeOf(scenario: Scenario, requests: number): string {
  const count = scenario.script.filter((line) => startsFault(line) || line.do === 'remove').length
  const faults = count === 0 ? strings.noFault() : strings.faults({ count })
  return strings.size({
    faults: hasRandomLoss(scenario) ? strings.byChance({ faults }) : faults,
    requests: requests === 0 ? strings.noRequest() : strings.requests({ count: requests }),
  })
}

function headlineOf({ check, title, evidence }: Verdict, operations: readonly OperationRecord[], plan: Plan): string {
  const [first, second] = (evidence.operations ?? []).map((id) => operations.find(({ op }) => op.id === id))
  const about = {
    client: nameOf(plan, first?.client ?? ''),
    op: first?.op.op ?? '',
    value: quoteValue(first?.op.value),
  }
  const headlines: Readonly<Record<string, (values: typeof about) => string>> = {
    [NO_ERRORS_INVARIANT_ID]: strings.mistake,
    'serves-requests': strings.unserved,
    'answers-say-what-was-asked': strings.notListening,
    'answers-differ': strings.sameTicket,
    'all-know-in-the-end': () =>
      second ? strings.keptNews({ ...about, value: quoteValue(second.op.value) }) : strings.inventedNews(about),
    'counts-add-up': strings.miscounted,
    'acked-writes-survive': strings.lost,
    'seen-writes-survive': strings.lostSeen,
    'no-duplicate-effects': strings.twice,
    linearizable: strings.misread,
    'one-leader-per-term': strings.twoLeaders,
    'nobody-leads-alone': strings.alone,
    'somebody-leads': strings.leaderless,
    'sure-entries-agree': strings.unsure,
    'copies-catch-up': strings.behind,
    'falls-silent': strings.talking,
    'enough-answered': strings.unanswered,
  }
  return headlines[check]?.(about) ?? strings.broken({ promise: translate(title) })
}
