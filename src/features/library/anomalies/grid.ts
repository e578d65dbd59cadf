import { strings } from './strings.ts'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import type { Protocol } from '../../../core/engine/protocol.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { runToEnd } from '../../../runtime/verdicts.ts'
import { createRun, runTimeSliced } from '../../../ui/state/time-slicing.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { openPreset, type Workspace } from '../../../ui/state/workspace.ts'
import { translate } from '../../../lib/i18n.ts'
import { updateLessonState } from '../../lesson/store.ts'
import { setCollapsibleOpen } from '../../../ui/components/Collapsible.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'

/** The anomalies of the chapter, each with the scenario that shows it. */
export const anomalies = [
  { id: 'I1', name: strings.dirtyRead },
  { id: 'I2', name: strings.readSkew },
  { id: 'I3', name: strings.phantom },
  { id: 'I4', name: strings.lostUpdate },
  { id: 'I5', name: strings.writeSkew },
] as const

/** The isolation levels as people meet them, the weakest first. `level`: what the protocol calls it. */
export const levels = [
  { level: 'read uncommitted', name: strings.readUncommitted, database: strings.mySql },
  { level: 'read committed', name: strings.readCommitted, database: strings.either },
  { level: 'repeatable read', name: strings.repeatableRead, database: strings.mySql },
  { level: 'snapshot', name: strings.repeatableRead, database: strings.postgreSql },
  { level: 'serializable', name: strings.serializable, database: strings.postgreSql },
] as const

export type Anomaly = (typeof anomalies)[number]
export type Level = (typeof levels)[number]

/** With its database: two have one name, and are two things. */
export const levelText = ({ name, database }: Level): string => strings.levelOf({ level: name(), database: database() })

/** The very run of a scenario, but for its isolation level. */
export const atLevel = (scenario: Scenario, level: string): Scenario => ({
  ...scenario,
  knobs: { ...scenario.knobs, level },
})

/**
 * Each scenario has two transactions and one anomaly: where that happens, they fit in no order of one after the other, and where it does
 * not, they do.
 */
function happensIn(scenario: Scenario, protocol: Protocol): boolean {
  const verdict = runToEnd(scenario, protocol).verdicts.find(({ check }) => check === 'serializable')
  return verdict?.holds === false
}

type Answers = readonly (readonly boolean[])[]

let played: Promise<Answers> | undefined

/** Whether it happens, by anomaly and level: once a visit, since every run comes out the same again. */
export const playAll = (): Promise<Answers> => (played ??= play())

async function play(): Promise<Answers> {
  const scenarios = await Promise.all(anomalies.map(({ id }) => loadScenario(id)))
  const protocol = await loadProtocol('transactions')
  const runs = scenarios.flatMap((scenario) => levels.map(({ level }) => atLevel(scenario, level)))
  const happen: boolean[] = []
  // The page goes on meanwhile.
  await runTimeSliced(() => {
    const next = runs[happen.length]
    if (next) happen.push(happensIn(next, protocol))
    return next === undefined
  })
  return anomalies.map((_, row) => happen.slice(row * levels.length, (row + 1) * levels.length))
}

/**
 * The run of an anomaly at a level, with the words that were written for it. Where there are none, the page speaks of it by what happens, as
 * of every run whose settings somebody has changed.
 */
export async function openAt({ id }: Anomaly, level: Level): Promise<Workspace> {
  const origin = await loadScenario(id)
  if (origin.knobs?.['level'] === level.level) {
    const work = await openPreset(id)
    // Whoever comes from the grid wants to see it, and not to try the goal.
    updateLessonState(work, { wantsNarration: true })
    return work
  }
  const variant = variantAt(origin, level.level)
  if (variant) return openPreset(id, variant.id)
  const protocol = await loadProtocol(origin.protocol)
  const title = strings.scenarioAt({ scenario: translate(origin.title), level: levelText(level) })
  const run = createRun({ ...atLevel(origin, level.level), title, stops: [] }, protocol, origin)
  return { origin, isPreset: true, protocol, player: createPlayer({ run, at: 0 }) }
}

/** The one that changes the level, and nothing else that happens. */
function variantAt({ variants = [] }: Scenario, level: string) {
  const wanted = JSON.stringify({ knobs: { level } })
  return variants.find(({ patch }) => JSON.stringify({ ...patch, stops: undefined }) === wanted)
}

export function showAnomalies(): void {
  setCollapsibleOpen('anomalies', true)
  useUi.getState().openDrawer('library')
}
