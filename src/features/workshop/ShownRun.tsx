import { useEffect, useState } from 'react'
import type { Plan } from '../../core/engine/plan.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { humanizeText } from '../../view-model/scene/narrate.ts'
import type { GradedRun } from '../../runtime/challenge-grading/grade.ts'
import { usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { ask } from './grader-pool.ts'
import type { Judging } from './useGrading.ts'
import { strings } from './strings.ts'

/** What the promises of the rung say of the run on the stage: one of the twenty, or one that somebody has made. The story tells its own. */
export function ShownRun({ rung, judging: { trials, story } }: { rung: Challenge; judging: Judging }) {
  const { origin, player } = useWorkspace()
  const { canUndo } = usePlayerState()
  const { plan } = player.run()
  const number = canUndo ? 0 : trials.findIndex((trial) => trial?.scenario === origin) + 1
  const other = useTrial(rung, canUndo ? plan : undefined)
  const trial = trials[number - 1] ?? other
  if (!trial || (!canUndo && origin === story?.scenario)) return null
  const why = (trial.violation ?? trial.verdicts.find(({ holds }) => holds === null))?.why
  const run = number > 0 ? strings.runNumber({ number }) : strings.yourRun()
  return (
    <p className="my-1 border-s-4 border-ink ps-2 leading-snug">
      <strong>{run}</strong> {trial.holds === null && `${strings.isUndecided()} `}
      {trial.holds || why === undefined ? strings.keptAll() : translate(humanizeText(why, plan))}
      {trial.violation && (
        <button
          type="button"
          className="ms-2 underline underline-offset-4"
          onClick={() => player.seek(trial.violation?.at ?? plan.endsAt)}
        >
          {strings.toBreak()}
        </button>
      )}
    </p>
  )
}

function useTrial(rung: Challenge, plan: Plan | undefined): GradedRun | undefined {
  const [found, setFound] = useState<{ readonly plan: Plan; readonly trial: GradedRun }>()
  useEffect(() => {
    if (!plan) return undefined
    const stopping = new AbortController()
    ask((judge) => judge.judge(rung, { ...plan.scenario, script: plan.script }), stopping.signal).then(
      (trial) => setFound({ plan, trial }),
      // Nothing is said of it then, and the panel still has the lab's own checks.
      () => undefined,
    )
    return () => stopping.abort()
  }, [rung, plan])
  return found?.plan === plan ? found?.trial : undefined
}
