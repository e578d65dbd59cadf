import { useId } from 'react'
import type { GoalSpec } from '../../../core/engine/scenario.ts'
import { isGoalAlreadyReached, findChangedLockedFields } from '../../../runtime/exercise-grading/attempt.ts'
import type { ExerciseGoal } from '../../../runtime/lecture/lecture.ts'
import { isSameJsonValue } from '../../../runtime/share-link/edits.ts'
import { simulateToTime } from '../../../runtime/player/session.ts'
import { metricsAt, verdictsAt } from '../../../runtime/verdicts.ts'
import { translate } from '../../../lib/i18n.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { type PlacedPart, changePart } from '../editor/store.ts'
import { GoalForm } from './GoalForm.tsx'
import { openHandIns } from './submissions-store.ts'
import { SimplestSolution } from './SimplestSolution.tsx'
import { strings } from './strings.ts'
import { complain } from '../../share/open.ts'
import { sentenceOf, type Judges } from './goal-options.ts'

/** What the audience is to bring about in a part, if anything. */
export function Exercise({ place }: { place: PlacedPart }) {
  const { key, part } = place
  const work = useWorkspace()
  usePlayerState()
  const id = useId()
  const run = work.player.run()
  const end = simulateToTime(run.timeline, run.plan.endsAt)
  const { protocol } = work
  const judges: Judges = { verdicts: verdictsAt(run, end), measures: metricsAt(run, end), protocol }
  const set = (goal?: ExerciseGoal) =>
    changePart(key, ({ goal: _goal, ...before }) => ({ ...before, ...(goal && { goal }) }))
  const { goal } = part
  const own = goalOfScenario(work)
  const begin = () => {
    const reached = firstWish(judges)
    set({ say: sentenceOf(reached, judges), reached })
  }
  return (
    <section aria-labelledby={id} className="my-4 border-y border-line py-3">
      <p id={id} className="text-14 font-semibold">
        {strings.exercise()}
      </p>
      {goal ? (
        <>
          <GoalForm goal={goal} judges={judges} onChange={set} />
          {isGoalAlreadyReached(run, goal.reached) ? (
            <p role="alert" className="mt-2 text-14 font-semibold text-lost">
              {strings.isReachedAtOnce()}
            </p>
          ) : (
            <SimplestSolution
              key={JSON.stringify([goal.reached, run.plan.scenario])}
              goal={goal.reached}
              given={run.plan}
            />
          )}
          <div className="mt-2 flex flex-wrap items-center justify-between gap-2">
            <Button variant="link" className="text-14" onClick={() => set()}>
              {strings.remove()}
            </Button>
            <Button variant="outline" className="text-14" onClick={() => void openHandIns(place).catch(complain)}>
              {strings.handIns()}
            </Button>
          </div>
        </>
      ) : (
        <>
          <p className="text-14 text-muted">{strings.exerciseHint()}</p>
          {own && (
            <div className="mt-2 flex items-center gap-3">
              <p className="min-w-0 flex-1">{translate(own.say)}</p>
              <Button variant="outline" className="text-14" onClick={() => set(own)}>
                {strings.setThis()}
              </Button>
            </div>
          )}
          <Button variant="link" className="text-14" onClick={begin}>
            {strings.ownGoal()}
          </Button>
        </>
      )}
    </section>
  )
}

/** As long as the run is that of the scenario. */
function goalOfScenario({ origin, player }: Workspace): ExerciseGoal | undefined {
  const { goal: say, reached } = origin.lesson ?? {}
  const { scenario } = player.run().plan
  const { script, knobs = {}, rulesOff = [] } = scenario
  const isItsOwn =
    findChangedLockedFields(scenario, origin).length === 0 &&
    isSameJsonValue([script, knobs, rulesOff], [origin.script, origin.knobs ?? {}, origin.rulesOff ?? []])
  return say !== undefined && reached && isItsOwn ? { say, reached } : undefined
}

/** Something that the run does not bring about by itself. */
function firstWish({ verdicts }: Judges): GoalSpec {
  const kept = verdicts.find(({ holds }) => holds === true)
  const { check = '' } = kept ?? verdicts[0] ?? {}
  return { expect: [{ check, holds: kept === undefined }], faultsMax: 1 }
}
