import { useEffect, useMemo, useState } from 'react'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { ScenarioError, formatValue } from '../../core/engine/errors.ts'
import { applyVariant } from '../../core/engine/parse-scenario.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import type { LecturePart } from '../../runtime/lecture/lecture.ts'
import { LinkError } from '../../runtime/share-link/error.ts'
import { openShareLink } from '../../runtime/share-link/share-run.ts'
import { locateAllStops } from '../../runtime/player/sync.ts'
import { getActiveStops } from '../../runtime/player/stops.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { translate } from '../../lib/i18n.ts'
import { strings } from './playback/strings.ts'
import { enqueueBackgroundJob, recordRun, createRun } from '../../ui/state/time-slicing.ts'
import { omit } from '../../lib/omit.ts'

/** What is shown of a part without playing it. */
export interface About {
  /** As the scenario has it. */
  readonly title: string
  /** The scenario of the library that it is, or was made of: its picture stands for it. */
  readonly id?: string
  /** Undefined: not loaded yet. */
  readonly questions?: readonly string[]
}

/** For a run that is in no library. */
const MINUTES = 5

/** What is planned for a part, or what its scenario takes. */
export const minutesOf = ({ minutes, scenario = '' }: LecturePart): number =>
  minutes ?? scenarioCards.get(scenario)?.minutes ?? MINUTES

/** Throws a `ScenarioError` or a `LinkError` for a part that cannot be opened. */
async function aboutPart(part: LecturePart, signal?: AbortSignal): Promise<About> {
  const { id, scenario, words } = await playedIn(part)
  const { from = 1, to = Infinity } = part
  const isWhole = from === 1 && to === Infinity
  let asking = scenario.stops ?? []
  if (!isWhole || words) {
    const run = createRun(scenario, await loadProtocolFor(scenario), words)
    // The order of the stops is known only once the run has been simulated.
    if (!isWhole) await recordRun(run, () => signal?.throwIfAborted())
    asking = isWhole
      ? getActiveStops(run.plan)
      : locateAllStops(run)
          .slice(from - 1, to)
          .map(({ stop }) => stop)
  }
  return {
    title: scenario.title,
    ...(id !== undefined && { id }),
    questions: asking.flatMap(({ ask }) => ask ?? []),
  }
}

interface Played {
  readonly id?: string
  readonly scenario: Scenario
  /** The run that its words were written for, if that may be another one. */
  readonly words?: Scenario
}

export async function playedIn({ scenario: id = '', variant, run }: LecturePart): Promise<Played> {
  if (run === undefined) {
    if (!scenarioCards.has(id))
      throw new ScenarioError('scenario', formatValue(id), 'the id of a scenario of the library')
    const origin = await loadScenario(id)
    return { id, scenario: variant === undefined ? origin : applyVariant(origin, variant) }
  }
  const catalog = { ids: scenarioIds, loadScenario, loadProtocolFor }
  const { origin, isPreset, scenario, authored: words } = await openShareLink(run, catalog)
  return { ...(isPreset && { id: origin.id }), scenario, words }
}

const known = new Map<string, About | null>()
const keyOf = ({ scenario, variant, run, from, to }: LecturePart) => JSON.stringify([scenario, variant, run, from, to])

/** Known from then on, so that it is shown at once. Throws as `aboutPart` does. */
export async function learn(part: LecturePart, signal?: AbortSignal): Promise<LecturePart> {
  const key = keyOf(part)
  if (!known.get(key)) known.set(key, await aboutPart(part, signal))
  return part
}

/** The scenario of the library whose picture stands for it, as far as it is known. */
export const pictureOf = (part: LecturePart): string | undefined => part.scenario ?? known.get(keyOf(part))?.id

/** What is known at once; null for what cannot be opened. */
export function useAbout(part: LecturePart): About | null | undefined {
  const key = keyOf(part)
  const [, setLoaded] = useState('')
  useEffect(() => {
    let isShown = true
    const load = async () => {
      if (!isShown) return
      try {
        if (!known.has(key)) await learn(part)
      } catch (error) {
        if (!(error instanceof LinkError) && !(error instanceof ScenarioError)) throw error
        known.set(key, null)
      }
      setLoaded(key)
    }
    if (!known.has(key)) void (part.run === undefined ? load() : enqueueBackgroundJob(load))
    return () => {
      isShown = false
    }
  }, [key, part])
  return known.has(key) ? known.get(key) : fromShelf(part)
}

/** What a part is called, in the language of the page. */
export function useTitle(part: LecturePart): string {
  // The title does not depend on the range of stops, and resolving a range simulates the run.
  const whole = useMemo(() => omit(part, 'from', 'to'), [part])
  const about = useAbout(known.has(keyOf(part)) ? part : whole)
  return about === null ? strings.cannotOpen() : translate(about?.title ?? '…')
}

/** A variant has a title of its own. */
function fromShelf({ scenario = '', variant }: LecturePart): About | undefined {
  const card = variant === undefined ? scenarioCards.get(scenario) : undefined
  return card && { title: card.title, id: card.id }
}
