import type { RunPlan } from '#core/engine/plan.ts'
import { microsToMs } from '#core/engine/protocol.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { hasSameJsonText } from '#core/engine/scenario/user-edits.ts'
import { DURABILITY_CHECK } from '#lib/durability-status.ts'
import { combineReports, type Findings } from '#runtime/explore/report/findings.ts'
import type { Player } from '#runtime/player/player.ts'
import { withFixedSettings } from '#runtime/fault-search/setting-under-test.ts'
import { Button } from '#ui/components/Button.tsx'
import { Icon } from '#ui/components/Icon.tsx'
import { Prose } from '#ui/components/Prose.tsx'
import { useIsCodeChanged, usePlayer, usePlayerSelector } from '#ui/state/usePlayer.ts'
import {
  describeBlocking,
  describeFurtherCases,
  describeGuarantees,
  describeOtherProperties,
  describeResults,
  describeViolation,
  formatStates,
  listCheckNames,
} from '#view-model/explore/answer.ts'
import { STALL_SUMMARY } from '#view-model/explore/progress.ts'
import { BLOCKED, describeChangeViolations } from '#view-model/narration/what-can-go-wrong.ts'
import { withNodeDisplayNames } from '#view-model/scene/text/event-sentences.ts'
import { BoundsSentence } from './BoundsSentence.tsx'
import { CaseSummary } from './CaseSummary.tsx'
import { Conditions, Details } from './Conditions.tsx'
import { ProgressAnswer, StallHeadline, useAwaitsProgress, useHasStall } from './ProgressAnswer.tsx'
import { RandomAnswer } from './RandomAnswer.tsx'
import { CounterexampleRow } from './WitnessRow.tsx'
import { changeQuestion, useExploration, type Case, type Moment, type Question } from './store.ts'
import { useRunViolations } from './useRunViolations.ts'
import { exploreFromHere, hasOtherRequests, isAfterFault } from './useSearch.ts'
import { showsWitnessOf } from './witness-runs.ts'

const MAX_NAMED_GUARANTEES = 4

const isDurability = ({ id }: { readonly id: string }): boolean => id === DURABILITY_CHECK

/** A violation is shown as soon as it is known. A tick waits until the search has ended and the run is checked. */
function useFindings(): Findings | undefined {
  const { guarantees, earlyReport, further } = useExploration()
  const runs = useRunViolations()
  const first = guarantees.report ?? earlyReport
  const findings = combineReports(first ? [first, ...further.map(({ report }) => report)] : [], runs)

  const isComplete = guarantees.report !== undefined && runs !== undefined
  return isComplete || (findings.violations.length > 0 && findings.holding.length === 0) ? findings : undefined
}

/** Says what can go wrong, whether the guarantees hold in every execution, and within which bounds. */
export function Answer() {
  const { question, case: explored, guarantees, status } = useExploration()
  const { report, error, states } = guarantees
  const findings = useFindings()
  const isChanged = useIsCodeChanged()
  const { plan } = usePlayer().run()
  const isSearching = status === 'searching' && !report
  const lead = report?.isFinished
    ? 'tried every order of'
    : isSearching
      ? 'is trying every order of'
      : 'tried orders of'
  const isCutShort = report !== undefined && !report.isFinished && !findings?.isViolated
  // A change is often unsafe only in a further case.
  const isWidening = isChanged && status === 'searching' && !findings?.isViolated
  // The bounds and conditions of the search do not apply to a violation that only a run has shown.
  const isFromRun = findings?.violations[0]?.counterexample.source !== undefined
  const leadsWithViolation = findings?.isViolated === true && (isFromRun || isChanged)
  const isFromFurtherCase = findings?.isViolated === true && findings.violations[0]?.caseIndex !== 0
  return (
    <>
      <div aria-live="polite">
        {isChanged ? <ChangeHeadline findings={findings} /> : <Headline findings={findings} />}
        {(error ?? isCutShort) && <p>{error ? withNodeDisplayNames(error, plan) : report?.whyIncomplete}</p>}
      </div>
      {question && explored && (
        <>
          {findings && leadsWithViolation && <Properties {...{ explored, findings }} />}
          <p className="explore-bounds">
            {error ? 'You asked about the executions' : `Faultline ${lead} the messages`}
            <BoundsSentence {...{ question, explored }} punctuation={error ? '.' : ':'} />
            {!error && (
              <span className="tabular-nums">{` ${formatStates(states)}${isSearching ? ' so far' : ''}.`}</span>
            )}
            {isFromFurtherCase && ' The counterexample is from a further case, which has its own bounds.'}
          </p>
          {(isSearching || isWidening) && <progress aria-label="Searching" />}
          {error && question.moment ? (
            <Button variant="outline" className="mt-3" onClick={() => changeQuestion({ moment: undefined })}>
              Explore from the start
            </Button>
          ) : (
            <MomentNotice question={question} />
          )}
          {!error && <Conditions {...{ explored, report }} />}
          <ProgressAnswer scenario={question.sandbox} isCancelled={status === 'cancelled'} />
          {findings && !leadsWithViolation && <Properties {...{ explored, findings }} />}
          {findings && <Details findings={findings} />}
          {isCutShort && !question.moment && <RandomFallback plan={explored.plan} />}
        </>
      )}
    </>
  )
}

