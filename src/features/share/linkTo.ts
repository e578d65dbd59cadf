import { ignoreScenarioError, LimitExceededError } from '../../core/engine/errors.ts'
import { toPortableRun } from '../../runtime/player/stops.ts'
import { LinkError } from '../../runtime/share-link/error.ts'
import { computeRunChecksum } from '../../ui/state/time-slicing.ts'
import { getShownRunSource, type Workspace } from '../../ui/state/workspace.ts'
import { toLinkMoment } from '../../ui/state/link-moment.ts'
import { createStepLimitError, defaultBudget, getStepLimit } from '../../core/engine/budget.ts'
import { type Timeline } from '../../core/engine/timeline.ts'

/**
 * The run that is shown, at the moment that is shown: the part of the address from `#` on. Throws a `LinkError`, also where no page would
 * play it.
 */
export async function linkTo(work: Workspace): Promise<string> {
  const { timeline, plan } = work.player.run()
  try {
    // An extended run has a larger budget than the page that opens the link.
    const limit = getStepLimit(plan, defaultBudget)
    if (timeline.simulatedSteps <= limit) await computeRunChecksum(timeline)
    if (timeline.simulatedSteps > limit) throw createStepLimitError(plan, limit)
  } catch (error) {
    if (!(error instanceof LimitExceededError)) throw error
    throw new LinkError(
      `No page opens a link to this run: at ${error.path} it has ${error.found}.`,
      'Let it end sooner, or ask for less.',
    )
  }
  return linkWith(timeline.checksum(), work)
}

/** At once: the run is not played for it, so the link says nothing of what it comes to. Of links of version 1 nobody compares that. */
export const linkAtOnce = (work: Workspace): Promise<string> => linkWith('AAAA', work, 1)

/** The same with four characters for which the run need not be played to its end. */
export async function linkWith(checksum: string, work: Workspace, protocolVersion?: number): Promise<string> {
  const { createShareLink: makeLink } = await import('../../runtime/share-link/share-run.ts')
  const { player } = work
  const { moment } = player.getState()
  const { origin, isPreset, variant } = getShownRunSource(work)
  const run = player.run()
  const { protocol } = run.plan
  return makeLink(
    {
      origin,
      isPreset,
      ...(variant !== undefined && { variant }),
      ...toPortableRun(run),
      moment: toLinkMoment(run.timeline, moment),
      protocolVersion: protocolVersion ?? protocol.version,
      checksum,
    },
    protocol,
  )
}

/** Most runs are shorter than this, so their checksum appears in the first render. */
const STEPS_IN_RENDER = 5000

/** Returns the checksum if it is known or cheap, else ''. A view that uses `useLink` renders again once it is known. */
export const peekChecksum = (timeline: Timeline): string =>
  ignoreScenarioError(() => timeline.advanceChecksum(STEPS_IN_RENDER)) ? timeline.checksum() : ''
