import { getUserScriptEdits, getEditInterventions, hasSameJsonText } from '#core/engine/scenario/user-edits.ts'
import type { Micros } from '#core/engine/protocol.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { describeIntervention } from '#view-model/scene/text/intervention-labels.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import type { Run } from '#runtime/run.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { findEditEffect } from '../edit-effect.ts'
import type { CounterfactualClaim, CounterfactualFinding } from '../claims.ts'
import { describeFinding } from '../text/finding.ts'
import { getRunPairForEdit } from '../run-pair.ts'
import { verifyEditEffect } from './effect-checks.ts'
import type { RandomlyEditedRun, AppliedScriptEdit } from './edited-runs.ts'
import { RunOracle } from './run-oracle.ts'
import { verifyWording, NARRATION_TOO_LONG_ERROR } from './wording-checks.ts'

export interface NarrationCheckResult {
  readonly at: Micros
  readonly text: string
  readonly problems: readonly string[]
}

/** Checks the generated explanation of each user edit against fresh replays with and without that edit. */
export function verifyEditedRun(edited: RandomlyEditedRun): readonly NarrationCheckResult[] {
  const { run, edits, sampleTimes } = edited
  const { plan } = run
  const oracle = new RunOracle(plan.scenario, plan.protocol)
  const otherOracles = new Map<AppliedScriptEdit, RunOracle>()
  return sampleTimes.flatMap((at): readonly NarrationCheckResult[] =>
    edits.flatMap((edit) => {
      const { intervention, isRemoved } = edit
      if (Math.round(intervention.atMs * 1000) > at) return []
      const userEdit = getUserScriptEdits(plan).find((candidate) =>
        getEditInterventions(candidate).some((part) => hasSameJsonText(part, intervention)),
      )
      // Skip edits that were merged with another one, or undone or replaced by it.
      if (!userEdit) return []
      const script = [
        ...plan.script.filter((entry) => entry !== intervention),
        ...(isRemoved ? [intervention] : (userEdit.replaced ?? [])),
      ].toSorted((a, b) => a.atMs - b.atMs)
      const otherOracle = otherOracles.get(edit) ?? new RunOracle(plan.scenario, plan.protocol, script)
      otherOracles.set(edit, otherOracle)
      const finding = findEditEffect(getRunPairForEdit(run, userEdit)!, run.timeline.momentAt(at))
      const sentences = describeFinding(finding, plan, at >= plan.endsAt)
      if (finding.now.length === 0) return [{ at, text: '', problems: ['the finding has no claims'] }]
      const wasSkipped = oracle.trace.some(
        (event) =>
          event.kind === 'script' && !event.applied && event.at <= at && plan.script[event.line] === intervention,
      )
      const isLast = edit === edits.findLast((other) => Math.round(other.intervention.atMs * 1000) <= at)
      const prefix = isLast ? '' : `of ${describeIntervention(intervention, plan)}: `
      const problems = [
        ...verifyEditEffect(finding, oracle, otherOracle, at, edit),
        ...findVerdictMismatches(finding, run, script, at),
        // Earlier edits are shown in a panel, where the length limit does not apply.
        ...verifyWording(sentences, finding, plan).filter((error) => isLast || error !== NARRATION_TOO_LONG_ERROR),
      ]
      if (wasSkipped && !userEdit.replaced && finding.now[0]?.is !== 'notApplied')
        problems.push('the text omits that the edit did not apply')
      return [{ at, text: prefix + [sentences.now, sentences.without].filter(Boolean).join(' '), problems }]
    }),
  )
}

const NO_EFFECT_CLAIMS = new Set(['notApplied', 'already', 'noClock', 'unchanged', 'unnoticed', 'unharmed'])

type CheckResults = Map<string, boolean | null>

/** Returns an error wherever the reported effect of an edit disagrees with the guarantee checkers. */
function findVerdictMismatches(
  { now, without }: CounterfactualFinding,
  run: Run,
  script: readonly Intervention[],
  at: Micros,
): readonly string[] {
  const [results, otherResults] = [run, run.edit(script)].map((side) => {
    side.timeline.advanceTo(at)
    return new Map(verdictsAt(side, side.timeline.momentAt(at)).map(({ check, holds }) => [check, holds]))
  }) as [CheckResults, CheckResults]
  const findMismatches = (claims: readonly CounterfactualClaim[], checks: CheckResults) =>
    claims.flatMap((claim) =>
      claim.is === 'guarantee' && checks.get(claim.guaranteeId) !== claim.holds
        ? [`the checker disagrees about ${claim.guaranteeId}`]
        : [],
    )
  const differing = [...results].filter(([check, holds]) => (holds === false) !== (otherResults.get(check) === false))
  return [
    ...findMismatches(now, results),
    ...findMismatches(without, otherResults),
    ...(without.length === 0 && now.every(({ is }) => NO_EFFECT_CLAIMS.has(is))
      ? differing.map(([check]) => `unreported verdict difference for ${check}`)
      : []),
  ]
}

export const describeAppliedEdits = ({ run: { plan }, edits }: RandomlyEditedRun): string =>
  edits
    .map(({ intervention, isRemoved }) => {
      const text = `${formatTime(intervention.atMs * 1000, plan)} ${describeIntervention(intervention, plan)}`
      return isRemoved ? `without: ${text}` : text
    })
    .join(' | ')