function Headline({ findings }: { findings: Findings | undefined }) {
  const { case: explored, guarantees, outcomes, status } = useExploration()
  const { report, error } = guarantees
  const hasStall = useHasStall()

  const pending = status === 'searching' || report ? 'Trying every execution…' : 'No answer: the search was cancelled'
  const noAnswer = error ? 'No answer: the search could not run' : pending
  if (!findings || !explored) return hasStall ? <StallHeadline /> : <h3 className="explore-headline">{noAnswer}</h3>

  const blocking = report && describeBlocking(explored.problem, report, outcomes.report, explored.run)
  const results = describeResults(findings, blocking !== undefined || hasStall, explored.plan.protocol)
  const verdict = hasStall && !findings.isViolated ? STALL_SUMMARY : describeGuarantees(findings, report)
  const isSearching = !report && !findings.isViolated && !hasStall && status === 'searching'
  const isAllowed =
    !blocking &&
    !hasStall &&
    findings.violations.every(({ isGuaranteed, counterexample }) => !isGuaranteed && !counterexample.isHeldBack)
  const holds = !results && findings.holding.length > 0 && findings.unchecked.length === 0
  const outcome = findings.isViolated || hasStall ? 'violated' : holds ? 'holds' : undefined
  return (
    <>
      <h3 className="explore-headline" data-outcome={outcome}>
        {outcome && <Icon name={holds ? 'check' : 'octagon'} size={20} />}
        {results ?? verdict}
      </h3>
      {results && (
        <p className="explore-verdict">
          {[blocking, isAllowed && 'The algorithm does not rule that out.', !isSearching && `${verdict}.`]
            .filter(Boolean)
            .join(' ')}
        </p>
      )}
    </>
  )
}

/** The answer for a changed algorithm, which never gets a tick. */
function ChangeHeadline({ findings }: { findings: Findings | undefined }) {
  const { guarantees, status } = useExploration()
  const { protocol } = usePlayer().run().plan
  const hasStall = useHasStall()
  const awaitsProgress = useAwaitsProgress()

  const violated = findings?.violations.flatMap(({ isGuaranteed, counterexample }) =>
    isGuaranteed ? counterexample.verdict : [],
  )
  const failure = describeChangeViolations([...(violated ?? []), ...(hasStall ? [BLOCKED] : [])], protocol)
  if (failure) {
    return (
      <h3 className="explore-headline" data-outcome="violated">
        <Icon name="octagon" size={20} />
        {failure}
      </h3>
    )
  }

  const isFinished = status === 'done' && guarantees.report?.isFinished === true
  const isSearching = status === 'searching' || (isFinished && (awaitsProgress || !findings))
  const result = isFinished ? 'No violation found within these bounds' : 'The search is incomplete'
  return <h3 className="explore-headline">{isSearching ? 'Searching for a counterexample…' : result}</h3>
}

/** Names what holds and what can be violated, because “a guarantee” alone answers no exam question. */
function Properties({ explored, findings }: { explored: Case; findings: Findings }) {
  const { guarantees, further, isGrowing } = useExploration()
  const { violations, isViolated } = findings
  // Whether a write can be lost is never folded into the count.
  const holding = findings.holding.toSorted((a, b) => Number(isDurability(b)) - Number(isDurability(a)))
  const named = holding.length > MAX_NAMED_GUARANTEES ? holding.slice(0, MAX_NAMED_GUARANTEES - 1) : holding
  const others = holding.slice(named.length)
  const { isChanged } = explored.plan.protocol
  const ticks = [
    ...named,
    ...(others.length > 0 ? [{ title: `${others.length} more guarantees`, isFurther: false }] : []),
  ]
  const extent = isGrowing
    ? 'Trying larger cases…'
    : !isViolated && guarantees.report && describeFurtherCases(further.map(({ report }) => report))
  return (
    <>
      <ul aria-label="Properties" className="explore-properties">
        {violations.map((violation, i) => {
          const { counterexample, isGuaranteed, caseIndex, run } = violation
          const larger = further[caseIndex - 1]?.case
          return (
            <CounterexampleRow
              key={counterexample.verdict.check}
              isAlwaysOpen={isGuaranteed && i === 0}
              remark={describeViolation(violation)}
              explored={larger ?? explored}
              counterexample={counterexample}
            >
              {run && run !== counterexample && 'The steps are from the search, and can differ from those of the run. '}
              {larger && <CaseSummary {...larger} />}
            </CounterexampleRow>
          )
        })}
        {!isChanged &&
          ticks.map(({ title, isFurther }) => (
            <li key={title} className="explore-holding">
              <Icon name="check" size={16} />
              <span>
                <span className="sr-only">Holds: </span>
                <Prose text={title} /> {isFurther && <small>in a further case</small>}
              </span>
            </li>
          ))}
      </ul>
      {isChanged && holding.length > 0 && (
        <p className="explore-note">
          <Prose text={`Checked: ${listCheckNames(holding)}. A larger case may still fail.`} />
        </p>
      )}
      <p className="explore-note">
        <Prose text={describeOtherProperties(findings, explored.problem.guaranteeIds !== undefined).join(' ')} />
      </p>
      <p className="explore-note">{extent}</p>
    </>
  )
}

function RandomFallback({ plan }: { plan: RunPlan }) {
  const scenario = withFixedSettings(plan, plan.config)
  return (
    <div className="mt-4">
      <RandomAnswer key={JSON.stringify(scenario)} question="What can go wrong in random runs?" request={{ scenario }}>
        Finding nothing proves nothing.
      </RandomAnswer>
    </div>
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

function MomentNotice({ question }: { question: Question }) {
  const player = usePlayer()
  const { moment, whyNotFromHere } = question
  const isCurrent = usePlayerSelector(() =>
    moment
      ? isShown(moment, player) || showsWitnessOf(moment, player)
      : !isAfterFault(player) && !hasOtherRequests(player, question),
  )
  if (isCurrent) return null
  return (
    <p className="explore-notice">
      This answer is not about the moment on screen. {whyNotFromHere}
      {!whyNotFromHere && (
        <Button variant="outline" onClick={() => exploreFromHere(player)}>
          Explore from here
        </Button>
      )}
    </p>
  )
}
