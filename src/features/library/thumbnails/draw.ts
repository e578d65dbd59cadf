import { renderStaticStage } from '../../../ui/stage/render-static.ts'
import { msToMicros, type Micros } from '../../../core/engine/protocol.ts'
import { Run } from '../../../runtime/run.ts'
import { thumbnail, type Thumbnail } from './thumbnail.ts'
import { loadScenario, scenarioIds } from '../../../content/scenario-registry.ts'
import { loadProtocolFor } from '../../../content/protocol-registry.ts'

/**
 * The stage of a run that was played to its end, at its first question: small, without words, and without what would give the answer
 * away.
 */
export function thumbnailOf(run: Run): Promise<Thumbnail> {
  const at = questionAt(run)
  const veil = run.plan.scenario.beats?.find(({ hides, atMs }) => hides && msToMicros(atMs) <= at)
  return renderStaticStage(run, at, { ...thumbnail, scale: 1 }, { hidden: new Set(veil?.hides) })
}

/** Where nobody is asked anything, at the stop in the middle; without any, in the middle of the run. */
function questionAt({ plan, timeline }: Run): Micros {
  const { stops = [] } = plan.scenario
  const when = (stops.find(({ ask }) => ask !== undefined) ?? stops[stops.length >> 1])?.when
  if (typeof when === 'number') return msToMicros(when)
  const told = timeline.trace.filter((event) => event.kind === 'note' && event.note === when?.note)
  return told[(when?.nth ?? 1) - 1]?.at ?? Math.round(plan.endsAt / 2)
}

/** Of every scenario. Drawn when the page is built, by `scripts/build-thumbnails.mjs`, so that they cost nothing to keep and little to load. */
export async function thumbnails(): Promise<Readonly<Record<string, Thumbnail>>> {
  const drawn: Record<string, Thumbnail> = {}
  for (const id of scenarioIds) {
    const scenario = await loadScenario(id)
    const run = Run.create(scenario, await loadProtocolFor(scenario))
    run.timeline.advanceTo(run.plan.endsAt)
    drawn[id] = await thumbnailOf(run)
  }
  return drawn
}
