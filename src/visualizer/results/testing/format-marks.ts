import type { RunPlan } from '#engine/simulator/plan.ts'
import { formatMessageMark, getMarkedNodes, isTrueAt, type Mark } from '#visualizer/scene/highlight.ts'
import { getNodeName } from '#visualizer/scene/text/format.ts'
import type { Result } from '../result.ts'

/** Returns the marks that appear with a result, and those of messages, which may end a moment later. */
export const getFirstMarks = ({ marks, at }: Result): readonly Mark[] =>
  marks.filter((mark) => mark.is === 'message' || isTrueAt(mark, at))

/** Returns one line for a golden file: `S2 [waiting] waits for REPLY; S2 → S4 REQUEST dropped`. */
export const formatMarks = (marks: readonly Mark[], plan: RunPlan): string =>
  marks.map((mark) => formatMark(mark, plan)).join('; ')

function formatMark(mark: Mark, plan: RunPlan): string {
  const names = getMarkedNodes(mark).map((id) => getNodeName(plan, id))

  switch (mark.is) {
    case 'label':
      return `${names[0]} [${mark.look}] ${mark.text}${mark.detail ? ` (${mark.detail})` : ''}`
    case 'loss':
      return `${names.join(' and ')} [${mark.status}] ${mark.text}`
    case 'message':
      return `${names.join(' → ')} ${formatMessageMark(mark)}`
    case 'conflict':
      return `${names.join(' – ')} [${mark.isCycle ? 'cycle' : 'conflict'}]`
  }
}
