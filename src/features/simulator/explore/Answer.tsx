import type { RunPlan } from '../../../core/engine/plan.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import { getApplicableRules } from '../../../core/engine/protocol/applicable-settings.ts'
import type { Scenario } from '../../../core/engine/scenario/schema.ts'
import { hasSameJsonText, isUneditedRun } from '../../../core/engine/scenario/user-edits.ts'
import { joinWithAnd, plural } from '../../../lib/format-text.ts'
import { isFixedReading } from '../../../runtime/explore/assumptions.ts'
import type { GuaranteeReport } from '../../../runtime/explore/guarantees.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { withFixedSettings } from '../../../runtime/fault-search/setting-under-test.ts'
import { countServers } from '../../../runtime/tasks/steps.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { Icon } from '../../../ui/components/Icon.tsx'
import { Prose } from '../../../ui/components/Prose.tsx'
import { usePlayer, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import {
  describeOtherKnobs,
  describeRequests,
  describeUnchecked,
  formatStates,
  getHeadline,
} from '../../../view-model/explore/answer.ts'
import { withNodeDisplayNames } from '../../../view-model/scene/text/event-sentences.ts'
import { FaultSearchSection } from '../fault-search/FaultSearchSection.tsx'
import { BoundsSentence } from './BoundsSentence.tsx'
import { CounterexampleRow } from './WitnessRow.tsx'
import { changeQuestion, useExploration, type Case, type Moment } from './store.ts'
import { useClusterSizes } from './useClusterSizes.ts'
import { exploreFromHere } from './useSearch.ts'
import { getWitnessOrigin } from './witness-runs.ts'

const MAX_NAMED_GUARANTEES = 4
const FAULT_KINDS: readonly string[] = ['crash', 'partition', 'cut', 'drop']

const isPartial = ({ outcome, unchecked }: GuaranteeReport): boolean => outcome === 'holds' && unchecked.length > 0

/** Says whether the guarantees hold in every execution, and within which bounds. */
export function Answer() {
  const { question, case: explored, guarantees, status } = useExploration()
  const { report, error, states } = guarantees
  const isSearching = status === 'searching' && !report
  const pending = isSearching ? 'Trying every execution…' : 'No answer: the search was cancelled'
  const lead =
    report?.outcome === 'holds' ? 'tried every order of' : isSearching ? 'is trying every order of' : 'tried orders of'
  const outcome = report && isPartial(report) ? 'incomplete' : report?.outcome
  return (
    <>
      <div aria-live="polite">
        <h3 className="explore-headline" data-outcome={outcome}>
          {outcome && outcome !== 'incomplete' && <Icon name={outcome === 'holds' ? 'check' : 'octagon'} size={20} />}
          {report ? getHeadline(report) : error ? 'No answer: the search could not run' : pending}
        </h3>
        {(error ?? report?.whyIncomplete) && <p>{error ?? report?.whyIncomplete}</p>}
      </div>
      {question && explored && (
        <>
          <p className="explore-bounds">
            {error ? 'You asked about the executions' : `Faultline ${lead} the messages`}
            <BoundsSentence {...{ question, explored }} punctuation={error ? '.' : ':'} />
            {!error && (
              <span className="tabular-nums">{` ${formatStates(states)}${isSearching ? ' so far' : ''}.`}</span>
            )}
            {report?.outcome === 'holds' && ' Larger cases were not checked.'}
          </p>
          {isSearching && <progress aria-label="Searching" />}
          {error && question.moment ? (
            <Button variant="outline" className="mt-3" onClick={() => changeQuestion({ moment: undefined })}>
              Explore from the start
            </Button>
          ) : (
            <MomentNotice moment={question.moment} />
          )}
          {report && <Properties {...{ explored, report }} />}
          {!error && <Conditions {...{ explored, report }} />}
          {report?.outcome === 'incomplete' && !question.moment && <RandomFallback plan={explored.plan} />}
        </>
      )}
    </>
  )
}

/** Names what holds and what can be violated, because “a guarantee” alone answers no exam question. */
function Properties({ explored, report }: { explored: Case; report: GuaranteeReport }) {
  const { outcome, checked, counterexample, notGuaranteed } = report
  const holding = outcome === 'holds' ? checked : []
  const named = holding.length > MAX_NAMED_GUARANTEES ? holding.slice(0, MAX_NAMED_GUARANTEES - 1) : holding
  const others = holding.length - named.length
  return (
    <ul aria-label="Properties" className="explore-properties">
      {counterexample && <CounterexampleRow isAlwaysOpen {...{ explored, counterexample }} />}
      {notGuaranteed.map((violation) => (
        <CounterexampleRow
          key={violation.verdict.check}
          isNotGuaranteed
          explored={explored}
          counterexample={violation}
        />
      ))}
      {[...named.map(({ title }) => title), ...(others > 0 ? [`${others} more guarantees`] : [])].map((title) => (
        <li key={title} className="explore-holding">
          <Icon name="check" size={16} />
          <span>
            <span className="sr-only">Holds: </span>
            <Prose text={title} />
          </span>
        </li>
      ))}
      {isPartial(report) && (
        <li className="py-1">
          <Prose text={describeUnchecked(report, explored.problem.guaranteeIds !== undefined)} />
        </li>
      )}
    </ul>
  )
}

function RandomFallback({ plan }: { plan: RunPlan }) {
  return (
    <>
      <p className="mt-3">Faultline now tries random runs with faults. Finding nothing proves nothing.</p>
      <FaultSearchSection startsAtOnce request={{ scenario: withFixedSettings(plan, plan.config) }} />
    </>
  )
}

/** Returns true if the playhead is at the moment, in a run with the same past. */
function isShown({ scenario, fromMs }: Moment, player: Player): boolean {
  const getPast = ({ seed, rulesOff, script, workload = [] }: Scenario) => [
    seed,
    rulesOff,
    [...workload, ...script].filter(
      (entry) => (entry.atMs ?? 0) <= fromMs && !('do' in entry && entry.do === 'manual'),
    ),
  ]
  const { plan } = player.run()
  return microsToMs(player.getState().at) === fromMs && hasSameJsonText(getPast(scenario), getPast(plan.scenario))
}

/** Returns true if the user has changed the shown run, and it has a fault before the playhead. */
function isAfterFault(player: Player): boolean {
  const { plan } = player.run()
  if (getWitnessOrigin(player) || isUneditedRun(plan)) return false
  const nowMs = microsToMs(player.getState().at)
  return plan.scenario.script.some((entry) => FAULT_KINDS.includes(entry.do) && (entry.atMs ?? 0) <= nowMs)
}

function MomentNotice({ moment }: { moment: Moment | undefined }) {
  const player = usePlayer()
  if (usePlayerSelector(() => (moment ? isShown(moment, player) : !isAfterFault(player)))) return null
  return (
    <p className="explore-notice">
      This answer is not about the moment on screen.
      <Button variant="outline" onClick={() => exploreFromHere(player)}>
        Explore from here
      </Button>
    </p>
  )
}

const listRulesOff = (plan: RunPlan): readonly string[] =>
  getApplicableRules(plan).flatMap(({ id, title }) => (plan.config.rules[id] ? [] : `“${title}”`))

/** The answer's other conditions. Those that weaken it are visible, and the rest are folded. */
function Conditions({ explored, report }: { explored: Case; report: GuaranteeReport | undefined }) {
  const { plan, requests } = explored
  const { formatSize } = useClusterSizes()
  const { hasOtherRules, cluster, knobs } = usePlayerSelector((player) => {
    const { config, nodes } = player.world()
    const shown = player.run().plan
    const servers = nodes.filter(({ client }) => !client).length
    const listServers = (side: RunPlan) => side.nodes.filter(({ client }) => !client)
    return {
      hasOtherRules: !hasSameJsonText(config.rules, plan.config.rules),
      cluster:
        servers === countServers(plan)
          ? !hasSameJsonText(listServers(plan), listServers(shown)) && 'The servers on screen are set up differently.'
          : `This case is ${servers > countServers(plan) ? 'smaller' : 'larger'} than the run on screen, which has ${formatSize(servers)}.`,
      knobs: describeOtherKnobs(plan, { ...shown, config }),
    }
  })
  const outcomes = useExploration((state) => state.outcomes.report)
  // A search that stopped early may not have read a clock yet.
  const assumptions = [
    ...new Set([...(report?.assumptions ?? []), ...(outcomes?.assumptions.filter(isFixedReading) ?? [])]),
  ].map((text) => withNodeDisplayNames(text, plan))
  const off = listRulesOff(plan)
  const visible = [
    requests &&
      (describeRequests(requests, plan) || (explored.problem.fromMs !== undefined && 'No new request is made.')),
    off.length > 0 &&
      `${plural(off.length, 'The rule', 'The rules')} ${joinWithAnd(off)} ${plural(off.length, 'is', 'are')} off.`,
    cluster,
    ...knobs,
    ...assumptions.filter(isFixedReading),
    ...(report?.warnings ?? []).map((text) => withNodeDisplayNames(text, plan)),
  ]
  return (
    <>
      {hasOtherRules && (
        <p className="explore-notice">
          {off.length === 0
            ? 'This answer is for all rules on. The run on screen has a rule off.'
            : 'The run on screen has other rules off than this answer.'}
        </p>
      )}
      <p className="explore-note">
        <Prose text={visible.filter(Boolean).join(' ')} />
      </p>
      {report && (
        <details className="explore-details">
          <summary>Guarantees and assumptions</summary>
          <TitledList title="Checked" items={report.checked.map(({ title }) => title)} />
          <TitledList title="Not checked" items={report.unchecked.map(({ title }) => title)} />
          <TitledList title="Assumptions" items={assumptions} />
        </details>
      )}
    </>
  )
}

function TitledList({ title, items }: { title: string; items: readonly string[] }) {
  if (items.length === 0) return null
  return (
    <>
      <h4>{title}</h4>
      <ul>
        {items.map((item) => (
          <li key={item}>
            <Prose text={item} />
          </li>
        ))}
      </ul>
    </>
  )
}
