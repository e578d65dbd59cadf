import { useEffect, useEffectEvent, useState } from 'react'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { RunPlan } from '../../../core/engine/run-plan.ts'
import type { Scenario } from '../../../core/engine/scenario-schema.ts'
import { scenarioLoader, toExerciseTemplate } from '../../../grading/goal/load-exercise.ts'
import { translate } from '../../../lib/i18n.ts'
import { omit } from '../../../lib/omit.ts'
import { findChangedLockedFields } from '../../../runtime/exercise-grading/evaluate-goal-attempt.ts'
import { toExerciseSolution } from '../../../runtime/exercise-grading/grade.ts'
import type { StudentExerciseVariant, ExerciseTemplate } from '../../../runtime/exercise-grading/student-variant.ts'
import type { ExerciseGoal } from '../../../runtime/lecture/lecture-schema.ts'
import { openShareLink } from '../../../runtime/share-link/create-and-open-link.ts'
import { CommitOnBlurTextField } from '../../../ui/components/form-fields.tsx'
import { SingleFieldForm } from '../../../ui/components/SingleFieldForm.tsx'
import { useUiStore } from '../../../ui/state/ui-store.ts'
import { formatTime } from '../../../view-model/scene/format-names-and-times.ts'
import { runInWorker, type WorkerApi } from '../../../ui/browser/workers.ts'
import { showFileOrLinkError } from '../../share/link-trust-and-errors.ts'
import { strings } from './strings.ts'

interface VariantOptionsProps {
  readonly goal: ExerciseGoal
  readonly basePlan: RunPlan
  readonly origin: Scenario
  readonly onChange: (goal: ExerciseGoal) => void
}

const SAMPLE_IDS = Array.from({ length: 20 }, (_, index) => `student${index + 1}@example.edu`)
const MAX_LABEL_CHARS = 60

/** Turns per-student variants on or off, previews one, and says how well they resist copying. */
export function StudentVariantControls(props: VariantOptionsProps) {
  const { goal, onChange } = props
  return (
    <div className="mt-2 text-14">
      <label className="flex min-h-11 items-center gap-3 font-semibold">
        <input
          type="checkbox"
          className="size-5 shrink-0"
          checked={goal.perStudent !== undefined}
          onChange={({ target }) => onChange(target.checked ? { ...goal, perStudent: {} } : omit(goal, 'perStudent'))}
        />
        {strings.perStudent()}
      </label>
      <p className="text-muted">{goal.perStudent ? strings.perStudentHint() : strings.sameRunHint()}</p>
      {goal.perStudent && <VariantDetails {...props} />}
    </div>
  )
}

function VariantDetails({ goal, basePlan, origin, onChange }: VariantOptionsProps) {
  const { perStudent = {} } = goal
  const [sampleId, setSampleId] = useState('ana@example.edu')
  const exercise = toExerciseTemplate(goal, basePlan.scenario, origin)
  const variant = useWorkerResult([exercise, sampleId], (api) => api.deriveVariant(exercise, sampleId))
  const problem = variant?.problem
  const setLabel = (text: string) => {
    const isDefault = text === '' || text === strings.defaultStudentIdLabel()
    const label = !isDefault && { studentIdLabel: text.slice(0, MAX_LABEL_CHARS) }
    onChange({ ...goal, perStudent: { ...omit(perStudent, 'studentIdLabel'), ...label } })
  }
  const readSolution = async (link: string) => {
    const { scenario } = await openShareLink(link, scenarioLoader)
    if (scenario.id !== basePlan.scenario.id || findChangedLockedFields(scenario, basePlan.scenario).length > 0)
      useUiStore.getState().showToast({ text: strings.otherRun() })
    else onChange({ ...goal, perStudent: { ...perStudent, solution: toExerciseSolution(scenario) } })
  }
  return (
    <div className="grid gap-2 wrap-anywhere">
      <div>
        <CommitOnBlurTextField
          label={strings.studentIdLabel()}
          value={perStudent.studentIdLabel ?? strings.defaultStudentIdLabel()}
          onChange={setLabel}
        />
        <CommitOnBlurTextField label={strings.sampleId()} value={sampleId} onChange={setSampleId} />
      </div>
      <output>
        {variant === undefined && strings.deriving()}
        {variant === null && strings.derivationFailed()}
        {problem && <span className="font-semibold">{strings[problem]()}</span>}
        {variant && !problem && <VariantPreview variant={variant} exercise={exercise} basePlan={basePlan} />}
      </output>
      {variant && (!problem || problem === 'noCandidate') && <CopyResistance exercise={exercise} />}
      {(problem === 'noSolution' || perStudent.solution) && (
        <SingleFieldForm
          label={strings.ownSolution()}
          submitLabel={strings.readLink()}
          urlPlaceholder={strings.ownSolution()}
          onSubmit={(link) => void readSolution(link).catch(showFileOrLinkError)}
        />
      )}
      {perStudent.solution && <p className="font-semibold">{strings.solutionInLink()}</p>}
    </div>
  )
}

function VariantPreview(props: { variant: StudentExerciseVariant; exercise: ExerciseTemplate; basePlan: RunPlan }) {
  const { variant, exercise, basePlan } = props
  const { renamed, shiftMs } = variant.transform
  const names = renamed.map(({ from, to }) => strings.renamed({ from: from.name, to: to.name }))
  const sentences = [
    names.length > 0 && `${names.join(', ')}.`,
    shiftMs > 0 && strings.shifted({ time: formatTime(msToMicros(shiftMs), basePlan) }),
    variant.hint === undefined && exercise.hint !== undefined && strings.hintHidden(),
  ]
  return (
    <span className="block border-s-2 border-line ps-3">
      <span className="block font-semibold">{translate(variant.say)}</span>
      {sentences.filter(Boolean).join(' ')}
    </span>
  )
}

function CopyResistance({ exercise }: { exercise: ExerciseTemplate }) {
  const report = useWorkerResult(exercise, (api) => api.sampleVariants(exercise, SAMPLE_IDS))
  const students = SAMPLE_IDS.length
  if (!report)
    return <output className="text-muted">{report === undefined && strings.sampling({ count: students })}</output>
  const { distinctCount: distinct, originalCount, solvedByClassmateCount: classmate } = report
  if (originalCount === students) return <output className="font-semibold">{strings.noVariants({ students })}</output>
  const sentences = [
    strings.sample({ students, distinct, classmate, original: report.solvedByOriginalCount }),
    originalCount > 0 && strings.sampleOriginals({ count: originalCount }),
    classmate > students / 2 ? strings.weakVariants() : strings.adaptable(),
  ]
  return <output>{sentences.filter(Boolean).join(' ')}</output>
}

/** The pause before a computation starts, so that typing does not start a worker for each key. */
const START_DELAY_MS = 400

/** Runs `compute` in a worker whenever `input` changes. Returns undefined meanwhile, and null if it fails. */
function useWorkerResult<Result>(
  input: unknown,
  compute: (api: WorkerApi<'batch'>) => Promise<Result>,
): Result | null | undefined {
  const key = JSON.stringify(input)
  const [state, setState] = useState<{ readonly key: string; readonly result: Result | null }>()
  const run = useEffectEvent(compute)
  useEffect(() => {
    const controller = new AbortController()
    const start = async () => {
      const result = await runInWorker('batch', (api) => run(api), controller.signal).catch(() => null)
      if (!controller.signal.aborted) setState({ key, result })
    }
    const timer = setTimeout(() => void start(), START_DELAY_MS)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [key])
  return state?.key === key ? state.result : undefined
}
