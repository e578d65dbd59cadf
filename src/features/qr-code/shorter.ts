import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Run } from '../../runtime/run.ts'
import { createSingleRunWorkspace, getShownRunSource, type Workspace } from '../../ui/state/workspace.ts'
import { toAudienceLecture, encodeLecture } from '../../runtime/share-link/lecture-link.ts'
import { decodeRunLink, encodeRunLink } from '../../runtime/share-link/run-link.ts'
import type { Lecture, LecturePart } from '../../runtime/lecture/lecture.ts'

/** The scenario that the shown run was made of, at the same moment and with nothing done to it. */
export const untouched = (work: Workspace): Workspace =>
  createSingleRunWorkspace(work.player.getState().at, work, madeOf(work))

/**
 * The shown run at the same moment, with everything done in it, and without the stops that were written for it: a scenario of the library
 * has its own title and stops again, any other none. Undefined where nothing is shorter for it.
 */
export function untold(work: Workspace): Workspace | undefined {
  const run = work.player.run()
  const { scenario } = run.plan
  const { origin, isPreset } = getShownRunSource(work)
  const { title, stops = [] } = isPreset ? madeOf(work).plan.scenario : { title: scenario.title }
  const isTold = JSON.stringify([title, stops]) === JSON.stringify([scenario.title, scenario.stops ?? []])
  if (isTold) return undefined
  const short = createSingleRunWorkspace(work.player.getState().at, work, run.annotate({ title, stops }))
  return isPreset ? short : { ...short, origin: { ...origin, stops } }
}

function madeOf(work: Workspace): Run {
  const { origin, variant } = getShownRunSource(work)
  return work.player.run().derive(variant === undefined ? origin : applyVariant(origin, variant))
}

/** One part of a lecture by itself, with its exercise, for the audience. */
export interface PartLink {
  readonly link: string
  /** Without the stops that were written for its run: for them there was no room. */
  readonly isUntold: boolean
}

/** Undefined where its run alone is too long. Every part of the lecture must be one that links can hold. */
export function linkOfPart(part: LecturePart, fits: (link: string) => boolean): PartLink | undefined {
  const whole = linkTo(part)
  if (fits(whole)) return { link: whole, isUntold: false }
  const short = linkTo(withoutStops(part))
  return fits(short) ? { link: short, isUntold: true } : undefined
}

const linkTo = (part: LecturePart): string => {
  const alone: Lecture = { lecture: 1, title: '', parts: [part] }
  return encodeLecture(toAudienceLecture(alone))
}

/** A scenario of the library has its own again; which of them belong to the lecture was said of others. */
function withoutStops({ from: _from, to: _to, ...part }: LecturePart): LecturePart {
  if (part.run === undefined) return part
  const { retold: _retold, ...run } = decodeRunLink(part.run)
  const { stops: _stops, ...edits } = run.edits
  const { base } = run
  const own = 'scenario' in base && { base: { scenario: { ...base.scenario, stops: [] } } }
  return { ...part, run: encodeRunLink({ ...run, ...own, edits }) }
}
