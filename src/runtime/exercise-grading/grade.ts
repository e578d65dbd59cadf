import type { Protocol } from '../../core/engine/protocol.ts'
import type { GoalSpec, Scenario } from '../../core/engine/scenario.ts'
import type { HandedIn } from '../share-link/document.ts'
import { isSame } from '../share-link/edits.ts'
import { inWords, LinkError } from '../share-link/error.ts'
import { openLink, type Catalog, type OpenedRun } from '../share-link/share.ts'
import { momentAt } from '../player/session.ts'
import { Run } from '../run.ts'
import { strangeIn, triedAt, type Given, type Tried } from './attempt.ts'

/** What is to be reached, in which run: as whoever set it has it. */
export interface Exercise {
  readonly goal: GoalSpec
  readonly told: Scenario
}

/** What has become of a link that was handed in. */
export type Judgement = Partial<HandedIn> &
  (
    | { readonly kind: 'broken'; readonly problem: string }
    | { readonly kind: 'elsewhere'; readonly title: string }
    | { readonly kind: 'strange'; readonly strange: readonly Given[] }
    /** Nobody has done anything in it. */
    | { readonly kind: 'untouched' }
    | Judged
  )

interface Judged extends Tried {
  readonly kind: 'judged'
  readonly done: Done
  /** It played otherwise where it was made: with another Faultline. */
  readonly isOtherwise: boolean
}

/** What somebody has done in a run, and how it was set. */
export type Done = Required<Pick<Scenario, 'script' | 'knobs' | 'rulesOff'>>

interface Played extends Tried {
  readonly checksum: string
}

/** Plays what was done in the run of the exercise: here, or where the page does not wait for it. */
type Play = (done: Done, exercise: Exercise) => Promise<Played>

/**
 * Judges what was handed in by playing it. Of the link it takes the acts alone: world, end and goal are those of the exercise, and what the
 * link says of its own run counts for nothing.
 */
export async function gradeLink(link: string, exercise: Exercise, catalog: Catalog, play: Play): Promise<Judgement> {
  try {
    const opened = await openLink(link, catalog)
    return { ...opened.handedIn, ...(await judgeRun(opened, exercise, play)) }
  } catch (error) {
    const told = inWords(error)
    if (told instanceof LinkError) return { kind: 'broken', problem: told.message }
    throw error
  }
}

async function judgeRun({ scenario, shared }: OpenedRun, exercise: Exercise, play: Play): Promise<Judgement> {
  const { told } = exercise
  if (scenario.id !== told.id || scenario.protocol !== told.protocol) {
    return { kind: 'elsewhere', title: scenario.title }
  }
  const strange = strangeIn(scenario, told)
  if (strange.length > 0) return { kind: 'strange', strange }
  const { script, knobs = {}, rulesOff = [] } = scenario
  const done = { script, knobs, rulesOff }
  const given = { script: told.script, knobs: told.knobs ?? {}, rulesOff: told.rulesOff ?? [] }
  if (isSame(done, given)) return { kind: 'untouched' }
  const { checksum, ...tried } = await play(done, exercise)
  // Whoever has played on past the end has another run to compare with.
  const isComparable = shared !== undefined && scenario.endMs === told.endMs
  const isOtherwise = isComparable && shared.checksum !== checksum
  return { kind: 'judged', ...tried, done, isOtherwise }
}

/** Throws a `ScenarioError` for a run that may never end. */
export function playDone(done: Done, { told, goal }: Exercise, protocol: Protocol): Played {
  const run = Run.create({ ...told, stops: [], beats: [], ...done }, protocol)
  const { timeline, plan } = run
  const tried = triedAt(run, momentAt(timeline, plan.endsAt), told, goal)
  return { ...tried, checksum: timeline.checksum() }
}
