import { existsSync, readFileSync, statSync } from 'node:fs'
import { loadScenario, findNearestScenarioId, scenarioIds } from '../content/scenario-registry.ts'
import { inputLimits } from '../core/engine/input-limits.ts'
import type { Protocol } from '../core/engine/protocol.ts'
import { applyVariant, parseScenario } from '../core/engine/parse-scenario.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { parseJsonSource } from '../core/history-formats/json-scanner.ts'
import { loadProtocolFor } from '../content/protocol-registry.ts'
import { openShareLink, type RunFingerprint } from '../runtime/share-link/share-run.ts'
import { nearestText, UsageError } from './command.ts'

/** What the command line names: a scenario by its id, a file, or a link. */
export interface Subject {
  readonly origin: Scenario
  readonly isPreset: boolean
  readonly variant?: string
  /** With its variant, and with what a link changes. */
  readonly scenario: Scenario
  readonly protocol: Protocol
  readonly isEdited: boolean
  /** What a link says of its run. */
  readonly shared?: RunFingerprint
}

const ids = scenarioIds

/** Throws a `UsageError`, `ScenarioError` or `LinkError` for what cannot be opened. */
export async function openSubject(name: string, variant?: string): Promise<Subject> {
  if (/#|%23/.test(name) && !existsSync(name)) return openLinked(name, variant)
  const isPreset = ids.some((id) => id.toLowerCase() === name.toLowerCase())
  const origin = isPreset ? await loadScenario(name) : parseScenario(readFile(name))
  return {
    origin,
    isPreset,
    ...(variant !== undefined && { variant: variantId(origin, variant) }),
    scenario: variant === undefined ? origin : applyVariant(origin, variant),
    protocol: await loadProtocolFor(origin),
    isEdited: false,
  }
}

async function openLinked(text: string, variant?: string): Promise<Subject> {
  if (variant !== undefined) throw new UsageError('--variant: a link names its variant itself')
  const run = await openShareLink(text, { ids, loadScenario, loadProtocolFor })
  return { ...run, protocol: await loadProtocolFor(run.scenario) }
}

/** In the scenario's own spelling. */
function variantId(origin: Scenario, typed: string): string {
  const known = (origin.variants ?? []).map(({ id }) => id)
  const id = known.find((each) => each.toLowerCase() === typed.toLowerCase())
  if (id !== undefined) return id
  throw new UsageError(
    `--variant: ${origin.id} has no variant '${typed}'; it has ${known.join(', ') || 'none'}${nearestText(typed, known)}`,
  )
}

function readFile(name: string): unknown {
  if (existsSync(name)) return readJsonFile(name, 'a scenario', inputLimits.workFileBytes)
  const near = findNearestScenarioId(name)
  const remedy = near === undefined ? `There are the scenarios ${ids.join(', ')}` : `Did you mean ${near}?`
  throw new UsageError(`'${name}' is no scenario, file or link. ${remedy}`)
}

/** `what` it should hold: `a scenario`. Throws a `UsageError` for what is no file or too large, a `HistoryError` for what is no JSON. */
export function readJsonFile(name: string, what: string, bytesMost: number): unknown {
  const stats = existsSync(name) ? statSync(name) : undefined
  if (!stats?.isFile()) throw new UsageError(`'${name}' is no file; expected the JSON file of ${what}`)
  if (stats.size > bytesMost) {
    throw new UsageError(`'${name}' has ${stats.size} bytes; expected ${what}, of ${bytesMost} at the most`)
  }
  return parseJsonSource({ name, text: readFileSync(name, 'utf8').replace(/^\uFEFF/, ''), firstLine: 1 })
}
