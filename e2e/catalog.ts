import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { findProtocolFolder } from '../scripts/config/protocol-ids.js'
import type { Protocol } from '../src/core/engine/protocol.ts'
import type { Scenario } from '../src/core/engine/scenario.ts'

/** The scenarios that come with the page, for tests that run outside of its build. Each is loaded by the test that needs it. */

const folder = new URL('../src/content/scenarios/', import.meta.url)

const files = new Map(
  readdirSync(folder)
    .filter((name) => /^[a-l]\d+-[^.]+\.ts$/.test(name))
    .toSorted(new Intl.Collator('en', { numeric: true }).compare)
    .map((name) => [name.replace(/-.*/, '').toUpperCase(), new URL(name, folder).href]),
)

export const presetIds: readonly string[] = [...files.keys()]

export async function loadPreset(id: string): Promise<Scenario> {
  const { scenario } = (await import(files.get(id) ?? id)) as { scenario: Scenario }
  return scenario
}

async function protocolOf(scenario: Scenario): Promise<Protocol> {
  const index = pathToFileURL(join(findProtocolFolder(scenario.protocol), 'protocol.ts')).href
  return ((await import(index)) as { protocol: Protocol }).protocol
}

/** In ms: where its story stops, when most messages with words are under way, and its end. */
export async function momentsOf(id: string): Promise<{ stops: number[]; busiest: number; end: number }> {
  const { Run } = await import('../src/runtime/run.ts')
  const { getLocatedStops: haltsOf } = await import('../src/runtime/player/stops.ts')
  const scenario = await loadPreset(id)
  const protocol = await protocolOf(scenario)
  const { timeline, plan } = Run.create(scenario, protocol)
  timeline.advanceTo(plan.endsAt)
  let busiest = { at: 0, count: 0 }
  for (let step = 1; step < timeline.frontier.step; step++) {
    const [now, next] = [timeline.momentOfStep(step), timeline.momentOfStep(step + 1)]
    if (now.at === next.at) continue
    const { inFlight: flights } = timeline.worldAt(now)
    const count = flights.filter(({ message }) => !protocol.label(message).routine).length
    if (count > busiest.count) busiest = { at: (now.at + next.at) / 2, count }
  }
  const stops = haltsOf(timeline).map(({ moment }) => moment.at / 1000)
  return { stops, busiest: Math.floor(busiest.at) / 1000, end: plan.endsAt / 1000 }
}

/** The link to one of its moments, as the page itself would write it. */
export async function presetLink(id: string, atMs: number, variant?: string): Promise<string> {
  const { applyVariant } = await import('../src/core/engine/parse-scenario.ts')
  const { encodeLinkFormatA: encodeLink } = await import('../src/runtime/share-link/run-link.ts')
  const { runToEnd: finish } = await import('../src/runtime/verdicts.ts')
  const scenario = await loadPreset(id)
  const protocol = await protocolOf(scenario)
  const told = variant === undefined ? scenario : applyVariant(scenario, variant)
  return encodeLink({
    base: { preset: id },
    ...(variant !== undefined && { variant }),
    edits: {},
    moment: { at: Math.round(atMs * 1000) },
    protocolVersion: protocol.version,
    checksum: finish(told, protocol).checksum,
  })
}
