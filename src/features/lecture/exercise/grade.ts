import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'
import { gradeLink, type ExerciseSpec, type SubmissionGrade } from '../../../runtime/exercise-grading/grade.ts'
import { createBatchWorker } from '../../batch/worker-pool.ts'
import { strings } from './strings.ts'
import { formatList } from '../../../view-model/scene/display-names.ts'
import { translate } from '../../../lib/i18n.ts'
import { whyNot } from '../../lesson/attempt.ts'

const catalog = { ids: scenarioIds, loadScenario, loadProtocolFor }

/** No run that a page would open takes as long. */
const LONGEST_MS = 30_000

let player: ReturnType<typeof createBatchWorker> | undefined

/** Judges what was handed in, while the page goes on. */
export async function judged(link: string, exercise: ExerciseSpec): Promise<SubmissionGrade> {
  player ??= createBatchWorker()
  const { api: call, guard: hear, terminate: dismiss } = player
  let timer: ReturnType<typeof setTimeout> | undefined
  const tooLong = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('too long')), LONGEST_MS)
  })
  try {
    const judging = gradeLink(link, exercise, catalog, (...run) => hear(call.replay(...run)))
    return await Promise.race([judging, tooLong])
  } catch {
    dismiss()
    player = undefined
    return { kind: 'broken', problem: strings.notJudged() }
  } finally {
    clearTimeout(timer)
  }
}

export const isReached = (judgement: SubmissionGrade | undefined): boolean =>
  judgement?.kind === 'judged' && judgement.state === 'reached'

/** Whether a run reaches the goal, and if not, what is missing. */
export function judgementText(judgement: SubmissionGrade): string {
  switch (judgement.kind) {
    case 'broken':
      return translate(judgement.problem)
    case 'elsewhere':
      return strings.elsewhere({ title: translate(judgement.title) })
    case 'strange':
      return strings.strange({ what: formatList(judgement.changedFields.map((each) => strings[each]())) })
    case 'untouched':
      return strings.untouched()
    case 'judged':
      return judgement.state === 'reached' ? strings.reached() : strings.missed({ why: whyNot(judgement) })
  }
}
