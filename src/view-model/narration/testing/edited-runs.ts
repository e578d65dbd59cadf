import type { Micros, Protocol } from '#core/engine/protocol.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { applyScenarioVariant } from '#core/engine/scenario/parser.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { createShareLink } from '#runtime/link/share-link.ts'
import { Run } from '#runtime/run.ts'
import { createTestRng, randomIntervention } from './random-interventions.ts'

export interface NarrationTestScenario {
  readonly origin: Scenario
  readonly variant?: string
  readonly scenario: Scenario
  readonly protocol: Protocol
}

export const getTestScenarios = (scenario: Scenario, protocol: Protocol): readonly NarrationTestScenario[] => [
  { origin: scenario, scenario, protocol },
  ...(scenario.variants ?? []).map(({ id }) => ({
    origin: scenario,
    variant: id,
    scenario: applyScenarioVariant(scenario, id),
    protocol,
  })),
]

export interface AppliedScriptEdit {
  readonly intervention: Intervention
  readonly isRemoved: boolean
}

export interface RandomlyEditedRun {
  readonly run: Run
  /** The edits, sorted by time. */
  readonly edits: readonly AppliedScriptEdit[]
  /** Times to check, in µs: at each edit, at random later times and at the end. */
  readonly sampleTimes: readonly number[]
  /** Returns a share link that opens the run at the given time. */
  readonly linkTo: (at: Micros) => string
}

/** Returns a name such as `E3` or `E3/fixed`. */
export const getTestScenarioName = ({ origin, variant }: NarrationTestScenario): string =>
  variant === undefined ? origin.id : `${origin.id}/${variant}`

/** Picks a scenario or variant to test: the one called `name` if given, otherwise round-robin by `seed`. */
export function pickTestScenario(
  all: readonly (readonly NarrationTestScenario[])[],
  seed: number,
  name?: string,
): NarrationTestScenario {
  const variants = all[seed % all.length] ?? []
  const scenarioCase =
    name === undefined
      ? variants[Math.floor(seed / all.length) % variants.length]
      : all.flat().find((candidate) => getTestScenarioName(candidate) === name)
  if (!scenarioCase) throw new RangeError(`no scenario case ${name ?? `for seed ${seed}`}`)
  return scenarioCase
}

const authoredRuns = new WeakMap<NarrationTestScenario, Run>()

/** Applies one or two random edits at random times. Deterministic for a given seed. */
export function applyRandomEdits(scenarioCase: NarrationTestScenario, seed: number): RandomlyEditedRun {
  const rng = createTestRng(seed)
  let run = authoredRuns.get(scenarioCase) ?? Run.create(scenarioCase.scenario, scenarioCase.protocol)
  authoredRuns.set(scenarioCase, run)
  const { endsAt, pace } = run.plan
  const edits: AppliedScriptEdit[] = []
  let from = 0
  for (let i = 0; i < (rng.uniform('two') < 0.3 ? 2 : 1); i++) {
    run.timeline.advanceTo(endsAt)
    const at = rng.integer(`at ${i}`, from, Math.max(from, endsAt - 1))
    const [intervention] = run.plan.script
    if (intervention && i === 0 && rng.uniform('takes away') < 0.1) {
      edits.push({ intervention, isRemoved: true })
      run = run.edit(run.plan.script.filter((other) => other !== intervention))
      from = Math.round(intervention.atMs * 1000) + 1
      continue
    }
    const before = run.plan.script
    run = run.intervene(run.timeline.momentAt(at), randomIntervention(run, at, createTestRng(seed + 1e6 * (i + 1))))
    const added = run.plan.script.find((other) => !before.includes(other))
    if (added) edits.push({ intervention: added, isRemoved: false })
    from = at + 1
  }
  run.timeline.advanceTo(endsAt)
  const sampleTimes = edits.flatMap(({ intervention }, i) => {
    const at = Math.round(intervention.atMs * 1000)
    const soon = Math.min(endsAt, at + rng.integer(`soon ${i}`, 1, Math.ceil(pace * 2000)))
    return [at, soon, rng.integer(`later ${i}`, at, endsAt)]
  })
  return {
    run,
    edits,
    sampleTimes: [...new Set([...sampleTimes, endsAt])].toSorted((a, b) => a - b),
    linkTo: (at) => {
      const { scenario, protocol } = run.plan
      const fingerprint = { protocolVersion: protocol.version, checksum: run.timeline.checksum() }
      return createShareLink({ ...scenarioCase, isPreset: true, scenario, moment: { at }, ...fingerprint }, protocol)
    },
  }
}
