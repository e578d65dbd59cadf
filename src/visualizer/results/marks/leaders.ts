import type { NodeId } from '#engine/simulator/protocol.ts'
import type { LabelMark, Mark } from '#visualizer/scene/highlight.ts'
import type { Candidate } from '../candidate.ts'
import type { Context } from '../context.ts'
import { getTenures, type Tenure } from '../finding/leaders.ts'
import { endBy, toLabelMarks } from './labels.ts'

/** The labels of leaders. Each lasts as long as its server has that role. */

const getTitle = (context: Context): string =>
  context.rules?.leaderTitle?.(context) ?? context.plan.protocol.leaderTitle ?? 'leader'

const findTenure = (node: NodeId | undefined, { at, context }: Candidate): Tenure | undefined =>
  getTenures(context.run).findLast(({ start }) => start.node === node && start.at <= at)

export function markTakeover(result: Candidate): readonly Mark[] {
  const { what, nodes, context } = result
  const tenure = findTenure(nodes[0], result)
  if (!tenure) return []
  if (what.is !== 'takeover') return markSuccession(tenure, result)

  const title = getTitle(context)
  const words = nodes.includes(what.former)
    ? { text: `${title} again` }
    : { text: `new ${title}`, detail: `after ${context.names(what.former)}` }
  return [{ ...markLeader(tenure), ...words }, ...markFormerLeader(tenure, `was ${title}`, result)]
}

/** The crown keeps moving, so it is known only for the observed time. */
function markSuccession(first: Tenure, result: Candidate): readonly Mark[] {
  const { context } = result
  const tenures = getTenures(context.run).filter(({ start }) => start.group === first.start.group)
  const later = tenures.slice(tenures.indexOf(first))
  const previous = tenures.slice(tenures.indexOf(first) - 1).filter(({ end }) => end?.up === 'up')

  return endBy(context.run.to, [
    ...later.map((tenure) => ({ ...markLeader(tenure), text: `new ${getTitle(context)}`, detail: 'yet again' })),
    ...previous.flatMap((tenure) => markFormerLeader(tenure, 'deposed', result)),
  ])
}

function markLeader({ start: { node, at, event }, end }: Tenure): Omit<LabelMark, 'text'> {
  return { is: 'label', look: 'leader', node, event, since: at, until: end?.at }
}

function markFormerLeader({ end }: Tenure, text: string, { context }: Candidate): readonly LabelMark[] {
  if (!end) return []

  const { node, at, step } = end
  const next = getTenures(context.run).find(({ start }) => start.node === node && start.step >= step)
  return endBy<LabelMark>(next?.start.at, [{ is: 'label', look: 'notice', node, text, since: at }])
}

/** Marks a split brain that is over, or that only its protocol has found. */
export function markRivals(result: Candidate): readonly Mark[] {
  const { nodes, since, duration, context } = result
  const title = getTitle(context)
  const ends = nodes.flatMap((node) => findTenure(node, result)?.end?.at ?? [])
  const end = duration === undefined ? Math.min(...ends) : since

  const conflict = { is: 'conflict', nodes, isCycle: false, since } as const
  const rivals = [...toLabelMarks({ text: title }, result), conflict]
  if (end === Infinity) return rivals

  const detail = duration ? `for ${context.formatDuration(duration)}` : undefined
  const former = toLabelMarks({ text: `was also ${title}`, detail }, result)
  return [...endBy(end, rivals), ...former.map((mark) => ({ ...mark, since: end }))]
}
